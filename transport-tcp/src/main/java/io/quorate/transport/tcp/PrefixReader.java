package io.quorate.transport.tcp;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.OptionalInt;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Reads the {@link GroupPrefix} of a connection to a {@link SharedPort}. Runs in the loop of the port. */
final class PrefixReader extends ChannelInboundHandlerAdapter {
    private static final Handshake.Refused SILENT = new Handshake.Refused(
            RefusalReason.TOO_MANY, "groups share this port, and the connection has not named its group in time");

    private final SharedPort port;
    /** Not pooled, so nothing is lost if no group takes the connection. */
    private final ByteBuf read = Unpooled.buffer(GroupPrefix.BYTES);

    private Channel channel;
    private Future<?> timer;
    private boolean isDone;

    PrefixReader(SharedPort port) {
        this.port = port;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        channel = context.channel();
        timer = channel.eventLoop().schedule(this::giveUp, port.timeout().toNanos(), TimeUnit.NANOSECONDS);
        port.opened(this);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        try {
            read.writeBytes(bytes);
        } finally {
            bytes.release();
        }
        if (read.readableBytes() >= GroupPrefix.BYTES && finish()) {
            boolean hasPrefix = read.getInt(0) == GroupPrefix.MAGIC;
            OptionalInt group = hasPrefix ? OptionalInt.of(read.getInt(Integer.BYTES)) : OptionalInt.empty();
            port.route(channel, group, read.skipBytes(hasPrefix ? GroupPrefix.BYTES : 0));
        }
    }

    /** Refuses a connection whose prefix is still missing. */
    void giveUp() {
        if (finish()) {
            var unusedWrite = channel.writeAndFlush(Unpooled.wrappedBuffer(Handshake.bytes(SILENT)));
            var unusedClose = channel.close();
        }
    }

    /** Returns true only the first time. Later calls may come from the loop of a group, and must not touch the port. */
    private boolean finish() {
        if (isDone) {
            return false;
        }
        isDone = true;
        timer.cancel(false);
        port.forget(this);
        return true;
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        finish();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        var unused = context.close();
    }
}
