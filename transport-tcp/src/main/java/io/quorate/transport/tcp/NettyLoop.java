package io.quorate.transport.tcp;

import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.util.concurrent.Future;
import java.util.concurrent.ThreadFactory;

/** A loop that Netty runs, for the versions of Netty that cannot be polled. Uses only the API of Netty 4.1. */
final class NettyLoop extends TransportLoop {
    private final EventLoop events;
    private final Thread worker;

    private long turn;
    private boolean isEndOfTurnScheduled;

    @SuppressWarnings("deprecation") // Its replacement does not exist in Netty 4.1.
    NettyLoop(ThreadFactory threads) {
        super(SocketTypes.UNPOLLED_NIO);
        // Through the interface, because the method of the class has another return type in Netty 4.1.
        EventLoopGroup group = new NioEventLoopGroup(1, threads);
        this.events = group.next();
        this.worker = events.submit(Thread::currentThread).syncUninterruptibly().getNow();
    }

    @Override
    EventLoop events() {
        return events;
    }

    @Override
    Thread worker() {
        return worker;
    }

    @Override
    void await(Future<?> done) {
        done.awaitUninterruptibly();
    }

    /** Netty does not count its turns, so the first call in a turn schedules its end. */
    @Override
    long turn() {
        if (!isEndOfTurnScheduled) {
            isEndOfTurnScheduled = true;
            postpone(this::endTurn);
        }
        return turn;
    }

    private void endTurn() {
        isEndOfTurnScheduled = false;
        turn++;
    }

    /** Netty looks for due tasks only between its polls of the sockets, whereas {@code execute} could run a task at once. */
    @Override
    void postpone(Runnable task) {
        var unused = later(task, 0);
    }

    @Override
    boolean isCurrent() {
        return events.inEventLoop();
    }
}
