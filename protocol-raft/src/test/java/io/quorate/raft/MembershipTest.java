package io.quorate.raft;

import static io.quorate.raft.RaftCluster.E;
import static io.quorate.raft.RaftCluster.H;
import static io.quorate.raft.RaftCluster.from;
import static io.quorate.raft.RaftCluster.is;
import static io.quorate.raft.RaftCluster.member;
import static io.quorate.raft.RaftCluster.names;
import static io.quorate.raft.RaftCluster.to;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.Role;
import io.quorate.raft.RaftMessage.Accepted;
import io.quorate.raft.RaftMessage.Append;
import io.quorate.raft.RaftMessage.PreVoteRequest;
import io.quorate.spi.Admission;
import java.util.List;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Changes of the members within an epoch. */
class MembershipTest extends Changing {
    @Test
    @DisplayName("The voters change through a joint configuration, and removed voters learn of it")
    void fromOneSetToAnother() {
        halfWay();
        three.cores.run(2 * H);
        for (String node : three.names()) {
            three.assertVoters(node, "n3 n4 n5", "");
            assertThat(three.decided(node))
                    .isGreaterThanOrEqualTo(three.configuration(node).id());
        }
        assertThat(three.role("n1")).isEqualTo(Role.LEARNER);
        assertThat(three.role("n2")).isEqualTo(Role.LEARNER);
        goesOn("n3", "n4", "n5");
    }

    @Test
    @DisplayName("Two leaders with a change of the same configuration each cannot both decide it")
    void twoLeadersTwoChanges() {
        RaftCluster four = RaftCluster.of(4);
        four.elect("n1");
        four.learn("n1", "n5");
        four.cores.isolate("n1");
        assertThat(four.reconfigure("n1", now -> now.withVoters("n1", "n2", "n3", "n4", "n5")))
                .isEqualTo(Admission.ACCEPTED);
        four.cores.autoPersist("n3", false);
        four.cores.autoPersist("n4", false);
        for (String node : List.of("n2", "n3", "n4")) {
            four.quiet(node, E);
        }
        four.campaign("n2");
        four.cores.deliverAll();
        four.cores.persist("n3");
        four.cores.persist("n4");
        four.cores.deliverAll();
        assertThat(four.role("n2")).isEqualTo(Role.LEADER);
        assertThat(four.reconfigure("n2", now -> now.withVoters("n2", "n3", "n4")))
                .isEqualTo(Admission.BUSY);
        four.cores.persist("n3");
        four.cores.persist("n4");
        four.cores.deliverAll();
        assertThat(four.reconfigure("n2", now -> now.withVoters("n2", "n3", "n4")))
                .isEqualTo(Admission.ACCEPTED);
    }

    @Test
    @DisplayName("A joint configuration can be left in two ways, but only one of them is decided")
    void twoExits() {
        halfWay();
        three.cores.isolate("n1");
        three.cores.tick("n1", 1);
        three.assertVoters("n1", "n3 n4 n5", "");
        three.elect("n3");
        three.assertVoters("n3", "n3 n4 n5", "n1 n2 n3");
        accepted("n3", now -> now.withVoters("n1", "n2", "n3"));
        three.cores.run(2 * H);
        three.assertVoters("n3", "n1 n2 n3", "");
        three.cores.heal();
        three.cores.run(4 * E);
        for (String node : List.of("n1", "n2", "n3")) {
            three.assertVoters(node, "n1 n2 n3", "");
        }
        goesOn("n1", "n2", "n3");
    }

    @Test
    @DisplayName("A learner with a new directory becomes a voter when it has caught up again")
    void newDirectory() {
        withLearners();
        Member fresh = new Member(member("n4").id(), new UUID(7, 7), "n4:2");
        three.cores.changes().join(fresh);
        accepted("n1", now -> now.withMember(fresh));
        three.cores.run(2 * H);
        accepted("n1", now -> now.withVoters("n1", "n2", "n3", "n4"));
    }

    @Test
    @DisplayName("Only one change runs at a time, and it must derive from the newest configuration")
    void oneAtATime() {
        withLearners();
        Configuration before = three.configuration("n1");
        accepted("n1", now -> now.withLearners("n4"));
        assertThat(three.reconfigure("n1", now -> now.withLearners())).isEqualTo(Admission.BUSY);
        assertThat(three.cores.changes().reconfigure("n1", before.withLearners()))
                .isEqualTo(Admission.STALE);
        three.cores.deliverAll();
        assertThat(three.cores.changes().reconfigure("n1", before.withLearners()))
                .isEqualTo(Admission.STALE);
        accepted("n1", now -> now.withLearners());
        assertThat(three.reconfigure("n2", now -> now.withLearners())).isEqualTo(Admission.NOT_LEADER);
    }

