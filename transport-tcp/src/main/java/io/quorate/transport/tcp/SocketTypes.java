package io.quorate.transport.tcp;

import io.netty.channel.Channel;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;

/** The socket implementations. The classes of one are loaded only if it is used. */
enum SocketTypes {
    /** Needs one third fewer system calls than the selectors of the JDK. Only on Linux. */
    EPOLL,
    /** Works on every system. */
    NIO,
    /** Also works with Netty 4.1 and the first versions of 4.2, but needs a thread of its own. */
    UNPOLLED_NIO;

    /** Returns the best implementation for this process. */
    static SocketTypes best() {
        return SocketChoice.BEST;
    }

    boolean canBePolled() {
        return this != UNPOLLED_NIO;
    }

    Class<? extends ServerChannel> listening() {
        return this == EPOLL ? EpollServerSocketChannel.class : NioServerSocketChannel.class;
    }

    Class<? extends Channel> connected() {
        return this == EPOLL ? EpollSocketChannel.class : NioSocketChannel.class;
    }
}
