package io.quorate.examples.kv.redis;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.timeout.ReadTimeoutHandler;
import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.examples.kv.KvCommand;
import io.quorate.examples.kv.KvStore;
import io.quorate.examples.kv.KvTransaction;
import io.quorate.examples.kv.Reply;
import io.quorate.spi.logging.GuardedLogger;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.Iterator;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The connection of one client. Requests take effect and are answered in the order in which they were sent:
 *
 * <ol>
 *   <li>A write does not wait for earlier writes. The replica keeps writes in order.
 *   <li>Reads are linearizable. They run at the same time and are not written to the log.
 *   <li>A read waits for the writes before it, because it must see them. A write waits for the reads before it, because they
 *       must not see it.
 * </ol>
 *
 * <p>Only the event loop of the connection accesses its state. Replies are encoded only as fast as the client reads them.
 * The server stops reading from a client with too many open requests or unread replies.
 */
final class RedisConnection extends SimpleChannelInboundHandler<Request> {
    /** The event that tells a connection to take no more requests, and to close after its replies. */
    static final Object DRAIN = new Object();

    private static final GuardedLogger LOG = new GuardedLogger(RedisConnection.class);
    /** A closing connection discards input until the client pauses for this long. */
    private static final int PAUSE_SECONDS = 1;

    private static final int MAX_LINGER_SECONDS = 30;

    private static final class Slot {
        final Call call;
        final long weight;
        /** The protocol at the time of the request. A later HELLO must not change its reply. */
        final boolean resp3;

        volatile Reply reply;

        /** Creates a slot. A request counts with its own size, unless its call has a weight. */
        Slot(Call call, long weight, boolean resp3) {
            this.call = call;
            this.resp3 = resp3;
            if (call instanceof Call.Replicated replicated) {
                this.weight = replicated.weight();
            } else {
                this.weight = call instanceof Call.Exec exec ? exec.weight() : weight;
            }
        }

        boolean isWrite() {
            return call instanceof Call.Exec
                    || (call instanceof Call.Replicated replicated
                            && replicated.command().op().isWrite());
        }

        boolean isRead() {
            return call instanceof Call.Replicated && !isWrite();
        }

        Stream<Object> messages() {
            return call instanceof Call.Pairs pairs
                    ? ReplyMessages.ofPairs(pairs.items(), resp3)
                    : ReplyMessages.of(reply, resp3);
        }
    }

    private final Replica<KvStore> replica;
    private final CommandTable table;
    private final ClientInfo client;
    private final Bounds bounds;
    private final RequestMemory.Share memory;
    /** The unsent parts of the reply that is being sent. */
    private Iterator<Object> reply = Collections.emptyIterator();
    /** The unanswered requests in the order of their arrival. */
    private final Deque<Slot> open = new ArrayDeque<>();
    /**
     * The requests that have not started, because the first one must wait. They are the last ones in {@code open},
     * without local calls.
     */
    private final Deque<Slot> held = new ArrayDeque<>();

    private final AtomicBoolean wakeUp = new AtomicBoolean();
    private int reading;
    private int writing;
    private long openBytes;
    /** True if further requests are ignored. The connection ends when the open ones are answered. */
    private boolean closing;

    private boolean ending;

    /**
     * The limits for the open requests of one client.
     *
     * @param requests the highest number of requests
     * @param bytes the highest number of their bytes
     * @param memory counts the requests of all clients
     */
    record Bounds(int requests, long bytes, RequestMemory memory) {}

    RedisConnection(Replica<KvStore> replica, CommandTable table, ClientInfo client, Bounds bounds) {
        this.replica = replica;
        this.table = table;
        this.client = client;
        this.bounds = bounds;
        this.memory = bounds.memory().new Share();
    }

    @Override
    protected void channelRead0(ChannelHandlerContext ctx, Request request) {
        if (!closing) {
            take(ctx, table.call(request, client), request.weight());
        }
    }

    private void take(ChannelHandlerContext ctx, Call call, long weight) {
        if (call instanceof Call.Close) {
            closing = true;
            return;
        }
        Slot slot = new Slot(call, weight, client.usesResp3());
        open.add(slot);
        count(slot.weight);
        if (call instanceof Call.Local local) {
            slot.reply = local.reply();
            closing |= local.last();
        } else if (call instanceof Call.Pairs pairs) {
            slot.reply = new Reply.Many(pairs.items());
        } else if (!held.isEmpty() || !start(ctx, slot)) {
            held.add(slot);
        }
        throttle(ctx);
    }

    /** Starts a request. Returns false if it must wait for earlier requests. */
    private boolean start(ChannelHandlerContext ctx, Slot slot) {
        if (slot.isWrite() ? reading > 0 : writing > 0) {
            return false;
        }
        reading += slot.isRead() ? 1 : 0;
        writing += slot.isWrite() ? 1 : 0;
        if (slot.call instanceof Call.Exec exec) {
            await(ctx, slot, propose(exec.transaction()), exec.finish());
        } else {
            Call.Replicated call = (Call.Replicated) slot.call;
            KvCommand command = call.command();
            await(ctx, slot, slot.isWrite() ? replica.propose(command) : replica.read(command), call.finish());
        }
        return true;
    }

