package io.quorate.testkit.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Quorums;
import io.quorate.api.Role;
import io.quorate.spi.Admission;
import io.quorate.spi.Status;
import io.quorate.testkit.core.CoreCluster;
import io.quorate.testkit.core.Envelope;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/**
 * The part of {@link ProtocolContract} about changes of the configuration. {@link CoreCluster} checks after every step
 * that only no-ops follow a stop-sign, and that none of them is decided.
 */
abstract class ReconfigurationContract extends VoterContract {
    /** The last index of the previous epoch, in tests about the beginning of an epoch. */
    private static final int STOP = 5;

    private static void untilAllHave(CoreCluster cluster, Configuration wanted) {
        untilAll(cluster, "have " + wanted, name -> current(cluster, name).equals(wanted));
    }

    private static void untilAllHaveDecided(CoreCluster cluster, long index) {
        untilAll(
                cluster,
                "decide up to index " + index,
                name -> cluster.core(name).status().decided() == index);
    }

    private static void stop(CoreCluster cluster) {
        accepted(cluster, () -> endEpoch(cluster, leader(cluster)));
    }

    private static Admission endEpoch(CoreCluster cluster, String node) {
        return cluster.changes().reconfigure(node, current(cluster, node).nextEpoch());
    }

    /** All nodes decide a stop-sign. As soon as it is in the leader's log, the leader accepts nothing more. */
    @Test
    public void aStopSignSealsTheLog() {
        CoreCluster cluster = led();
        propose(cluster, "a");
        stop(cluster);
        String leader = leader(cluster);
        long index = cluster.core(leader).status().last();
        Configuration newest = current(cluster, leader);
        assertThat(cluster.propose(leader, "b"))
                .as("a proposal after a stop-sign")
                .isEqualTo(Admission.SEALED);
        assertThat(cluster.readIndex(leader, 1)).as("a read after a stop-sign").isEqualTo(Admission.SEALED);
        assertThat(cluster.changes().reconfigure(leader, newest.nextEpoch()))
                .as("a change after a stop-sign")
                .isEqualTo(Admission.SEALED);
        untilAllHaveDecided(cluster, index);
        cluster.run(500);
        for (String name : cluster.names()) {
            assertThat(cluster.core(name).status().decided())
                    .as("the decided index, compared with that of the stop-sign")
                    .isEqualTo(index);
            assertThat(current(cluster, name))
                    .as("what a stop-sign says is for the next epoch")
                    .isEqualTo(newest);
        }
        assertThat(cluster.propose(leader(cluster), "c"))
                .as("a proposal after a stop-sign")
                .isEqualTo(Admission.SEALED);
    }

    /** A stop-sign that only the old leader had is lost with it. Then the log accepts entries again. */
    @Test
    public void aLostStopSignSealsNothing() {
        CoreCluster cluster = led();
        String old = leader(cluster);
        cluster.autoPersist(old, false);
        cluster.isolate(old);
        assertThat(endEpoch(cluster, old))
                .as("a request to the leader to end the epoch")
                .isEqualTo(Admission.ACCEPTED);
        cluster.crash(old);
        cluster.restart(old);
        cluster.autoPersist(old, true);
        cluster.heal();
        decide(cluster, "a");
        stop(cluster);
        until(cluster, old + " has a stop-sign", () -> cluster.changes().sealed(old), TIMEOUT);
    }

    /** A new address and new metadata need no new epoch. The id of a configuration is the index of its entry. */
    @Test
    public void aChangeInPlaceIsDecidedByAll() {
        CoreCluster cluster = led();
        Configuration before = current(cluster, leader(cluster));
        Member moved =
                new Member(before.voters().get(1).id(), before.voters().get(1).incarnation(), "elsewhere:1");
        Configuration next = before.withMember(moved).withMetadata(Map.of("colour", "red"));
        accepted(cluster, () -> cluster.changes().reconfigure(leader(cluster), next));
        long index = cluster.core(leader(cluster)).status().last();
        untilAllHave(cluster, next.at(index));
        propose(cluster, "a");
        untilDecides(cluster, "n1", "a");
    }

