package io.quorate.testkit.sim;

import io.quorate.api.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A client's load balancer, which takes its backends in turn and has no health checks. With one backend, it is just another name for that node.
 *
 * @hidden
 */
public final class SimBalancer {
    static final String ADDRESS = "balancer:7400";
    /** The place of the packets that a firewall drops. */
    static final NodeId DROPPED = NodeId.of("firewall");

    public static final NodeId STRAY = NodeId.of("stray");

    private static final NodeId CLOSED_PORT = SimTransport.place(ADDRESS);

    private final Supplier<List<NodeId>> backends;
    public final boolean hidesMembers;
    private int connections;

    /** The cluster of a backend that does not belong in the pool. */
    public Optional<SimNeighbour> stray = Optional.empty();
    /** The number of next connections that lead to the stray backend. Other clients' connections can make that happen several times in a row. */
    public long strayTurns;

    /** Creates a balancer, which refuses connections while it has no backends. */
    public SimBalancer(Supplier<List<NodeId>> backends, boolean hidesMembers) {
        this.backends = backends;
        this.hidesMembers = hidesMembers;
    }

    /** Returns the place to which a new connection leads. */
    NodeId connect(String address) {
        if (!address.equals(ADDRESS)) {
            return hidesMembers ? DROPPED : SimTransport.place(address);
        }
        if (strayTurns > 0) {
            strayTurns--;
            return STRAY;
        }
        List<NodeId> places = backends.get();
        return places.isEmpty() ? CLOSED_PORT : places.get(connections++ % places.size());
    }
}
