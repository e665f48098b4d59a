package io.quorate.transport.tcp;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.util.concurrent.Future;
import io.quorate.spi.MalformedException;
import io.quorate.spi.logging.ForeignText;
import io.quorate.spi.logging.GuardedLogger;
import io.quorate.spi.tls.CertifiedName;
import io.quorate.spi.tls.Credentials;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.net.ssl.SSLException;

/**
 * The common part of both ends of a connection. The handshake must finish before a deadline. Frames and keep-alives
 * follow. If they stop, the other end is considered dead. In each turn of the event loop, a connection handles a
 * limited number of frames. One sender of tiny frames can therefore not delay the others. Runs in the event loop.
 */
abstract class Connection extends ChannelInboundHandlerAdapter {
    private static final GuardedLogger LOG = new GuardedLogger(TcpTransport.class);
    /**
     * The minimum number of pieces that a connection handles in one turn. A piece is the header or the body of a frame,
     * or the part of it that has arrived.
     */
    private static final int MIN_PIECES_PER_TURN = 32;

    private final TransportContext transport;
    /** Bytes that have arrived and are not handled yet. */
    private final Queue<ByteBuf> unread = new ArrayDeque<>();

    private long turn;
    private int piecesLeft;
    private int partialBytes;
    /** Interprets the received bytes. */
    private Consumer<ByteBuf> inflow = new HandshakeReader(this::introducedIfTrusted)::read;

    private FrameReader frames;
    /** The frames for the other end. Null before the end of the handshake. */
    private volatile SendQueue outbox;

    private Future<?> timer;
    /** The first reason for the end; null if the other end has closed the connection. */
    private String ending;

    /** Encrypts the connection; null without TLS. */
    private SslHandler tls;
    /** The certificates of the other end, its own first. Null without a finished handshake of TLS. */
    private Certificate[] chain;
    /** The name in the certificate of the other end. */
    private Optional<CertifiedName> certified = Optional.empty();

    /** The socket; null until it exists. */
    private Channel channel;

    Connection(TransportContext transport) {
        this.transport = transport;
    }

    /** Called when the connection is open, before the handshake. */
    abstract void opened();

    /** Called with the handshake message of the other end. */
    abstract void introduced(int format, byte[] body);

    /** Called with each frame, after {@link #established}. */
    abstract void arrived(ByteBuffer frame);

    /** Called once when an open connection has ended. */
    abstract void ended(String why);

    /** Returns the name of the other end, for log lines. */
    abstract String other();

    /** Called when the memory of an unfinished frame has changed; 0 if there is none. */
    void partial(int bytes) {}

    /** Returns the number of pieces that this connection may handle in one turn of the event loop. */
    int piecesPerTurn() {
        return MIN_PIECES_PER_TURN;
    }

    final TransportContext transport() {
        return transport;
    }

    final Channel channel() {
        return channel;
    }

    /**
     * Encrypts the connection. Called before it carries any bytes.
     *
     * @param dials true at the end that opens the connection
     * @param rank handshakes with a lower rank are computed first
     */
    final void encrypt(TransportTls by, boolean dials, int rank) {
        tls = by.handler(channel, dials, rank);
        channel.pipeline().addFirst(tls);
    }

    final boolean isEncrypted() {
        return tls != null;
    }

    /** Returns the name in the certificate of the other end; empty without TLS. */
    final Optional<CertifiedName> certified() {
        return certified;
    }

    /** Returns the reason why the certificate does not belong to a name; empty if it does, or without TLS. */
    final Optional<String> mismatch(CertifiedName expected) {
        return isEncrypted() ? TransportTls.mismatch(certified, expected) : Optional.empty();
    }

    /** True if the certificate of the other end has expired since the handshake. */
    final boolean hasExpired() {
        return chain != null
                && ((X509Certificate) chain[0]).getNotAfter().toInstant().isBefore(Instant.now());
    }

    /** Closes the connection if the authority of its certificate was removed. */
    final void closeIfUntrusted() {
        if (chain != null && !transport.tls().orElseThrow().credentials().accepts(chain)) {
            giveUp("authority", "this node no longer trusts the CA or the secret of its certificate");
        }
    }

    /** Checks the authority again, because TLS has used the authorities from the start of the connection. */
    private void introducedIfTrusted(int format, byte[] body) {
        closeIfUntrusted();
        if (channel.isOpen()) {
            introduced(format, body);
        }
    }

    /** Sends a message of the handshake. */
    final void write(ByteBuffer message) {
        channel.writeAndFlush(Unpooled.wrappedBuffer(message)).addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
    }

    /**
     * Sends a frame, after the end of the handshake. Any thread may call it.
     *
     * @param length the sum of the parts
     * @return false if the frame is lost
     */
    final boolean send(List<ByteBuffer> frame, int length) {
        SendQueue open = outbox;
        return open != null && open.offer(OutgoingFrame.data(frame, length));
    }

