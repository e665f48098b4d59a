package io.quorate.testkit.sim;

import io.quorate.api.NodeId;
import io.quorate.internal.clients.ClientServer;
import io.quorate.internal.clients.VisitorDispatcher;
import io.quorate.spi.Hello;
import io.quorate.spi.Reception;
import io.quorate.spi.Transport;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;

/**
 * The transport of one process in the simulated network. A place is the machine where the process listens, and the
 * host in its address. A node of the cluster has a place with its own name. A copy of a directory has another place.
 *
 * @hidden
 */
public final class SimTransport implements Transport {
    private final SimNetwork network;
    final NodeId place;
    /** The time at which the process began to listen. */
    long came;
    /** The places of the dialled nodes. */
    private final Map<NodeId, NodeId> peers = new TreeMap<>();
    /** The dialled nodes that have answered under their names. */
    private final Set<NodeId> open = new TreeSet<>();

    private Hello hello;
    private Receiver receiver;
    private Reception reception;
    private final Set<SimVisit> visitors = new LinkedHashSet<>();
    private boolean closed;

    SimTransport(SimNetwork network, NodeId place) {
        this.network = network;
        this.place = place;
    }

    /** Returns the place where this process expects a node. */
    NodeId placeOf(NodeId node) {
        return peers.getOrDefault(node, node);
    }

    /** True if this process has opened a connection to a node. */
    boolean reaches(NodeId node) {
        return open.contains(node);
    }

    /** True if this process has opened a connection to another one. */
    boolean reaches(SimTransport other) {
        return reaches(other.hello.node()) && dials(other);
    }

    private boolean dials(SimTransport other) {
        return other.place.equals(peers.get(other.hello.node()));
    }

    public Hello hello() {
        return hello;
    }

    Collection<NodeId> dialled() {
        return peers.values();
    }

    @Override
    public void start(Hello self, Receiver hearing) {
        hello = self;
        receiver = hearing;
        network.came(this);
    }

    @Override
    public void dial(Map<NodeId, String> wanted) {
        Map<NodeId, NodeId> before = new TreeMap<>(peers);
        peers.clear();
        wanted.forEach((node, address) -> peers.put(node, place(address)));
        before.forEach((node, there) -> {
            if (!there.equals(peers.get(node))) {
                end(node);
            }
        });
        peers.forEach((node, there) -> {
            if (!there.equals(before.get(node))) {
                network.dialledAnew(this, there);
            }
        });
        network.dialled(this);
    }

    @Override
    public void send(NodeId to, List<ByteBuffer> frame) {
        if (!closed) {
            network.send(this, to, frame);
        }
    }

    public static NodeId place(String address) {
        return NodeId.of(address.substring(0, address.indexOf(':')));
    }

    @Override
    public void reply(Hello to, List<ByteBuffer> frame) {
        if (!closed) {
            network.reply(this, to, frame);
        }
    }

    @Override
    public CompletionStage<Hello> probe(String address) {
        return network.probe(this, address);
    }

    @Override
    public void close() {
        if (!closed) {
            closed = true;
            network.went(place);
            visitors.forEach(SimVisit::hostEnded);
            visitors.clear();
        }
    }

    @Override
    public void receive(Reception answering) {
        reception = answering;
    }

    public Reception reception() {
        return reception;
    }

    /** Accepts a visitor, or returns the reason for its refusal. */
    Optional<String> admit(SimVisit visitor) {
        Optional<String> refusal = reception.refusal(visitor);
        if (refusal.isEmpty()) {
            visitors.add(visitor);
        }
        return refusal;
    }

    void left(SimVisit visitor) {
        visitors.remove(visitor);
        reception.left(visitor);
    }

    /** True if the replica counts a remote client, or memory for one. */
    public boolean holdsClients() {
        ClientServer server = (ClientServer) ((VisitorDispatcher) reception).clients();
        return server.connected() != 0 || server.bytes() != 0;
    }

    void connected(SimTransport peer) {
        if (dials(peer) && !network.hasClosedPort(peer.place, place) && open.add(peer.hello.node())) {
            receiver.connected(peer.hello);
        }
    }

    void disconnected(NodeId from) {
        List.copyOf(open).stream().filter(node -> from.equals(peers.get(node))).forEach(this::end);
    }

    private void end(NodeId node) {
        if (open.remove(node)) {
            receiver.disconnected(node);
        }
    }

    void received(Hello from, ByteBuffer frame) {
        receiver.received(from, frame);
    }
}
