package io.quorate.testkit.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import io.quorate.api.Role;
import io.quorate.spi.Admission;
import io.quorate.spi.Ballot;
import io.quorate.spi.Status;
import io.quorate.testkit.core.CoreCluster;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The part of {@link ProtocolContract} about leaders: elections, and the end of a leadership. */
abstract class LeadershipContract extends ProtocolCase {
    /** The time in which a leader without a quorum steps down: 2 s. */
    private static final int SILENCE = 200;
    /** The time in which another node leads after the leader died: 6 s, which is several election rounds. */
    private static final int ELECTION = 600;
    /** The time without service after the leader died: 2 s. */
    private static final int INTERRUPTION = 200;

    /**
     * True if another node takes over when the leader is gone. Only a test protocol may return false.
     *
     * @return true by default
     */
    protected boolean elects() {
        return true;
    }

    /**
     * Returns the time in which a follower receives a missing entry after a restart, a snapshot or a shortened message.
     * A protocol whose followers wait for a heartbeat needs more than the interval of its heartbeats.
     *
     * @return 15 ticks by default
     */
    protected int catchUpTicks() {
        return 15;
    }

    private void untilCaughtUp(CoreCluster cluster, String node, String command) {
        until(cluster, node + " has " + command, () -> cluster.log(node).contains(command), catchUpTicks());
    }

    CoreCluster withOneDecided() {
        CoreCluster cluster = led(3, 1);
        decide(cluster, "a");
        return cluster;
    }

    /**
     * Stops one follower while the other nodes decide "b" and compact their logs. Then restarts the follower and
     * returns its name.
     */
    static String leaveBehind(CoreCluster cluster) {
        decide(cluster, "a");
        List<String> followers = followers(cluster);
        String behind = followers.get(followers.size() - 1);
        cluster.crash(behind);
        propose(cluster, "b");
        cluster.run(100);
        List<String> others = others(cluster, behind);
        others.forEach(cluster.snapshots()::take);
        cluster.restart(behind);
        others.forEach(name -> cluster.connected(name, behind));
        return behind;
    }

    /** A follower accepts no proposals and no reads. */
    @Test
    public void whoDoesNotLeadTakesNothing() {
        CoreCluster cluster = led(3, 1);
        for (String follower : followers(cluster)) {
            long last = cluster.core(follower).status().last();
            assertThat(cluster.propose(follower, "x"))
                    .as("a proposal to a follower")
                    .isEqualTo(Admission.NOT_LEADER);
            assertThat(cluster.readIndex(follower, 1))
                    .as("a read at a follower")
                    .isEqualTo(Admission.NOT_LEADER);
            assertThat(cluster.core(follower).status().last())
                    .as("the last index after refused requests")
                    .isEqualTo(last);
        }
    }

    /** A node accepts proposals exactly while its role is LEADER. */
    @Test
    public void theRoleSaysWhoTakesProposals() {
        CoreCluster cluster = led(3, 1);
        for (String name : cluster.names()) {
            Status status = cluster.core(name).status();
            assertThat(status.leader().equals(Optional.of(NodeId.of(name))))
                    .as("the status names the node itself as leader exactly if its role is LEADER")
                    .isEqualTo(status.role() == Role.LEADER);
            boolean takes = cluster.propose(name, "of " + name) == Admission.ACCEPTED;
            assertThat(takes).as(name).isEqualTo(status.role() == Role.LEADER);
        }
    }

    /** A minority decides nothing, and follows again when the other nodes are back. */
    @Test
    public void aMinorityDecidesNothing() {
        CoreCluster cluster = led(3, 1);
        cluster.run(100);
        String old = leader(cluster);
        long before = cluster.core(old).status().decided();
        cluster.isolate(old);
        cluster.propose(old, "lonely");
        cluster.run(500);
        assertThat(cluster.core(old).status().decided())
                .as("the decided index of an isolated leader")
                .isEqualTo(before);
        cluster.heal();
        decide(cluster, "together");
    }

