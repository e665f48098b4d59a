package io.quorate.testkit.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Configuration;
import io.quorate.api.NodeId;
import io.quorate.api.Quorums;
import io.quorate.spi.Admission;
import io.quorate.spi.ReadPermit;
import io.quorate.testkit.core.CoreCluster;
import io.quorate.testkit.core.Envelope;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * The part of {@link ProtocolContract} about slow disks, late messages and new leaders. {@link CoreCluster} checks the
 * rules after every step. These tests create the situations in which a protocol breaks them.
 */
abstract class SafetyContract extends RoundContract {
    /** Long enough for several elections: 5 s. */
    private static final int LONG = 500;

    private static void hold(CoreCluster cluster, List<String> names) {
        names.forEach(name -> cluster.autoPersist(name, false));
    }

    private static void release(CoreCluster cluster, List<String> names) {
        names.forEach(name -> cluster.autoPersist(name, true));
        names.forEach(cluster::persist);
    }

    private static long decided(CoreCluster cluster, String name) {
        return cluster.core(name).status().decided();
    }

    /** Delivers single messages until a node has decided more. All other messages are lost. */
    private static void untilOnlyOneKnows(CoreCluster cluster, String leader, String... commands) {
        long before = decided(cluster, leader);
        assertThat(cluster.propose(leader, commands))
                .as("a proposal to the leader")
                .isEqualTo(Admission.ACCEPTED);
        for (int i = 0; i < TIMEOUT && decided(cluster, leader) < before + commands.length; i++) {
            if (cluster.inFlight().isEmpty()) {
                cluster.tickAll(1);
            } else {
                cluster.deliver(cluster.inFlight().get(0));
            }
        }
        assertThat(decided(cluster, leader)).as("decided index of %s", leader).isGreaterThan(before);
        cluster.dropAll();
    }

    /**
     * A node whose disk writes nothing never begins to lead. Without a quorum of disks, no node leads. Otherwise, a
     * restart could forget a vote or promise, and one round could have two leaders.
     */
    @Test
    public void nobodyBeginsToLeadWithoutDisks() {
        List<List<String>> stuck = List.of(
                List.of("n1"),
                List.of("n2"),
                List.of("n3"),
                List.of("n1", "n2"),
                List.of("n1", "n3"),
                List.of("n2", "n3"));
        for (List<String> held : stuck) {
            CoreCluster cluster = cluster(3, 1);
            held.forEach(cluster::crash);
            hold(cluster, held);
            held.forEach(cluster::restart);
            for (int i = 0; i < LONG; i++) {
                cluster.run(1);
                assertThat(cluster.leader().filter(leader -> held.size() > 1 || held.contains(leader)))
                        .as("the leader while the disks of %s write nothing", held)
                        .isEmpty();
            }
            held.forEach(cluster::crash);
            held.forEach(cluster::restart);
            release(cluster, held);
            decide(cluster, "a");
        }
    }

    /** A decision needs the disks of an accept quorum, with or without that of the leader. It needs no more disks. */
    @Test
    public void aDecisionNeedsAQuorumOfDisks() {
        for (boolean withLeader : List.of(false, true)) {
            CoreCluster cluster = led(5, 1);
            decide(cluster, "a");
            cluster.run(100);
            String leader = leader(cluster);
            List<String> followers = followers(cluster);
            List<String> held =
                    withLeader ? List.of(leader, followers.get(0), followers.get(1)) : followers.subList(0, 3);
            long before = decided(cluster, leader);
            hold(cluster, held);
            assertThat(cluster.propose(leader, "b"))
                    .as("a proposal to the leader")
                    .isEqualTo(Admission.ACCEPTED);
            cluster.run(SHORT);
            assertThat(decided(cluster, leader))
                    .as("decided index of the leader while the disks of %s of 5 nodes write nothing", held)
                    .isEqualTo(before);
            release(cluster, held.subList(0, 1));
            until(cluster, leader + " decides with a quorum of disks", () -> decided(cluster, leader) > before, SHORT);
            release(cluster, held);
            untilAllHaveDecided(cluster, "b");
        }
    }

    /** Messages of an earlier leader, and the answers to them, may arrive after another round has begun. */
    @Test
    public void lateMessagesOfAnEarlierLeaderChangeNothing() {
        for (boolean answers : List.of(false, true)) {
            CoreCluster cluster = withOneDecided();
            cluster.run(100);
            String old = leader(cluster);
            hold(cluster, List.of(old));
            assertThat(cluster.propose(old, "lost"))
                    .as("a proposal to the leader")
                    .isEqualTo(Admission.ACCEPTED);
            if (answers) {
                cluster.deliverAll(message -> message.from().equals(NodeId.of(old)));
            }
            List<Envelope> late = cluster.inFlight();
            cluster.crash(old);
            cluster.restart(old);
            release(cluster, List.of(old));
            for (int i = 0; i < TIMEOUT && cluster.leader().isEmpty(); i++) {
                cluster.tickAll(1);
                cluster.deliverAll(message -> !late.contains(message));
            }
            cluster.propose(leader(cluster), "new");
            cluster.drop(message -> !late.contains(message));
            late.forEach(cluster::deliver);
            decide(cluster, "end");
            assertThat(cluster.names())
                    .as("all nodes have decided the same commands")
                    .allSatisfy(name -> assertThat(commands(cluster, name))
                            .isEqualTo(commands(cluster, "n1"))
                            .startsWith("a")
                            .endsWith("end"));
        }
    }

