package io.quorate.system.sim.failing;

import io.quorate.api.Change;
import io.quorate.api.Configuration;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaStatus.Health;
import io.quorate.spi.support.Randomness;
import io.quorate.system.sim.Hang;
import io.quorate.testkit.internal.life.Ailment;
import io.quorate.testkit.internal.life.BlockedCommand;
import io.quorate.testkit.internal.life.SimMachines;
import io.quorate.testkit.sim.Ledger;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/** The faults, upgrades and changes of members that happen to a {@link ShopCluster}. They run beside each other. */
final class ShopTrouble {
    private static final int MAX_CHANGES = 2;
    private static final int DISPUTES = 3;

    private record Kind(String name, Consumer<String> fault) {}

    private final Randomness random;
    private final ShopCluster cluster;
    private final SimCluster sim;
    private final SimMachines machines;
    private final ShopReleases releases;
    private final Consumer<String> started;

    private final Kind rolling = new Kind("rolling upgrade", node -> roll());

    /** The kinds of this run. With few kinds, each of them meets the others more often. */
    private final List<Kind> kinds = new ArrayList<>();

    /** The nodes that no supervisor starts. */
    private final Set<String> keptDown = new TreeSet<>();

    /** The node whose fault outlasts the others. */
    private Optional<String> victim = Optional.empty();

    private final List<String> story = new ArrayList<>();
    private boolean killsAtFailure;
    private boolean isRolling;
    private boolean standsStill;
    private int restarting;
    private int changes;
    private int changesDone;
    private int helps;

    /** {@code started} gets each node after the start of its process. */
    ShopTrouble(ShopCluster cluster, ShopReleases releases, Consumer<String> started) {
        this.cluster = cluster;
        this.sim = cluster.sim;
        this.machines = new SimMachines(sim);
        this.releases = releases;
        this.started = started;
        random = Randomness.of(sim.world.setup.seed(), "shop trouble");
        for (int left = random.any(List.of(1, 2, 3, 4, 10)); left > 0; left--) {
            kinds.add(random.any(allKinds()));
        }
        sim.world.atSetUp = node -> node.install(releases.of(node.id.text()));
    }

    /** Begins many runs with an upgrade, so that the releases disagree for long. */
    void begin(ShopLoad load) {
        if (releases.hasMigration()) {
            roll();
            kinds.add(rolling);
        } else if (releases.beginsWithTrust() && random.chance(0.4)) {
            loseTheOnlyWitness(load);
        } else if (random.chance(0.2)) {
            outvoteACorrection(load::burst);
        } else if (random.chance(0.4)) {
            upgrade(random.any(sim.names()));
        }
    }

    /** Kills the only corrected node as soon as it has acknowledged a command that throws on all others. */
    private void loseTheOnlyWitness(ShopLoad load) {
        String node = random.any(sim.names());
        correct(node);
        cluster.untilAllServe();
        sim.runFor(random.below(1_500));
        var answer = load.proposeBuggy(node);
        sim.runUntil(answer::isDone, 2_500);
        note("killed " + node + " after its answer");
        sim.crash(node);
        later(random.between(1, 3_000), () -> start(node));
    }

    /** Lets commands fail while the leader does not hear the only corrected node, and kills the leader at the first answer. */
    private void outvoteACorrection(Consumer<String> burst) {
        String leader = cluster.leader();
        String node = random.any(sim.others(leader));
        correct(node);
        cluster.untilServing(node);
        note(leader + " does not hear " + node);
        burst.accept(random.any(sim.others(leader, node)));
        sim.cutOneWay(node, leader);
        killsAtFailure = true;
        sim.runUntil(() -> !killsAtFailure, 2_500);
        later(1, sim::heal);
        sim.runFor(random.below(600));
    }

    /** Lets several replicas try the same entries, because their leader is late or cut off. */
    void disputeTrials(ShopLoad load) {
        sim.runFor(1_500); // The leader now tries undecided entries.
        for (int round = 0; round < DISPUTES; round++) {
            String leader = leader();
            if (random.chance(0.3)) {
                load.step(leader);
                sim.runFor(random.below(8));
            }
            if (random.chance(0.5)) {
                note("isolate " + leader);
                sim.isolate(leader);
            }
            if (random.chance(0.6)) {
                note("hang " + leader);
                hang(leader, random.between(400_000, 1_500_000));
            }
            var unused = load.proposeGood(leader); // Followers try only the first open entry.
            load.step(leader);
            for (long left = random.between(3, 8); left > 0; left--) {
                load.step(random.any(sim.others(leader)));
                sim.runFor(150);
            }
            sim.heal();
            sim.runFor(random.below(300));
        }
    }