    /** When the leader is gone, another node takes over and keeps the decided entries. */
    @Test
    public void anotherTakesOver() {
        if (!elects()) {
            return;
        }
        CoreCluster cluster = withOneDecided();
        String old = leader(cluster);
        cluster.crash(old);
        until(
                cluster,
                "another node leads",
                () -> cluster.leader().isPresent() && !cluster.leader().get().equals(old),
                TIMEOUT);
        String next = cluster.leader().orElseThrow();
        assertThat(next).as("the leader after the crash of the old one").isNotEqualTo(old);
        propose(cluster, "b");
        untilDecides(cluster, next, "b");
        assertThat(commands(cluster, next))
                .as("the decided commands of the new leader")
                .containsExactly("a", "b");
        cluster.restart(old);
        untilAllHaveDecided(cluster, "b");
    }

    /** A new core begins as a follower without a leader, even if its last process was the leader. */
    @Test
    public void aNewCoreDoesNotLeadARoundOfAnEarlierProcess() {
        CoreCluster cluster = led(3, 1);
        String leader = leader(cluster);
        Status before = cluster.core(leader).status();
        cluster.crash(leader);
        cluster.restart(leader);
        assertThat(cluster.core(leader).status().role())
                .as("the role of a restarted leader")
                .isNotEqualTo(Role.LEADER);
        cluster.run(1_000);
        Status after = cluster.core(leader).status();
        if (after.role() == Role.LEADER) {
            assertThat(after.round()).as("the leader's round after a restart").isGreaterThan(before.round());
        }
    }

    /**
     * A leader without a quorum steps down and accepts nothing, so that clients learn that their commands were not
     * accepted.
     */
    @Test
    public void aLeaderThatHearsNobodyGivesWay() {
        CoreCluster cluster = led(3, 1);
        cluster.run(200);
        String leader = leader(cluster);
        cluster.isolate(leader);
        cluster.run(SILENCE);
        for (int i = 0; i < 10; i++) {
            assertThat(cluster.core(leader).status().role())
                    .as("the role of an isolated leader")
                    .isNotEqualTo(Role.LEADER);
            assertThat(cluster.propose(leader, "lonely"))
                    .as("a proposal to an isolated leader")
                    .isEqualTo(Admission.NOT_LEADER);
            cluster.run(SILENCE / 2);
        }
        cluster.heal();
        decide(cluster, "together");
    }

    /**
     * A follower that was cut off returns, and the leader stays. Otherwise, each broken link would interrupt all
     * clients.
     */
    @Test
    public void aReturningNodeLeavesTheLeaderInPlace() {
        CoreCluster cluster = withOneDecided();
        cluster.run(SILENCE);
        String leader = leader(cluster);
        Status before = cluster.core(leader).status();
        List<String> followers = followers(cluster);
        for (int i = 0; i < 40; i++) {
            String follower = followers.get(i % 2);
            cluster.isolate(follower);
            cluster.run(SILENCE + 7 * i);
            cluster.heal();
            cluster.run(SILENCE);
            assertThat(cluster.core(leader).status().role())
                    .as("role of %s after the return of %s", leader, follower)
                    .isEqualTo(Role.LEADER);
            assertThat(cluster.core(leader).status().round())
                    .as("round of %s after the return of %s", leader, follower)
                    .isEqualTo(before.round());
        }
    }

    /**
     * The leader dies while another node needs a snapshot. The remaining nodes serve clients within 2 s under any
     * new leader. The snapshot never arrives here, so a cluster that waits for it fails the test.
     */
    @Test
    public void aLaggingNodeHoldsNobodyUp() {
        for (long seed = 1; seed <= 50 && elects(); seed++) {
            CoreCluster cluster = led(5, seed);
            String lagging = leaveBehind(cluster);
            cluster.run(SILENCE);
            String dead = leader(cluster);
            cluster.crash(dead);
            String command = "seed " + seed;
            List<String> serving = others(cluster, dead, lagging);
            until(cluster, serving + " decide a command", () -> isServed(cluster, serving, command), INTERRUPTION);
        }
    }

    private static boolean isServed(CoreCluster cluster, List<String> nodes, String command) {
        for (String node : nodes) {
            if (!cluster.log(node).contains(command)) {
                cluster.propose(node, command);
            }
        }
        return nodes.stream().allMatch(node -> cluster.decided(node).contains(command));
    }

    /** If a quorum needs the lagging node, it follows the node that has the whole log. */
    @Test
    public void theNodeWithTheWholeLogLeadsTheLaggingOne() {
        for (long seed = 1; seed <= 12 && elects(); seed++) {
            CoreCluster cluster = led(3, seed);
            String lagging = leaveBehind(cluster);
            cluster.run(SILENCE);
            String dead = leader(cluster);
            cluster.crash(dead);
            String whole = others(cluster, dead, lagging).get(0);
            cluster.run(ELECTION);
            assertThat(cluster.core(whole).status().role()).as("seed %s", seed).isEqualTo(Role.LEADER);
            cluster.snapshots().automatic(1);
            propose(cluster, "c");
            untilDecides(cluster, lagging, "c");
        }
    }