    @Test
    @DisplayName("A configuration applies as soon as it is appended")
    void inForceWhenAppended() {
        withLearners();
        separate(List.of("n3", "n4", "n5"), List.of("n1", "n2"));
        accepted("n1", SWAP);
        three.cores.propose("n1", "x");
        long before = three.decided("n1");
        three.cores.run(H);
        assertThat(three.decided("n1")).isEqualTo(before);
        three.assertVoters("n2", "n3 n4 n5", "n1 n2 n3");
    }

    @Test
    @DisplayName("A joint configuration is left only once")
    void leftOnce() {
        halfWay();
        int before = changes("n1");
        for (int i = 0; i < H; i++) {
            three.cores.tick("n1", 1);
            three.cores.deliverAll(is(Accepted.class).negate());
        }
        assertThat(changes("n1")).isEqualTo(before + 1);
        three.cores.run(2 * H);
        assertThat(changes("n4")).isEqualTo(before + 1);
    }

    @Test
    @DisplayName("A new leader leaves a joint configuration only after an entry of its own term is decided")
    void foundJoint() {
        halfWay();
        three.cores.crash("n1");
        List.of("n2", "n3", "n4", "n5").forEach(node -> three.quiet(node, E));
        three.campaign("n3");
        three.cores.deliverAll(is(RaftMessage.Append.class).negate());
        assertThat(three.role("n3")).isEqualTo(Role.LEADER);
        three.cores.tick("n3", 3);
        three.assertVoters("n3", "n3 n4 n5", "n1 n2 n3");
        assertThat(three.reconfigure("n3", now -> now.withVoters("n1", "n2", "n3")))
                .isEqualTo(Admission.BUSY);
        three.cores.deliverAll();
        three.cores.tick("n3", 1);
        three.assertVoters("n3", "n3 n4 n5", "");
    }

    @Test
    @DisplayName("A truncated configuration no longer applies")
    void rolledBack() {
        withLearners();
        three.cores.isolate("n1");
        accepted("n1", now -> now.withLearners("n4"));
        three.elect("n2");
        three.cores.heal();
        three.cores.run(4 * H);
        assertThat(names(three.configuration("n1").learners())).isEqualTo("n4 n5");
        assertThat(three.configuration("n1")).isEqualTo(three.configuration("n2"));
        three.cores.isolate("n2");
        accepted("n2", now -> now.withVoters("n4"));
        assertThat(three.role("n2")).isEqualTo(Role.LEADER);
        three.elect("n1");
        three.cores.heal();
        three.cores.run(4 * H);
        three.assertVoters("n2", "n1 n2 n3", "");
        assertThat(three.role("n2")).isEqualTo(Role.FOLLOWER);
    }

    @Test
    @DisplayName("A snapshot contains the decided members, and never undecided ones")
    void snapshotBringsMembers() {
        withLearners();
        three.cores.crash("n3");
        three.cores.run(E);
        accepted("n1", now -> now.withVoters("n1", "n2", "n4"));
        three.cores.run(2 * H);
        accepted("n1", now -> now.withLearners("n3"));
        three.cores.dropAll();
        three.cores.snapshots().take("n1");
        assertThat(three.cores.snapshots().base("n1").index())
                .isLessThan(three.configuration("n1").id());
        three.cores.restart("n3");
        three.cores.snapshots().install("n1", "n3");
        three.assertVoters("n3", "n1 n2 n4", "");
        assertThat(names(three.configuration("n3").learners())).isEqualTo("n5");
        assertThat(three.role("n3")).isEqualTo(Role.LEARNER);
    }

    @Test
    @DisplayName("During a joint configuration, the old voters alone can neither decide nor elect")
    void bothSets() {
        withLearners();
        accepted("n1", SWAP);
        three.cores.propose("n1", "x");
        long before = three.decided("n1");
        three.cores.deliverAll(
                to("n2").or(to("n3")).or(from("n2").and(to("n1"))).or(from("n3").and(to("n1"))));
        assertThat(three.decided("n1")).isEqualTo(before);
        three.cores.dropAll();
        separate(List.of("n1", "n2", "n3"), List.of("n4", "n5"));
        three.cores.run(6 * E);
        assertThat(three.cores.leader()).isEmpty();
        three.cores.heal();
        goesOn("n3", "n4", "n5");
    }

    @Test
    @DisplayName("During a joint configuration, the new voters alone cannot decide")
    void newSetAlone() {
        withLearners();
        accepted("n1", SWAP);
        long before = three.decided("n1");
        separate(List.of("n2", "n3"), List.of("n1", "n4", "n5"));
        three.cores.run(H);
        assertThat(three.cores.changes().log("n5")).hasSize(2);
        assertThat(three.decided("n1")).isEqualTo(before);
    }

