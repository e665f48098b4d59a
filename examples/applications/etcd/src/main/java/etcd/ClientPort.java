package etcd;

import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** The gRPC server, from the moment that its replica can serve until it is drained. */
final class ClientPort {
    private static final int MAX_MESSAGE_BYTES = 2 << 20;
    private static final Duration DRAIN_TIME = Duration.ofSeconds(6);

    private final OpenCalls calls = new OpenCalls();
    private final Server server;

    ClientPort(Backend backend, InetSocketAddress address, long quota) throws IOException {
        server = NettyServerBuilder.forAddress(address)
                .executor(backend.executor())
                .maxInboundMessageSize(MAX_MESSAGE_BYTES)
                // By default, gRPC would disconnect etcd's clients for their pings.
                .permitKeepAliveTime(5, TimeUnit.SECONDS)
                .permitKeepAliveWithoutCalls(true)
                .fallbackHandlerRegistry(new EtcdApi(backend, calls, quota))
                .build()
                .start();
    }

    void notifyProgress() {
        for (Exchange<?, ?> stream : calls.streams()) {
            if (stream instanceof WatchStream watches) {
                watches.notifyProgress();
            }
        }
    }

    /** Sends new calls and all streams to other nodes, and lets running commands finish, which takes at most their deadline. */
    void drain(String reason) {
        server.shutdown();
        long end = System.nanoTime() + DRAIN_TIME.toNanos();
        try {
            do { // A client may reopen a stream before it has learned of the shutdown.
                calls.streams().forEach(stream -> stream.close(Status.UNAVAILABLE.withDescription(reason)));
            } while (!server.awaitTermination(100, TimeUnit.MILLISECONDS) && System.nanoTime() - end < 0);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        server.shutdownNow();
    }
}
