package io.quorate.raft;

import static io.quorate.raft.RaftCluster.E;
import static io.quorate.raft.RaftCluster.H;
import static io.quorate.raft.RaftCluster.from;
import static io.quorate.raft.RaftCluster.is;
import static io.quorate.raft.RaftCluster.state;
import static io.quorate.raft.RaftCluster.to;
import static io.quorate.testkit.core.CoreCluster.entry;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.Quorums;
import io.quorate.api.Role;
import io.quorate.raft.RaftMessage.Append;
import io.quorate.raft.RaftMessage.PreVoteRequest;
import io.quorate.raft.RaftMessage.PreVoteResponse;
import io.quorate.raft.RaftMessage.Rejected;
import io.quorate.raft.RaftMessage.VoteRequest;
import io.quorate.raft.RaftMessage.VoteResponse;
import io.quorate.spi.Mark;
import io.quorate.testkit.core.CoreCluster;
import io.quorate.testkit.core.CoreSnapshots;
import io.quorate.testkit.core.Envelope;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Leaders with compacted logs, and followers that need a snapshot. */
class SnapshotTest {
    private final RaftCluster three = RaftCluster.of(3);
    private final CoreSnapshots snapshots = three.cores.snapshots();

    /** n3 is down while n1 decides "a" to "d". It returns after n1 has compacted its whole log. */
    private void leaveBehind() {
        three.elect("n1");
        three.cores.crash("n3");
        three.cores.propose("n1", "a", "b", "c", "d");
        three.cores.run(2 * H);
        assertThat(snapshots.take("n1")).isEqualTo(new Mark(5, 1));
        three.cores.restart("n3");
        three.cores.connected("n1", "n3");
        three.cores.deliverAll();
    }

    @Test
    @DisplayName("A follower that lacks compacted entries is reported, installs a snapshot and continues")
    void installsAndGoesOn() {
        leaveBehind();
        assertThat(snapshots.behind("n1")).containsExactly("n3");
        assertThat(snapshots.install("n1", "n3")).isTrue();
        assertThat(three.cores.decided("n3")).containsExactly("", "a", "b", "c", "d");
        three.cores.propose("n1", "e");
        three.cores.run(2 * H);
        assertThat(three.cores.decided("n3")).containsExactly("", "a", "b", "c", "d", "e");
        assertThat(three.role("n1")).isEqualTo(Role.LEADER);
        snapshots.behind("n1");
        three.cores.run(2 * E);
        assertThat(snapshots.behind("n1")).isEmpty();
    }

    @Test
    @DisplayName("A follower that needs a snapshot gets one probe per heartbeat interval and is reported now and then")
    void noBusyLoop() {
        leaveBehind();
        three.cores.propose("n1", "e", "f");
        three.cores.run(E);
        snapshots.behind("n1");
        int appends = 0;
        for (int i = 0; i < 10 * H; i++) {
            three.cores.tickAll(1);
            for (int round = 0; round < 4; round++) {
                List<Append> probes = three.between("n1", "n3", Append.class);
                assertThat(probes).allMatch(probe -> probe.entries().isEmpty());
                appends += probes.size();
                List.copyOf(three.cores.inFlight()).forEach(three.cores::deliver);
            }
        }
        assertThat(appends).isEqualTo(10);
        assertThat(snapshots.behind("n1")).hasSizeBetween(3, 4).containsOnly("n3");
    }

    @Test
    @DisplayName("A silent follower that needs a snapshot is not reported")
    void silenceIsNotReported() {
        leaveBehind();
        three.cores.isolate("n3");
        snapshots.behind("n1");
        three.cores.run(3 * E);
        assertThat(snapshots.behind("n1")).isEmpty();
        assertThat(three.flying(Append.class)).isEmpty();
    }

