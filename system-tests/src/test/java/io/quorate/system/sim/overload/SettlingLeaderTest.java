package io.quorate.system.sim.overload;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.api.Consistency;
import io.quorate.api.NodeId;
import io.quorate.internal.setup.MemberSettings;
import io.quorate.system.sim.autopilot.Fleet;
import io.quorate.system.sim.overload.BusyCluster.Shape;
import io.quorate.system.sim.overload.UnevenCluster.Work;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** After a leader has lagged, the leadership settles on a node that can serve, and on the preferred node if possible. */
@Tag("slow")
@ParameterizedClass(name = "{0}")
@ValueSource(strings = {"omnipaxos", "raft"})
class SettlingLeaderTest {
    private static final String PREFERRED = "n1";
    private static final int RECOVERY_MILLIS = 15_000;

    @Parameter
    String protocol;

    private UnevenCluster cluster;
    private SimCluster sim;
    private int leaderships;
    private String origin = "n2";

    private void start(int voters, boolean failsAlone, int roundTripMillis) {
        cluster = new UnevenCluster(setup(voters), new Shape(false, failsAlone, roundTripMillis), world -> {});
        sim = cluster.sim;
        leaderships = sim.leaderships();
    }

    private void startWithPreferredNode(boolean failsAlone, int roundTripMillis) {
        cluster = new UnevenCluster(
                setup(3),
                new Shape(false, failsAlone, roundTripMillis),
                world -> world.membership = node -> new MemberSettings(
                        List.of(), Fleet.settings(3, "", node.id.text().equals(PREFERRED) ? 2 : 1)));
        sim = cluster.sim;
        sim.runFor(RECOVERY_MILLIS);
        assertThat(leader()).isEqualTo(PREFERRED);
        leaderships = sim.leaderships();
    }

