package io.quorate.transport.grpc;

import io.grpc.ManagedChannelBuilder;
import io.grpc.ServerBuilder;
import io.quorate.spi.logging.GuardedLogger;
import java.net.InetSocketAddress;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * The builders of {@code grpc-netty-shaded}, or those of {@code grpc-netty} if the application has excluded the former. Both have the
 * same classes in different packages. The builders that gRPC offers for both lack the bind address and the window size.
 */
abstract class NettyVariant {
    static final int CONNECT_MILLIS = 3_000;
    static final String TLS_VERSION = "TLSv1.3";

    private static final boolean IS_SHADED = hasClass("io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder");

    static {
        if (IS_SHADED
                && hasClass("io.grpc.netty.NettyServerBuilder")
                && hasClass("org.springframework.grpc.server.ServerBuilderCustomizer")) {
            new GuardedLogger(GrpcStreams.class)
                    .warn(
                            "the class path has both grpc-netty and grpc-netty-shaded. Spring Boot chooses the shaded server, and"
                                    + " ignores each ServerBuilderCustomizer for io.grpc.netty.NettyServerBuilder, including its TLS"
                                    + " settings. Exclude grpc-netty-shaded from quorate-transport-grpc, as docs/grpc.md shows");
        }
    }

    static NettyVariant present() {
        return IS_SHADED ? new ShadedNetty() : new UnshadedNetty();
    }

    private static boolean hasClass(String name) {
        try {
            NettyVariant.class.getClassLoader().loadClass(name);
            return true;
        } catch (ClassNotFoundException e) {
            return false;
        }
    }

    abstract ManagedChannelBuilder<?> channel(InetSocketAddress target, Optional<SSLContext> tls);

    abstract ServerBuilder<?> server(InetSocketAddress place, Optional<SSLContext> tls);
}
