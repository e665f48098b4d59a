package io.quorate.testkit.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import io.quorate.api.Role;
import io.quorate.spi.Admission;
import io.quorate.spi.Ballot;
import io.quorate.testkit.core.CoreCluster;
import io.quorate.testkit.core.Envelope;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The part of {@link ProtocolContract} about undecided entries of earlier rounds. Nodes crash at moments that a random
 * schedule rarely finds.
 */
abstract class RoundContract extends LeadershipContract {
    /** Short enough for a leader that hears no answers: 200 ms. */
    static final int SHORT = 20;

    /** Delivers single messages until a node leads. Meanwhile, one disk writes a batch between two messages. */
    private static String stepUntilOneLeads(CoreCluster cluster, String slow) {
        stepWhileNoneLeads(cluster, slow);
        return leader(cluster);
    }

    private static void stepWhileNoneLeads(CoreCluster cluster, String slow) {
        for (int i = 0; i < 10 * TIMEOUT && cluster.leader().isEmpty(); i++) {
            cluster.persistOne(slow);
            if (cluster.leader().isEmpty() && !cluster.inFlight().isEmpty()) {
                cluster.deliver(cluster.inFlight().get(0));
            } else if (cluster.leader().isEmpty()) {
                cluster.tickAll(1);
            }
        }
    }

    /**
     * A new leader may hold entries of an earlier round that other nodes lack. It decides them only if an accept quorum
     * has them on disk in the new round. Otherwise, a node with an entry of a round in between could replace them (Raft
     * paper, figure 8).
     */
    @Test
    public void earlierEntriesAreDecidedInTheNewRound() {
        for (long seed = 1; seed <= 10 && elects(); seed++) {
            CoreCluster cluster = led(3, seed);
            decide(cluster, "a");
            cluster.run(100);
            String first = leader(cluster);
            cluster.propose(first, "x");
            cluster.dropAll();
            cluster.crash(first);
            String second = stepUntilOneLeads(cluster, first);
            cluster.propose(second, "y");
            cluster.dropAll();
            cluster.crash(second);

            cluster.autoPersist(first, false);
            cluster.restart(first);
            stepUntilOneLeads(cluster, first);
            cluster.run(SHORT);
            others(cluster, second).forEach(cluster::crash);
            cluster.autoPersist(first, true);
            List.of(first, second).forEach(cluster::restart);
            propose(cluster, "b");
            untilLeaderDecides(cluster, "b");
            cluster.restart(others(cluster, first, second).get(0));
            decide(cluster, "c");
        }
    }

    /**
     * The node with the longest log dies while a new leader copies its entries. The other nodes serve clients without
     * these entries, because they were not decided.
     */
    @Test
    public void anElectionDoesNotWaitForADeadNode() {
        for (int sent = 1; sent <= 4 && elects(); sent++) {
            for (long seed = 1; seed <= 4; seed++) {
                CoreCluster cluster = led(5, seed);
                String longest = restartWithOneLongLog(cluster);
                deliverEntries(cluster, longest, sent);
                cluster.crash(longest);
                cluster.drop(message -> message.from().equals(NodeId.of(longest)));
                propose(cluster, "b");
                untilLeaderDecides(cluster, "b");
            }
        }
    }

    /** Messages are lost while a new leader copies the longest log. The quorum needs this log, so the leader asks again. */
    @Test
    public void anElectionSurvivesALoss() {
        for (long seed = 1; seed <= 3 && elects(); seed++) {
            CoreCluster cluster = led(3, seed);
            String longest = restartWithOneLongLog(cluster);
            cluster.crash(others(cluster, longest).get(0));
            cluster.deliverAll();
            // Only the clock of the node with the short log runs, so it tries to lead first.
            for (int i = 0; i < 200 && cluster.inFlight().isEmpty(); i++) {
                cluster.tick(others(cluster, longest).get(1), 1);
                cluster.deliverAll(sent -> sent.message().entries().isEmpty());
            }
            deliverEntries(cluster, longest, 1);
            cluster.dropAll();
            propose(cluster, "b");
            untilLeaderDecides(cluster, "b");
        }
    }

    /** Restarts all nodes. Returns the old leader, which alone has undecided entries for several messages. */
    private static String restartWithOneLongLog(CoreCluster cluster) {
        decide(cluster, "a");
        cluster.run(100);
        cluster.maxEntriesPerMessage(1);
        String longest = leader(cluster);
        cluster.propose(longest, "x1", "x2", "x3", "x4", "x5", "x6");
        cluster.dropAll();
        cluster.names().forEach(cluster::crash);
        cluster.names().forEach(cluster::restart);
        return longest;
    }

