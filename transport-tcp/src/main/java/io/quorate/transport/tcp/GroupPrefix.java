package io.quorate.transport.tcp;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.nio.ByteBuffer;

/**
 * The bytes with which a connection to an address such as {@code host:port/7} begins, before TLS and the handshake:
 * {@code int magic | int number}. The module {@code client} writes them, too. The number is not authenticated. It only
 * selects the group, whose handshake then checks the certificate and the cluster.
 */
final class GroupPrefix {
    /** "QGRP". */
    static final int MAGIC = 0x51475250;

    static final int BYTES = 8;

    static final Handshake.Refused MISSING = new Handshake.Refused(
            RefusalReason.WRONG_ADDRESS,
            "groups share this port; add the number of the group to the address, as in host:port/7");
    static final Handshake.Refused NEEDLESS = new Handshake.Refused(
            RefusalReason.WRONG_ADDRESS,
            "the node has this port to itself; remove the number of the group from the address");

    private GroupPrefix() {}

    static byte[] bytes(int group) {
        return ByteBuffer.allocate(BYTES).putInt(MAGIC).putInt(group).array();
    }

    static Handshake.Refused unknown(int group) {
        return new Handshake.Refused(
                RefusalReason.NO_GROUP,
                "the process at this port does not run group " + Integer.toUnsignedString(group)
                        + "; check the number, or start its replica there");
    }

    /** Returns a handler that sends the prefix when a connection opens. It must be the first of the pipeline. */
    static ChannelHandler sender(int group) {
        return new ChannelInboundHandlerAdapter() {
            @Override
            public void channelActive(ChannelHandlerContext context) {
                context.writeAndFlush(Unpooled.wrappedBuffer(bytes(group)))
                        .addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
                context.fireChannelActive();
                context.pipeline().remove(this);
            }
        };
    }
}