    @Test
    @DisplayName("A single voter cannot add other voters without them")
    void notAlone() {
        RaftCluster one = RaftCluster.of(1);
        one.cores.run(2);
        one.learn("n1", "n2", "n3");
        one.cores.cut("n1", "n2");
        one.cores.cut("n1", "n3");
        assertThat(one.reconfigure("n1", now -> now.withVoters("n1", "n2", "n3")))
                .isEqualTo(Admission.ACCEPTED);
        one.cores.run(H);
        assertThat(one.decided("n1")).isLessThan(one.configuration("n1").id());
        one.cores.heal();
        one.cores.run(4 * E);
        List.of("n1", "n2", "n3").forEach(node -> one.assertVoters(node, "n1 n2 n3", ""));
    }

    @Test
    @DisplayName("A learner's acknowledgement does not count")
    void learnersDoNotCount() {
        withLearners();
        three.cores.isolate("n2");
        three.cores.isolate("n3");
        three.cores.propose("n1", "x");
        three.cores.run(H);
        assertThat(three.cores.log("n4")).contains("x");
        assertThat(three.cores.decided("n1")).doesNotContain("x");
        three.cores.run(2 * E);
        assertThat(three.cores.leader()).isEmpty();
        assertThat(three.role("n4")).isEqualTo(Role.LEARNER);
    }

    @Test
    @DisplayName("A leader that becomes a learner leads until that is decided, and the cluster continues")
    void demotedLeader() {
        withLearners();
        accepted("n1", now -> now.withVoters("n2", "n3").retaining(true));
        three.cores.run(2);
        assertThat(three.role("n1")).isEqualTo(Role.LEARNER);
        three.cores.run(2 * H);
        assertThat(names(three.configuration("n1").learners())).isEqualTo("n1 n4 n5");
        goesOn("n2", "n3", "n1");
    }

    @Test
    @DisplayName("A leader that is no longer a voter does not count itself")
    void doesNotCountItself() {
        halfWay();
        three.cores.tick("n1", 1);
        three.assertVoters("n1", "n3 n4 n5", "");
        three.cores.deliverAll(to("n4").or(from("n4")).and(to("n3").or(to("n5")).negate()));
        assertThat(three.decided("n1")).isLessThan(three.configuration("n1").id());
        assertThat(three.role("n1")).isEqualTo(Role.LEADER);
        three.cores.deliverAll();
        assertThat(three.role("n1")).isEqualTo(Role.LEARNER);
    }

    @Test
    @DisplayName("A removed leader steps down at once, and the best voter succeeds it without an election timeout")
    void removedLeader() {
        withLearners();
        accepted("n1", now -> now.withVoters("n2", "n3"));
        three.cores.run(H);
        assertThat(three.role("n1")).isEqualTo(Role.LEARNER);
        assertThat(three.cores.leader()).isPresent().get().isIn("n2", "n3");
        assertThat(three.cores.propose("n1", "x")).isEqualTo(Admission.NOT_LEADER);
        three.cores.run(4 * E);
        assertThat(three.term("n2")).isEqualTo(2);
    }

    @Test
    @DisplayName("If the leader fails during a joint configuration, the next leader completes the change")
    void leaderDiesHalfWay() {
        halfWay();
        three.cores.crash("n1");
        goesOn("n3", "n4", "n5");
        three.assertVoters("n3", "n3 n4 n5", "");
        three.cores.restart("n1");
        three.cores.run(4 * E);
        assertThat(three.cores.leader()).isPresent().get().isIn("n3", "n4", "n5");
    }

    @Test
    @DisplayName("During a joint configuration, other learners or a third set of voters can be requested")
    void changeOfGoal() {
        halfWay();
        three.join("n6");
        accepted("n1", now -> now.withLearners("n6"));
        three.assertVoters("n1", "n3 n4 n5", "n1 n2 n3");
        three.cores.deliverAll();
        accepted("n1", now -> now.withVoters("n5", "n6").retaining(true));
        three.assertVoters("n1", "n5 n6", "n3 n4 n5");
        three.cores.run(4 * H);
        three.assertVoters("n5", "n5 n6", "");
        assertThat(names(three.configuration("n5").learners())).isEqualTo("n1 n2 n3 n4");
        goesOn("n5", "n6", "n1", "n2", "n3", "n4");
    }