    @Test
    @DisplayName("The search for the common log ends at the base of the leader's log")
    void backtrackingEndsAtTheBase() {
        leaveBehind();
        three.cores.inject("n3", "n1", new Rejected(1, 5, new Position(1, 2), 0, 0));
        three.cores.run(3 * H);
        three.cores.autoPersist("n3", false);
        three.cores.connected("n1", "n3");
        assertThat(three.between("n1", "n3", Append.class))
                .isNotEmpty()
                .allMatch(probe -> probe.previous().equals(new Position(1, 5)));
    }

    @Test
    @DisplayName("If the log is compacted after its messages were lost, the follower gets a snapshot")
    void compactedUnderAPipeline() {
        three.elect("n1");
        three.cores.run(2 * H);
        three.cores.isolate("n3");
        three.cores.propose("n1", "a", "b", "c", "d");
        three.cores.run(2);
        snapshots.take("n1");
        three.cores.heal();
        three.cores.run(4 * H);
        assertThat(snapshots.behind("n1")).isNotEmpty().containsOnly("n3");
        snapshots.install("n1", "n3");
        three.cores.run(2 * H);
        assertThat(three.cores.decided("n3")).containsExactly("", "a", "b", "c", "d");
    }

    @Test
    @DisplayName("Entries that wait because of a full window may be compacted before they are sent")
    void compactedBeforeItWasSent() {
        RaftSettings narrow = new RaftSettings(75, 10, 64, 1, 64, 1, 1 << 20, 8, 1_000);
        RaftCluster slow = RaftCluster.of(3, narrow, 1);
        slow.elect("n1");
        slow.cores.run(2 * H);
        slow.cores.cut("n1", "n3");
        slow.cores.propose("n1", "a", "b", "c", "d");
        slow.cores.run(H);
        slow.cores.snapshots().take("n1");
        slow.cores.heal();
        slow.cores.propose("n1", "e");
        slow.cores.snapshots().automatic(H);
        slow.cores.run(E);
        assertThat(slow.cores.decided("n3")).containsExactly("", "a", "b", "c", "d", "e");
    }

    @Test
    @DisplayName("A leader with a fully compacted log can still serve an empty learner")
    void fullyCompactedLogServes() {
        List<Member> members = CoreCluster.members(4);
        Configuration configuration = new Configuration(
                0,
                0,
                "raft",
                members.subList(0, 3),
                List.of(),
                members.subList(3, 4),
                true,
                Optional.empty(),
                Quorums.majority(3),
                Map.of());
        CoreCluster four = CoreCluster.of(ModelledRaft.factory(RaftCluster.SETTINGS), configuration, 1);
        four.crash("n4");
        four.runUntil(() -> four.leader().isPresent(), 20 * E);
        String leader = four.leader().orElseThrow();
        four.propose(leader, "a");
        four.run(2 * H);
        long last = four.core(leader).status().last();
        assertThat(four.snapshots().take(leader).index()).isEqualTo(last);
        four.restart("n4");
        four.snapshots().automatic(H);
        four.run(E);
        assertThat(four.decided("n4")).containsExactly("", "a");
        assertThat(four.core("n4").status().role()).isEqualTo(Role.LEARNER);
        four.propose(leader, "b");
        four.run(2 * H);
        assertThat(four.decided("n4")).containsExactly("", "a", "b");
    }

    @Test
    @DisplayName("A restarted node continues after the base, and knows the decided index of its snapshot")
    void restartBehindABase() {
        three.elect("n1");
        three.cores.propose("n1", "a");
        three.cores.run(2 * H);
        snapshots.take("n1", 2);
        three.cores.propose("n1", "b", "c");
        three.cores.run(2 * H);
        snapshots.publish("n1", 3);
        restartAll();
        assertThat(snapshots.base("n1")).isEqualTo(new Mark(2, 1));
        assertThat(three.status("n1").last()).isEqualTo(4);
        assertThat(three.decided("n1")).isEqualTo(3);
        assertThat(three.decided("n2")).isLessThan(3);
        three.cores.runUntil(() -> three.cores.leader().isPresent(), 20 * E);
        three.cores.run(2 * H);
        assertThat(three.cores.decided("n1")).startsWith("", "a", "b", "c").isEqualTo(three.cores.decided("n2"));
    }

