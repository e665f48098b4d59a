package io.quorate.transport.grpc;

import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import java.io.EOFException;
import java.net.InetSocketAddress;
import java.util.Collections;
import java.util.Set;

/** A call that a server has accepted. */
final class IncomingCall extends CallChannel {
    private static final Set<String> PROXY_HEADERS =
            Set.of("forwarded", "via", "x-forwarded-for", "x-forwarded-proto", "x-real-ip");

    private final ServerCall<byte[], byte[]> call;
    private final boolean isForwarded;

    IncomingCall(ServerCall<byte[], byte[]> call, Metadata headers) {
        this.call = call;
        this.isForwarded = !Collections.disjoint(headers.keys(), PROXY_HEADERS);
    }

    /** Sends the headers, for which the dialing end waits. */
    ServerCall.Listener<byte[]> start() {
        call.setOnReadyThreshold(MAX_UNSENT_BYTES);
        call.sendHeaders(new Metadata());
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
        call.close(Status.OK, new Metadata());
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
            onHalfClose();
        }
    }
}
