package io.quorate.system.sim.searches;

import io.quorate.api.Change;
import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Quorums;
import io.quorate.api.Session;
import io.quorate.spi.Admission;
import io.quorate.spi.LogWrite.Cell;
import io.quorate.spi.ProtocolFactory;
import io.quorate.spi.support.Invariant;
import io.quorate.testkit.sim.Ledger;
import io.quorate.testkit.sim.Operation;
import io.quorate.testkit.sim.RandomScenario;
import io.quorate.testkit.sim.SimDirectories.Image;
import io.quorate.testkit.sim.SimFailure;
import io.quorate.testkit.sim.SimRecovery;
import io.quorate.testkit.sim.SimSetup;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * Runs one seed of a disaster. A cluster serves clients during faults, and loses the majority of its directories for
 * good. An operator recovers it from the surviving ones. It must serve again, and grow to three members. Old nodes that
 * come back are refused.
 */
public final class LostMajority extends RandomScenario {
    private static final long TIMEOUT_MILLIS = 60_000;
    /** The longest time without service after the operator's command. */
    private static final long SERVES_WITHIN_MILLIS = 10_000;

    private static final int MAX_ROUNDS = 5;

    private int newcomers;
    private long longestPause;

    /**
     * Creates a run before its first event.
     *
     * @param factory the first protocol
     * @param seed the seed of all randomness
     * @param others protocols for later epochs
     */
    public LostMajority(ProtocolFactory factory, long seed, ProtocolFactory... others) {
        super(
                seed,
                "lost majority",
                random -> SimSetup.swarm(factory, seed).withLater(random.chance(0.3) ? 1 : 0, others));
    }

    /**
     * Runs the seed to its end.
     *
     * @return the longest time in milliseconds from a recovery to the next write
     * @throws SimFailure with the seed and the steps, after any error
     */
    public long run() {
        return play(() -> {
            form();
            for (int disasters = random.chance(0.2) ? 2 : 1; disasters > 0; disasters--) {
                trouble();
                disaster(disasters == 1);
            }
            return longestPause;
        });
    }

    /** Forms the cluster. In some runs, it also has a learner, which may be the only survivor. */
    private void form() {
        until("the cluster forms", () -> cluster.leader().isPresent());
        for (String spare :
                cluster.names().subList(setup().nodes(), cluster.names().size())) {
            String leader = cluster.leader().orElseThrow();
            awaitWaiting(leader, List.of(spare));
            done(cluster.replica(leader).orElseThrow().addLearner(NodeId.of(spare), true));
        }
        until("the nodes agree", cluster::converged);
    }

    private void awaitWaiting(String member, List<String> names) {
        until(
                "new nodes wait",
                () -> names.stream()
                        .allMatch(name -> cluster.replicaStatus(member).orElseThrow().waiting().stream()
                                .anyMatch(node -> node.id().equals(NodeId.of(name)))));
    }

    private void done(Change change) {
        until("a change ends", () -> change.result().toCompletableFuture().isDone());
        Invariant.check(
                change.result().toCompletableFuture().join() instanceof Change.Result.Done,
                () -> "the members cannot be changed: " + change.result());
    }

    private void trouble() {
        boolean calm = random.chance(0.3);
        cluster.world.speeds.uneven(!calm);
        for (long rounds = random.below(MAX_ROUNDS); rounds >= 0; rounds--) {
            serve(random.below(1_500), 50, () -> false);
            if (!calm) {
                disturb();
            }
            if (random.chance(0.3)) {
                nextEpoch();
            }
        }
        if (calm) {
            until("the nodes agree", cluster::converged);
            cluster.runFor(1_000);
        }
    }

    private void disturb() {
        String node = anyNode();
        if (random.chance(0.5)) {
            tell(node + " is cut off");
            cluster.isolate(node);
        } else {
            tell(node + " is down");
            cluster.crash(node);
        }
        serve(random.below(3_000), 50, () -> false);
        if (random.chance(0.7)) {
            repair();
            cluster.world.speeds.uneven(true);
        }
    }

    private void nextEpoch() {
        String protocol = anyProtocol();
        tell("next epoch under " + protocol + ": " + cluster.epochs().handOver(now -> now.withProtocol(protocol)));
        cluster.runFor(random.below(500));
    }

    private void disaster(boolean isLast) {
        boolean changes = random.chance(0.4);
        if (changes) {
            beginChange();
        }
        String recovered = recover();
        List<String> old = cluster.others(recovered);
        if (changes) {
            // The old nodes may not know the recovered node as a member. Then they never reach it.
            grow(recovered, old);
            return;
        }
        Map<String, Image> images = new TreeMap<>();
        old.forEach(node -> images.put(node, cluster.directories().image(node)));
        if (isLast && random.chance(0.2)) {
            comeBackCutOff(recovered, images);
            return;
        }
        comeBack(recovered, old);
        grow(recovered, old);
        cluster.names().stream().filter(images::containsKey).forEach(node -> startOld(node, images.get(node)));
    }

