package io.quorate.examples.kv.redis;

import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.codec.redis.RedisMessage;
import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.examples.kv.KvCommand;
import io.quorate.examples.kv.KvStore;
import io.quorate.examples.kv.Reply;
import io.quorate.spi.logging.GuardedLogger;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.Iterator;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;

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
    private static final GuardedLogger LOG = new GuardedLogger(RedisConnection.class);

    private static final class Slot {
        final Call call;
        final long weight;
        volatile Reply reply;

        /** Creates a slot. A request counts with its own size, or with a larger weight if its reply may be larger. */
        Slot(Call call, long weight) {
            this.call = call;
            this.weight = call instanceof Call.Replicated replicated ? replicated.weight() : weight;
        }

        boolean isWrite() {
            return call instanceof Call.Replicated replicated
                    && replicated.command().op().isWrite();
        }

        boolean isRead() {
            return call instanceof Call.Replicated && !isWrite();
        }
    }

    private final Replica<KvStore> replica;
    private final CommandTable table;
    private final ClientInfo client;
    private final Bounds bounds;
    private final RequestMemory.Share memory;
    /** The unsent parts of the reply that is being sent. */
    private Iterator<RedisMessage> reply = Collections.emptyIterator();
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
    private boolean closing;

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
            take(ctx, new Slot(table.call(request, client), request.weight()));
        }
    }

    private void take(ChannelHandlerContext ctx, Slot slot) {
        open.add(slot);
        openBytes += slot.weight;
        memory.set(openBytes);
        if (slot.call instanceof Call.Local local) {
            slot.reply = local.reply();
            closing |= local.last();
        } else if (!held.isEmpty() || !start(ctx, slot)) {
            held.add(slot);
        }
        throttle(ctx);
    }

    /** Starts a request. Returns false if it must wait for earlier requests. */
    private boolean start(ChannelHandlerContext ctx, Slot slot) {
        KvCommand command = ((Call.Replicated) slot.call).command();
        if (slot.isWrite() ? reading > 0 : writing > 0) {
            return false;
        }
        reading += slot.isRead() ? 1 : 0;
        writing += slot.isWrite() ? 1 : 0;
        await(ctx, slot, slot.isWrite() ? replica.propose(command) : replica.read(command));
        return true;
    }

    private void await(ChannelHandlerContext ctx, Slot slot, CompletionStage<Outcome<Reply>> stage) {
        stage.whenComplete((outcome, failure) -> {
            slot.reply = failure == null ? OutcomeReplies.of(outcome) : Reply.error("internal error: " + failure);
            if (wakeUp.compareAndSet(false, true)) {
                ctx.executor().execute(() -> advance(ctx));
            }
        });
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
                reply = ReplyMessages.of(answered.reply).iterator();
            }
            RedisMessage part = reply.next();
            boolean isLast = closing && !reply.hasNext() && open.isEmpty();
            ctx.write(part).addListener(isLast ? ChannelFutureListener.CLOSE : ChannelFutureListener.CLOSE_ON_FAILURE);
            wrote = true;
        }
        while (!held.isEmpty() && start(ctx, held.peek())) {
            held.remove();
        }
        throttle(ctx);
        if (wrote) {
            ctx.flush();
        }
    }

    private boolean hasAnswer() {
        return reply.hasNext() || (!open.isEmpty() && open.peek().reply != null);
    }

    private void forget(Slot slot) {
        openBytes -= slot.weight;
        memory.set(openBytes);
        reading -= slot.isRead() ? 1 : 0;
        writing -= slot.isWrite() ? 1 : 0;
    }

    private void throttle(ChannelHandlerContext ctx) {
        boolean room = open.size() < bounds.requests() && openBytes < bounds.bytes();
        boolean read = room && ctx.channel().isWritable();
        if (ctx.channel().config().isAutoRead() != read) {
            ctx.channel().config().setAutoRead(read);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        memory.close();
        ctx.fireChannelInactive();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        advance(ctx);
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
            take(ctx, new Slot(new Call.Local(Reply.error("Protocol error: " + reason.getMessage()), true), 0));
            advance(ctx);
        }
    }
}
