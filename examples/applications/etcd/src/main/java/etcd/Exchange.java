package etcd;

import com.google.protobuf.Message;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;

/** One gRPC call, with backpressure: it takes further requests only while the client reads the responses. Thread-safe. */
abstract class Exchange<Q, R extends Message> extends ServerCall.Listener<Optional<Q>> {
    private final ServerCall<?, R> call;
    private final OpenCalls calls;
    /** The number of further requests that the call may take. */
    private int credit;

    private int unanswered;
    private int reservedBytes;
    private boolean hasHeaders;
    private boolean isHalfClosed;
    private boolean isClosed;

    Exchange(ServerCall<?, R> call, OpenCalls calls, int concurrentRequests) {
        this.call = call;
        this.calls = calls;
        this.credit = concurrentRequests;
    }

    /** Answers a request with {@link #send}. A failure ends the call. */
    abstract CompletableFuture<?> handle(Q request);

    void ended() {}

    final synchronized Exchange<Q, R> start() {
        if (isStream()) {
            calls.add(this);
        }
        call.request(credit);
        credit = 0;
        return this;
    }

    private boolean isStream() {
        return !call.getMethodDescriptor().getType().clientSendsOneMessage();
    }

    @Override
    public final synchronized void onMessage(Optional<Q> request) {
        unanswered++;
        CompletableFuture.completedFuture(request)
                .thenCompose(parsed -> handle(parsed.orElseThrow(Refusal.MALFORMED::exception)))
                .whenComplete((any, failure) -> answered(failure));
    }

    private synchronized void answered(Throwable failure) {
        unanswered--;
        credit++;
        if (failure != null) {
            close(Status.fromThrowable(failure));
        } else if (!isStream()) {
            close(Status.OK);
        } else {
            proceed();
        }
    }

    private void proceed() {
        if (isHalfClosed && unanswered == 0) {
            close(Status.OK);
        } else if (credit > 0 && canSend()) {
            call.request(credit);
            credit = 0;
        }
    }

    final synchronized boolean canSend() {
        return !isClosed && call.isReady();
    }

    final synchronized void send(R response) {
        if (isClosed) {
            return;
        }
        OptionalInt reserved = calls.reserve(response.getSerializedSize());
        if (reserved.isEmpty()) {
            close(Refusal.NO_ROOM_TO_RESPOND.exception().getStatus());
            return;
        }
        reservedBytes += reserved.getAsInt();
        if (!hasHeaders) {
            hasHeaders = true;
            call.sendHeaders(new Metadata());
        }
        call.sendMessage(response);
    }

    final synchronized void close(Status status) {
        if (!isClosed) {
            isClosed = true;
            call.close(status, new Metadata());
            ended();
        }
    }

    @Override
    public synchronized void onReady() {
        if (canSend()) {
            release();
            proceed();
        }
    }

    @Override
    public synchronized void onHalfClose() {
        isHalfClosed = true;
        proceed();
    }

    @Override
    public final void onCancel() {
        onComplete();
    }

    @Override
    public final synchronized void onComplete() {
        isClosed = true;
        ended();
        release();
        calls.remove(this);
    }

    private void release() {
        calls.release(reservedBytes);
        reservedBytes = 0;
    }
}
