package io.quorate.browser.nodes;

import io.quorate.Quorate;
import io.quorate.api.Replica;
import io.quorate.internal.catchup.TransferSettings;
import io.quorate.internal.state.SnapshotPolicy;
import io.quorate.spi.Ballot;
import io.quorate.spi.ProtocolFactory;
import io.quorate.spi.Status;
import io.quorate.testkit.sim.Fault;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Nodes in the simulator. The same seed and the same calls give the same run. */
public final class SimulatedNodes implements Nodes {
    /** Keeps the logs short, because the simulated disks are in the heap. */
    private static final SnapshotPolicy SNAPSHOTS =
            new SnapshotPolicy(5_000, 1 << 30, 1_000, 1_000, 1 << 30, 10_000, 1 << 30);

    private final SimCluster cluster;
    private Set<String> paused = Set.of();

    /** Starts the nodes n1, n2 and so on. They keep their protocol. */
    public SimulatedNodes(String protocol, int count, long seed) {
        this(protocol, count, seed, List.of());
    }

    /** Starts the nodes n1, n2 and so on. They can switch to the later protocols. */
    public SimulatedNodes(String protocol, int count, long seed, List<String> later) {
        this(protocol, count, seed, later, false);
    }

    /** Starts the nodes n1, n2 and so on. The autopilot keeps as many voters. */
    public SimulatedNodes(String protocol, int count, long seed, List<String> later, boolean autopilot) {
        SimSetup setup = SimSetup.of(Quorate.with().protocol(protocol), seed)
                .withNodes(count)
                .withSnapshots(SNAPSHOTS, TransferSettings.DEFAULT)
                .withLater(0, later.stream().map(Quorate.with()::protocol).toArray(ProtocolFactory[]::new));
        cluster = autopilot
                ? SimCluster.withAutopilot(setup, Optional.of(Counter.MACHINE), REPLACE_AFTER_MILLIS)
                : new SimCluster(setup, Optional.of(Counter.MACHINE));
    }

    @Override
    public List<String> names() {
        return cluster.names();
    }

    @Override
    @SuppressWarnings("unchecked") // The cluster runs the state machine from the constructor.
    public Optional<Replica<Counter>> replica(String name) {
        return cluster.replica(name).map(replica -> (Replica<Counter>) (Replica<?>) replica);
    }

    @Override
    public Optional<Ballot> round(String name) {
        return cluster.status(name).map(Status::round);
    }

    @Override
    public double millis() {
        return cluster.nowMillis();
    }

    @Override
    public void advance(long millis) {
        // A pause of the simulator has a fixed length. It lasts until the next call has extended it.
        cluster.names().stream()
                .filter(paused::contains)
                .forEach(name -> cluster.begin(new Fault(0, Fault.Kind.PAUSE, millis + 1, List.of(name), 0)));
        cluster.runFor(millis);
    }

    @Override
    public void waitFor(long millis) {
        advance(millis);
    }

    @Override
    public void add(String name) {
        cluster.join(name);
    }

    @Override
    public void remove(String name) {
        cluster.switchOff(name);
    }

    @Override
    public void kill(String name) {
        cluster.crash(name);
    }

    @Override
    public void restart(String name) {
        cluster.restart(name);
    }

    @Override
    public void pause(Set<String> names) {
        paused = Set.copyOf(names);
    }

    @Override
    public void cut(Set<Link> links) {
        cluster.heal();
        links.forEach(link -> cluster.cut(link.one(), link.other()));
    }

    @Override
    public void close() {
        // The simulator has no threads and no files.
    }
}