    @Test
    @DisplayName("A node that lags, is silent or is no learner cannot become a voter")
    void laggingIsRefused() {
        RaftSettings near = new RaftSettings(75, 10, 1 << 20, 100, 1 << 20, 9, 1 << 20, 8, 2);
        RaftCluster lagging = RaftCluster.of(3, near, 1);
        lagging.elect("n1");
        lagging.join("n4", "n5");
        UnaryOperator<Configuration> request = now -> now.withVoters("n1", "n2", "n3", "n4");
        assertThat(lagging.reconfigure("n1", request)).isEqualTo(Admission.LAGGING);
        lagging.cores.cut("n1", "n4");
        assertThat(lagging.reconfigure("n1", now -> now.withLearners("n4", "n5")))
                .isEqualTo(Admission.ACCEPTED);
        lagging.cores.deliverAll();
        assertThat(lagging.reconfigure("n1", request)).isEqualTo(Admission.LAGGING);
        lagging.cores.heal();
        lagging.cores.run(2 * E);
        lagging.cores.isolate("n4");
        lagging.cores.propose("n1", "a", "b", "c");
        lagging.cores.run(2 * H);
        assertThat(lagging.reconfigure("n1", request)).isEqualTo(Admission.LAGGING);
        lagging.cores.run(2 * E);
        assertThat(lagging.reconfigure("n1", now -> now.withVoters("n4", "n5"))).isEqualTo(Admission.LAGGING);
        lagging.cores.heal();
        lagging.cores.run(2 * E);
        assertThat(lagging.reconfigure("n1", request)).isEqualTo(Admission.ACCEPTED);
    }

    @Test
    @DisplayName("A configuration is refused if most of its voters are silent")
    void deadMajorityIsRefused() {
        withLearners();
        three.cores.isolate("n5");
        three.cores.run(2 * E);
        assertThat(three.reconfigure("n1", now -> now.withVoters("n4", "n5"))).isEqualTo(Admission.LAGGING);
        three.cores.isolate("n2");
        three.cores.run(2 * E);
        assertThat(three.reconfigure("n1", now -> now.withVoters("n1", "n2"))).isEqualTo(Admission.LAGGING);
        accepted("n1", now -> now.withVoters("n1", "n3"));
    }

    @Test
    @DisplayName("A node outside the configuration changes nothing and never campaigns")
    void stranger() {
        three.elect("n1");
        three.join("n4");
        assertThat(three.reconfigure("n4", now -> now.withVoters("n4"))).isEqualTo(Admission.NOT_LEADER);
        three.cores.tick("n4", 4 * E);
        assertThat(three.flying(PreVoteRequest.class)).isEmpty();
        assertThat(three.role("n4")).isEqualTo(Role.LEARNER);
    }

    @Test
    @DisplayName("A node with a reused name gets no rights from an old configuration")
    void reusedName() {
        withLearners();
        accepted("n1", now -> now.withVoters("n1", "n2"));
        three.cores.run(2 * H);
        Member other = new Member(member("n3").id(), new UUID(7, 3), "n3:7401");
        three.cores.changes().join(other);
        three.cores.tick("n3", 4 * E);
        assertThat(three.flying(PreVoteRequest.class)).isEmpty();
        three.cores.maxEntriesPerMessage(1);
        three.cores.isolate("n2");
        accepted("n1", now -> now.withLearners("n3").withMember(other));
        three.cores.run(H);
        three.assertVoters("n3", "n1 n2", "");
        three.cores.heal();
        three.cores.run(2 * H);
        accepted("n1", now -> now.withVoters("n1", "n2", "n3"));
        three.cores.run(2 * H);
        assertThat(three.role("n3")).isEqualTo(Role.FOLLOWER);
        three.cores.crash("n1");
        goesOn("n2", "n3");
    }

    @Test
    @DisplayName("Reads on a demoted leader are refused, so that clients ask the next one")
    void readsOfADemotedLeader() {
        halfWay();
        three.cores.tick("n1", 1);
        three.cores.deliverAll(from("n1"));
        three.cores.readIndex("n1", 1);
        three.cores.deliverAll(is(Accepted.class));
        assertThat(three.role("n1")).isEqualTo(Role.LEARNER);
        assertThat(three.cores.permits("n1")).hasSize(1);
        assertThat(three.cores.readIndex("n1", 2)).isEqualTo(Admission.NOT_LEADER);
    }

    @Test
    @DisplayName("Once the removal of a voter is decided, entries are decided without it")
    void decidedWithoutTheRemovedVoter() {
        RaftCluster two = RaftCluster.of(2);
        two.elect("n1");
        two.cores.run(H);
        assertThat(two.reconfigure("n1", now -> now.withVoters("n1"))).isEqualTo(Admission.ACCEPTED);
        assertThat(two.cores.propose("n1", "a")).isEqualTo(Admission.ACCEPTED);
        two.cores.deliver(two.flying(Append.class).get(0));
        two.cores.drop(to("n2"));
        two.cores.isolate("n2");
        two.cores.deliverAll(to("n1"));
        assertThat(two.cores.decided("n1")).doesNotContain("a");
        two.cores.tick("n1", 1);
        assertThat(two.cores.decided("n1")).contains("a");
    }
}