    /**
     * Delivers the messages from and to a node before all others. Stops when some of its messages with
     * entries have arrived, or when another node leads.
     */
    private static void deliverEntries(CoreCluster cluster, String name, int messages) {
        NodeId node = NodeId.of(name);
        Predicate<Envelope> fast =
                message -> message.from().equals(node) || message.to().equals(node);
        int left = messages;
        for (int i = 0;
                i < 10 * TIMEOUT && left > 0 && cluster.leader().orElse(name).equals(name);
                i++) {
            List<Envelope> waiting = cluster.inFlight();
            if (waiting.isEmpty()) {
                cluster.tickAll(1);
            } else {
                Envelope next = waiting.stream().filter(fast).findFirst().orElse(waiting.get(0));
                cluster.deliver(next);
                left -= next.from().equals(node) && !next.message().entries().isEmpty() ? 1 : 0;
            }
        }
    }

    /**
     * A crash undoes the writes of a slow disk, so old entries return at the end of a log. The follower neither confirms
     * nor decides them, because the new leader has compared only the entries before them.
     */
    @Test
    public void entriesThatReturnAfterACrashDoNotCount() {
        int runs = 0;
        for (long seed = 1; runs < 10 && elects(); seed++) {
            CoreCluster cluster = led(5, seed);
            decide(cluster, "a");
            cluster.run(100);
            String first = leader(cluster);
            String slow = followers(cluster).get(0);
            others(cluster, first, slow).forEach(other -> cluster.cut(first, other));
            cluster.propose(first, "b");
            cluster.autoPersist(first, false);
            cluster.propose(first, "x", "y");
            cluster.deliverAll(message -> message.to().equals(NodeId.of(slow)));
            cluster.crash(first);
            cluster.autoPersist(first, true);
            cluster.dropAll();

            // The second leader replaces these entries, but not yet on the slow disk.
            cluster.autoPersist(slow, false);
            stepWhileNoneLeads(cluster, first);
            if (cluster.leader().isEmpty() && cluster.core(slow).status().role() == Role.CANDIDATE && seed < 30) {
                continue; // It has won, and waits for its disk. Only the runtime ends that wait.
            }
            runs++;
            String second = leader(cluster);
            others(cluster, second, slow).forEach(other -> cluster.cut(second, other));
            cluster.dropAll();
            cluster.propose(second, "z");
            cluster.run(SHORT);
            cluster.crash(second);

            // The third leader compacts its log up to "b".
            cluster.heal();
            cluster.isolate(slow);
            cluster.restart(first);
            propose(cluster, "c");
            propose(cluster, "d");
            String third = leader(cluster);
            untilDecides(cluster, third, "d");
            cluster.snapshots().take(third, Math.max(1, cluster.log(third).indexOf("b") + 1));
            cluster.heal();
            cluster.run(SHORT);
            cluster.crash(slow);
            cluster.autoPersist(slow, true);
            cluster.restart(slow);
            cluster.run(SHORT);
            cluster.snapshots().automatic(1);
            cluster.restart(second);
            decide(cluster, "end");
        }
    }

    /**
     * A node installs a snapshot of a round that it has never heard of. If this raises its promise, the node rejects
     * older leaders at once, and not only after a restart.
     */
    @Test
    public void aSnapshotMayComeFromALaterRound() {
        CoreCluster cluster = led(5, 1);
        decide(cluster, "a");
        cluster.run(100);
        String lagging = followers(cluster).get(0);
        cluster.isolate(lagging);
        for (String command : List.of("b", "c")) {
            String old = leader(cluster);
            cluster.crash(old);
            cluster.restart(old);
            propose(cluster, command);
            untilLeaderDecides(cluster, command);
        }
        cluster.snapshots().take(leader(cluster));
        cluster.snapshots().install(leader(cluster), lagging);
        Ballot promised = cluster.core(lagging).status().promised();
        cluster.crash(lagging);
        cluster.restart(lagging);
        assertThat(cluster.core(lagging).status().promised())
                .as("the promise of %s after a restart, compared with that after its snapshot", lagging)
                .isEqualTo(promised);
        cluster.heal();
        cluster.snapshots().automatic(1);
        decide(cluster, "end");
    }

