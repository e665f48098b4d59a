package io.quorate.benchmarks.scaling;

import io.quorate.api.Client;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Outcome;
import io.quorate.api.StateMachine;
import io.quorate.spi.ProtocolFactory;
import io.quorate.testkit.internal.engine.SharedMachines;
import io.quorate.testkit.internal.engine.SimScheduler;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;

/**
 * Runs one simulated cluster for each group, on {@link SharedMachines}. Commands go to the leaders of all groups in turn,
 * as even keys would. A command is outstanding until all three replicas have applied it, because a cluster cannot sustain
 * a rate at which a follower falls behind. The network and the other threads of a replica have no limit.
 */
public final class ScalingTrial {
    /** The number of outstanding commands, in all groups together. */
    public static final int WINDOW = 256;

    private static final long TIMEOUT_MILLIS = 600_000;

    /**
     * The speed of each machine.
     *
     * @param applyMicros the time of the processor for one command on one replica
     * @param syncMicros the time of the disk for one write to a log, of any size
     */
    public record Speed(int applyMicros, int syncMicros) {}

    /** A state that only reports its commands. */
    static final class Worker {
        private transient IntConsumer applied;
    }

    /** A command of one of the {@link #WINDOW} clients. */
    record Work(int client) implements Command<Worker, Void> {
        @Override
        public Void apply(Worker worker, Context context) {
            worker.applied.accept(client);
            return null;
        }
    }

    private final Speed speed;
    private final SimScheduler scheduler;
    private final SharedMachines machines;
    private final List<SimCluster> clusters = new ArrayList<>();
    private final List<Client<Worker>> leaders = new ArrayList<>();
    /** The number of replicas that have not yet applied the command of each client. */
    private final int[] missing = new int[WINDOW];

    /** The number of the command of each client, in the order of sending. */
    private final int[] numbers = new int[WINDOW];

    private int sent;
    private Optional<Outcome<Void>> failure = Optional.empty();

    /** Starts the groups, waits for their leaders, and then places their replicas. */
    public ScalingTrial(ProtocolFactory protocol, Placement placement, Speed speed, long seed) {
        this.speed = speed;
        scheduler = new SimScheduler(seed);
        machines = new SharedMachines(scheduler, placement.machines(), speed.syncMicros());
        StateMachine<Worker> application = StateMachine.of(this::worker).command(1, Work.class);
        List<SharedMachines.Group> groups = new ArrayList<>();
        for (int i = 0; i < placement.groups().size(); i++) {
            SimSetup setup = SimSetup.of(protocol, 1_000 * seed + i);
            groups.add(machines.new Group());
            clusters.add(groups.get(i).create(() -> new SimCluster(setup, Optional.of(application))));
        }
        runUntil(() -> clusters.stream().allMatch(ScalingTrial::serves));
        for (int i = 0; i < groups.size(); i++) {
            SimCluster cluster = clusters.get(i);
            String leader = cluster.leader().orElseThrow();
            List<String> nodes = new ArrayList<>(cluster.others(leader));
            nodes.add(0, leader);
            for (int rank = 0; rank < nodes.size(); rank++) {
                groups.get(i).place(nodes.get(rank), placement.groups().get(i).get(rank));
            }
            leaders.add(cluster.replica(leader).orElseThrow().part(application));
        }
    }

    private static boolean serves(SimCluster cluster) {
        return cluster.leader().isPresent()
                && cluster.names().stream()
                        .allMatch(node ->
                                cluster.replicaStatus(node).orElseThrow().canServe());
    }

    private Worker worker() {
        Worker worker = new Worker();
        worker.applied = client -> scheduler.at(machines.compute(speed.applyMicros()), () -> applied(client));
        return worker;
    }

    /** Returns the commands in a virtual second, over at least this many commands, after a third as many. Call it once. */
    public double commandsPerSecond(int commands) {
        for (int client = 0; client < WINDOW; client++) {
            send(client);
        }
        runUntil(() -> done() >= commands / 3);
        long begin = scheduler.now();
        int before = done();
        runUntil(() -> done() >= before + commands);
        clusters.forEach(SimCluster::checkHistory);
        return 1e6 * (done() - before) / (scheduler.now() - begin);
    }

    /** Counts the commands before the oldest outstanding one, so that a growing backlog on one machine is no gain. */
    private int done() {
        return Arrays.stream(numbers).min().orElseThrow();
    }

    private void send(int client) {
        missing[client] = 3;
        numbers[client] = sent;
        var unused = leaders.get(sent++ % leaders.size())
                .propose(new Work(client))
                .thenAccept(outcome -> {
                    if (!(outcome instanceof Outcome.Decided)) {
                        failure = Optional.of(outcome);
                    }
                });
    }

    private void applied(int client) {
        if (--missing[client] == 0) {
            send(client);
        }
    }

    /** Runs all clusters, because they share the scheduler. */
    private void runUntil(BooleanSupplier condition) {
        boolean isReached =
                clusters.get(0).runUntil(() -> failure.isPresent() || condition.getAsBoolean(), TIMEOUT_MILLIS);
        if (!isReached || failure.isPresent()) {
            throw new IllegalStateException("the simulated groups have stopped after " + done() + " commands: "
                    + failure.map(String::valueOf).orElse("no progress"));
        }
    }
}