    /** Begins a change of the voters, which the disaster interrupts. The leader may be cut off already. */
    private void beginChange() {
        if (random.chance(0.5)) {
            cluster.join("m" + ++newcomers);
            cluster.runFor(1_000);
        }
        cluster.leader().ifPresent(leader -> {
            List<String> names = random.chance(0.4) ? List.of(leader) : random.some(cluster.names(), 3);
            List<Member> voters = names.stream().map(cluster.epochs()::member).toList();
            if (random.chance(0.4)) {
                cluster.isolate(leader);
            }
            boolean joint = random.chance(0.5);
            Admission admission = cluster.epochs().change(leader, now -> {
                Configuration next = now.withLeader(Optional.empty())
                        .withMembers(voters, List.of(), Quorums.majority(voters.size()));
                return joint && cluster.world.protocols.get(now.protocol()).changesVoters() ? next : next.nextEpoch();
            });
            tell(leader + " changes the voters to " + names + ": " + admission);
            cluster.runFor(random.below(random.chance(0.5) ? 30 : 300));
        });
    }

    /** Destroys a majority, and continues with one of the other directories. Returns the name of its node. */
    private String recover() {
        boolean agreed = cluster.converged();
        cluster.names().forEach(cluster::crash);
        repairLinks();
        List<String> all = cluster.names().stream()
                .filter(name -> cluster.node(name).disk.cell(Cell.EPOCH).isPresent())
                .toList();
        List<String> survivors = random.some(all, 1 + (int) random.below((all.size() - 1) / 2));
        long decidedBefore = cluster.decided();
        SimRecovery result = SimRecovery.of(cluster, survivors);
        tell("only " + survivors + " survive: " + result);
        Invariant.check(!agreed || result.lost() == 0, () -> "all nodes had agreed, but writes are lost: " + result);
        long begin = cluster.nowMillis();
        decides(result.node());
        longestPause = Math.max(longestPause, cluster.nowMillis() - begin);
        Invariant.check(
                longestPause <= SERVES_WITHIN_MILLIS,
                () -> "no write within " + longestPause + " ms after the recovery");
        opensSession(result.node(), decidedBefore);
        return result.node();
    }

    /** Opens a session. A lost entry at the same index may have opened another one, which a client still uses. */
    private void opensSession(String node, long decidedBefore) {
        CompletableFuture<Session<Ledger>> session =
                cluster.replica(node).orElseThrow().session();
        until(node + " opens a session", session::isDone);
        long number = session.join().token().session();
        Invariant.check(number > decidedBefore, () -> "a lost session may have the number " + number + ", too");
    }

    private void repairLinks() {
        cluster.heal();
        cluster.world.speeds.uneven(false);
    }

    /** Starts the old nodes, also those whose disks were thought to be lost. */
    private void comeBack(String recovered, List<String> old) {
        Set<String> waiting = new TreeSet<>(old);
        while (!waiting.isEmpty()) {
            for (String node : random.some(List.copyOf(waiting), 1 + (int) random.below(waiting.size()))) {
                tell(node + " comes back");
                waiting.remove(node);
                cluster.directories().restore(node, cluster.directories().image(node));
            }
            cluster.propose(recovered, command("c"));
            cluster.runFor(random.below(3_000));
        }
        until("the old nodes are refused", () -> old.stream().allMatch(cluster.directories()::isRefused));
        old.forEach(node -> Invariant.check(
                !cluster.directories().hasTakenPart(node), () -> node + " took part before it was refused"));
        decides(recovered);
    }

    /** Starts the old majority where it cannot reach the recovered node. Two clusters run until the links work again. */
    private void comeBackCutOff(String recovered, Map<String, Image> old) {
        tell(old.keySet() + " come back, but do not reach " + recovered);
        cluster.checkHistory();
        cluster.operations.clear();
        cluster.directories().loseData();
        cluster.isolate(recovered);
        old.forEach(cluster.directories()::restore);
        cluster.runFor(8_000);
        cluster.heal();
        until("the old nodes are refused", () -> old.keySet().stream().allMatch(cluster.directories()::isRefused));
        decides(recovered);
        cluster.operations.clear();
    }

    /** Adds two new nodes. They may have the names of old ones. */
    private void grow(String recovered, List<String> old) {
        old.forEach(cluster::switchOff);
        List<String> voters = new ArrayList<>(List.of(recovered));
        for (String name : random.chance(0.5) ? old.subList(0, 2) : List.of("m" + ++newcomers, "m" + ++newcomers)) {
            cluster.join(name);
            voters.add(name);
        }
        awaitWaiting(recovered, voters.subList(1, voters.size()));
        Configuration now =
                cluster.replicaStatus(recovered).orElseThrow().configuration().orElseThrow();
        done(cluster.replica(recovered).orElseThrow().reconfigure(now.withVoters(voters.toArray(String[]::new))));
        voters.forEach(this::decides);
        until("the new members agree", cluster::converged);
        tell("the cluster has the members " + voters);
    }

    /** Starts an old directory on another machine, while a new node has its name. */
    private void startOld(String node, Image image) {
        String place = "old-" + node + "-" + ++newcomers;
        tell("the old directory of " + node + " starts at " + place);
        cluster.directories().startCopy(node, image, place);
        until(
                "the old directory of " + node + " is refused",
                () -> cluster.directories().isCopyRefused(place));
        Invariant.check(
                !cluster.directories().hasTakenPart(place),
                () -> "the old directory of " + node + " took part before it was refused");
        decides(node);
    }

    private void decides(String node) {
        Operation[] last = {cluster.propose(node, command("r"))};
        until(node + " decides a command", () -> {
            if (last[0].outcome().isPresent() && !last[0].isDecided()) {
                last[0] = cluster.propose(node, command("r"));
            }
            return last[0].isDecided();
        });
    }

    private void until(String what, BooleanSupplier done) {
        cluster.await(() -> what, done, TIMEOUT_MILLIS);
    }
}