    /** A node that gets a change only in a snapshot uses the new configuration, too. */
    @Test
    public void aSnapshotBringsTheConfiguration() {
        CoreCluster cluster = led();
        String lagging = followers(cluster).get(0);
        cluster.crash(lagging);
        change(cluster, now -> now.withMetadata(Map.of("colour", "red")));
        propose(cluster, "a");
        cluster.run(100);
        others(cluster, lagging).forEach(cluster.snapshots()::take);
        Configuration newest = current(cluster, leader(cluster));
        assertThat(newest.metadata()).as("the metadata after the change").containsEntry("colour", "red");
        cluster.restart(lagging);
        cluster.snapshots().automatic(1);
        untilAllHave(cluster, newest);
    }

    /** A change that only a cut-off leader has is forgotten with its entry, or decided by all. */
    @Test
    public void allNodesAgreeOnALostChange() {
        CoreCluster cluster = led();
        String old = leader(cluster);
        cluster.isolate(old);
        assertThat(cluster.changes().reconfigure(old, current(cluster, old).withMetadata(Map.of("colour", "red"))))
                .as("a change at the leader")
                .isEqualTo(Admission.ACCEPTED);
        cluster.run(500);
        cluster.heal();
        decide(cluster, "a");
        untilAllHave(cluster, current(cluster, leader(cluster)));
    }

    /** A change that the protocol cannot make within an epoch is refused, and leaves no entry in the log. */
    @Test
    public void anImpossibleChangeIsRefused() {
        CoreCluster cluster = led();
        String leader = leader(cluster);
        Configuration now = current(cluster, leader);
        long last = cluster.core(leader).status().last();
        List<Configuration> requests =
                new ArrayList<>(List.of(now.withProtocol("other"), now.withQuorums(new Quorums(3, 3))));
        if (!factory().changesVoters()) {
            requests.add(now.withVoters("n1", "n2"));
        }
        for (Configuration request : requests) {
            assertThat(cluster.changes().reconfigure(leader, request))
                    .as("answer to a change within the epoch from %s to %s", now, request)
                    .isEqualTo(Admission.UNSUPPORTED);
        }
        assertThat(cluster.core(leader).status().last())
                .as("the last index after refused requests")
                .isEqualTo(last);
    }

    /**
     * A node with the name of a voter and another incarnation is another node, which has none of the voter's promises
     * and entries. A protocol that cannot change voters within an epoch refuses it. The others do not make it a voter while
     * it lacks the log.
     */
    @Test
    public void anotherIncarnationDoesNotReplaceAVoterInPlace() {
        for (Member voter : CoreCluster.members(3)) {
            CoreCluster cluster = led();
            decide(cluster, "a");
            String leader = leader(cluster);
            Member wiped = new Member(voter.id(), new UUID(7, 7), voter.address());
            Admission answer = cluster.changes()
                    .reconfigure(leader, current(cluster, leader).withMember(wiped));
            if (!factory().changesVoters()) {
                assertThat(answer)
                        .as(
                                "answer to a change within the epoch that gives the voter %s another incarnation",
                                voter.id())
                        .isEqualTo(Admission.UNSUPPORTED);
            }
            cluster.run(SHORT);
            assertThat(current(cluster, leader).voters())
                    .as("the voters after the answer %s to a change that names %s, which has no log", answer, wiped)
                    .doesNotContain(wiped);
        }
    }

    /** A change of an outdated configuration is refused. A change is also refused while another one runs. */
    @Test
    public void aStaleWishIsRefused() {
        CoreCluster cluster = led();
        Configuration before = current(cluster, leader(cluster));
        Configuration next = before.withMetadata(Map.of("colour", "red"));
        accepted(cluster, () -> cluster.changes().reconfigure(leader(cluster), next));
        String leader = leader(cluster);
        assertThat(cluster.changes().reconfigure(leader, next))
                .as("a change while another one is undecided")
                .isIn(Admission.BUSY, Admission.STALE);
        untilAllHave(cluster, next.at(cluster.core(leader).status().last()));
        long last = cluster.core(leader).status().last();
        assertThat(cluster.changes().reconfigure(leader, before.withMetadata(Map.of("colour", "blue"))))
                .as("a change of an outdated configuration")
                .isEqualTo(Admission.STALE);
        assertThat(cluster.changes().reconfigure(leader, before.nextEpoch()))
                .as("a change of an outdated configuration")
                .isEqualTo(Admission.STALE);
        assertThat(cluster.core(leader).status().last())
                .as("the last index after refused requests")
                .isEqualTo(last);
    }

