package io.quorate.system.sim.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Change.Result;
import io.quorate.api.NodeId;
import io.quorate.api.ReplicaStatus.Health.State;
import io.quorate.system.sim.Level;
import io.quorate.system.sim.members.TimedCounter.Add;
import io.quorate.testkit.internal.variant.ConfiguredProtocol;
import io.quorate.testkit.internal.variant.Variant;
import io.quorate.testkit.sim.SimSetup;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A change tells a new node that is merely delayed from one that must not get a vote. */
@Tag("slow")
class NewVoterTest {
    private static final NodeId N4 = NodeId.of("n4");
    /** The period of the reports from which a change learns of a node's progress. */
    private static final long REPORT_MILLIS = 500;

    private ChangingCluster cluster;

    @AfterEach
    void stop() {
        cluster.close();
    }

    private WatchedChange replaceAFollower() {
        return cluster.changeTo(cluster.leader(), cluster.follower(0), "n4");
    }

    @ParameterizedTest
    @MethodSource(Mechanism.ALL_IF_DEEP)
    void inASaturatedClusterAFasterNodeDoesNotWaitLongerForItsVote(Mechanism mechanism) {
        long equallyFast = millisOfAChangeUnderFullLoad(mechanism, 1);

        for (double speed : List.of(1.02, 1.25)) {
            cluster.close();
            assertThat(millisOfAChangeUnderFullLoad(mechanism, speed))
                    .as("with %s times the speed", speed)
                    .isLessThanOrEqualTo(equallyFast + REPORT_MILLIS);
        }
    }

    /** The new node begins with the backlog of a snapshot load of 10 s. */
    private long millisOfAChangeUnderFullLoad(Mechanism mechanism, double speed) {
        cluster = new ChangingCluster(mechanism.setup(1));
        cluster.compact();
        cluster.join("n4", Math.round(10_000 * speed));
        cluster.sim.node("n4").life().orElseThrow().lanes.applier().stretchWork(1 / speed);
        cluster.keepWriting(200, 1, Add.taking(200));
        long begin = cluster.sim.nowMillis();
        replaceAFollower().endsAs(Result.Done.class, 900_000);
        return cluster.sim.nowMillis() - begin;
    }

    @ParameterizedTest
    @EnumSource
    void aDistantLearnerGetsItsVoteAlthoughMoreThanTheDefaultLagIsInFlight(Mechanism mechanism) {
        assertADistantLearnerGetsItsVote(mechanism, 5);
    }

    /** Each batch has several KiB, and ten of them are decided during a round trip. */
    @ParameterizedTest
    @MethodSource(Mechanism.ALL_IF_DEEP)
    void aDistantLearnerGetsItsVoteIfCommandsArriveInLargeBatches(Mechanism mechanism) {
        assertADistantLearnerGetsItsVote(mechanism, 20);
    }

    private void assertADistantLearnerGetsItsVote(Mechanism mechanism, int batchMillis) {
        cluster = new ChangingCluster(mechanism.setup());
        cluster.join("n4");
        cluster.world.network.roundTrip(N4, 200);
        cluster.watch(cluster.replica(cluster.leader()).addLearner(N4, true)).endsWithoutTrouble(5_000);
        cluster.keepWriting(batchMillis, 12 * batchMillis, Add.taking(0));
        cluster.sim.runFor(1_000);
        assertThat(cluster.sim.decided() - cluster.status("n4").decided()).isGreaterThan(1_000);

        cluster.watch(cluster.replica(cluster.leader()).addLearner(N4, true)).endsWithoutTrouble(3_000);
        replaceAFollower().endsWithoutTrouble(3_000);

        assertThat(cluster.votes("n4")).isTrue();
    }

    /** All downloads share the donors' transfer rate, as in a move of all voters. */
    @ParameterizedTest
    @MethodSource(Mechanism.ALL_IF_DEEP)
    void aNewNodeIsNotBlamedWhileOtherDownloadsExhaustTheTransferRate(Mechanism mechanism) {
        cluster = new ChangingCluster(ChangingCluster.withSlowTransfers(mechanism.setup()));
        cluster.write(new Add(0, ChangingCluster.bytesFor(30), ""));
        cluster.compact();
        List.of("n4", "n5", "n6").forEach(cluster::join);
        cluster.change(cluster.leader(), present -> present.withLearners("n5", "n6"))
                .endsWithoutTrouble(3_000);
        cluster.sim.runFor(3_000);
        assertThat(cluster.status("n5").health().state()).isEqualTo(State.FETCHING_SNAPSHOT);

        replaceAFollower().endsWithoutTrouble(120_000);
    }

