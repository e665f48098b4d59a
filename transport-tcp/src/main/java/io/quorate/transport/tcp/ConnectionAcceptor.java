package io.quorate.transport.tcp;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.quorate.api.NodeId;
import io.quorate.spi.Hello;
import io.quorate.spi.Release;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.ToIntFunction;

/**
 * Accepts connections and decides which nodes may stay connected. Each start of a directory keeps only its newest
 * connection. Otherwise, frames of an older connection could arrive after newer ones. A directory and its copy can both
 * be connected; the receiver decides which of them counts.
 */
final class ConnectionAcceptor {
    /** The memory of all unfinished frames, in frames of the largest size. */
    static final int MAX_PARTIAL_FRAMES = 4;

    private static final int FREE_HANDSHAKES_OF_PEERS = 4;

    private final TransportContext transport;
    /** Connections without a finished handshake, oldest first. */
    private final Set<IncomingConnection> handshakes = new LinkedHashSet<>();

    private final Map<Identity, IncomingConnection> known = new LinkedHashMap<>();

    private final Visitors visits;
    private final ConnectionLimits limits;
    private final PartialFrames partialFrames;

    ConnectionAcceptor(TransportContext transport, Visitors visits) {
        this.transport = transport;
        this.visits = visits;
        this.limits = new ConnectionLimits(transport);
        this.partialFrames = new PartialFrames(
                MAX_PARTIAL_FRAMES * (long) transport.settings().maxFrameBytes(), transport.counters());
    }

    private record Identity(NodeId node, UUID incarnation, long start) {
        private static Identity of(Hello hello) {
            return new Identity(hello.node(), hello.incarnation(), hello.start().id());
        }
    }

    /** Prepares the socket that accepts connections. It is not bound yet. */
    ServerBootstrap bootstrap() {
        return transport.loop().acceptor().childHandler(new ChannelInitializer<Channel>() {
            @Override
            protected void initChannel(Channel channel) {
                channel.pipeline()
                        .addLast(new IncomingConnection(transport, ConnectionAcceptor.this, Optional.empty()));
            }
        });
    }

    /**
     * Registers a new connection. If too many connections have no finished handshake, closes one of the highest
     * {@link #rank}. A peer therefore gets through, even if other hosts open connections all the time.
     */
    void opened(IncomingConnection connection) {
        handshakes.add(connection);
        if (handshakes.size() > transport.settings().maxHandshakes()) {
            transport.warn(
                    "crowd",
                    () -> "more than " + transport.settings().maxHandshakes()
                            + " connections have no finished handshake; closing one of the host with the most");
            transport.counters().broken.increment();
            IncomingConnection victim = victim();
            handshakes.remove(victim);
            victim.close("closed to accept newer connections");
        }
    }

    /**
     * Chooses the oldest handshake of the highest rank, but spares those in the older half that have begun TLS. Otherwise
     * none would last long enough for its cryptography while a crowd of clients keeps retrying.
     */
    private IncomingConnection victim() {
        ToIntFunction<IncomingConnection> ranks = ranks();
        int highest = handshakes.stream().mapToInt(ranks).max().orElseThrow();
        List<IncomingConnection> candidates = handshakes.stream()
                .filter(one -> ranks.applyAsInt(one) == highest)
                .toList();
        int middle = (candidates.size() - 1) / 2;
        return candidates.subList(0, middle).stream()
                .filter(one -> !one.isEncrypted())
                .findFirst()
                .orElse(candidates.get(middle));
    }

    /**
     * Returns the rank of an unfinished handshake: the number of those with the same owner. Lower ranks are preferred. The
     * first few handshakes from the host of a peer do not count, because an attacker may have many addresses.
     */
    int rank(IncomingConnection connection) {
        return ranks().applyAsInt(connection);
    }

    private ToIntFunction<IncomingConnection> ranks() {
        Map<String, Integer> counts = ConnectionLimits.countByOwner(handshakes);
        return one -> {
            if (one.isMisdirected()) {
                return Integer.MAX_VALUE;
            }
            int free = one.isFromHostOfPeer() ? FREE_HANDSHAKES_OF_PEERS : 0;
            return Math.max(TlsWorker.FIRST, counts.getOrDefault(one.owner(), 0) - free);
        };
    }

    /** Closes all connections whose certificates are not accepted any more. */
    void closeUntrusted() {
        List<IncomingConnection> open = new ArrayList<>(known.values());
        open.addAll(visits.present());
        open.forEach(Connection::closeIfUntrusted);
    }

    /**
     * Returns the reason to refuse a node, if there is one. The list of members has no influence, because this node's
     * list may be outdated. The receiver hears of a peer that is refused only for its release.
     */
    Optional<Handshake.Refused> judge(Handshake.Greeting greeting, Release release, IncomingConnection newcomer) {
        Hello self = transport.self();
        Hello hello = greeting.hello();
        if (!hello.cluster().equals(self.cluster())) {
            return Optional.of(wrongCluster(self.cluster(), hello.cluster()));
        }
        if (hello.node().equals(self.node())) {
            return refusal(
                    RefusalReason.SAME_NODE,
                    "it is " + self.node() + ", too; two nodes have the same name, or two names have the same address");
        }
        if (!greeting.expected().equals(self.node())) {
            return refusal(RefusalReason.WRONG_NODE, "it is " + self.node() + ", not " + greeting.expected());
        }
        if (Release.PRESENT.common(release).isEmpty()) {
            if (transport.links().containsKey(hello.node())) {
                transport.receiver().incompatible(hello.node(), release);
            }
            return refusal(
                    RefusalReason.UNKNOWN_FORMAT,
                    Release.PRESENT.mismatch(self.node().text(), hello.node().text(), release));
        }
        if (!known.containsKey(Identity.of(hello)) && !limits.makeRoom(known.values(), newcomer, hello)) {
            return refusal(RefusalReason.TOO_MANY, "it has " + known.size() + " connections already");
        }
        return Optional.empty();
    }

    static Handshake.Refused wrongCluster(String own, String other) {
        return new Handshake.Refused(
                RefusalReason.WRONG_CLUSTER, "it belongs to cluster '" + own + "', not to '" + other + "'");
    }

    private static Optional<Handshake.Refused> refusal(RefusalReason reason, String sentence) {
        return Optional.of(new Handshake.Refused(reason, sentence));
    }

    void admitted(IncomingConnection connection, Hello hello) {
        handshakes.remove(connection);
        IncomingConnection former = known.put(Identity.of(hello), connection);
        if (former != null) {
            former.close("replaced by a newer connection");
        }
        PeerLink back = transport.links().get(hello.node());
        if (back != null) {
            back.hurry();
        }
    }

    /** Sends a frame over the connection that one start opened. The frame is lost if there is none. */
    void reply(Hello to, List<ByteBuffer> frame) {
        IncomingConnection connection = known.get(Identity.of(to));
        if (connection != null) {
            connection.reply(frame);
        }
    }

    Visitors visits() {
        return visits;
    }

    PartialFrames partialFrames() {
        return partialFrames;
    }

    void visited(IncomingConnection visitor) {
        handshakes.remove(visitor);
        visits.opened(visitor);
    }

    void closed(IncomingConnection connection) {
        handshakes.remove(connection);
        visits.left(connection);
        connection.peer().map(Identity::of).ifPresent(identity -> known.remove(identity, connection));
    }

    void close() {
        List.copyOf(handshakes).forEach(connection -> connection.close("closing"));
        List.copyOf(known.values()).forEach(connection -> connection.close("closing"));
        visits.close();
    }
}