    private void restartAll() {
        three.cores.names().forEach(three.cores::crash);
        three.cores.names().forEach(three.cores::restart);
    }

    /** Otherwise, it could drop the last acknowledged write if the other nodes were restored from older images. */
    @Test
    @DisplayName("An idle node stores its decided index")
    void idleDecidedIndex() {
        three.elect("n1");
        three.cores.propose("n1", "a");
        three.cores.run(2 * E);
        restartAll();
        assertThat(three.cores.names()).allMatch(name -> three.decided(name) == 2);
    }

    @Test
    @DisplayName("After a crash between a snapshot and its base on disk, the snapshot is installed again")
    void crashBeforeTheBaseIsOnDisk() {
        leaveBehind();
        three.cores.autoPersist("n3", false);
        assertThat(snapshots.install("n1", "n3")).isTrue();
        three.cores.crash("n3");
        three.cores.autoPersist("n3", true);
        three.cores.restart("n3");
        assertThat(snapshots.baseOnDisk("n3")).isEqualTo(new Mark(5, 1));
        three.cores.propose("n1", "e");
        three.cores.run(2 * H);
        assertThat(three.cores.decided("n3")).endsWith("d", "e");
    }

    @Test
    @DisplayName("A snapshot may be on disk before the term that decided its entries: an earlier leader is ignored")
    void snapshotOfALaterTerm() {
        RaftCluster five = RaftCluster.of(5);
        List.of("n2", "n3", "n4").forEach(name -> five.cores.prepare(name, state(1, ""), entry(1, "")));
        List.of("n1", "n5").forEach(name -> five.cores.prepare(name, state(1, ""), entry(1, ""), entry(1, "x")));
        five.campaign("n4");
        five.cores.deliverAll(is(Append.class).negate());
        Envelope late =
                five.flying(Append.class).stream().filter(to("n5")).findFirst().orElseThrow();
        five.campaign("n1");
        five.cores.deliverAll(
                to("n4").or(to("n5")).or(from("n4")).or(from("n5")).negate());
        assertThat(five.decided("n1")).isEqualTo(3);
        five.cores.autoPersist("n5", false);
        five.cores.tick("n1", H);
        five.cores.deliverAll(from("n1").and(to("n5")));
        assertThat(five.decided("n5")).isEqualTo(3);
        five.cores.snapshots().publish("n5", 2);
        five.cores.crash("n5");
        five.cores.autoPersist("n5", true);
        five.cores.restart("n5");
        assertThat(five.term("n5")).isEqualTo(2);
        five.cores.deliver(late);
        assertThat(five.cores.log("n5")).containsExactly("", "x");
        five.cores.run(4 * E);
        assertThat(five.cores.decided("n5")).startsWith("", "x", "").isEqualTo(five.cores.decided("n4"));
    }

    @Test
    @DisplayName(
            "If the log is compacted during a snapshot transfer, the follower is reported again and gets a newer one")
    void compactionOutrunsATransfer() {
        leaveBehind();
        snapshots.fetch("n1", "n3");
        three.cores.propose("n1", "e", "f");
        three.cores.run(2 * H);
        snapshots.take("n1");
        assertThat(snapshots.restored("n3")).isTrue();
        snapshots.behind("n1");
        three.cores.run(E);
        assertThat(snapshots.behind("n1")).isNotEmpty();
        assertThat(snapshots.install("n1", "n3")).isTrue();
        three.cores.propose("n1", "g");
        three.cores.run(2 * H);
        assertThat(three.cores.decided("n3")).endsWith("e", "f", "g");
        snapshots.behind("n1");
        three.cores.run(E);
        assertThat(snapshots.behind("n1")).isEmpty();
    }