    /**
     * A restarted follower asks for missing entries, or the next heartbeat finds them. It does not wait for a longer
     * timeout, because a quorum may need this node. {@link #catchUpTicks} is the limit.
     */
    @Test
    public void aRestartedFollowerCatchesUpSoon() {
        for (int down = 1; down <= 40; down += 3) {
            CoreCluster cluster = withOneDecided();
            cluster.run(100);
            String follower = followers(cluster).get(0);
            cluster.crash(follower);
            propose(cluster, "b");
            cluster.run(down);
            cluster.restart(follower);
            untilCaughtUp(cluster, follower, "b");
        }
    }

    /** The rest of a shortened message arrives within {@link #catchUpTicks}, because clients wait for it. */
    @Test
    public void theRestOfAShortenedMessageFollowsSoon() {
        for (int idle = 100; idle < 120; idle += 3) {
            CoreCluster cluster = withOneDecided();
            cluster.run(idle);
            cluster.maxEntriesPerMessage(1);
            cluster.propose(leader(cluster), "b", "c");
            cluster.deliverAll();
            untilCaughtUp(cluster, followers(cluster).get(0), "c");
        }
    }

    /**
     * The first of many messages is lost, so the follower may reject all others. The leader does not repeat the entries
     * for each rejection. Otherwise, one loss would multiply the load of the link.
     */
    @Test
    public void oneLossIsRepairedOnce() {
        CoreCluster cluster = withOneDecided();
        cluster.run(100);
        String follower = followers(cluster).get(0);
        propose(cluster, "lost");
        cluster.drop(sent -> sent.to().text().equals(follower));
        for (int i = 0; i < 20; i++) {
            propose(cluster, "c" + i);
        }
        cluster.inFlight().forEach(cluster::deliver);
        cluster.inFlight().forEach(cluster::deliver);
        long lost = cluster.log(leader(cluster)).indexOf("lost") + 1L;
        assertThat(cluster.inFlight())
                .filteredOn(sent -> sent.to().text().equals(follower))
                .map(sent -> sent.message().entries())
                .filteredOn(entries -> entries.first() <= lost && lost <= entries.last())
                .as("the repetitions of entry %d, after %s has answered 20 later messages", lost, follower)
                .hasSizeLessThanOrEqualTo(3);
        untilDecides(cluster, follower, "c19");
    }

    /** After a follower has installed a snapshot, the later entries arrive within {@link #catchUpTicks}. */
    @Test
    public void theEntriesAfterASnapshotFollowSoon() {
        for (int download = 1; download <= 40; download += 3) {
            CoreCluster cluster = led(3, 1);
            String lagging = leaveBehind(cluster);
            propose(cluster, "c");
            cluster.run(download);
            cluster.snapshots().install(leader(cluster), lagging);
            untilCaughtUp(cluster, lagging, "c");
        }
    }

    /**
     * A replaced leader reaches only a follower of the new leader. It stops sending entries of its old round, because
     * this follower never accepts them. Otherwise, they would load the link for as long as the partition lasts.
     */
    @Test
    public void aReplacedLeaderStopsSendingEntries() {
        if (!elects()) {
            return;
        }
        CoreCluster cluster = withOneDecided();
        String old = leader(cluster);
        Ballot round = cluster.core(old).status().round();
        cluster.isolate(old);
        cluster.propose(old, "lost");
        cluster.run(ELECTION);
        String next = leader(cluster);
        cluster.heal();
        cluster.cut(old, next);
        cluster.connected(old, others(cluster, old, next).get(0));
        cluster.run(SILENCE);
        for (int i = 0; i < SILENCE && cluster.core(old).status().round().equals(round); i++) {
            cluster.tickAll(1);
            assertThat(cluster.inFlight())
                    .filteredOn(sent -> sent.from().equals(NodeId.of(old))
                            && !sent.message().entries().isEmpty())
                    .as("entries from %s, %s ticks after it reached a follower of %s", old, SILENCE + i, next)
                    .isEmpty();
            cluster.deliverAll();
        }
    }
}
