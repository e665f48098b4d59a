package io.quorate.system.sim.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Quorate;
import io.quorate.api.NodeId;
import io.quorate.internal.admin.StateCheck;
import io.quorate.internal.format.CopyLostException;
import io.quorate.spi.plugin.Dialer.RefusedException;
import io.quorate.system.sim.Hang;
import io.quorate.testkit.internal.life.SimOperator;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import io.quorate.testkit.sim.SimWorld;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The entries of {@code admin check} for which members save their state, and the answer if a member cannot. Time is virtual. */
class CheckAttemptsTest {
    private final Map<String, SlowState> states = new TreeMap<>();
    private SimCluster cluster;
    private String leader;
    private String follower;

    private void start(String protocol, boolean offersView, boolean failsAlone) {
        SimWorld world = SimWorld.of(
                SimSetup.of(Quorate.with().protocol(protocol), 1), new SlowState(offersView, failsAlone).machine);
        world.hasSlowTasks = true;
        world.atSetUp = node -> node.install(
                states.computeIfAbsent(node.id.text(), any -> new SlowState(offersView, failsAlone)).machine);
        cluster = new SimCluster(world);
        Stream.of("n1", "n2", "n3", "n4").forEach(node -> cluster.time().setCalendar(node, 0));
        cluster.runFor(4_000);
        leader = cluster.leader().orElseThrow();
        follower = cluster.others(leader).get(0);
    }

    @AfterEach
    void endSlowTasks() {
        cluster.names().forEach(cluster::crash);
    }

    private void assertThatCheckSucceedsAt(String node) throws IOException {
        StateCheck check = SimOperator.at(cluster, node).check();
        assertThat(check.isComplete() && check.isEqual()).as("%s", check).isTrue();
    }

    private void checkRepeatedly(int times) throws IOException {
        for (int i = 0; i < times; i++) {
            var unused = cluster.replica(leader)
                    .orElseThrow()
                    .part(states.get(leader).machine)
                    .propose(new SlowState.Add());
            assertThatCheckSucceedsAt(leader);
        }
    }

    private int savesUntilCaughtUp(String node, Runnable start) {
        long decided = cluster.decided();
        states.values().forEach(state -> state.saves = 0);
        start.run();
        cluster.await(
                () -> "the replay",
                () -> cluster.replicaStatus(node)
                        .filter(now -> now.applied() >= decided)
                        .isPresent(),
                10_000);
        cluster.runFor(100);
        return states.get(node).saves;
    }

    private int savesOfRestart() {
        cluster.crash(follower);
        return savesUntilCaughtUp(follower, () -> cluster.restart(follower));
    }

    private int savesOfNewNode() {
        cluster.join("n4");
        cluster.runFor(1_000);
        return savesUntilCaughtUp(
                "n4", () -> cluster.replica(leader).orElseThrow().addLearner(NodeId.of("n4"), false));
    }

    @ParameterizedTest
    @CsvSource({"raft, false", "omnipaxos, true"})
    void aReplaySavesTheStateOnlyForTheLastCheck(String protocol, boolean failsAlone) throws IOException {
        start(protocol, false, failsAlone);
        checkRepeatedly(5);

        assertThat(savesOfRestart()).isEqualTo(1);
        assertThat(savesOfNewNode()).isEqualTo(1);
        assertThatCheckSucceedsAt(follower);
    }

    @Test
    void aReplaySkipsACheckWhoseFiveMinutesAreOver() throws IOException {
        start("raft", false, false);
        checkRepeatedly(2);
        cluster.runFor(315_000);

        assertThat(savesOfRestart()).isZero();
        assertThat(savesOfNewNode()).isZero();
        assertThatCheckSucceedsAt(follower);
    }

    @Test
    void aRestartedMemberAnswersTheOpenCheckWithoutARepetition() throws IOException {
        start("raft", false, false);
        checkRepeatedly(2);
        states.values().forEach(state -> state.saves = 0);
        cluster.crash(follower);
        cluster.at(cluster.nowMillis() + 3_000, () -> cluster.restart(follower));

        assertThatCheckSucceedsAt(leader);

        assertThat(states.get(leader).saves).isEqualTo(1);
    }

    @Test
    void twoChecksAtOnceBothCompareTheRunningMembers() throws IOException {
        start("raft", false, false);
        cluster.crash(cluster.others(leader, follower).get(0));
        cluster.runFor(4_000);
        Stream.of(leader, follower).forEach(node -> Hang.applier(cluster.node(node), 200_000));
        List<StateCheck> checks = new ArrayList<>();
        cluster.at(
                cluster.nowMillis() + 100,
                () -> assertThatNoException()
                        .isThrownBy(
                                () -> checks.add(SimOperator.at(cluster, leader).check())));

        checks.add(SimOperator.at(cluster, leader).check());

        assertThat(checks)
                .hasSize(2)
                .allSatisfy(check -> assertThat(check.digests().values())
                        .filteredOn(digest -> !digest.isEmpty())
                        .hasSize(2));
        assertThat(states.get(leader).saves).isLessThanOrEqualTo(2);
    }

    @Test
    void aMemberWhoseClockIsAheadStillAnswers() throws IOException {
        start("raft", false, false);
        cluster.time().setCalendar(follower, 86_400_000);
        cluster.runFor(1_000);

        assertThatCheckSucceedsAt(leader);

        assertThat(states.values()).allMatch(state -> state.saves == 1);
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void aFailedSaveEndsTheCheckWithItsCause(boolean offersView, boolean asksThatMember) throws IOException {
        start("raft", offersView, false);
        String asked = asksThatMember ? follower : leader;
        states.get(follower).failures.add(new IllegalStateException("anna's\nbalance" + "\u20ac".repeat(5_000)));
        long began = cluster.nowMillis();

        assertThatThrownBy(() -> SimOperator.at(cluster, asked).check())
                .isInstanceOf(RefusedException.class)
                .hasNoCause()
                .hasMessageContainingAll(follower + " could not save its state", "anna's?balance");

        assertThat(cluster.nowMillis() - began).isLessThan(1_000);
        assertThat(cluster.statuses()).doesNotContain("anna");
        assertThat(cluster.names())
                .map(node -> cluster.replicaStatus(node).orElseThrow().health().detail())
                .noneMatch(detail -> detail.contains("anna") || detail.contains("differs"));
        assertThatCheckSucceedsAt(asked);
    }

    @Test
    void aLostCopyIsRepeatedAtOnce() throws IOException {
        start("raft", true, false);
        states.get(follower).failures.add(new CopyLostException());
        long began = cluster.nowMillis();

        assertThatCheckSucceedsAt(leader);

        assertThat(cluster.nowMillis() - began).isLessThan(2_000);
    }

    @ParameterizedTest
    @CsvSource({"300, true", "300, false", "3000, true", "3000, false"})
    void aCheckThatMeetsASnapshotIsRepeatedWhenThatEnds(long saveMillis, boolean asksThatMember) throws IOException {
        start("omnipaxos", true, false);
        checkRepeatedly(1);
        states.get(follower).saveMillis = saveMillis;
        var unused = cluster.snapshot(follower);
        cluster.runFor(100);
        states.values().forEach(state -> state.saves = 0);
        long began = cluster.nowMillis();

        assertThatCheckSucceedsAt(asksThatMember ? follower : leader);

        assertThat(cluster.nowMillis() - began).isLessThan(2 * saveMillis + 1_500);
        assertThat(states.get(leader).saves).isEqualTo(2);
    }
}
