package io.quorate.transport.grpc;

import io.grpc.ManagedChannelBuilder;
import io.grpc.ServerBuilder;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.ChannelOption;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.IdentityCipherSuiteFilter;
import io.netty.handler.ssl.JdkSslContext;
import java.net.InetSocketAddress;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/** Uses {@code grpc-netty}. Apart from its imports, this class must equal {@link ShadedNetty}. */
final class UnshadedNetty extends NettyVariant {
    @Override
    ManagedChannelBuilder<?> channel(InetSocketAddress target, Optional<SSLContext> tls) {
        NettyChannelBuilder builder = NettyChannelBuilder.forAddress(target)
                .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS)
                .flowControlWindow(CallChannel.WINDOW_BYTES);
        return tls.isPresent() ? builder.sslContext(forHttp2(tls.get(), true)) : builder.usePlaintext();
    }

    @Override
    ServerBuilder<?> server(InetSocketAddress place, Optional<SSLContext> tls) {
        NettyServerBuilder builder = NettyServerBuilder.forAddress(place).flowControlWindow(CallChannel.WINDOW_BYTES);
        return tls.isPresent() ? builder.sslContext(forHttp2(tls.get(), false)) : builder;
    }

    private static JdkSslContext forHttp2(SSLContext tls, boolean isClient) {
        ApplicationProtocolConfig alpn = new ApplicationProtocolConfig(
                ApplicationProtocolConfig.Protocol.ALPN,
                ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
                ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
                "h2");
        String[] versions = {TLS_VERSION};
        return new JdkSslContext(
                tls, isClient, null, IdentityCipherSuiteFilter.INSTANCE, alpn, ClientAuth.REQUIRE, versions, false);
    }
}
