package etcd;

import static etcd.Requests.get;
import static org.awaitility.Awaitility.await;

import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.CompactionResponse;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchProgressRequest;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** A client of one node, or of one member of a real etcd. */
final class Connection implements AutoCloseable {
    static final Duration TIMEOUT = Duration.ofMinutes(2);

    final ManagedChannel channel;
    final KVGrpc.KVBlockingStub kv;
    final LeaseGrpc.LeaseBlockingStub leases;

    Connection(int port) {
        channel = Grpc.newChannelBuilderForAddress("127.0.0.1", port, InsecureChannelCredentials.create())
                .maxInboundMessageSize(Integer.MAX_VALUE)
                .build();
        kv = KVGrpc.newBlockingStub(channel);
        leases = LeaseGrpc.newBlockingStub(channel);
    }

    Connection awaitService() {
        await().atMost(TIMEOUT).ignoreExceptions().until(() -> {
            channel.resetConnectBackoff();
            return revision() > 0;
        });
        return this;
    }

    long revision() {
        return kv.range(get("any").build()).getHeader().getRevision();
    }

    CompactionResponse compact(long revision) {
        return kv.compact(CompactionRequest.newBuilder()
                .setRevision(revision)
                .setPhysical(true)
                .build());
    }

    boolean isOfLeader() {
        StatusResponse status = MaintenanceGrpc.newBlockingStub(channel).status(StatusRequest.getDefaultInstance());
        return status.getLeader() == status.getHeader().getMemberId();
    }

    Watcher open(WatchCreateRequest.Builder first) {
        Watcher watcher = new Watcher(channel.newCall(WatchGrpc.getWatchMethod(), CallOptions.DEFAULT));
        watcher.call.start(watcher, new Metadata());
        watcher.created = watcher.create(first);
        return watcher;
    }

    /** A watch stream that reads only on demand. */
    static final class Watcher extends ClientCall.Listener<WatchResponse> {
        final ClientCall<WatchRequest, WatchResponse> call;
        final CompletableFuture<Status> end = new CompletableFuture<>();
        WatchResponse created;
        private volatile CompletableFuture<WatchResponse> wanted;

        Watcher(ClientCall<WatchRequest, WatchResponse> call) {
            this.call = call;
        }

        WatchResponse create(WatchCreateRequest.Builder request) {
            call.sendMessage(WatchRequest.newBuilder().setCreateRequest(request).build());
            return next();
        }

        void requestProgress() {
            call.sendMessage(WatchRequest.newBuilder()
                    .setProgressRequest(WatchProgressRequest.getDefaultInstance())
                    .build());
        }

        WatchResponse next() {
            wanted = new CompletableFuture<>();
            call.request(1);
            return wanted.orTimeout(30, TimeUnit.SECONDS).join();
        }

        @Override
        public void onMessage(WatchResponse response) {
            wanted.complete(response);
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            end.complete(status);
        }
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