    @ParameterizedTest
    @MethodSource(Mechanism.ALL_IF_DEEP)
    void aChosenLagIsKeptAndNamed(Mechanism mechanism) {
        Variant policy = new Variant(Map.of(
                "reconfiguration-policy.lag",
                "2",
                "reconfiguration",
                mechanism.usesStopSign() ? "stop-sign" : "joint"));
        cluster = new ChangingCluster(SimSetup.of(ConfiguredProtocol.of(mechanism.protocol, policy), 6));
        cluster.join("n4");
        cluster.world.network.roundTrip(N4, 160);
        cluster.keepWriting(40, 2, Add.taking(0));

        Result.Refused refused = replaceAFollower().endsAs(Result.Refused.class, 45_000);

        assertThat(refused.reason()).contains("n4", "reconfiguration-policy.lag");
        assertThat(refused.retry()).isTrue();
        assertThat(cluster.status("n4").canServe()).isTrue();
        assertThat(cluster.votes("n4")).isFalse();
    }

    @ParameterizedTest
    @EnumSource
    void aPauseLateInALongLoadDoesNotRefuseTheChange(Mechanism mechanism) {
        assertIsDoneDespitePauses(mechanism, 42_000, List.of(4_000));
    }

    @Tag("search")
    @ParameterizedTest
    @EnumSource
    void separatePausesDoNotAddUp(Mechanism mechanism) {
        assertIsDoneDespitePauses(mechanism, 120_000, List.of(15_000, 15_000, 15_000, 15_000));
    }

    private void assertIsDoneDespitePauses(Mechanism mechanism, long loadMillis, List<Integer> pauses) {
        cluster = new ChangingCluster(mechanism.setup());
        cluster.compact();
        cluster.join("n4", loadMillis);
        WatchedChange change = replaceAFollower();
        cluster.sim.runFor(35_000);

        for (int pauseMillis : pauses) {
            assertThat(cluster.status("n4").applied()).as("n4 still loads").isZero();
            cluster.pause("n4", pauseMillis);
            cluster.sim.runFor(pauseMillis + 3_000);
        }

        change.endsAs(Result.Done.class, loadMillis);
        assertThat(cluster.status("n4").canServe()).isTrue();
    }

    /** Before it hangs, the learner may look like one that is only too slow for the load, which would get the vote. */
    @ParameterizedTest
    @EnumSource
    void aHungLearnerDoesNotReplaceAHealthyVoter(Mechanism mechanism) {
        for (int commandsBefore : Level.isDeep() ? List.of(0, 30) : List.of(30)) {
            cluster = new ChangingCluster(mechanism.setup());
            for (int i = 0; i < commandsBefore; i++) {
                cluster.write(Add.taking(110));
            }
            cluster.write(Add.taking(0));
            cluster.join("n4");
            cluster.host("n4").hangsAt = 1 + commandsBefore;
            cluster.keepWriting(100, 1, Add.taking(0));

            Result.Refused refused = replaceAFollower().endsAs(Result.Refused.class, 50_000);

            assertThat(refused.reason()).contains("n4 cannot serve", "stays a learner");
            assertThat(refused.retry()).isFalse();
            assertThat(cluster.status("n4").health().state()).isEqualTo(State.STATE_MACHINE_BUSY);
            assertThat(cluster.votes("n4")).isFalse();
            cluster.close();
        }
    }

    /** The manual states this limit: the members cannot tell such a command from a hang. */
    @ParameterizedTest
    @MethodSource(Mechanism.ALL_IF_DEEP)
    void aNewNodeThatReplaysACommandOfFortySecondsGetsItsVoteAtTheSecondAttempt(Mechanism mechanism) {
        cluster = new ChangingCluster(mechanism.setup());
        cluster.propose(Add.taking(40_000));
        cluster.sim.runFor(40_000);
        cluster.join("n4");

        assertThat(replaceAFollower().endsAs(Result.Refused.class, 40_000).reason())
                .contains("n4 cannot serve", "stays a learner");

        cluster.await("n4 serves", () -> cluster.status("n4").canServe(), 15_000);
        replaceAFollower().endsWithoutTrouble(3_000);
    }
}
