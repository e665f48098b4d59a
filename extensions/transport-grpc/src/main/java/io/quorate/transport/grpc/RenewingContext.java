package io.quorate.transport.grpc;

import io.grpc.netty.shaded.io.netty.buffer.ByteBufAllocator;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSessionContext;

/** Gives each connection the newest certificate, although a gRPC server keeps one context for its whole life. */
final class RenewingContext extends SslContext {
    private final Supplier<SslContext> newest;

    RenewingContext(Supplier<SslContext> newest) {
        this.newest = newest;
    }

    @Override
    public boolean isClient() {
        return newest.get().isClient();
    }

    @Override
    public List<String> cipherSuites() {
        return newest.get().cipherSuites();
    }

    @Override
    @SuppressWarnings("deprecation") // The method is abstract, and gRPC calls it.
    public io.grpc.netty.shaded.io.netty.handler.ssl.ApplicationProtocolNegotiator applicationProtocolNegotiator() {
        return newest.get().applicationProtocolNegotiator();
    }

    @Override
    public SSLEngine newEngine(ByteBufAllocator allocator) {
        return newest.get().newEngine(allocator);
    }

    @Override
    public SSLEngine newEngine(ByteBufAllocator allocator, String host, int port) {
        return newest.get().newEngine(allocator, host, port);
    }

    @Override
    public SSLSessionContext sessionContext() {
        return newest.get().sessionContext();
    }
}
