package io.quorate.transport.grpc;

import java.security.SecureRandom;
import java.util.function.Supplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLContextSpi;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLServerSocketFactory;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;

/** Gives each connection the newest certificate, although a gRPC server keeps one context for its whole life. */
final class RenewingContext extends SSLContextSpi {
    private final Supplier<SSLContext> newest;

    private RenewingContext(Supplier<SSLContext> newest) {
        this.newest = newest;
    }

    static SSLContext of(Supplier<SSLContext> newest) {
        return new SSLContext(new RenewingContext(newest), newest.get().getProvider(), NettyVariant.TLS_VERSION) {};
    }

    @Override
    protected void engineInit(KeyManager[] keys, TrustManager[] trust, SecureRandom random) {
        throw new UnsupportedOperationException("the context is already initialized");
    }

    @Override
    protected SSLEngine engineCreateSSLEngine() {
        return newest.get().createSSLEngine();
    }

    @Override
    protected SSLEngine engineCreateSSLEngine(String host, int port) {
        return newest.get().createSSLEngine(host, port);
    }

    @Override
    protected SSLSocketFactory engineGetSocketFactory() {
        return newest.get().getSocketFactory();
    }

    @Override
    protected SSLServerSocketFactory engineGetServerSocketFactory() {
        return newest.get().getServerSocketFactory();
    }

    @Override
    protected SSLSessionContext engineGetServerSessionContext() {
        return newest.get().getServerSessionContext();
    }

    @Override
    protected SSLSessionContext engineGetClientSessionContext() {
        return newest.get().getClientSessionContext();
    }
}
