package io.quorate.benchmarks.delay;

import io.quorate.testkit.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Forwards TCP connections to a port of the loopback address, and delays the bytes of both directions. No byte arrives
 * early; the timer of the system adds about 0.1 ms. The handshake and the congestion control of TCP see no delay.
 */
public final class Relay implements AutoCloseable {
    /** The name of all threads of relays. Their costs belong to no candidate. */
    public static final String THREADS = "delay-relay";

    private final int port = FreePorts.next();
    private final int target;
    private final long delayNanos;
    private final LongSupplier clock;
    private final ServerSocketChannel listening;
    private final ExecutorService threads = Executors.newCachedThreadPool(work -> {
        Thread thread = new Thread(work, THREADS);
        thread.setDaemon(true);
        return thread;
    });

    private Relay(int target, Duration delay, LongSupplier clock) throws IOException {
        this.target = target;
        this.delayNanos = delay.toNanos();
        this.clock = clock;
        this.listening = ServerSocketChannel.open();
    }

    /**
     * Starts a relay on a free port.
     *
     * @param target the port to which it forwards; while nothing listens there, the relay closes new connections
     * @param delay the delay of each direction
     * @return the running relay; the caller closes it
     */
    public static Relay to(int target, Duration delay) {
        return to(target, delay, System::nanoTime);
    }

    static Relay to(int target, Duration delay, LongSupplier clock) {
        try {
            Relay relay = new Relay(target, delay, clock);
            relay.listening.bind(local(relay.port));
            relay.threads.execute(relay::accept);
            return relay;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static InetSocketAddress local(int port) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }

    /**
     * Returns the port on which the relay listens.
     *
     * @return the port, on the loopback address
     */
    public int port() {
        return port;
    }

    private void accept() {
        try {
            while (true) {
                SocketChannel caller = listening.accept();
                try {
                    threads.execute(() -> forward(caller));
                } catch (RejectedExecutionException closed) {
                    caller.close();
                }
            }
        } catch (IOException e) {
            // The relay was closed.
            return;
        }
    }

    /** Serves one connection until both directions have ended, or until one of them fails. */
    private void forward(SocketChannel caller) {
        try (caller;
                SocketChannel callee = SocketChannel.open(local(target))) {
            caller.setOption(StandardSocketOptions.TCP_NODELAY, true);
            callee.setOption(StandardSocketOptions.TCP_NODELAY, true);
            CompletionService<Void> ends = new ExecutorCompletionService<>(threads);
            List<Future<Void>> tasks = Stream.concat(tasks(caller, callee), tasks(callee, caller))
                    .map(ends::submit)
                    .toList();
            try {
                for (int ended = 0; ended < tasks.size(); ended++) {
                    ends.take().get();
                }
            } finally {
                tasks.forEach(task -> task.cancel(true));
            }
        } catch (IOException | ExecutionException | InterruptedException | RejectedExecutionException e) {
            // The target does not listen, one side has left, or the relay was closed. Both sides see a closed
            // connection.
            return;
        }
    }

    private Stream<Callable<Void>> tasks(SocketChannel from, SocketChannel to) {
        Direction direction = new Direction(delayNanos, clock);
        return Stream.of(
                () -> {
                    direction.receive(from);
                    return null;
                },
                () -> {
                    direction.send(to);
                    return null;
                });
    }

    /** Closes the port and all connections, and ends the threads. Bytes under way are lost. */
    @Override
    public void close() {
        try {
            threads.shutdownNow();
            listening.close();
            threads.awaitTermination(10, TimeUnit.SECONDS);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
