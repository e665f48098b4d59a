package io.quorate.transport.tcp;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.ChannelOption;
import io.netty.channel.ManualIoEventLoop;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.FastThreadLocalThread;
import io.netty.util.concurrent.Future;
import io.quorate.spi.Transport;
import io.quorate.spi.logging.GuardedLogger;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/**
 * Does all work on the connections of a transport in one thread: its own, or the one that polls. Thread-safe, except
 * for the methods of {@link Transport.Poll}.
 */
final class TransportLoop implements Transport.Poll, AutoCloseable {
    private static final long LONG = TimeUnit.SECONDS.toNanos(1);
    /**
     * The maximum wait for the thread that polls. It may be blocked, possibly because it waits for the caller of
     * {@link #close}.
     */
    private static final long PATIENCE_SECONDS = 5;

    private static final int PAGE_BYTES = 8 << 10;
    /** The pool allocates memory from the system in chunks of {@code PAGE_BYTES << CHUNK_ORDER}. */
    private static final int CHUNK_ORDER = 7;

    private static final GuardedLogger LOG = new GuardedLogger(TcpTransport.class);

    private final SocketTypes sockets;
    private final ManualIoEventLoop events;
    /**
     * A separate pool that also works in a thread that Netty did not create. Buffers live within one call, or until
     * they are written.
     */
    private final ByteBufAllocator buffers = new PooledByteBufAllocator(
            true,
            0,
            1,
            PAGE_BYTES,
            CHUNK_ORDER,
            PooledByteBufAllocator.defaultSmallCacheSize(),
            PooledByteBufAllocator.defaultNormalCacheSize(),
            true);

    /** Null until the work begins. */
    private volatile Thread worker;

    /** Postponed work, so that one connection does not delay the others. */
    private final Queue<Runnable> postponed = new ArrayDeque<>();

    private long turn;
    private boolean polling;
    /** True if the present or the next wait must end. Netty loses a wakeup if the loop does not wait yet. */
    private volatile boolean woken;

    TransportLoop(SocketTypes sockets) {
        this.sockets = sockets;
        this.events = new ManualIoEventLoop(null, sockets.polling()) {
            @Override
            protected boolean canBlock() {
                return !woken;
            }
        };
    }

    /** Starts a thread for the work. */
    void run(String name) {
        Thread own = new DefaultThreadFactory(name, true).newThread(this::work);
        claim(own);
        own.start();
    }

    private void work() {
        boolean open = true;
        while (open) {
            open = poll(LONG);
        }
    }

    /** Waits for work of the loop. If the caller is the thread of the loop, it does that work itself. */
    void await(Future<?> done) {
        if (Thread.currentThread() != worker) {
            done.awaitUninterruptibly();
        }
        while (!done.isDone()) {
            poll(LONG);
        }
    }

    /** Waits for a few seconds at most. Returns true if the work is done. */
    boolean awaitAWhile(Future<?> done) {
        if (Thread.currentThread() == worker) {
            await(done);
        }
        return done.awaitUninterruptibly(PATIENCE_SECONDS, TimeUnit.SECONDS);
    }

    @Override
    public boolean poll(long nanos) {
        begin();
        if (Thread.currentThread() != worker) {
            // Another thread closed this loop before the work began, and does the remaining work.
            awaitEnd();
        }
        if (events.isTerminated()) {
            return false;
        }
        polling = true;
        try {
            pollFor(nanos);
        } finally {
            polling = false;
        }
        return true;
    }

    private void pollFor(long nanos) {
        turn++;
        // The postponed work may have given the thread other work, so it must not wait afterwards.
        boolean worked = !postponed.isEmpty();
        for (int i = postponed.size(); i > 0; i--) {
            postponed.remove().run();
        }
        if (nanos == 0 || worked) {
            events.runNow();
        } else {
            events.run(nanos);
            woken = false;
        }
    }

    /** Makes the present thread the worker if there is none. The worker never changes. */
    private void begin() {
        if (worker == null) {
            claim(Thread.currentThread());
        }
    }

    private synchronized void claim(Thread claimant) {
        if (worker == null) {
            events.setOwningThread(claimant);
            worker = claimant;
        }
    }

    @Override
    public void wake() {
        woken = true;
        events.wakeup();
    }

    /** Netty reuses its small objects only on its own kind of thread. */
    @Override
    public Thread newThread(Runnable work) {
        return new FastThreadLocalThread(work);
    }

    /** Prepares a socket that accepts connections. The caller adds the handler. */
    ServerBootstrap acceptor() {
        return new ServerBootstrap()
                .group(events)
                .channel(sockets.listening())
                .option(ChannelOption.SO_REUSEADDR, true)
                .childOption(ChannelOption.ALLOCATOR, buffers)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.SO_KEEPALIVE, true);
    }

    /** Prepares a connection to another node. The caller adds the handler. */
    Bootstrap dialler() {
        return new Bootstrap()
                .group(events)
                .channel(sockets.connected())
                .option(ChannelOption.ALLOCATOR, buffers)
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.SO_KEEPALIVE, true);
    }

    /** Runs a task in the loop. Does nothing if the loop has ended, because all connections are then closed. */
    void execute(Runnable task) {
        try {
            events.execute(task);
        } catch (RejectedExecutionException e) {
            // The loop has ended.
        }
    }

    /**
     * Returns the number of the present turn. In each turn, every connection gets a limited share of the thread. Called
     * by the loop.
     */
    long turn() {
        return turn;
    }

    /** Runs a task in the next turn. Called by the loop. */
    void postpone(Runnable task) {
        postponed.add(task);
    }

    /** Runs a task in the loop after a pause, unless it is cancelled. Called by the loop. */
    Future<?> later(Runnable task, long nanos) {
        return events.schedule(task, nanos, TimeUnit.NANOSECONDS);
    }

    /** True if the caller runs inside the loop, so that it would wait for itself. */
    boolean isCurrent() {
        return Thread.currentThread() == worker && polling;
    }

    /** Closes all connections and waits until no task runs, like {@link #awaitEnd}. */
    @Override
    public void close() {
        var unused = events.shutdownGracefully(0, 0, TimeUnit.SECONDS);
        awaitEnd();
    }

    /** Waits until the loop is closed, for a few seconds at most. After that time, the next poll closes it. */
    void awaitEnd() {
        begin();
        if (!awaitAWhile(events.terminationFuture())) {
            LOG.warn(
                    "thread {} did not respond; it closes the remaining connections when it continues",
                    worker.getName());
        }
    }
}
