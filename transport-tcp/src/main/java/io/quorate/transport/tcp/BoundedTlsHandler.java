package io.quorate.transport.tcp;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.SslHandler;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

/**
 * Encrypts one connection, and limits the size of its handshake. While a handshake waits for the {@link TlsWorker}, Netty
 * keeps all bytes that arrive.
 */
final class BoundedTlsHandler extends SslHandler {
    /** Java accepts at most 32 KiB of certificates. */
    static final int MAX_HANDSHAKE_BYTES = 64 << 10;

    private long handshakeBytes;

    BoundedTlsHandler(SSLEngine engine, Executor worker) {
        super(engine, worker);
        setHandshakeTimeoutMillis(0); // The connection itself limits the time.
        setCumulator(BoundedTlsHandler::joinOnHeap);
    }

    /**
     * Copies the rest of a record and the next bytes to the heap, where the JDK decrypts them in place. It would pass a direct
     * buffer through temporary arrays, twice.
     */
    private static ByteBuf joinOnHeap(ByteBufAllocator buffers, ByteBuf rest, ByteBuf next) {
        try {
            ByteBuf joined = buffers.heapBuffer(rest.readableBytes() + next.readableBytes());
            joined.writeBytes(rest).writeBytes(next);
            rest.release();
            return joined;
        } finally {
            next.release();
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) throws Exception {
        ByteBuf bytes = (ByteBuf) message;
        if (!handshakeFuture().isSuccess()) {
            handshakeBytes += bytes.readableBytes();
        }
        if (handshakeBytes > MAX_HANDSHAKE_BYTES) {
            bytes.release();
            exceptionCaught(context, new SSLException("the handshake exceeds " + MAX_HANDSHAKE_BYTES + " bytes"));
        } else {
            super.channelRead(context, bytes);
        }
    }

    /**
     * Does not close the engine of an unfinished handshake. The worker may hold its lock, so the event loop would wait for
     * the cryptography of strangers. An engine of the JDK holds nothing but heap memory.
     */
    @Override
    public void channelInactive(ChannelHandlerContext context) throws Exception {
        if (handshakeFuture().isDone()) {
            super.channelInactive(context);
        } else {
            context.fireChannelInactive();
        }
    }

    /** Ignores errors of a task that ends after its connection. Netty would log each of them. */
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) throws Exception {
        if (!context.isRemoved()) {
            super.exceptionCaught(context, cause);
        }
    }
}