    /**
     * A leader that was paused does not know that another node has decided entries since. The followers of the new
     * leader confirm none of its reads.
     */
    @Test
    public void aReplacedLeaderGrantsNoStaleRead() {
        for (long seed = 1; seed <= 3 && elects(); seed++) {
            CoreCluster cluster = led(3, seed);
            decide(cluster, "a");
            cluster.run(100);
            String old = leader(cluster);
            List<String> rest = others(cluster, old);
            Predicate<String> leads = name -> cluster.core(name).status().role() == Role.LEADER;
            cluster.isolate(old);
            stepWithout(cluster, old, "another node leads", () -> rest.stream().anyMatch(leads));
            String next = rest.stream().filter(leads).findFirst().orElseThrow();
            stepWithout(cluster, old, next + " accepts b", () -> cluster.propose(next, "b") == Admission.ACCEPTED);
            stepWithout(
                    cluster,
                    old,
                    next + " decides b",
                    () -> cluster.decided(next).contains("b"));
            long decided = cluster.core(next).status().decided();

            cluster.heal();
            cluster.cut(old, next);
            Admission first = cluster.readIndex(old, 1);
            cluster.deliverAll(message -> message.from().equals(NodeId.of(old)));
            // This read may still wait for its question when the node learns that it has been replaced.
            long accepted = Stream.of(first, cluster.readIndex(old, 2))
                    .filter(Admission.ACCEPTED::equals)
                    .count();
            cluster.deliverAll();

            assertThat(cluster.permits(old))
                    .as("the reads that %s grants after %s has decided index %d", old, next, decided)
                    .noneMatch(permit -> permit.granted() && permit.index() < decided);
            cluster.heal();
            cluster.connected(next, old);
            for (int i = 0; i < SHORT && leads.test(old); i++) {
                rest.forEach(name -> cluster.tick(name, 1));
                cluster.deliverAll();
            }
            until(
                    cluster,
                    old + " answers its reads",
                    () -> cluster.permits(old).size() == accepted,
                    TIMEOUT);
        }
    }

    /**
     * A node begins a round of which no other node learns, and the leader of the earlier round returns. The node may
     * not follow that leader, so the cluster has to find a round for all of them.
     */
    @Test
    public void aNodeWithAHigherPromiseFollowsAgain() {
        for (long seed = 1; seed <= 3 && elects(); seed++) {
            CoreCluster cluster = led(3, seed);
            decide(cluster, "a");
            cluster.run(100);
            String old = leader(cluster);
            String rival = beginRoundWithout(cluster, old);
            cluster.dropAll();
            cluster.heal();
            cluster.isolate(rival);
            cluster.run(SHORT);

            cluster.heal();
            cluster.run(300);

            decide(cluster, "b");
        }
    }

    /**
     * A node begins a round, gets the promise of one follower, and dies. The leader of the earlier round returns and has
     * a quorum without that follower. The follower must not stay out for ever, although it has begun no round itself.
     */
    @Test
    public void aNodeThatPromisedADeadNodeFollowsAgain() {
        for (long seed = 1; seed <= 3 && elects(); seed++) {
            CoreCluster cluster = led(5, seed);
            decide(cluster, "a");
            cluster.run(100);
            String old = leader(cluster);
            String rival = beginRoundWithout(cluster, old);
            String follower = others(cluster, old, rival).get(0);
            cluster.deliverAll(
                    sent -> sent.from().equals(NodeId.of(rival)) && sent.to().equals(NodeId.of(follower)));
            cluster.crash(rival);
            cluster.dropAll();
            cluster.heal();
            cluster.run(300);

            propose(cluster, "b");
            untilDecides(cluster, follower, "b");
        }
    }

    /** Isolates and pauses the leader. Returns the first node that has a higher promise, before others hear of it. */
    private static String beginRoundWithout(CoreCluster cluster, String old) {
        Ballot round = cluster.core(old).status().promised();
        Predicate<String> ahead = name -> cluster.core(name).status().promised().compareTo(round) > 0;
        cluster.isolate(old);
        stepWithout(
                cluster,
                old,
                "a node begins a new round",
                () -> cluster.names().stream().anyMatch(ahead));
        return cluster.names().stream().filter(ahead).findFirst().orElseThrow();
    }

    /** Delivers single messages until a condition is true. Meanwhile, the clock of one node stands still. */
    private static void stepWithout(CoreCluster cluster, String paused, String expected, BooleanSupplier condition) {
        for (int i = 0; !condition.getAsBoolean(); i++) {
            assertThat(i).as("steps until %s", expected).isLessThan(10 * TIMEOUT);
            if (cluster.inFlight().isEmpty()) {
                others(cluster, paused).forEach(name -> cluster.tick(name, 1));
            } else {
                cluster.deliver(cluster.inFlight().get(0));
            }
        }
    }
}
