package etcd;

import io.etcd.jetcd.api.ResponseHeader;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.quorate.api.Consistency;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * Serves the watches of one stream. Whenever the client can take more, the stream waits with {@link Replica#await} until the history has
 * something new. A subscription would not do, because it carries commands instead of events, and cannot go back to an old revision.
 */
final class WatchStream extends Exchange<WatchRequest, WatchResponse> {
    private static final int MAX_WATCHES = 1_000;
    private static final int MAX_REQUEST_BYTES = 16 << 10;
    private static final int MAX_FILTERS = 16;
    private static final int BATCH_BYTES = 1 << 20;
    private static final long NO_WATCH = -1;

    private record Batch(ResponseHeader header, List<WatchResponse> responses) {}

    private final Backend backend;
    private final Map<Long, Watch> watches = new TreeMap<>();
    private CompletableFuture<Batch> waiting = new CompletableFuture<>();
    private long nextId;
    private boolean isProgressRequested;
    private boolean isNotificationDue;

    WatchStream(ServerCall<?, WatchResponse> call, OpenCalls calls, Backend backend) {
        super(call, calls, 1);
        this.backend = backend;
    }

    @Override
    CompletableFuture<?> handle(WatchRequest request) {
        return backend.read(Keys::header, Consistency.LOCAL).thenAccept(header -> handle(request, header));
    }

    private synchronized void handle(WatchRequest request, ResponseHeader header) {
        WatchResponse.Builder response = WatchResponse.newBuilder().setHeader(header);
        if (request.hasCreateRequest()) {
            try {
                response.setWatchId(create(request.getCreateRequest(), header.getRevision()));
            } catch (StatusRuntimeException e) {
                response.setWatchId(NO_WATCH)
                        .setCanceled(true)
                        .setCancelReason(e.getStatus().getDescription());
            }
            send(response.setCreated(true).build());
        } else {
            NewerFields.refuseUnknown(request);
            long id = request.getCancelRequest().getWatchId();
            if (request.hasCancelRequest() && watches.remove(id) != null) {
                send(response.setWatchId(id).setCanceled(true).build());
            }
            isProgressRequested |= request.hasProgressRequest();
        }
        poll(isProgressRequested);
    }

    private long create(WatchCreateRequest request, long revision) {
        NewerFields.refuseUnknown(request);
        Refusal.TOO_LARGE.when(
                request.getSerializedSize() > MAX_REQUEST_BYTES || request.getFiltersCount() > MAX_FILTERS);
        Refusal.TOO_MANY_WATCHES.when(watches.size() >= MAX_WATCHES);
        long id = NewerFields.watchId(request);
        Refusal.DUPLICATE_WATCH.when(id == NO_WATCH || (id != 0 && watches.containsKey(id)));
        KeyRange range = Watch.rangeOf(request);
        Refusal.EMPTY_WATCH.when(!range.contains(range.first()));
        if (id == 0) {
            do {
                id = nextId++;
            } while (watches.containsKey(id));
        }
        watches.put(
                id,
                new Watch(id, request, request.getStartRevision() != 0 ? request.getStartRevision() : revision + 1));
        return id;
    }

    synchronized void notifyProgress() {
        isNotificationDue = true;
        poll(true);
    }

    @Override
    public synchronized void onReady() {
        super.onReady();
        poll(true);
    }

    /** The client sends no more requests, but its watches go on. */
    @Override
    public void onHalfClose() {}

    @Override
    void ended() {
        waiting.cancel(false);
    }

    /** Replaces the pending wait. The function runs on the replica's thread, so it gets a copy of the watches. */
    private void poll(boolean evenWithoutNews) {
        waiting.cancel(false);
        waiting = new CompletableFuture<>();
        if (canSend()) {
            List<Watch> oldestFirst = watches.values().stream()
                    .sorted(Comparator.comparingLong(Watch::nextRevision))
                    .toList();
            CompletableFuture<Batch> wait = backend.replica()
                    .await(keys -> Optional.of(read(keys, oldestFirst))
                            .filter(batch -> evenWithoutNews || !batch.responses.isEmpty()));
            waiting = wait;
            wait.whenCompleteAsync((batch, failure) -> waited(wait, batch, failure), backend.executor());
        }
    }

    private static Batch read(Keys keys, List<Watch> watches) {
        List<WatchResponse> responses = new ArrayList<>();
        long bytesLeft = BATCH_BYTES;
        for (Watch watch : watches) {
            if (watch.nextRevision() <= keys.revision && bytesLeft > 0) {
                Watch.Page page = watch.read(keys, bytesLeft);
                responses.add(page.response());
                bytesLeft -= page.bytes();
            }
        }
        return new Batch(keys.header(), responses);
    }

    private synchronized void waited(CompletableFuture<Batch> wait, Batch batch, Throwable failure) {
        if (wait != waiting) {
            return;
        }
        if (failure != null) {
            close(Status.UNAVAILABLE.withDescription(failure.getMessage()));
            return;
        }
        batch.responses.forEach(this::deliver);
        reportProgress(batch.header);
        poll(false);
    }

    private void deliver(WatchResponse response) {
        Watch watch = watches.remove(response.getWatchId());
        if (!response.getCanceled()) {
            watches.put(
                    watch.id(),
                    new Watch(watch.id(), watch.request(), response.getHeader().getRevision() + 1));
        }
        if (response.getCanceled() || response.getEventsCount() > 0) {
            send(response);
        }
    }

    /** A client resumes after the reported revision. A later one would skip events, and an earlier one, from a lagging node, would repeat some. */
    private void reportProgress(ResponseHeader header) {
        WatchResponse.Builder progress = WatchResponse.newBuilder().setHeader(header);
        List<Watch> current = watches.values().stream()
                .filter(watch -> watch.nextRevision() == header.getRevision() + 1)
                .toList();
        for (Watch watch : current) {
            if (isNotificationDue && watch.request().getProgressNotify()) {
                send(progress.setWatchId(watch.id()).build());
            }
        }
        isNotificationDue = false;
        if (isProgressRequested && current.size() == watches.size()) {
            isProgressRequested = false;
            send(progress.setWatchId(NO_WATCH).build());
        }
    }
}