    @Test
    @DisplayName("A lagging follower can also install a snapshot of another follower")
    void anotherSnapshotDoes() {
        leaveBehind();
        three.cores.propose("n1", "e", "f");
        three.cores.run(2 * H);
        assertThat(snapshots.take("n2", 6).index()).isEqualTo(6);
        assertThat(snapshots.install("n2", "n3")).isTrue();
        snapshots.behind("n1");
        three.cores.run(2 * H);
        assertThat(snapshots.behind("n1")).isEmpty();
        assertThat(three.cores.decided("n3")).endsWith("e", "f");
    }

    @Test
    @DisplayName("A follower that has installed a snapshot gets the next entries without waiting for another probe")
    void theLastProbeIsAnsweredAgain() {
        leaveBehind();
        three.cores.propose("n1", "e", "f");
        three.cores.run(2 * H);
        snapshots.take("n2", 6);
        assertThat(snapshots.install("n2", "n3")).isTrue();
        three.cores.deliverAll();
        assertThat(three.cores.decided("n3")).endsWith("f");
    }

    @Test
    @DisplayName("A snapshot that is installed before the first empty probe lets the leader continue at once, too")
    void aProbeWithEntriesIsAnsweredAgain() {
        three.elect("n1");
        three.cores.crash("n3");
        three.cores.propose("n1", "a", "b", "c", "d", "e", "f");
        three.cores.run(2 * H);
        snapshots.take("n1", 5);
        three.cores.restart("n3");
        three.cores.connected("n1", "n3");
        three.cores.deliverAll();
        assertThat(snapshots.install("n1", "n3")).isTrue();
        three.cores.deliverAll();
        assertThat(three.cores.decided("n3")).endsWith("f");
    }

    @Test
    @DisplayName("The probe of a leader that has died during the download does not make it the leader again")
    void theProbeOfALostLeaderIsNotAnsweredAgain() {
        leaveBehind();
        three.cores.run(2 * H);
        three.cores.crash("n1");
        three.cores.crash("n2");
        three.cores.run(100 * H);
        assertThat(snapshots.install("n1", "n3")).isTrue();
        assertThat(three.cores.core("n3").status().leader()).isEmpty();
    }

    @Test
    @DisplayName("A new leader that still has the missing entries needs no snapshot")
    void anotherLeaderDoes() {
        leaveBehind();
        three.cores.crash("n1");
        three.elect("n2");
        three.cores.run(2 * H);
        assertThat(three.cores.decided("n3")).startsWith("", "a", "b", "c", "d");
        assertThat(snapshots.behind("n2")).isEmpty();
    }

    @Test
    @DisplayName("A leader refuses snapshots")
    void leadersRefuse() {
        three.elect("n1");
        three.cores.propose("n1", "a");
        three.cores.run(2 * H);
        snapshots.take("n2");
        three.cores.crash("n1");
        three.cores.restart("n1");
        three.quiet("n2", E);
        three.quiet("n3", E);
        three.campaign("n1");
        three.cores.deliverAll(is(PreVoteRequest.class)
                .or(is(PreVoteResponse.class))
                .or(is(VoteRequest.class))
                .or(is(VoteResponse.class)));
        assertThat(three.role("n1")).isEqualTo(Role.LEADER);
        assertThat(three.decided("n1")).isLessThan(snapshots.base("n2").index());
        assertThat(snapshots.install("n2", "n1")).isFalse();
        assertThat(three.role("n1")).isEqualTo(Role.LEADER);
    }

    @Test
    @DisplayName("A candidate that installs a snapshot becomes a follower")
    void candidatesGiveIn() {
        leaveBehind();
        three.cores.isolate("n3");
        three.campaign("n3");
        assertThat(snapshots.install("n1", "n3")).isTrue();
        assertThat(three.role("n3")).isEqualTo(Role.FOLLOWER);
        three.cores.heal();
        three.cores.run(2 * H);
        three.cores.drop(is(Append.class).and(to("n2")));
        assertThat(three.cores.leader()).contains("n1");
    }
}
