package io.quorate.client.internal;

import io.quorate.internal.flow.ByteLimit;
import io.quorate.internal.messages.RemoteCodec;
import io.quorate.internal.messages.RemoteLimits;
import io.quorate.internal.messages.RemoteRequest;
import io.quorate.spi.support.Ticks;
import io.quorate.spi.wire.WireOutput;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;

/**
 * The requests of one connection that exceed a frame. They leave one after the other, in pieces. The node confirms each piece, and only
 * as many are under way as the link carries quickly. Otherwise, they would fill the socket, and the renewal of a lease could not pass.
 */
final class Uploads {
    private static final long QUEUE_MICROS = 250_000;

    /** A probe cannot tell distance from the queue of other clients. Without this bound, clients that share a link outbid each other. */
    private static final long MAX_PROBED_MICROS = 250_000;

    private static final class Upload {
        private final RemoteCall call;
        private final long id;
        private final byte[] frame;
        private int offset;

        Upload(RemoteCall call, long id, byte[] frame) {
            this.call = call;
            this.id = id;
            this.frame = frame;
        }
    }

    private record Unconfirmed(int bytes, long sentAt, boolean isAlone) {}

    private final Deque<Upload> waiting = new ArrayDeque<>();
    private final Deque<Unconfirmed> unconfirmed = new ArrayDeque<>();
    private final ByteLimit limit = new ByteLimit(2L * RemoteLimits.CONTENT_BYTES, QUEUE_MICROS);
    private long now;
    /** The bytes that small requests may still send before the next upload. */
    private int owedBytes;

    void add(RemoteCall call, RemoteRequest request) {
        WireOutput frame = new WireOutput(request.bytes() + RemoteLimits.HEAD_BYTES).number(RemoteCodec.MESSAGES);
        RemoteCodec.REQUESTS.write(request, frame);
        waiting.add(new Upload(call, request.id(), frame.toBytes()));
        owedBytes = request.bytes();
    }

    /** True if small requests come first. After each upload they may send as many bytes, so that neither kind starves the other. */
    boolean givesWay() {
        return owedBytes > 0;
    }

    /** Notes that a small request has left. */
    void passed(int bytes) {
        owedBytes = Math.max(0, owedBytes - bytes);
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    boolean hasUnconfirmed() {
        return !unconfirmed.isEmpty();
    }

    /** Returns the call whose piece may leave now; null if there is none. */
    RemoteCall ready() {
        return waiting.isEmpty() || limit.room() == 0 ? null : waiting.peek().call;
    }

    /** Takes the next piece of that call. If nobody waits for the call any more, it returns the request that ends the upload. */
    RemoteRequest next() {
        Upload first = waiting.element();
        if (first.offset > 0 && !first.call.isWanted()) {
            return new RemoteRequest.Cancel(waiting.remove().id);
        }
        int from = first.offset;
        first.offset = Math.min(first.frame.length, from + RemoteLimits.CONTENT_BYTES);
        if (first.offset == first.frame.length) {
            waiting.remove();
        }
        limit.sent(first.offset - from);
        unconfirmed.add(new Unconfirmed(first.offset - from, now, unconfirmed.isEmpty()));
        return new RemoteRequest.Piece(
                first.id,
                first.frame.length,
                from,
                ByteBuffer.wrap(Arrays.copyOfRange(first.frame, from, first.offset)));
    }

    /** Notes that the node has received the oldest piece. */
    void confirmed() {
        Unconfirmed piece = unconfirmed.poll();
        if (piece != null) {
            long micros = (now - piece.sentAt) * Ticks.MILLIS * 1_000;
            if (limit.isProbing() && piece.isAlone) {
                limit.lengthen(Math.min(micros, MAX_PROBED_MICROS));
            }
            limit.measured(piece.bytes, micros);
            // The path may have become longer, which a single piece shows.
            limit.probe(limit.isStuck() && limit.distanceMicros() < MAX_PROBED_MICROS);
            limit.ended(piece.bytes);
        }
    }

    /** Sends no more of a request that has its answer. */
    void answered(long id) {
        if (!waiting.isEmpty()) {
            waiting.removeIf(upload -> upload.id == id);
        }
    }

    void tick() {
        now++;
        if (!unconfirmed.isEmpty()) { // The next upload need not measure the link again.
            limit.tick();
        }
    }
}