    void step() {
        String node = random.chance(0.3) ? leader() : random.any(sim.names());
        Kind kind = random.any(kinds);
        note(kind.name + " " + node);
        kind.fault.accept(node);
    }

    private List<Kind> allKinds() {
        return List.of(
                new Kind("kill", this::kill),
                new Kind("kill at the next failure", node -> killsAtFailure = true),
                new Kind("close", node -> close(node, downTime())),
                new Kind("restart all", node -> restartAll()),
                new Kind("isolate", node -> cut(() -> sim.isolate(node))),
                new Kind("cut one way", this::cutOneWay),
                new Kind("hang", node -> hang(node, random.below(2_500_000))),
                new Kind("upgrade", this::upgrade),
                rolling,
                new Kind("remove or replace", this::change));
    }

    /** Called when a client learns of a failure. The leader then has often decided one verdict, but not the next one. */
    void failureAnswered() {
        if (killsAtFailure) {
            killsAtFailure = false;
            later(0, () -> {
                sim.heal();
                kill(leader());
            });
        }
    }

    private void note(String event) {
        story.add(sim.nowMillis() + " " + event);
    }

    private String leader() {
        return sim.leader().orElseGet(() -> random.any(sim.names()));
    }

    /** Schedules a further step of a fault, which is left out once the faults stand still. */
    private void later(long millis, Runnable step) {
        sim.at(sim.nowMillis() + millis, () -> {
            if (!standsStill) {
                step.run();
            }
        });
    }

    private long downTime() {
        return random.between(1, random.chance(0.5) ? 100 : 1_500);
    }

    private void cut(Runnable links) {
        links.run();
        later(random.below(3_000), sim::heal);
    }

    private void cutOneWay(String node) {
        String other = node.equals(leader()) ? random.any(sim.others(node)) : leader();
        if (!node.equals(other)) {
            cut(() -> sim.cutOneWay(node, other));
        }
    }

    private void hang(String node, long micros) {
        Hang.applier(sim.node(node), micros);
    }

    private void kill(String node) {
        note("killed " + node);
        sim.crash(node);
        later(downTime(), () -> start(node));
    }

    private void close(String node, long downMillis) {
        Optional<Replica<Ledger>> closing = sim.replica(node);
        sim.node(node).close();
        restarting++;
        startAfter(node, closing, downMillis);
    }

    private void startAfter(String node, Optional<Replica<Ledger>> closing, long downMillis) {
        sim.at(sim.nowMillis() + 5, () -> {
            if (sim.isUp(node) && sim.replica(node).equals(closing)) {
                startAfter(node, closing, downMillis);
                return;
            }
            restarting--;
            if (standsStill) {
                start(node);
            } else {
                later(downMillis, () -> start(node));
            }
        });
    }

    private void start(String node) {
        if (!sim.isUp(node) && !keptDown.contains(node)) {
            sim.restart(node, releases.of(node));
            note("started " + node + " " + releases.running(node));
            started.accept(node);
        }
    }

    private void restartAll() {
        boolean kills = random.chance(0.5);
        boolean upgrades = random.chance(0.3);
        for (String node : sim.names()) {
            if (upgrades) {
                releases.installNext(node);
            }
            if (kills) {
                kill(node);
            } else {
                close(node, random.between(1, 300));
            }
        }
    }

    private void upgrade(String node) {
        releases.installNext(node);
        close(node, random.between(1, 50));
    }

    private void roll() {
        if (!isRolling) {
            isRolling = true;
            rollOn(new ArrayList<>(sim.names()));
        }
    }

    private void rollOn(List<String> left) {
        isRolling = !left.isEmpty();
        if (isRolling) {
            String node = random.any(left);
            left.remove(node);
            upgrade(node);
            later(100, () -> rollOnAfter(node, left, sim.nowMillis() + 600));
        }
    }

    private void rollOnAfter(String node, List<String> left, long latest) {
        if (cluster.is(node, Health.State.SERVING) || sim.nowMillis() >= latest) {
            rollOn(left);
        } else {
            later(20, () -> rollOnAfter(node, left, latest));
        }
    }