    /**
     * A cut-off leader may have accepted many entries that no other node has. They do not count more than one entry that
     * was decided in a later round.
     */
    @Test
    public void aLaterRoundCountsMoreThanALongerLog() {
        if (!elects()) {
            return;
        }
        CoreCluster cluster = withOneDecided();
        cluster.run(100);
        String old = leader(cluster);
        cluster.isolate(old);
        assertThat(cluster.propose(old, "x1", "x2", "x3", "x4", "x5", "x6"))
                .as("a proposal to the leader")
                .isEqualTo(Admission.ACCEPTED);
        cluster.crash(old);
        propose(cluster, "b");
        String next = leader(cluster);
        String last = others(cluster, old, next).get(0);
        untilDecides(cluster, next, "b");
        cluster.crash(next);
        cluster.heal();
        cluster.restart(old);
        propose(cluster, "c");
        cluster.restart(next);
        untilAllHaveDecided(cluster, "c");
        assertThat(commands(cluster, last))
                .as("the decided commands of the new leader")
                .containsExactly("a", "b", "c");
    }

    /** An answer confirms only reads that were requested before its question was sent. */
    @Test
    public void earlierAnswersDoNotConfirmARead() {
        CoreCluster cluster = withOneDecided();
        cluster.run(100);
        String leader = leader(cluster);
        assertThat(cluster.readIndex(leader, 1)).as("a read at the leader").isEqualTo(Admission.ACCEPTED);
        cluster.deliverAll(message -> message.from().equals(NodeId.of(leader)));
        NodeId first = NodeId.of(followers(cluster).get(0));
        cluster.deliverAll(
                message -> message.from().equals(first) || message.from().equals(NodeId.of(leader)));
        List<Envelope> late = cluster.inFlight();
        assertThat(cluster.readIndex(leader, 2)).as("a read at the leader").isEqualTo(Admission.ACCEPTED);
        cluster.drop(message -> !late.contains(message));
        late.forEach(cluster::deliver);
        assertThat(cluster.permits(leader).stream().filter(ReadPermit::granted).map(ReadPermit::request))
                .as("reads granted by answers to questions that were sent before read 2")
                .doesNotContain(2L);
    }

    /** Each accepted read is answered exactly once, even if another read follows before the answer. */
    @Test
    public void everyAcceptedReadIsAnswered() {
        CoreCluster cluster = withOneDecided();
        cluster.run(100);
        String leader = leader(cluster);
        for (long request = 1; request <= 6; request++) {
            assertThat(cluster.readIndex(leader, request))
                    .as("a read at the leader")
                    .isEqualTo(Admission.ACCEPTED);
            cluster.tickAll((int) request % 2);
        }
        cluster.run(SHORT);
        assertThat(cluster.permits(leader).stream().filter(ReadPermit::granted).map(ReadPermit::request))
                .as("the granted reads of 1 to 6")
                .containsExactlyInAnyOrder(1L, 2L, 3L, 4L, 5L, 6L);
    }

    /**
     * A new leader may not know yet what earlier leaders decided. It grants no read before it does, and it installs no
     * snapshot.
     */
    @Test
    public void aNewLeaderMissesNoEarlierDecision() {
        for (boolean sameLeader : List.of(true, false)) {
            if (sameLeader || elects()) {
                CoreCluster cluster = withOneDecided();
                cluster.run(100);
                String old = leader(cluster);
                String whole = followers(cluster).get(0);
                String lagging = followers(cluster).get(1);
                cluster.crash(lagging);
                untilOnlyOneKnows(cluster, old, "b");
                cluster.run(sameLeader ? SHORT : 0);
                String dead = sameLeader ? whole : old;
                cluster.snapshots().publish(dead, decided(cluster, dead));
                cluster.crash(whole);
                cluster.crash(old);
                others(cluster, dead).forEach(cluster::restart);
                readAtOnce(cluster, dead);
                cluster.restart(dead);
                decide(cluster, "c");
            }
        }
    }

    /** Asks each leader for reads as soon as it leads, and offers it the snapshot of another node. */
    private static void readAtOnce(CoreCluster cluster, String holder) {
        long reads = 0;
        boolean granted = false;
        for (int i = 0; i < TIMEOUT && !granted; i++) {
            cluster.tickAll(1);
            boolean asked = false;
            while (!cluster.inFlight().isEmpty()) {
                cluster.deliver(cluster.inFlight().get(0));
                if (!asked && cluster.leader().isPresent()) {
                    asked = true;
                    String leader = cluster.leader().get();
                    cluster.readIndex(leader, ++reads);
                    cluster.snapshots().install(holder, leader);
                }
            }
            granted = others(cluster, holder).stream()
                    .anyMatch(name -> cluster.permits(name).stream().anyMatch(ReadPermit::granted));
        }
        assertThat(granted)
                .as("a new leader grants a read after " + reads + " requests")
                .isTrue();
    }

