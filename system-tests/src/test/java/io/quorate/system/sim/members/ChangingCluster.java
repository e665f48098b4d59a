package io.quorate.system.sim.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Change;
import io.quorate.api.Configuration;
import io.quorate.api.NodeId;
import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaStatus;
import io.quorate.internal.catchup.TransferSettings;
import io.quorate.internal.setup.AutopilotSettings;
import io.quorate.internal.setup.MemberSettings;
import io.quorate.internal.state.SnapshotPolicy;
import io.quorate.spi.support.Ticks;
import io.quorate.system.sim.members.TimedCounter.Add;
import io.quorate.system.sim.members.TimedCounter.Host;
import io.quorate.testkit.internal.life.SimMachines;
import io.quorate.testkit.sim.Fault;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import io.quorate.testkit.sim.SimWorld;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** Three voters of a {@link TimedCounter}, with the steps that scenarios of membership changes share. */
final class ChangingCluster implements AutoCloseable {
    private static final int TRANSFER_BYTES_PER_SECOND = 4_000;
    private static final long REPLACE_AFTER_MILLIS = 5_000;

    /** Takes no snapshot unless asked, and then drops the whole log before it. */
    private static final SnapshotPolicy SNAPSHOTS =
            new SnapshotPolicy(1_000_000, 256L << 20, 1, 0, 64 << 20, 10_000_000, 4L << 30);

    private static final TransferSettings SLOW_TRANSFERS = new TransferSettings(
            2_048, 8_192, TRANSFER_BYTES_PER_SECOND, 1L << 30, TransferSettings.DEFAULT.pinTicks());

    final SimWorld world;
    final SimCluster sim;
    private final Map<String, Host> hosts = new HashMap<>();
    private String lastLeader;

    ChangingCluster(SimSetup setup) {
        this(setup, world -> {});
    }

    private ChangingCluster(SimSetup setup, Consumer<SimWorld> settings) {
        world = SimWorld.of(setup.withSnapshots(SNAPSHOTS, setup.transfers()), new Host().application);
        world.hasSlowTasks = true;
        world.atSetUp = node -> {
            hosts.put(node.id.text(), new Host());
            node.install(host(node.id.text()).application);
        };
        settings.accept(world);
        sim = new SimCluster(world);
        sim.runFor(4_000);
        write(Add.taking(0));
    }

    static SimSetup withSlowTransfers(SimSetup setup) {
        return setup.withSnapshots(setup.snapshots(), SLOW_TRANSFERS);
    }

    /** Returns the bytes whose slow transfer takes at least some time, although several donors share the work. */
    static int bytesFor(int seconds) {
        return 7 * seconds * TRANSFER_BYTES_PER_SECOND / 4;
    }

    /** Starts a cluster whose autopilot prefers n4 to the first voters. */
    static ChangingCluster withAutopilot(SimSetup setup) {
        return new ChangingCluster(
                setup,
                world -> world.membership = node -> new MemberSettings(
                        List.of(),
                        Optional.of(new AutopilotSettings(
                                3,
                                Ticks.ofMillis(REPLACE_AFTER_MILLIS),
                                "",
                                node.id.text().equals("n4") ? 2 : 1))));
    }

    /** Returns the leader, or the last one during an election. */
    String leader() {
        lastLeader = sim.leader().orElse(lastLeader);
        return lastLeader;
    }

    /** Returns one of the voters that do not lead. */
    String follower(int number) {
        return voters().stream().filter(node -> !node.equals(leader())).toList().get(number);
    }

    List<String> voters() {
        return configuration().voterIds().stream().map(NodeId::text).toList();
    }

    Configuration configuration() {
        return status(leader()).configuration().orElseThrow();
    }

    Replica<?> replica(String node) {
        return sim.replica(node).orElseThrow();
    }

    ReplicaStatus status(String node) {
        return sim.replicaStatus(node).orElseThrow();
    }

    Host host(String node) {
        return hosts.get(node);
    }

    void join(String node) {
        join(node, 0);
    }

    /** Starts a node with an empty directory and a load time for snapshots, and lets the members hear of it. */
    void join(String node, long loadMillis) {
        sim.join(node);
        host(node).loadMillis = loadMillis;
        sim.runFor(1_000);
    }

    /** Kills a node, and waits until its last report is stale. */
    void kill(String node) {
        sim.crash(node);
        sim.runFor(4_000);
    }

    void pause(String node, int millis) {
        sim.begin(new Fault(0, Fault.Kind.PAUSE, millis, List.of(node), 0));
    }

    /** Waits until the leader has applied a command. */
    void write(Add command) {
        CompletableFuture<Outcome<Long>> outcome = replica(leader())
                .part(host(leader()).application)
                .propose(command)
                .toCompletableFuture();
        await("a write ends", outcome::isDone, 10_000);
        assertThat(outcome.join()).isInstanceOf(Outcome.Decided.class);
    }

    void propose(Add command) {
        sim.replica(leader())
                .ifPresent(replica -> replica.part(host(leader()).application).propose(command));
    }

    /** Proposes some commands in each period, from now on. */
    void keepWriting(int periodMillis, int commands, Add command) {
        for (int i = 0; i < commands; i++) {
            propose(command);
        }
        sim.at(sim.nowMillis() + periodMillis, () -> keepWriting(periodMillis, commands, command));
    }

    /** Replaces the voters' logs by snapshots, so that a new node must download and load one. */
    void compact() {
        sim.runFor(1_000);
        voters().forEach(sim::snapshot);
        sim.runFor(2_000);
    }

    /** Asks the leader for other voters. */
    WatchedChange changeTo(String... voters) {
        return change(leader(), present -> present.withVoters(voters));
    }

    WatchedChange change(String node, UnaryOperator<Configuration> next) {
        return watch(replica(node).reconfigure(next.apply(configuration())));
    }

    WatchedChange watch(Change change) {
        return new WatchedChange(sim, change);
    }

    /** True if the present directory of a node has a vote in the newest decided configuration. */
    boolean votes(String node) {
        List<Configuration> decided = world.safety.configurations();
        return !decided.isEmpty()
                && !decided.get(decided.size() - 1).isJoint()
                && decided.get(decided.size() - 1).voters().stream()
                        .anyMatch(voter -> voter.incarnation()
                                .equals(SimMachines.member(sim.node(node)).incarnation()));
    }

    /** Runs until a condition is true, and returns the milliseconds that this took. */
    long await(String what, BooleanSupplier condition, long maxMillis) {
        long begin = sim.nowMillis();
        sim.await(() -> what, condition, maxMillis);
        return sim.nowMillis() - begin;
    }

    /** Ends the threads of the slow tasks. */
    @Override
    public void close() {
        sim.names().forEach(sim::crash);
    }
}
