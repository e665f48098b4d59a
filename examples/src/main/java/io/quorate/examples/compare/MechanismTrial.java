package io.quorate.examples.compare;

import static io.quorate.examples.compare.ChangeTrial.USUAL_WAIT;

import io.quorate.api.Change;
import io.quorate.api.Configuration;
import io.quorate.api.NodeId;
import io.quorate.api.ReplicaStatus;
import io.quorate.spi.ProtocolFactory;
import io.quorate.spi.ReconfigurationPolicy.Donors;
import io.quorate.spi.support.Randomness;
import io.quorate.testkit.sim.Fault;
import io.quorate.testkit.sim.Operation;
import io.quorate.testkit.sim.SimCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Replaces voters with learners that have already caught up, with one seed. Nothing is left to download, so the figures
 * show the mechanism. The first new node requests the change, because it survives in every experiment.
 */
final class MechanismTrial {
    static final Measure DURATION = Measure.cost("duration", "s", 3);
    static final Measure WAIT = ChangeTrial.WAIT.withResolution(MechanismTrial.WRITE_MILLIS);

    static final int VOTERS = 3;
    static final long WRITE_MILLIS = 20;
    static final Window WINDOW = new Window("the change begins", -400, 200);
    static final long AFTERMATH_MILLIS = 400;
    static final long TIMEOUT_MILLIS = 10_000;
    /** Outlasts every run. */
    private static final long FAULT_MILLIS = 600_000;

    private final Plan plan;
    private final Randomness random;
    private final SimCluster cluster;
    private final List<Operation> writes = new ArrayList<>();
    private boolean isChanging;
    private boolean hasLostLeader;

    /** The voters that leave. */
    enum Leaving {
        FOLLOWER,
        LEADER,
        ALL
    }

    /**
     * The situation, which is the same for all contenders.
     *
     * @param leaving the voters to replace
     * @param losesLeader true if the leader's machine dies right after the leader has sent the change
     * @param delayMillis the longest random delay of a frame; 0 for near links
     */
    record Plan(Leaving leaving, boolean losesLeader, int delayMillis) {
        Optional<Run> play(Mechanism mechanism, long seed) {
            return new MechanismTrial(this, mechanism, seed).play();
        }
    }

    private MechanismTrial(Plan plan, Mechanism mechanism, long seed) {
        this.plan = plan;
        random = Randomness.of(seed, "moment");
        ProtocolFactory protocol = plan.losesLeader
                ? AppendedChanges.reportedTo(this::loseLeader, mechanism.before())
                : mechanism.before();
        cluster = new SimCluster(new Mechanism(protocol, protocol, mechanism.voters())
                .setup(Donors.ALL, seed)
                .withNodes(VOTERS));
    }

    private Optional<Run> play() {
        Leaders.awaitFirst(cluster);
        List<String> old = cluster.names();
        List<String> voters = new ArrayList<>();
        for (int i = 1; i <= (plan.leaving == Leaving.ALL ? VOTERS : 1); i++) {
            voters.add("n" + (VOTERS + i));
        }
        if (!addLearners(voters)) {
            return Optional.empty();
        }
        if (plan.delayMillis > 0) {
            cluster.begin(new Fault(0, Fault.Kind.DELAY, FAULT_MILLIS, List.of(), plan.delayMillis));
        }
        String leader = Leaders.await(cluster);
        List<String> followers =
                old.stream().filter(node -> !node.equals(leader)).toList();
        List<String> staying = switch (plan.leaving) {
            case FOLLOWER -> List.of(followers.get(0), leader);
            case LEADER -> followers;
            case ALL -> List.of();
        };
        voters.addAll(staying);
        write(plan.losesLeader ? List.of(followers.get(0)) : staying.isEmpty() ? voters : staying);
        // The links fill first. A fixed moment would always hit the same phase of the heartbeats.
        cluster.runFor(-WINDOW.from() + 4L * plan.delayMillis + random.between(0, 200));
        return change(voters.get(0), voters);
    }

    /** Starts new nodes, and lets them catch up. Returns false if the protocol or its policy refuses learners. */
    private boolean addLearners(List<String> nodes) {
        String leader = Leaders.await(cluster);
        nodes.forEach(cluster::join);
        Leaders.await(
                cluster,
                "the new nodes to connect",
                () -> status(leader).waiting().size() == nodes.size());
        for (String node : nodes) {
            CompletableFuture<Change.Result> added =
                    result(cluster.replica(leader).orElseThrow().addLearner(NodeId.of(node), false));
            Leaders.await(cluster, "the learner " + node, added::isDone);
            if (added.join() instanceof Change.Result.Refused) {
                return false;
            }
        }
        Leaders.await(
                cluster,
                "the learners to serve",
                () -> nodes.stream()
                        .allMatch(node -> status(node).canServe()
                                && status(node)
                                        .configuration()
                                        .equals(status(leader).configuration())));
        return true;
    }

    private Optional<Run> change(String caller, List<String> voters) {
        Configuration next = status(caller).configuration().orElseThrow().withVoters(voters.toArray(String[]::new));
        long began = cluster.nowMillis();
        isChanging = true;
        CompletableFuture<Change.Result> result =
                result(cluster.replica(caller).orElseThrow().reconfigure(next));
        while (!result.isDone() && cluster.nowMillis() < began + TIMEOUT_MILLIS) {
            cluster.runFor(1);
        }
        Change.Result outcome = result.getNow(null);
        if (outcome instanceof Change.Result.Refused refused && !refused.retry() && !hasLostLeader) {
            return Optional.empty();
        }
        long millis = cluster.nowMillis() - began;
        cluster.runFor(AFTERMATH_MILLIS);
        Waits waits = new Waits(writes);
        long ended = cluster.nowMillis();
        cluster.runUntil(() -> waits.longest(began, ended) != Measure.NEVER, TIMEOUT_MILLIS);
        cluster.checkHistory();
        return Optional.of(new Run(
                Map.of(
                        WAIT, waits.longest(began, ended),
                        USUAL_WAIT, waits.longestAnswered(began + WINDOW.from(), began),
                        DURATION, outcome instanceof Change.Result.Done ? millis / 1e3 : Measure.NEVER),
                new Answers(writes, began).perSecond(WINDOW, ended - began)));
    }

    /** Lets the leader's machine die once the current turn has sent the change. */
    private void loseLeader() {
        if (isChanging && !hasLostLeader) {
            hasLostLeader = true;
            cluster.at(
                    cluster.nowMillis() + 1,
                    () -> cluster.begin(new Fault(0, Fault.Kind.DEAD_MACHINE, FAULT_MILLIS, List.of(Fault.LEADER), 0)));
        }
    }

    /** Writes to the nodes in turn, without waiting for answers, so that some write meets the start of each pause. */
    private void write(List<String> nodes) {
        writes.add(cluster.propose(nodes.get(writes.size() % nodes.size()), "c" + writes.size()));
        cluster.at(cluster.nowMillis() + WRITE_MILLIS, () -> write(nodes));
    }

    private static CompletableFuture<Change.Result> result(Change change) {
        return change.result().toCompletableFuture();
    }

    private ReplicaStatus status(String node) {
        return cluster.replicaStatus(node).orElseThrow();
    }
}