    /**
     * Ends the handshake.
     *
     * @param maxFrameBytes the maximum size of a received frame
     * @param maxWaitingBytes the maximum number of bytes that wait to be sent
     */
    final void established(int maxFrameBytes, long maxWaitingBytes) {
        frames = new FrameReader(maxFrameBytes, this::arrived);
        inflow = frames::read;
        outbox = new SendQueue(channel, maxWaitingBytes, transport.counters(), this::hasRoom);
        timer.cancel(false);
        long nanos = transport.settings().keepAlive().toNanos();
        timer = channel.eventLoop().scheduleWithFixedDelay(this::pulse, nanos, nanos, TimeUnit.NANOSECONDS);
    }

    /** Called when frames fit again, after {@link #send} has refused one. */
    void hasRoom() {}

    /** Closes the connection and logs the reason, at most one line a minute for each kind. */
    final void giveUp(String kind, String why) {
        transport.warn(kind, () -> "closing the connection with " + other() + ": " + why);
        close(why);
    }

    /**
     * Closes the connection immediately, also if the other end does not read. {@link #ended} receives the first reason.
     */
    final void close(String why) {
        ending = ending == null ? why : ending;
        if (channel != null && channel.isOpen()) {
            var unused = channel.pipeline().firstContext().close();
        }
    }

    private void pulse() {
        Duration silence = transport.settings().silence();
        if (frames.silentNanos() > silence.toNanos()) {
            close("received nothing for " + silence.toMillis() + " ms");
        } else if (outbox.stuckFor(silence)) {
            close("the other end does not read");
        } else {
            outbox.keepAlive();
        }
    }

    private void late() {
        transport.counters().broken.increment();
        close("the handshake did not finish within "
                + transport.settings().handshakeTimeout().toMillis() + " ms");
    }

    private void broken(MalformedException e) {
        transport.counters().broken.increment();
        giveUp("broken " + getClass(), e.getMessage());
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        channel = context.channel();
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        long nanos = transport.settings().handshakeTimeout().toNanos();
        timer = channel.eventLoop().schedule(this::late, nanos, TimeUnit.NANOSECONDS);
        opened();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        unread.add((ByteBuf) message);
        if (unread.size() == 1) {
            readOn();
        }
    }

    /**
     * Handles the arrived bytes, up to the share of this connection. The other bytes wait, and the socket is not read
     * meanwhile.
     */
    private void readOn() {
        try {
            while (!unread.isEmpty() && channel.isOpen() && hasShare()) {
                readPiece(unread.element());
            }
        } catch (MalformedException e) {
            broken(e);
        }
        if (!channel.isOpen()) {
            dropUnread();
            return;
        }
        boolean done = unread.isEmpty();
        if (!done) {
            transport.loop().postpone(this::readLater);
        }
        if (channel.config().isAutoRead() != done) {
            channel.config().setAutoRead(done);
        }
        notePartial(frames == null ? 0 : frames.heldBytes());
    }

    /** Handles errors as Netty does when bytes arrive. Otherwise, they would end the thread of the loop. */
    private void readLater() {
        try {
            readOn();
        } catch (Throwable e) {
            channel.pipeline().fireExceptionCaught(e);
        }
    }

    private void readPiece(ByteBuf in) {
        if (in.isReadable()) {
            inflow.accept(in);
        }
        if (!in.isReadable()) {
            unread.remove().release();
        }
    }

    private boolean hasShare() {
        if (turn != transport.loop().turn()) {
            turn = transport.loop().turn();
            piecesLeft = piecesPerTurn();
        }
        return piecesLeft-- > 0;
    }

    private void notePartial(int bytes) {
        if (bytes != partialBytes) {
            partialBytes = bytes;
            partial(bytes);
        }
    }

    private void dropUnread() {
        unread.forEach(ByteBuf::release);
        unread.clear();
        notePartial(0);
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        if (outbox != null) {
            outbox.drain();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        timer.cancel(false);
        dropUnread();
        String byOtherEnd = isEncrypted() && chain == null
                ? "the connection has ended during the TLS handshake; perhaps the other node runs without TLS"
                : "closed by the other end";
        ended(ending == null ? byOtherEnd : ending);
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) throws Exception {
        if (event instanceof SslHandshakeCompletionEvent handshake && handshake.isSuccess()) {
            chain = tls.engine().getSession().getPeerCertificates();
            certified = CertifiedName.of((X509Certificate) chain[0]);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        Throwable reason = cause instanceof DecoderException && cause.getCause() != null ? cause.getCause() : cause;
        if (reason instanceof SSLException) {
            Credentials own = transport.tls().orElseThrow().credentials();
            tlsFailed("TLS has failed: " + ForeignText.line(own.explain(reason)), Credentials.isDistrust(reason));
            return;
        } else if (!(reason instanceof IOException)) {
            LOG.error("closing the connection with {} because of a bug", other(), cause);
        }
        close(SocketError.reason(reason));
    }

    /**
     * Called when TLS has failed.
     *
     * @param isDistrust true if one end refuses the certificate of the other
     */
    void tlsFailed(String why, boolean isDistrust) {
        close(why);
    }
}