    private CompletionStage<Outcome<Reply>> propose(KvTransaction transaction) {
        try {
            return replica.propose(transaction);
        } catch (IllegalArgumentException e) { // The replica runs a state machine without transactions.
            return CompletableFuture.completedFuture(new Outcome.Dropped<>(e.getMessage()));
        }
    }

    private void await(
            ChannelHandlerContext ctx, Slot slot, CompletionStage<Outcome<Reply>> stage, UnaryOperator<Reply> finish) {
        stage.whenComplete((outcome, failure) -> {
            slot.reply = failure == null
                    ? OutcomeReplies.of(outcome, finish)
                    : OutcomeReplies.ofException(failure, slot.isWrite());
            if (wakeUp.compareAndSet(false, true)) {
                ctx.executor().execute(() -> advance(ctx));
            }
        });
    }

    /** A client that has closed only its output still waits for its replies. */
    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event.equals(DRAIN) || event instanceof ChannelInputShutdownEvent) {
            closing = true;
            advance(ctx);
        }
        ctx.fireUserEventTriggered(event);
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        advance(ctx);
        ctx.fireChannelReadComplete();
    }

    /** Sends all replies that are ready, in order, and starts waiting requests. */
    private void advance(ChannelHandlerContext ctx) {
        wakeUp.set(false);
        boolean wrote = false;
        while (ctx.channel().isWritable() && hasAnswer()) {
            if (!reply.hasNext()) {
                Slot answered = open.remove();
                forget(answered);
                reply = answered.messages().iterator();
            }
            ctx.write(reply.next()).addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
            wrote = true;
        }
        while (!held.isEmpty() && start(ctx, held.peek())) {
            held.remove();
        }
        throttle(ctx);
        if (wrote) {
            ctx.flush();
        }
        if (closing && open.isEmpty() && !reply.hasNext()) {
            end((SocketChannel) ctx.channel());
        }
    }

    /** Ends the connection when its replies have been sent. */
    private void end(SocketChannel channel) {
        if (!ending) {
            ending = true;
            channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(sent -> linger(channel));
        } else if (channel.isShutdown()) {
            var unused = channel.close();
        }
    }

    /**
     * Closes the connection, but first discards what the client is still sending. Closing with unread input would reset
     * the connection, and the client could lose the replies to writes that were applied.
     */
    private static void linger(SocketChannel channel) {
        if (channel.isInputShutdown()) {
            var unused = channel.close();
        } else {
            var unused = channel.shutdownOutput();
            channel.pipeline().addFirst(new ReadTimeoutHandler(PAUSE_SECONDS) {
                @Override
                protected void readTimedOut(ChannelHandlerContext ctx) {
                    var unusedClose = ctx.close();
                }
            });
            Runnable close = () -> {
                var unusedClose = channel.close();
            };
            Future<?> limit = channel.eventLoop().schedule(close, MAX_LINGER_SECONDS, TimeUnit.SECONDS);
            channel.closeFuture().addListener(closed -> limit.cancel(false));
        }
    }

    private boolean hasAnswer() {
        return reply.hasNext() || (!open.isEmpty() && open.peek().reply != null);
    }

    private void forget(Slot slot) {
        count(-slot.weight);
        reading -= slot.isRead() ? 1 : 0;
        writing -= slot.isWrite() ? 1 : 0;
    }

    /** An open transaction counts towards the memory of all clients. It must not stop the reading, or EXEC never comes. */
    private void count(long bytes) {
        openBytes += bytes;
        memory.set(openBytes + client.transaction().weight());
    }

    private void throttle(ChannelHandlerContext ctx) {
        boolean room = open.size() < bounds.requests() && openBytes < bounds.bytes();
        boolean read = closing || (room && ctx.channel().isWritable());
        if (ctx.channel().config().isAutoRead() != read) {
            ctx.channel().config().setAutoRead(read);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        memory.close();
        ctx.fireChannelInactive();
    }

    /** Netty also calls this in the middle of a reply, where the connection must not end. */
    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        ctx.executor().execute(() -> advance(ctx));
        ctx.fireChannelWritabilityChanged();
    }

    /** Closes the connection after an error. After a protocol error, earlier requests are answered first. */
    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        if (!(cause instanceof DecoderException)) {
            if (!(cause instanceof IOException)) {
                LOG.warn(
                        "closed the connection of {} after an unexpected error",
                        ctx.channel().remoteAddress(),
                        cause);
            }
            var unused = ctx.close();
        } else if (!closing) {
            Throwable reason = cause.getCause() == null ? cause : cause.getCause();
            take(ctx, new Call.Local(Reply.error("Protocol error: " + reason.getMessage()), true), 0);
            advance(ctx);
        }
    }
}