    /** Only a leader accepts a change. */
    @Test
    public void whoDoesNotLeadChangesNothing() {
        CoreCluster cluster = led();
        String follower = followers(cluster).get(0);
        long last = cluster.core(follower).status().last();
        assertThat(endEpoch(cluster, follower))
                .as("a request to a follower to end the epoch")
                .isEqualTo(Admission.NOT_LEADER);
        assertThat(cluster.changes().transferLeadership(follower, follower))
                .as("a request to a follower to transfer the leadership")
                .isEqualTo(Admission.NOT_LEADER);
        assertThat(cluster.core(follower).status().last())
                .as("the last index after refused requests")
                .isEqualTo(last);
    }

    /**
     * The requested node becomes the leader, or the old leader stays. In both cases, the cluster has a leader soon.
     */
    @Test
    public void aTransferLeavesALeader() {
        for (boolean dead : List.of(false, true)) {
            CoreCluster cluster = led();
            propose(cluster, "a");
            cluster.run(100);
            String old = leader(cluster);
            String next = followers(cluster).get(0);
            if (dead) {
                cluster.crash(next);
            }
            Admission answer = cluster.changes().transferLeadership(old, next);
            cluster.run(500);
            String now = leader(cluster);
            if (!dead && answer == Admission.ACCEPTED) {
                assertThat(now).as("the leader after an accepted transfer").isEqualTo(next);
            }
            propose(cluster, "b");
            untilDecides(cluster, now, "b");
            assertThat(commands(cluster, now))
                    .as("the decided commands of the new leader")
                    .containsExactly("a", "b");
        }
    }

    /** If a transfer fails, the leader continues to lead. Here, the next leader needs a snapshot that never arrives. */
    @Test
    public void aFailedTransferLeavesTheLeaderInPlace() {
        CoreCluster cluster = led();
        String lagging = leaveBehind(cluster);
        cluster.run(100);
        String leader = leader(cluster);
        Admission answer = cluster.changes().transferLeadership(leader, lagging);
        for (int i = 0; i < 500; i++) {
            cluster.run(1);
            assertThat(cluster.core(leader).status().role())
                    .as(
                            "role of %s after a transfer to %s, which needs a snapshot, with answer %s",
                            leader, lagging, answer)
                    .isEqualTo(Role.LEADER);
        }
    }

    /** A transfer to a node that has been down for a long time cannot succeed. So clients do not wait for it. */
    @Test
    public void aTransferToADeadNodeDelaysNoProposal() {
        CoreCluster cluster = led();
        String dead = followers(cluster).get(0);
        cluster.crash(dead);
        cluster.run(500);
        String leader = leader(cluster);
        cluster.changes().transferLeadership(leader, dead);
        assertThat(cluster.propose(leader, "a"))
                .as("a proposal after a transfer to %s, which is down", dead)
                .isEqualTo(Admission.ACCEPTED);
    }

    /** A node lacks only one entry, but needs a snapshot for it. Clients do not wait for a transfer to this node. */
    @Test
    public void aTransferDoesNotWaitForASnapshot() {
        CoreCluster cluster = led();
        String lagging = leaveBehind(cluster);
        cluster.run(100);
        String leader = leader(cluster);
        cluster.changes().transferLeadership(leader, lagging);
        assertThat(cluster.propose(leader, "c"))
                .as("a proposal after a transfer to %s, which needs a snapshot", lagging)
                .isEqualTo(Admission.ACCEPTED);
    }

    /** Only a voter can become the leader. Late copies of the messages of a transfer change nothing. */
    @Test
    public void aTransferHappensOnce() {
        CoreCluster cluster = led();
        String old = leader(cluster);
        String next = followers(cluster).get(0);
        assertThat(cluster.changes().transferLeadership(old, "n9"))
                .as("answer to a transfer to n9, which is no member")
                .isNotEqualTo(Admission.ACCEPTED);
        Admission answer = cluster.changes().transferLeadership(old, next);
        List<Envelope> late = cluster.inFlight();
        cluster.run(200);
        if (answer == Admission.ACCEPTED) {
            accepted(cluster, () -> cluster.changes().transferLeadership(leader(cluster), old));
            cluster.run(200);
        }
        assertThat(leader(cluster))
                .as("the leader after repeated messages of an old transfer")
                .isEqualTo(old);
        late.forEach(cluster::duplicate);
        cluster.run(200);
        assertThat(leader(cluster))
                .as("leader after late messages of an earlier transfer from %s to %s", old, next)
                .isEqualTo(old);
    }

