package io.quorate.testkit.internal.search;

import io.quorate.api.ReplicaStatus.Health;
import io.quorate.spi.Admission;
import io.quorate.spi.support.Randomness;
import io.quorate.testkit.internal.search.Workload.Step;
import io.quorate.testkit.internal.verdict.Replay;
import io.quorate.testkit.sim.Fault;
import io.quorate.testkit.sim.FaultPlan;
import io.quorate.testkit.sim.LocalReads;
import io.quorate.testkit.sim.Operation;
import io.quorate.testkit.sim.RandomScenario;
import io.quorate.testkit.sim.SimFailure;
import io.quorate.testkit.sim.SimRelease;
import io.quorate.testkit.sim.SimSessions;
import io.quorate.testkit.sim.SimSetup;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Runs one seed. A cluster forms and serves clients during faults. After the faults, it must make progress and agree.
 * At the end, a directory is restored from an image or copied. Any violation throws a {@code SimFailure}.
 */
public final class Simulation extends RandomScenario {
    /** The usual election timeout of both protocols, in milliseconds. Other durations are multiples of it. */
    public static final long ELECTION_TIMEOUT_MILLIS = 750;

    private static final int TIMEOUTS = 60;
    private static final int RECOVERY_TIMEOUTS = 20;
    private static final int SNAPSHOTS = 6;
    /** The last timers fire within this time after the last command, without faults. */
    private static final long TIMERS_MILLIS = 5_000;

    /** A leader whose state machine hangs is replaced within this time. */
    private static final long GIVE_WAY_MILLIS = 4_000;
    /** Some of so many commands set a timer. */
    private static final int TIMER_COMMANDS = 15;

    private static final int PROPOSALS = 220;
    private static final long HORIZON_MILLIS = TIMEOUTS * ELECTION_TIMEOUT_MILLIS;

    private final SimSessions sessions;
    private final List<Fault> plan;
    /** The numbers of the faults that happen. */
    private final NavigableSet<Integer> chosen;

    private String victim;

    /**
     * Creates a simulation before its first event.
     *
     * @param setup the setup of the simulation
     */
    public Simulation(SimSetup setup) {
        this(setup, Set.of());
    }

    /**
     * Creates a simulation in which only some faults of the seed happen. The requests of the clients stay the same.
     *
     * @param setup the setup of the simulation
     * @param faults the numbers of the faults, from 1; empty for all
     */
    public Simulation(SimSetup setup, Set<Integer> faults) {
        super(setup.seed(), "snapshots", random -> setup);
        sessions = new SimSessions(cluster);
        victim = cluster.names().get(0);
        plan = FaultPlan.withDeadMachines(
                setup.seed(), cluster.names(), HORIZON_MILLIS, setup.files().isPresent());
        chosen = new TreeSet<>(faults);
        if (faults.isEmpty()) {
            IntStream.rangeClosed(1, plan.size()).forEach(chosen::add);
        }
    }

    /**
     * Runs the simulation to its end.
     *
     * @return the results
     * @throws SimFailure with the seed, the faults and the command that repeats it, after any violation
     */
    public SimReport run() {
        return play(() -> {
            tell("faults:");
            faults().forEach((number, fault) -> tell("fault " + number + " " + fault));
            faults().values().forEach(fault -> cluster.at(fault.atMillis(), () -> begin(fault)));
            for (Step step : Workload.of(setup().seed(), cluster.names(), plan, HORIZON_MILLIS, PROPOSALS)) {
                cluster.at(step.atMillis(), () -> ask(step));
            }
            cluster.world.atStart = new LocalReads(cluster.world)::started;
            scheduleSnapshots();
            scheduleUpgrades();
            DirectoryTrouble trouble = new DirectoryTrouble(cluster, HORIZON_MILLIS);
            cluster.world.speeds.uneven(true);
            cluster.runFor(HORIZON_MILLIS);
            cluster.world.speeds.uneven(false);
            long recovery = recover();
            awaitTimers(TIMERS_MILLIS);
            if (cluster.world.times.hasTimers() && random.chance(0.5) && leaderCanHandOver()) {
                setTimersWhileAStateMachineHangs();
            }
            trouble.run(cluster.names());
            sessions.check();
            SimReport report = report(recovery);
            cluster.checkAtRest();
            return report;
        });
    }

    @Override
    public Optional<String> replay() {
        return Optional.of(setup().files()
                .map(files -> files.replay() + setup().seed())
                .orElseGet(() -> Replay.of(setup().factory(), setup().seed(), "")));
    }

    private void awaitTimers(long millis) {
        cluster.await(
                () -> "all timers to fire: " + cluster.world.times,
                () -> cluster.world.times.isQuiet(cluster.names().stream().allMatch(cluster::isUp)),
                millis);
    }

    /** The transfer of leadership is optional for a protocol. A transfer to the leader itself changes nothing. */
    private boolean leaderCanHandOver() {
        return cluster.leader()
                .map(cluster::node)
                .flatMap(node -> node.core().map(core -> core.transferLeadership(node.id)))
                .equals(Optional.of(Admission.ACCEPTED));
    }

