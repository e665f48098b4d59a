package io.quorate.transport.grpc;

import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.quorate.spi.logging.GuardedLogger;
import java.io.EOFException;
import java.net.InetSocketAddress;
import java.util.Collections;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** A call that a server has accepted. */
final class IncomingCall extends CallChannel {
    private static final GuardedLogger LOG = new GuardedLogger(GrpcStreams.class);
    private static final Set<String> PROXY_HEADERS =
            Set.of("forwarded", "via", "x-forwarded-for", "x-forwarded-proto", "x-real-ip");
    /** The time in which the last messages can leave after a close. */
    private static final int LINGER_MILLIS = 3_000;

    private final ServerCall<byte[], byte[]> call;
    private final boolean isForwarded;
    private final CompletableFuture<Boolean> hasEnded = new CompletableFuture<>();

    IncomingCall(ServerCall<byte[], byte[]> call, Metadata headers) {
        this.call = call;
        this.isForwarded = !Collections.disjoint(headers.keys(), PROXY_HEADERS);
    }

    /** Sends the headers, for which the dialing end waits. */
    ServerCall.Listener<byte[]> start() {
        call.setOnReadyThreshold(MAX_UNSENT_BYTES);
        call.sendHeaders(new Metadata());
        call.setMessageCompression(false); // A server that compresses its own responses must not slow down replication.
        call.request(MAX_UNREAD_MESSAGES);
        return new Events();
    }

    /** True if the caller is on this machine, and does not declare itself a proxy. */
    boolean isLocal() {
        return !isForwarded
                && attributes().get(Grpc.TRANSPORT_ATTR_LOCAL_ADDR) instanceof InetSocketAddress here
                && attributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR) instanceof InetSocketAddress there
                && (there.getAddress().isLoopbackAddress() || there.getAddress().equals(here.getAddress()));
    }

    @Override
    Attributes attributes() {
        return call.getAttributes();
    }

    @Override
    boolean isReady() {
        return call.isReady();
    }

    @Override
    void request(int messages) {
        call.request(messages);
    }

    @Override
    void send(byte[] message) {
        call.sendMessage(message);
    }

    @Override
    void finish() {
        if (hasEnded.isDone()) {
            return; // The status OK could overtake the reset by which gRPC tells the caller of a failure.
        }
        var unused = hasEnded.completeOnTimeout(false, LINGER_MILLIS, TimeUnit.MILLISECONDS)
                .thenAccept(inTime -> {
                    if (!inTime) {
                        reset();
                    }
                });
        call.close(Status.OK, new Metadata());
    }

    /**
     * Drops the messages that the caller does not read, which gRPC would keep as long as the connection lasts. ServerCall has no method
     * for this, but gRPC resets the stream after an invalid request.
     */
    private void reset() {
        LOG.warn(
                "resets the closed call of {}, because that caller has stopped reading; ignore gRPC's warning about numMessages",
                attributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR));
        call.request(0);
    }

    private final class Events extends ServerCall.Listener<byte[]> {
        @Override
        public void onMessage(byte[] message) {
            received(message);
        }

        @Override
        public void onReady() {
            wakeWriter();
        }

        @Override
        public void onHalfClose() {
            ended(new EOFException("the other end has closed the connection"));
        }

        @Override
        public void onCancel() {
            onComplete();
        }

        /** Also follows if gRPC or an interceptor has closed the call. */
        @Override
        public void onComplete() {
            hasEnded.complete(true);
            onHalfClose();
        }
    }
}