    /** A transfer ends within 3 s, even if clients send commands all the time. */
    @Test
    public void aTransferEndsUnderLoad() {
        CoreCluster cluster = led();
        String old = leader(cluster);
        String next = followers(cluster).get(0);
        Admission answer = cluster.changes().transferLeadership(old, next);
        for (int i = 0; i < 300; i++) {
            String command = "c" + i;
            cluster.leader().ifPresent(leader -> cluster.propose(leader, command));
            cluster.run(1);
        }
        assertThat(cluster.leader())
                .as("leader after a transfer from %s to %s with the answer %s", old, next, answer)
                .contains(answer == Admission.ACCEPTED ? next : old);
        decide(cluster, "end");
    }

    /** An epoch begins after the stop-sign of the previous one, and its log continues from there. */
    @Test
    public void anEpochBeginsBehindAStopSign() {
        Configuration first = Configuration.genesis(factory().name(), CoreCluster.members(3))
                .nextEpoch()
                .at(STOP);
        for (Configuration begun : List.of(first, first.withLeader("n1"))) {
            CoreCluster cluster = cluster(begun, 1);
            for (String name : cluster.names()) {
                assertThat(cluster.core(name).status().decided())
                        .as("the decided index, compared with that of the stop-sign")
                        .isEqualTo(STOP);
            }
            decide(cluster, "a");
            stop(cluster);
            assertThat(cluster.changes().sealed(leader(cluster)))
                    .as("the leader's log ends with a stop-sign")
                    .isTrue();
            untilAllHaveDecided(cluster, cluster.core(leader(cluster)).status().last());
        }
    }

    /** The leader that a configuration names leads without an election. After a restart, it needs an election. */
    @Test
    public void aNamedLeaderLeadsAtOnceAndOnlyOnce() {
        Configuration begun = Configuration.genesis(factory().name(), CoreCluster.members(3))
                .nextEpoch()
                .at(STOP)
                .withLeader("n1");
        CoreCluster cluster = cluster(begun, 1);
        cluster.run(20);
        assertThat(cluster.leader())
                .as("the first leader, which the configuration names")
                .contains("n1");
        Status before = cluster.core("n1").status();
        cluster.crash("n1");
        cluster.restart("n1");
        propose(cluster, "a");
        assertThat(cluster.core(leader(cluster)).status().round())
                .as("the leader's round after a restart")
                .isGreaterThan(before.round());

        CoreCluster early = cluster(
                Configuration.genesis(factory().name(), CoreCluster.members(3)).withLeader("n1"), 1);
        early.dropAll();
        early.prepare("n1", factory().firstState(NodeId.of("n1")));
        assertThat(early.core("n1").status().role())
                .as("role of n1 after a crash before its first write")
                .isNotEqualTo(Role.LEADER);
    }

    /**
     * After a decided stop-sign, the next leader of the epoch decides nothing, even if it has not known of the
     * decision.
     */
    @Test
    public void aNewLeaderDecidesNothingAfterAStopSign() {
        CoreCluster cluster = led();
        String old = leader(cluster);
        assertThat(endEpoch(cluster, old))
                .as("a request to the leader to end the epoch")
                .isEqualTo(Admission.ACCEPTED);
        long index = cluster.core(old).status().last();
        for (int i = 0; i < TIMEOUT && cluster.core(old).status().decided() < index; i++) {
            if (cluster.inFlight().isEmpty()) {
                cluster.tickAll(1);
            } else {
                cluster.deliver(cluster.inFlight().get(0));
            }
        }
        cluster.dropAll();
        cluster.crash(old);
        cluster.run(500);
        cluster.restart(old);
        untilAllHaveDecided(cluster, index);
        assertThat(cluster.propose(leader(cluster), "late"))
                .as("answer of the new leader to a command after the stop-sign")
                .isEqualTo(Admission.SEALED);
        cluster.run(500);
        untilAllHaveDecided(cluster, index);
    }
}