    /** One state machine that hangs must not keep the timers of the other nodes from firing. */
    private void setTimersWhileAStateMachineHangs() {
        String hung = named(random.chance(0.7) ? Fault.LEADER : anyNode());
        long lasts = TIMERS_MILLIS + GIVE_WAY_MILLIS;
        long end = cluster.nowMillis() + lasts;
        tell("the state machine of " + hung + " hangs");
        cluster.begin(new Fault(cluster.nowMillis(), Fault.Kind.HANG_STATE_MACHINE, lasts, List.of(hung), 0));
        for (int i = 0; i < TIMER_COMMANDS; i++) {
            cluster.propose(random.any(cluster.others(hung)), command("t"));
        }
        cluster.runFor(ELECTION_TIMEOUT_MILLIS);
        awaitTimers(end - 1 - cluster.nowMillis());
        cluster.runFor(Math.max(0, end - cluster.nowMillis()));
        recover();
    }

    /**
     * Schedules additional snapshots. For half of them, the node is killed during the snapshot or shortly after it.
     */
    private void scheduleSnapshots() {
        for (int i = 0; i < SNAPSHOTS; i++) {
            String node = anyNode();
            long at = random.between(1_000, HORIZON_MILLIS - 1_000);
            cluster.at(at, () -> cluster.snapshot(node));
            if (random.chance(0.5)) {
                cluster.at(at + random.below(8), () -> cluster.crash(node));
                cluster.at(at + random.between(20, 900), () -> cluster.restart(node));
            }
        }
    }

    /** In some runs, each node gets the next version of the application at another time. */
    private void scheduleUpgrades() {
        Randomness times = Randomness.of(setup().seed(), "versions");
        if (times.chance(0.3)) {
            for (String node : cluster.names()) {
                cluster.at(times.below(HORIZON_MILLIS), () -> {
                    cluster.node(node).install(SimRelease.SECOND_VERSION);
                    cluster.crash(node);
                    cluster.restart(node);
                });
            }
        }
    }

    /**
     * Returns the faults that happen.
     *
     * @return the faults by number, in order of their beginning
     */
    public SortedMap<Integer, Fault> faults() {
        SortedMap<Integer, Fault> faults = new TreeMap<>();
        chosen.stream()
                .filter(number -> number <= plan.size())
                .forEach(number -> faults.put(number, plan.get(number - 1)));
        return faults;
    }

    /**
     * Returns the last events as text.
     *
     * @return empty unless the setup asks for a recording
     */
    public List<String> trace() {
        return cluster.trace();
    }

    /**
     * Passes on all events as text, if the setup asks for a recording. Call this before the run.
     *
     * @param receiver gets one line for each event, as it happens
     */
    public void trace(Consumer<String> receiver) {
        cluster.world.trace.copyTo(receiver);
    }

    private void begin(Fault fault) {
        victim = fault.targets().stream().findFirst().map(this::named).orElse(victim);
        cluster.begin(fault);
    }

    private String named(String node) {
        return switch (node) {
            case Fault.LEADER -> cluster.leader().orElse(cluster.names().get(0));
            case Workload.VICTIM -> victim;
            default -> node;
        };
    }

    /** Sends a request to a node, or to the next running node. */
    private void ask(Step step) {
        List<String> names = cluster.names();
        String wanted = named(step.node());
        String node = Stream.concat(names.stream().skip(names.indexOf(wanted)), names.stream())
                .filter(cluster::isUp)
                .findFirst()
                .orElse(wanted);
        if (step.isRead()) {
            cluster.read(node);
        } else {
            cluster.propose(node, command("c") + "-" + "x".repeat(step.padding()));
        }
    }

    /**
     * Waits after all faults until every node has decided a new command and all nodes agree. Fails if this takes too
     * long.
     */
    private long recover() {
        long begin = cluster.nowMillis();
        Map<String, Operation> fresh = new TreeMap<>();
        sessions.finish();
        cluster.await(
                () -> "progress and agreement after the end of all faults: " + fresh.values() + sessions,
                () -> {
                    fresh.keySet().removeIf(name -> !cluster.isUp(name));
                    for (String name : cluster.names()) {
                        Operation last = fresh.get(name);
                        boolean open = last == null || (last.outcome().isPresent() && !last.isDecided());
                        if (open && cluster.isUp(name)) {
                            fresh.put(name, cluster.propose(name, command("fresh")));
                        }
                    }
                    return fresh.values().stream().allMatch(Operation::isDecided)
                            && sessions.isSettled()
                            && cluster.converged()
                            && allServe();
                },
                RECOVERY_TIMEOUTS * ELECTION_TIMEOUT_MILLIS);
        return cluster.nowMillis() - begin;
    }

    /** True if all running nodes report that they serve clients without problems. */
    private boolean allServe() {
        return cluster.names().stream()
                .flatMap(name -> cluster.replicaStatus(name).stream())
                .allMatch(status -> status.health().equals(Health.SERVING));
    }

    private SimReport report(long recovery) {
        List<Operation> all = cluster.operations;
        long proposals = all.stream().filter(op -> op.command().isPresent()).count();
        return new SimReport(
                1,
                cluster.nowMillis(),
                cluster.decided(),
                cluster.leaderships(),
                cluster.faults.begun(),
                proposals,
                all.size() - proposals,
                all.stream().filter(Operation::isDecided).count(),
                cluster.snapshotsFetched(),
                cluster.world.scheduler.events(),
                recovery,
                cluster.traceHash());
    }
}
