package io.quorate.transport.tcp;

import io.netty.buffer.ByteBuf;
import io.quorate.spi.MalformedException;
import java.nio.ByteBuffer;

/** Reads the first message of a connection, at most 4 KiB from an unknown sender. Skips all later bytes. */
final class HandshakeReader {
    /** Receives the message, once. */
    interface Listener {
        /**
         * Called with the complete message.
         *
         * @param format the format of the other end; the body is meaningless if this node does not know the format
         * @param body the body of the message
         */
        void introduced(int format, byte[] body);
    }

    /** The first byte of a connection with TLS. */
    static final byte TLS_HANDSHAKE = 22;

    private final Listener listener;
    private final ByteBuffer head = ByteBuffer.allocate(Handshake.HEAD_BYTES);
    private ByteBuffer body = ByteBuffer.allocate(0);
    private boolean finished;

    HandshakeReader(Listener listener) {
        this.listener = listener;
    }

    /**
     * Reads at least one of the bytes, and passes on complete messages. The bytes may arrive in pieces of any size.
     *
     * @throws MalformedException if the connection is no longer usable
     */
    void read(ByteBuf in) {
        if (finished) {
            in.skipBytes(in.readableBytes());
            return;
        }
        if (head.hasRemaining()) {
            take(in, head);
            if (head.hasRemaining()) {
                return;
            }
            body = ByteBuffer.allocate(bodyLength());
        }
        take(in, body);
        if (!body.hasRemaining()) {
            finish();
        }
    }

    private int bodyLength() {
        if (head.get(0) == TLS_HANDSHAKE) {
            throw new MalformedException(
                    "it uses TLS, but this node has no secret and no certificate: set quorate.transport-tcp.tls.directory");
        } else if (head.getInt(0) != Handshake.MAGIC) {
            throw new MalformedException("this is not the protocol of Quorate");
        }
        int length = head.getInt(8);
        if (length < 1 || length > Handshake.MAX_BODY_BYTES) {
            throw new MalformedException("handshake of " + Integer.toUnsignedString(length) + " bytes");
        }
        return length;
    }

    private void finish() {
        finished = true;
        if (Handshake.crc(body.array()) != head.getInt(12)) {
            throw new MalformedException("checksum of the handshake does not match");
        }
        listener.introduced(head.getInt(4), body.array());
    }

    private static void take(ByteBuf in, ByteBuffer target) {
        int bytes = Math.min(in.readableBytes(), target.remaining());
        ByteBuffer part = target.slice(target.position(), bytes);
        in.readBytes(part);
        target.position(target.position() + bytes);
    }
}
