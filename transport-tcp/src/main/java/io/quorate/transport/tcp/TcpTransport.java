package io.quorate.transport.tcp;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelPromise;
import io.quorate.api.NodeId;
import io.quorate.spi.Hello;
import io.quorate.spi.Reception;
import io.quorate.spi.Transport;
import io.quorate.spi.logging.GuardedLogger;
import io.quorate.spi.logging.WarningLimiter;
import io.quorate.spi.plugin.Dialer;
import io.quorate.spi.support.Invariant;
import io.quorate.spi.tls.CredentialSource;
import io.quorate.spi.tls.Credentials;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Sends frames over TCP connections. One thread does the work: its own, or the one that polls. Short-lived threads
 * resolve names.
 */
public final class TcpTransport implements Transport {
    private static final GuardedLogger LOG = new GuardedLogger(TcpTransport.class);

    /** The time between two looks at the files of the certificate, and between two peers that are connected again. */
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final TcpSettings settings;
    private final SocketTypes sockets;
    private final TcpCounters counters = new TcpCounters();
    private final WarningLimiter warnings = new WarningLimiter(LOG::warn);
    private final Map<NodeId, PeerLink> links = new ConcurrentHashMap<>();
    private final AtomicBoolean closed = new AtomicBoolean();
    private Optional<Reception> reception = Optional.empty();
    /** Present if a thread of the caller does the work. */
    private Optional<PolledLoop> polled = Optional.empty();

    /** Null until started. Set before the port is open. */
    private volatile Running running;

    /**
     * Creates a transport. Does no I/O yet.
     *
     * @param settings the limits and durations
     */
    public TcpTransport(TcpSettings settings) {
        this(settings, SocketTypes.best());
    }

    TcpTransport(TcpSettings settings, SocketTypes sockets) {
        this.settings = settings;
        this.sockets = sockets;
    }

    private record Running(TransportContext transport, ConnectionAcceptor acceptor, Runnable stopListening) {}

    @Override
    public void receive(Reception answering) {
        reception = Optional.of(answering);
    }

    @Override
    public Optional<Poll> polled() {
        if (!settings.acceptsPlain()) {
            TlsPreloader.startOnce(); // This is the first call of a replica that really starts.
        }
        if (sockets.canBePolled()) {
            polled = Optional.of(new PolledLoop(sockets));
        }
        return polled.map(Poll.class::cast);
    }

    @Override
    public void start(Hello self, Receiver receiver) throws IOException {
        if (running != null || closed.get()) {
            throw new IllegalStateException("a transport can be started only once");
        }
        Handshake.check(self);
        OptionalInt group = ListenAddress.group(self.address(), settings.bind());
        InetSocketAddress place = ListenAddress.place(settings.bind().orElse(self.address()));
        boolean isLoopback = place.getAddress().isLoopbackAddress() && CredentialSource.isLoopback(self.address());
        Optional<Credentials> own = source().ofNode(self.node(), isLoopback, settings.acceptsPlain());
        Optional<TransportTls> tls =
                own.isPresent() ? Optional.of(new TransportTls(own.get(), self, warnings)) : Optional.empty();
        String threads = "quorate-tcp-" + self.node();
        TransportContext transport = new TransportContext(
                settings,
                self,
                polled.isPresent() ? polled.get() : TransportLoop.start(sockets, threads),
                new Resolver(threads + "-names"),
                links,
                new GuardedReceiver(receiver),
                warnings,
                counters,
                tls);
        ConnectionAcceptor acceptor = new ConnectionAcceptor(transport, new Visitors(reception));
        if (group.isPresent()) {
            share(transport, acceptor, place, group.getAsInt());
        } else {
            listen(transport, acceptor, place);
        }
        LOG.info(
                "{} listens at {}{}{}",
                self.node(),
                place,
                group.isPresent() ? "/" + group.getAsInt() : "",
                own.map(present -> " with " + present).orElse(" without TLS"));
        tls.ifPresent(present -> transport.loop().execute(() -> watch(running, present)));
    }

    private CredentialSource source() {
        return settings.tls().map(tls -> CredentialSource.of(tls.directory())).orElseGet(CredentialSource::none);
    }

    private void listen(TransportContext transport, ConnectionAcceptor acceptor, InetSocketAddress place)
            throws IOException {
        Channel listening = succeeded(transport, place, acceptor.bootstrap().register());
        // As soon as the port is open, frames arrive, and the receiver may use this transport.
        // The loop also closes this socket, but may end before the port is free.
        running = new Running(transport, acceptor, () -> transport.loop().awaitAWhile(listening.close()));
        ChannelPromise bound = listening.newPromise();
        // The loop first runs a waiting task, which adds the handler of new connections.
        transport.loop().execute(() -> {
            var unused = listening.bind(place, bound);
        });
        succeeded(transport, place, bound);
    }

    private void share(TransportContext transport, ConnectionAcceptor acceptor, InetSocketAddress place, int number)
            throws IOException {
        SharedPort.Group group = new SharedPort.Group(place, number, transport, acceptor);
        running = new Running(transport, acceptor, group::leave);
        try {
            group.join(sockets);
        } catch (IOException e) {
            running = null;
            transport.close();
            throw e;
        }
    }