    /**
     * A node installs a snapshot that ends after its decided index, even if its log has these entries. It keeps the
     * entries after the snapshot, because the leader has counted them.
     */
    @Test
    public void aSnapshotKeepsTheEntriesAfterIt() {
        CoreCluster cluster = withOneDecided();
        cluster.run(100);
        String leader = leader(cluster);
        String follower = followers(cluster).get(0);
        cluster.crash(followers(cluster).get(1));
        long before = decided(cluster, leader);
        untilOnlyOneKnows(cluster, leader, "b", "c");
        cluster.snapshots().take(leader, before + 1);
        if (decided(cluster, follower) == before) {
            assertThat(cluster.snapshots().install(leader, follower))
                    .as("%s installs a snapshot at %s, of which it has decided %s", follower, before + 1, before)
                    .isTrue();
        }
        assertThat(cluster.disk(follower))
                .as("the log on the disk of %s", follower)
                .contains("c");
        cluster.crash(leader);
        others(cluster, follower).forEach(cluster::restart);
        cluster.snapshots().automatic(1);
        decide(cluster, "d");
        assertThat(commands(cluster, follower))
                .as("the decided commands of the follower")
                .endsWith("c", "d");
    }

    /** A snapshot of its own log proves to a restarted node what is decided, even if the log still has the entries. */
    @Test
    public void aPublishedSnapshotIsDecidedAfterARestart() {
        CoreCluster cluster = withOneDecided();
        long index = decided(cluster, leader(cluster));
        cluster.names().forEach(cluster::crash);
        cluster.names().forEach(cluster::restart);
        decide(cluster, "b");
        for (String name : cluster.names()) {
            cluster.snapshots().publish(name, index);
            cluster.crash(name);
            cluster.restart(name);
            assertThat(decided(cluster, name))
                    .as("decided index of %s after its restart", name)
                    .isGreaterThanOrEqualTo(index);
        }
        decide(cluster, "c");
    }

    /**
     * If a protocol supports other quorums than majorities, it decides with the accept quorum alone. A new leader needs
     * the prepare quorum, because only that one includes a node of each accept quorum.
     */
    @Test
    public void eachQuorumHasItsSize() {
        Configuration flexible = Configuration.genesis(factory().name(), CoreCluster.members(5), new Quorums(4, 2));
        if (!factory().problems(flexible).isEmpty()) {
            return;
        }
        CoreCluster cluster = cluster(flexible, 1);
        decide(cluster, "a");
        String leader = leader(cluster);
        List<String> followers = followers(cluster);
        List<String> dead = followers.subList(1, 4);
        dead.forEach(cluster::crash);
        propose(cluster, "b");
        untilDecides(cluster, leader, "b");
        cluster.crash(leader);
        dead.subList(0, 2).forEach(cluster::restart);
        cluster.run(LONG);
        assertThat(cluster.leader())
                .as("the leader of 3 running nodes, with a prepare quorum of 4")
                .isEmpty();
        cluster.restart(elects() ? dead.get(2) : leader);
        propose(cluster, "c");
        String next = leader(cluster);
        untilDecides(cluster, next, "c");
        assertThat(commands(cluster, next))
                .as("the decided commands of the new leader")
                .containsExactly("a", "b", "c");
    }

    /** If a protocol supports them, an accept quorum of one decides alone, and one of all nodes waits for each node. */
    @Test
    public void aQuorumCanBeOneNodeOrAll() {
        for (Quorums quorums : List.of(new Quorums(3, 1), new Quorums(1, 3))) {
            Configuration first = Configuration.genesis(factory().name(), CoreCluster.members(3), quorums);
            if (factory().problems(first).isEmpty()) {
                CoreCluster cluster = cluster(first, 1);
                decide(cluster, "a");
                String leader = leader(cluster);
                boolean alone = quorums.accept() == 1;
                List<String> dead = followers(cluster).subList(0, alone ? 2 : 1);
                dead.forEach(cluster::crash);
                propose(cluster, "b");
                cluster.run(LONG);
                assertThat(cluster.decided(leader).contains("b"))
                        .as("%s decides b without %s, with %s", leader, dead, quorums)
                        .isEqualTo(alone);
                cluster.crash(leader);
                dead.forEach(cluster::restart);
                cluster.run(LONG);
                cluster.restart(leader);
                cluster.run(LONG);
                decide(cluster, "c");
            }
        }
    }

    /**
     * Random schedules with crashes, cut links, slow disks, snapshots, and lost, repeated and late messages break no
     * rule. When the faults end, the nodes decide new entries.
     */
    @Test
    public void anyScheduleIsSafe() {
        for (long seed = 1; seed <= Integer.getInteger("contract.seeds", 80); seed++) {
            new RandomSchedule(factory(), elects(), seed).run();
            if (seed % 4 == 0) {
                new RandomSchedule(factory(), elects(), seed).runWithFollowerRequests();
            }
        }
    }
}