    private SimSetup setup(int voters) {
        return SimSetup.of(Quorate.with().protocol(protocol), 1).withNodes(voters);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private String leader() {
        return sim.leader().orElseThrow();
    }

    private int transfers() {
        return sim.leaderships() - leaderships;
    }

    /** Sends 20 commands a second, which need a part of the time of a normal node. */
    private Calls load(int percent) {
        return new Calls(sim).every(50_000, () -> cluster.replica(origin).propose(new Work(500 * percent)));
    }

    private void slowDownEachLeader(double factor) {
        sim.names().forEach(node -> cluster.host(node).leaderSlowness = factor);
    }

    private void awaitTransfer() {
        String old = leader();
        sim.await(() -> "a successor of " + old, () -> !sim.leader().orElse(old).equals(old), RECOVERY_MILLIS);
    }

    // Leading makes a node slow

    @ParameterizedTest(name = "{0} voters, failing alone: {1}")
    @CsvSource({"3, false", "5, true"})
    void transfersStopIfLeadingHalvesTheSpeed(int voters, boolean failsAlone) {
        start(voters, failsAlone, 0);
        slowDownEachLeader(2);
        load(70);
        sim.runFor(30_000);
        assertThat(transfers()).isBetween(1, 2);
    }

    @Tag("search")
    @ParameterizedTest(name = "{0} voters, failing alone: {1}, {2} ms apart, {3} times slower, load {4} %")
    @CsvSource({
        "3, true, 80, 2, 45",
        "5, false, 80, 2, 150",
        "3, false, 0, 1.6, 65",
        "3, false, 0, 1.4, 200",
        "5, false, 0, 10, 40",
        "5, true, 40, 4, 30"
    })
    void transfersStopWhateverLeadingCosts(int voters, boolean failsAlone, int millis, double factor, int percent) {
        start(voters, failsAlone, millis);
        slowDownEachLeader(factor);
        load(percent);
        sim.runFor(120_000);
        assertThat(transfers()).isLessThanOrEqualTo(2);
    }

    /** Queries take the time of the state machine, but do not show in its pace. */
    @Test
    @Tag("search")
    void transfersStopIfTheQueriesFollowTheLeader() {
        start(3, false, 0);
        load(80);
        new Calls(sim)
                .every(
                        50_000,
                        () -> cluster.replica(sim.leader().orElse(origin))
                                .read(
                                        shop -> {
                                            UnevenCluster.spend(shop, 20_000);
                                            return 0;
                                        },
                                        Consistency.LOCAL));
        sim.runFor(120_000);
        assertThat(transfers()).isBetween(1, 3);
    }

    /** The first leaders hand over in the middle of a command, before any node has measured the cost of leading. */
    @Tag("search")
    @ParameterizedTest(name = "{0} times slower, commands of {1} ms")
    @CsvSource({"10, 100", "2, 600"})
    void transfersStopIfEachVerdictTakesASecond(int factor, int millis) {
        start(3, true, 0);
        slowDownEachLeader(factor);
        new Calls(sim).keepOpen(3, () -> cluster.replica(origin).propose(new Work(1_000 * millis)));
        sim.runFor(60_000);
        leaderships = sim.leaderships();
        sim.runFor(60_000);
        assertThat(transfers()).isZero();
    }

    @Test
    @Tag("search")
    void aLeaderThatHasSettledTriesOneTransferInTenMinutes() {
        start(3, true, 0);
        slowDownEachLeader(2);
        new Calls(sim).keepOpen(10, () -> cluster.replica(origin).propose(new Work(30_000)));
        sim.runFor(590_000);
        assertThat(transfers()).isEqualTo(2);
        sim.runFor(90_000);
        assertThat(transfers()).isEqualTo(3);
    }

    @Test
    @Tag("search")
    void pausesInTheLoadCauseNoFurtherTransfers() {
        start(3, false, 0);
        slowDownEachLeader(2);
        for (int burst = 0; burst < 4; burst++) {
            Calls calls = load(70);
            sim.runFor(20_000);
            calls.finish();
            sim.runFor(30_000);
        }
        assertThat(transfers()).isBetween(1, 2);
    }

    @Tag("search")
    @ParameterizedTest(name = "leading still costs a factor of {0}")
    @ValueSource(ints = {1, 2})
    void aLeaderThatHasSettledHandsOverWhenItBecomesSlow(int cost) {
        start(3, true, 0);
        slowDownEachLeader(2);
        load(70);
        sim.runFor(30_000);
        slowDownEachLeader(cost);
        sim.runFor(10_000);
        leaderships = sim.leaderships();
        cluster.host(leader()).slowness = 2;
        awaitTransfer();
        sim.runFor(30_000);
        assertThat(transfers()).isEqualTo(1);
    }

    @Test
    @Tag("search")
    void theLeadershipFindsTheVoterThatLeadingDoesNotSlowDown() {
        start(3, false, 0);
        slowDownEachLeader(3);
        String strong = sim.others(leader()).get(1);
        cluster.host(strong).leaderSlowness = 1;
        load(50);
        sim.runFor(30_000);
        assertThat(leader()).isEqualTo(strong);
    }

    // A node is slow in both roles

    @Tag("search")
    @ParameterizedTest(name = "after {0} ms, {1} times")
    @CsvSource({"0, 1", "3000, 1", "15000, 4"})
    void aSuccessorThatBecomesSlowHandsBackToTheOnlyFasterVoter(int millis, int times) {
        start(3, true, 0);
        String first = leader();
        cluster.host(first).slowness = 10;
        cluster.host(sim.others(first).get(0)).slowness = 10;
        load(20);
        awaitTransfer();
        for (int i = 0; i < times; i++) {
            cluster.host(first).slowness = 1;
            sim.runFor(millis);
            String second = leader();
            cluster.host(second).slowness = 10;
            sim.await(() -> "a successor", () -> !sim.leader().orElse(second).equals(second), 2 * RECOVERY_MILLIS);
            assertThat(leader()).isEqualTo(first);
            first = second;
        }
    }

    /** The leader tries each entry before its decision, so few decided entries wait for it. */
    @Test
    void aSaturatedLeaderHandsOverWhileTheOriginIsSlowToo() {
        start(3, true, 0);
        origin = sim.others(leader()).get(0);
        cluster.host(leader()).slowness = 10;
        cluster.host(origin).slowness = 10;
        load(20);
        awaitTransfer();
    }

    @Test
    @Tag("search")
    void theLeadershipPassesAllSlowVoters() {
        start(5, false, 0);
        List<String> others = sim.others(leader());
        cluster.host(leader()).slowness = 16;
        for (int i = 0; i < 3; i++) {
            cluster.host(others.get(i)).slowness = 8 >> i;
        }
        origin = others.get(3); // A slow origin would refuse a part of the load.
        load(60);
        sim.runFor(60_000);
        assertThat(leader()).isEqualTo(others.get(3));
    }

    // The preferred node

    private void importUntilTransfer() {
        Calls calls = new Calls(sim).keepOpen(50, () -> cluster.replica(origin).propose(new Work(10_000)));
        awaitTransfer();
        sim.runFor(3_000);
        calls.finish();
    }

    /** The node first has to apply the rest of the import. */
    private void awaitFailback() {
        sim.await(() -> "the failback", () -> sim.leader().orElse("").equals(PREFERRED), 3 * RECOVERY_MILLIS);
    }

    @Test
    void aSlowerPreferredNodeLeadsAgainAfterAnImport() {
        startWithPreferredNode(false, 0);
        sim.world.network.roundTrip(NodeId.of("n3"), 80);
        cluster.host(PREFERRED).slowness = 2;
        load(20);
        importUntilTransfer();
        awaitFailback();
        assertThat(transfers()).isEqualTo(2);
    }

    @Tag("search")
    @ParameterizedTest(name = "failing alone: {0}, {1} ms apart, {2} times slower, load {3} %")
    @CsvSource({"false, 80, 1.7, 30", "true, 80, 2, 15", "true, 0, 3, 15", "false, 0, 2, 0", "true, 80, 2, 0"})
    void aSlowerPreferredNodeLeadsAgainAfterEachImport(boolean failsAlone, int millis, double slowness, int percent) {
        startWithPreferredNode(failsAlone, millis);
        cluster.host(PREFERRED).slowness = slowness;
        if (percent > 0) {
            load(percent);
        }
        for (int imports = 1; imports <= 3; imports++) {
            importUntilTransfer();
            awaitFailback();
        }
        sim.runFor(30_000);
        assertThat(transfers()).isEqualTo(6);
    }

    @Tag("search")
    @ParameterizedTest(name = "failing alone: {0}, {1} ms apart, {2} times slower, load {3} %")
    @CsvSource({"false, 0, 2, 55", "true, 80, 2, 45", "true, 80, 3, 20", "true, 200, 2, 25", "true, 200, 2, 18"})
    void aPreferredNodeDoesNotReturnToALoadThatItCannotCarry(
            boolean failsAlone, int millis, double slowness, int percent) {
        startWithPreferredNode(failsAlone, millis);
        cluster.host(PREFERRED).slowness = slowness;
        load(percent);
        sim.runFor(120_000);
        assertThat(transfers()).isLessThanOrEqualTo(1);
    }

    @Tag("search")
    @ParameterizedTest(name = "{0} times slower, load {1} %")
    @CsvSource({"2, 60", "10, 15"})
    void aPreferredNodeThatIsSlowOnlyAsTheLeaderReturnsOnceUntilTheLoadEnds(int factor, int percent) {
        startWithPreferredNode(false, 0);
        cluster.host(PREFERRED).leaderSlowness = factor;
        Calls calls = load(percent);
        sim.runFor(120_000);
        assertThat(transfers()).isEqualTo(3);
        calls.finish();
        sim.runFor(RECOVERY_MILLIS);
        assertThat(leader()).isEqualTo(PREFERRED);
    }

    @Test
    @Tag("search")
    void theLeadershipSettlesOnThePreferredNodeIfLeadingSlowsDownAll() {
        startWithPreferredNode(true, 0);
        slowDownEachLeader(2);
        load(70);
        sim.runFor(120_000);
        assertThat(leader()).isEqualTo(PREFERRED);
        assertThat(transfers()).isLessThanOrEqualTo(3);
    }
}