    /** Looks for a new certificate every second, until the loop ends. */
    private void watch(Running now, TransportTls tls) {
        TransportLoop loop = now.transport().loop();
        tls.refresh(() -> loop.execute(() -> renew(now)));
        var unused = loop.later(() -> watch(now, tls), PAUSE_NANOS);
    }

    /** Opens the connections again, with a pause between the peers, so that a majority stays connected. */
    private void renew(Running now) {
        now.acceptor().closeUntrusted();
        links.values().forEach(PeerLink::closeIfUntrusted);
        long pause = 0;
        for (PeerLink link : links.values()) {
            var unused = now.transport().loop().later(link::renew, pause);
            pause += PAUSE_NANOS;
        }
    }

    /** Waits for a step of the start. If it fails, closes everything. */
    private Channel succeeded(TransportContext transport, InetSocketAddress place, ChannelFuture step)
            throws IOException {
        transport.loop().await(step);
        if (!step.isSuccess()) {
            running = null;
            transport.close();
            throw ListenAddress.failure(place, step.cause());
        }
        return step.channel();
    }

    @Override
    public void dial(Map<NodeId, String> peers) {
        Running now = running;
        if (now == null) {
            throw new IllegalStateException("start the transport before dialling");
        }
        Map<NodeId, String> wanted = new TreeMap<>(peers);
        wanted.remove(now.transport().self().node());
        now.transport().loop().execute(() -> redial(now.transport(), wanted));
    }

    private void redial(TransportContext transport, Map<NodeId, String> wanted) {
        if (closed.get()) {
            return;
        }
        links.values().removeIf(link -> {
            boolean gone = !link.address().equals(wanted.get(link.peer()));
            if (gone) {
                link.close();
            }
            return gone;
        });
        wanted.forEach((peer, address) -> links.computeIfAbsent(peer, absent -> {
            PeerLink link = new PeerLink(transport, peer, address);
            link.dial();
            return link;
        }));
    }

    @Override
    public void send(NodeId to, List<ByteBuffer> frame) {
        long length = 0;
        for (ByteBuffer part : frame) {
            length += part.remaining();
        }
        if (length > settings.maxFrameBytes()) {
            long bytes = length;
            warnings.warn(
                    "large " + to,
                    () -> "dropped a frame of " + bytes + " bytes to " + to + ": transport-tcp.max-frame-bytes is "
                            + settings.maxFrameBytes());
            counters.lost.increment();
            return;
        }
        PeerLink link = links.get(to);
        if (link == null || !link.send(frame, (int) length)) {
            counters.lost.increment();
        }
    }

    @Override
    public void reply(Hello to, List<ByteBuffer> frame) {
        Running now = running;
        if (now != null && !closed.get()) {
            now.transport().loop().execute(() -> now.acceptor().reply(to, frame));
        }
    }

    @Override
    public CompletionStage<Hello> probe(String address) {
        Running now = running;
        if (now == null) {
            throw new IllegalStateException("start the transport before probing");
        }
        return Probe.of(now.transport(), address);
    }

    @Override
    public Optional<Dialer> dialer() {
        // A command shares the node's secret. The node's certificate would not allow it to administer.
        CredentialSource source = source();
        return Optional.of(source.hasCertificate() ? new TcpDialer() : new TcpDialer(source));
    }

    @Override
    public int maxFrameBytes() {
        return settings.maxFrameBytes();
    }

    @Override
    public Optional<Instant> certifiedUntil() {
        return tls().flatMap(tls -> tls.credentials().expiry());
    }

    private Optional<TransportTls> tls() {
        return Optional.ofNullable(running).flatMap(now -> now.transport().tls());
    }

    @Override
    public boolean isTlsOptional() {
        return tls().isPresent() && settings.acceptsPlain();
    }

    @Override
    public List<NodeId> peersWithoutTls() {
        return tls().isEmpty()
                ? List.of()
                : links.values().stream()
                        .filter(PeerLink::isOpenWithoutTls)
                        .map(PeerLink::peer)
                        .sorted()
                        .toList();
    }

    @Override
    public long maxBufferedBytes(int peers) {
        return peers * settings.queueBytes() + ConnectionAcceptor.MAX_PARTIAL_FRAMES * (long) settings.maxFrameBytes();
    }

    /**
     * Returns the counters, which continue to change.
     *
     * @return live counters
     */
    public TcpCounters counters() {
        return counters;
    }

    /** Names the kind of sockets, for people to read. */
    @Override
    public String toString() {
        return "tcp with " + sockets;
    }

    @Override
    public void close() {
        Running now = running;
        Invariant.check(
                now == null || !now.transport().loop().isCurrent(),
                () -> "a receiver must not close its own transport, because it would wait for itself");
        boolean first = closed.compareAndSet(false, true);
        if (now == null) {
            polled.ifPresent(TransportLoop::close);
        } else if (first) {
            close(now);
        } else {
            now.transport().loop().awaitEnd();
        }
    }

    private void close(Running now) {
        now.transport().receiver().mute();
        now.transport().loop().execute(() -> closeConnections(now));
        now.stopListening().run();
        now.transport().close();
    }

    private void closeConnections(Running now) {
        links.values().forEach(PeerLink::close);
        links.clear();
        now.acceptor().close();
    }
}
