package io.quorate.transport.tcp;

import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.quorate.api.NodeId;
import io.quorate.spi.Hello;
import io.quorate.spi.Release;
import io.quorate.spi.Transport;
import io.quorate.spi.logging.ForeignText;
import io.quorate.spi.support.HostPort;
import io.quorate.spi.tls.CertifiedName;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * One attempt to reach a peer, and the connection if it succeeds. Frames leave over it; keep-alives and small replies
 * arrive.
 */
final class OutgoingConnection extends Connection {
    /**
     * The maximum time for a TCP connection. It is shorter than the operating system's, so that a silent host is tried
     * again sooner.
     */
    private static final long MAX_CONNECT_MILLIS = 2_000;

    private final PeerLink link;
    private final NodeId peer;
    private final InetSocketAddress address;
    private final boolean isPlain;
    private boolean hasOpened;
    private boolean hasTlsFailed;
    private Hello other;

    /**
     * Creates a connection.
     *
     * @param isPlain true if the last attempt has shown that the peer does not use TLS yet
     */
    OutgoingConnection(TransportContext transport, PeerLink link, InetSocketAddress address, boolean isPlain) {
        super(transport);
        this.link = link;
        this.peer = link.peer();
        this.address = address;
        this.isPlain = isPlain;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        super.handlerAdded(context);
        transport().tls().filter(tls -> !isPlain).ifPresent(tls -> encrypt(tls, true, TlsWorker.FIRST));
        HostPort.group(link.address()).ifPresent(group -> context.pipeline().addFirst(GroupPrefix.sender(group)));
    }

    InetSocketAddress address() {
        return address;
    }

    /**
     * True if the peer did not answer the TLS handshake, and may therefore use plaintext. A refused certificate is no such case:
     * a plain connection would hide the mistake until the end of the switch.
     */
    boolean mayLackTls() {
        boolean peerSpeaksTls = hasTlsFailed || certified().isPresent();
        return isEncrypted() && hasOpened && !peerSpeaksTls;
    }

    @Override
    void tlsFailed(String why, boolean isDistrust) {
        hasTlsFailed = true;
        if (isDistrust) {
            link.untrusted(why);
        }
        close(why);
    }

    void open() {
        transport()
                .loop()
                .dialler()
                .option(ChannelOption.WRITE_BUFFER_WATER_MARK, SendQueue.READY)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, connectMillis())
                .handler(this)
                .connect(address)
                .addListener((ChannelFuture connected) -> {
                    if (!connected.isSuccess()) {
                        link.ended(this, SocketError.reason(connected.cause()));
                    }
                });
    }

    private int connectMillis() {
        long millis = transport().settings().handshakeTimeout().toMillis();
        return (int) Math.max(1, Math.min(MAX_CONNECT_MILLIS, millis));
    }

    @Override
    void opened() {
        hasOpened = true;
        write(Handshake.bytes(new Handshake.Greeting(transport().self(), peer)));
    }

    @Override
    void introduced(int format, byte[] body) {
        if (format != Handshake.FORMAT) {
            close("it speaks format " + Integer.toUnsignedString(format) + ", this node speaks " + Handshake.FORMAT
                    + "; upgrade the node with the older release");
            return;
        }
        Handshake.Answer answer = Handshake.answer(body);
        if (answer instanceof Handshake.Refused refused) {
            Release.ofMismatch(peer, refused.sentence()).ifPresent(link::refusedBy);
            String why = "it refuses (" + name(refused.code()) + "): " + ForeignText.cut(refused.sentence());
            if (refused.code() == RefusalReason.NOT_CERTIFIED.code()) {
                link.untrusted(why);
            }
            close(why);
        } else if (answer instanceof Handshake.Welcome welcome) {
            welcomed(welcome.hello());
        }
    }

    private static String name(int code) {
        return RefusalReason.of(code).map(RefusalReason::name).orElse("reason " + code);
    }

    private void welcomed(Hello hello) {
        String cluster = transport().self().cluster();
        if (!hello.node().equals(peer) || !hello.cluster().equals(cluster)) {
            close("expected " + peer + " of cluster '" + cluster + "', found " + hello.node() + " of cluster '"
                    + ForeignText.cut(hello.cluster()) + "'");
            return;
        }
        Optional<String> mismatch = mismatch(CertifiedName.node(transport().certifiedCluster(), peer));
        if (mismatch.isPresent()) {
            close(mismatch.get());
            return;
        }
        other = hello;
        established(Transport.MAX_REPLY_BYTES, transport().settings().queueBytes());
        link.established(this, hello);
    }

    @Override
    void arrived(ByteBuffer frame) {
        transport().receiver().received(other, frame);
    }

    @Override
    void ended(String why) {
        link.ended(this, why);
    }

    @Override
    String other() {
        return peer + " at " + address;
    }
}