    /** Removes a voter, or replaces it by a new node. At least three voters remain. */
    private void change(String old) {
        if (changes++ >= MAX_CHANGES) {
            return;
        } else if (sim.world.setup.nodes() > 3 && random.chance(0.6)) {
            reconfigure(old, List.of());
            return;
        }
        String fresh = "n" + (sim.names().size() + 1);
        releases.installOnNew(fresh);
        sim.join(fresh);
        note("new node " + fresh + " " + releases.running(fresh));
        started.accept(fresh);
        later(50, () -> reconfigure(old, List.of(fresh)));
    }

    private void reconfigure(String old, List<String> added) {
        Optional<Replica<Shop>> leader = sim.leader().map(cluster::replica);
        Optional<Configuration> present =
                leader.flatMap(replica -> replica.status().configuration());
        if (present.isEmpty()) {
            later(100, () -> reconfigure(old, added));
            return;
        }
        Set<String> voters = new TreeSet<>(added);
        present.get().voterIds().stream().map(NodeId::text).forEach(voters::add);
        if (voters.remove(old) && voters.size() >= 3) {
            Change change = leader.get().reconfigure(present.get().withVoters(voters.toArray(String[]::new)));
            var unused = change.result().thenAccept(result -> changed(old, added, result));
        }
    }

    private void changed(String old, List<String> added, Change.Result result) {
        if (result instanceof Change.Result.Refused refused && refused.retry()) {
            later(100, () -> reconfigure(old, added));
        } else if (result instanceof Change.Result.Done) {
            changesDone++;
            note("removed " + old);
            if (random.chance(0.3)) {
                later(random.below(300), () -> keepDown(old));
            }
        }
    }

    private void keepDown(String node) {
        note(node + " stays down");
        keptDown.add(node);
        sim.crash(node);
    }

    int changesDone() {
        return changesDone;
    }

    /**
     * Begins no further fault, and ends the present ones. In some runs, one node is then down, cut off or hanging until {@link
     * #end}.
     *
     * @return that node
     */
    Optional<String> standStill() {
        standsStill = true;
        note("the faults stand still");
        sim.heal();
        String node = random.chance(0.5) ? leader() : random.any(sim.names());
        sim.names().forEach(this::start);
        if (random.chance(0.5) && !keptDown.contains(node)) {
            victim = Optional.of(node);
            if (random.chance(0.3)) {
                note(node + " hangs for good");
                machines.impair(sim.node(node), Ailment.HUNG_STATE_MACHINE);
            } else if (random.chance(0.5)) {
                note(node + " stays cut off");
                sim.isolate(node);
            } else {
                keepDown(node);
            }
        }
        return victim;
    }

    /** Ends the last fault. A node that is down or hangs starts again, without an upgrade. */
    void end() {
        sim.heal();
        victim.ifPresent(node -> {
            machines.cure(sim.node(node));
            keptDown.remove(node);
            start(node);
        });
    }

    /** Starts a node again, with the correction. */
    void correct(String node) {
        releases.installCorrection(node);
        sim.crash(node);
        start(node);
    }

    /**
     * Does what the leader's health asks for, if a trusted process is lost. Skips a command only if no process has shown it.
     *
     * @return true if the operator had to act
     */
    boolean helpWithBlockedCommand() {
        List<SimNode> all = sim.names().stream().map(sim::node).toList();
        Optional<BlockedCommand> blocked = all.stream()
                .filter(node -> !isVictim(node))
                .flatMap(node -> BlockedCommand.on(sim, node, all, this::isVictim).stream())
                .findFirst();
        blocked.ifPresent(command -> {
            helps++;
            String leader = command.leader().id.text();
            List<SimNode> running = command.stillRunning(sim, all);
            note(leader + " waits for " + command.lost());
            if (releases.wasShown(command.index())) {
                correct(leader);
            } else if (running.isEmpty()) {
                note("skip " + command.index() + ": " + command.skip(sim));
            } else {
                running.forEach(node -> keepDown(node.id.text()));
            }
        });
        return blocked.isPresent();
    }

    private boolean isVictim(SimNode node) {
        return victim.equals(Optional.of(node.id.text()));
    }

    /** Counts the operator's steps for blocked commands. */
    int helps() {
        return helps;
    }

    /** True if no node is still closing. */
    boolean hasEnded() {
        return restarting == 0;
    }

    /** Lists what has happened, with the times in milliseconds. */
    @Override
    public String toString() {
        return String.join(", ", story);
    }
}
