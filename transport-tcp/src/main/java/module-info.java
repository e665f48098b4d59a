// The default transport. Applications need not require it, because the runtime finds it as a service.
open module io.quorate.transport.tcp {
    requires transitive io.quorate.spi;
    requires com.google.guice;
    requires jakarta.inject;
    requires typesafe.config;
    requires com.esotericsoftware.kryo.kryo5;
    requires io.netty.buffer;
    requires io.netty.codec;
    requires io.netty.common;
    requires io.netty.handler;
    requires io.netty.transport;
    requires io.netty.transport.classes.epoll;
    requires io.netty.transport.unix.common;

    exports io.quorate.transport.tcp;
    exports io.quorate.transport.tcp.plugin;

    provides io.quorate.spi.plugin.Dialer with
            io.quorate.transport.tcp.TcpDialer;
    provides io.quorate.spi.plugin.Plugin with
            io.quorate.transport.tcp.plugin.TcpTransportPlugin;
}
