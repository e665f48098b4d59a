package io.quorate.system.sim.autopilot;

import static io.quorate.testkit.sim.SimNetwork.ANY_NODE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.api.Client;
import io.quorate.api.Outcome;
import io.quorate.api.ReplicaStatus.Health;
import io.quorate.api.SnapshotFormat;
import io.quorate.api.StateMachine;
import io.quorate.internal.catchup.TransferSettings;
import io.quorate.internal.state.SnapshotPolicy;
import io.quorate.system.sim.Level;
import io.quorate.system.sim.failing.Shop;
import io.quorate.system.sim.overload.BusyCluster.Work;
import io.quorate.system.sim.overload.Calls;
import io.quorate.testkit.internal.engine.SlowTask;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimNode;
import io.quorate.testkit.sim.SimSetup;
import io.quorate.testkit.sim.SimWorld;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Three voters are slow or briefly of no use, while a steady standby could take a vote. The members never change. */
@Tag("search")
@ParameterizedClass
@MethodSource("protocols")
class GoodVotersStayTest {
    private static final long LONG_MILLIS = 3 * Fleet.REPLACE_AFTER_MILLIS;
    private static final long STEADY_MILLIS = 11_000;
    private static final StateMachine<Shop> SHOP =
            Shop.plain(Shop.Release.FIXED, false).command(10, Work.class);

    @Parameter
    String protocol;

    private final Map<String, StateMachine<Shop>> releases = new TreeMap<>();
    private Fleet fleet;
    private SimCluster cluster;
    private String preferred = "";
    private long configuration;
    private int commands;

    static List<String> protocols() {
        return Level.protocols("omnipaxos");
    }

    private SimSetup setup() {
        return SimSetup.of(Quorate.with().protocol(protocol), 1);
    }

    private void start(SimSetup setup) {
        start(SimWorld.ofLedger(setup));
    }

    private void startShop() {
        SimWorld world = SimWorld.of(setup(), SHOP);
        world.hasSlowTasks = true;
        start(world);
    }

    private void start(SimWorld world) {
        fleet = new Fleet(world, List.of(ANY_NODE), node -> Fleet.settings(3, "", node.equals(preferred) ? 2 : 1));
        cluster = fleet.cluster;
        SimNode standby = fleet.start("n4");
        within(10_000, () -> Fleet.serves(standby));
        cluster.runFor(STEADY_MILLIS);
        configuration = fleet.latest().id();
    }

    /** Releases the threads of the tasks that are under way. */
    @AfterEach
    void stop() {
        cluster.names().forEach(cluster::crash);
    }

    private void within(long millis, BooleanSupplier done) {
        assertThat(cluster.runUntil(done, millis)).as(fleet.machines::statuses).isTrue();
    }

    private void assertSameMembers() {
        within(4 * LONG_MILLIS, () -> fleet.isWhole(3) || fleet.latest().id() != configuration);
        cluster.runFor(2_000);
        assertThat(fleet.latest().id()).as(fleet.machines::statuses).isEqualTo(configuration);
    }

    private String leader() {
        return cluster.leader().orElseThrow();
    }

    private String follower() {
        return cluster.others(leader(), "n4").get(0);
    }

    private Client<Shop> shop(String node) {
        return cluster.replica(node).orElseThrow().part(releases.getOrDefault(node, SHOP));
    }

    private void runWithCommands(long millis) {
        for (long end = cluster.nowMillis() + millis; cluster.nowMillis() < end; cluster.runFor(250)) {
            cluster.propose("n4", "c" + ++commands);
        }
    }

    /** Restarts a node, and returns the time until it has applied all that is decided now. */
    private long millisOfCatchUp(String node) {
        long begin = cluster.nowMillis();
        long decided = cluster.decided();
        cluster.crash(node);
        cluster.restart(node);
        within(4 * LONG_MILLIS, () -> cluster.replicaStatus(node).orElseThrow().applied() >= decided);
        return cluster.nowMillis() - begin;
    }

    @Test
    void aVoterDownloadsASnapshotSlowly() {
        start(setup().withBallast(400_000)
                .withSnapshots(
                        new SnapshotPolicy(20, 1 << 20, 1, 0, 1 << 30, 20, 1 << 30),
                        new TransferSettings(2_048, 8_192, 10_000, 1 << 30, TransferSettings.DEFAULT.pinTicks())));
        String voter = follower();
        cluster.crash(voter);
        for (int i = 0; i < 70; i++) {
            cluster.propose(leader(), "c" + ++commands);
            cluster.runFor(20);
        }

        assertThat(millisOfCatchUp(voter)).isGreaterThan(LONG_MILLIS);

        assertThat(cluster.node(voter).disk.snapshots.fetched()).isPositive();
        assertSameMembers();
    }

    @Test
    void aVoterReplaysItsLogSlowly() {
        startShop();
        for (int i = 0; i < 40; i++) {
            new Calls(cluster)
                    .burst(1, () -> shop(leader()).propose(new Work(400_000)))
                    .finish();
        }

        assertThat(millisOfCatchUp(follower())).isGreaterThan(LONG_MILLIS);

        assertSameMembers();
    }

    @Test
    void aVoterLoadsItsSnapshotSlowly() {
        startShop();
        String voter = follower();
        new Calls(cluster).burst(1, () -> shop(voter).propose(new Work(100))).finish();
        within(5_000, cluster.snapshot(voter).toCompletableFuture()::isDone);
        new Calls(cluster).burst(1, () -> shop(voter).propose(new Work(100))).finish();
        SnapshotFormat<Shop> usual = Shop.format(Shop.Release.FIXED);
        cluster.node(voter).install(SHOP.snapshots(new SnapshotFormat<>() {
            @Override
            public void save(Shop shop, OutputStream out) throws IOException {
                usual.save(shop, out);
            }

            @Override
            public Shop load(InputStream in) throws IOException {
                SlowTask.spend(2_000 * LONG_MILLIS);
                return usual.load(in);
            }
        }));

        assertThat(millisOfCatchUp(voter)).isGreaterThan(LONG_MILLIS);

        assertSameMembers();
    }

    @ParameterizedTest
    @CsvSource({"16000, 16000", "16000, 100", "32000, 16000"})
    void aMigrationTakesLong(long millisOfOneVoter, long millisOfOthers) {
        startShop();
        List<String> migrated = new ArrayList<>();
        String slow = follower();
        // The leader is upgraded first, so that the slow voter is a follower at the switch.
        List<String> order = new ArrayList<>(List.of(leader(), "n4"));
        order.addAll(cluster.others(leader(), "n4", slow));
        order.add(slow);
        for (String node : order) {
            within(10_000, () -> fleet.isWhole(3));
            cluster.runFor(node.equals(slow) ? STEADY_MILLIS : 0);
            cluster.crash(node);
            cluster.runFor(node.equals(slow) ? 2_000 : 0);
            releases.put(node, SHOP.version(2).migration((shop, context) -> {
                SlowTask.spend(1_000 * (node.equals(slow) ? millisOfOneVoter : millisOfOthers));
                migrated.add(node);
            }));
            cluster.restart(node, releases.get(node));
        }
        Calls calls = new Calls(cluster).every(500_000, () -> shop("n4").propose(new Work(100)));

        within(4 * LONG_MILLIS, () -> migrated.containsAll(order));

        calls.finish();
        assertThat(migrated).endsWith(millisOfOneVoter > millisOfOthers ? slow : migrated.get(3));
        assertSameMembers();
    }

    private void degrade(List<String> nodes) {
        nodes.forEach(node -> cluster.node(node).life().orElseThrow().ledger.breakDown());
        cluster.propose("n4", "c" + ++commands);
        within(
                1_000,
                () -> nodes.stream()
                        .allMatch(node -> cluster.replicaStatus(node)
                                        .orElseThrow()
                                        .health()
                                        .state()
                                == Health.State.DEGRADED));
    }

    @Test
    void eachVoterIsDegradedForAWhile() {
        start(setup());
        for (String voter : fleet.voters()) {
            degrade(List.of(voter));
            runWithCommands(Fleet.REPLACE_AFTER_MILLIS - 2_000);
            millisOfCatchUp(voter);
            assertSameMembers();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void allNodesAreDegradedAndThenCorrectedOneByOne(boolean standbyFirst) {
        start(setup());
        degrade(cluster.names());

        runWithCommands(LONG_MILLIS + STEADY_MILLIS);

        assertThat(fleet.latest().id()).isEqualTo(configuration);
        for (String node : standbyFirst ? List.of("n4", "n3", "n2", "n1") : cluster.names()) {
            millisOfCatchUp(node);
        }
        assertSameMembers();
    }

    @ParameterizedTest
    @ValueSource(ints = {100_000, 1_000_000})
    void theClusterIsOverloaded(int microsOfCommand) {
        startShop();
        Calls calls = new Calls(cluster);
        for (String node : fleet.voters()) {
            calls.every(microsOfCommand, () -> shop(node).propose(new Work(microsOfCommand)));
        }

        cluster.runFor(LONG_MILLIS + Fleet.REPLACE_AFTER_MILLIS);

        assertThat(calls.finish().count(Outcome.Decided.class)).isPositive().isLessThan(calls.ended());
        assertSameMembers();
    }

    @ParameterizedTest
    @CsvSource({"500, true", "3000, true", "2000, false"})
    void aLinkIsDownForHalfOfTheTime(long millis, boolean hitsAllLinks) {
        start(setup());
        String voter = follower();
        String leader = leader();

        for (long end = cluster.nowMillis() + 2 * LONG_MILLIS; cluster.nowMillis() < end; ) {
            (hitsAllLinks ? cluster.others(voter) : List.of(leader)).forEach(other -> cluster.cut(voter, other));
            runWithCommands(millis);
            cluster.heal();
            runWithCommands(millis);
        }

        assertSameMembers();
    }

    /** The time in office varies the age of the leader's last report, which may still be fresh after the election. */
    @ParameterizedTest
    @ValueSource(ints = {1_000, 1_150, 1_300, 1_450})
    void aPreferredLeaderThatKeepsPausingGetsTheLeadBackEverMoreRarely(int leadingMillis) {
        preferred = "n2";
        start(setup());
        BooleanSupplier leads = () -> cluster.leader().equals(Optional.of(preferred));
        within(LONG_MILLIS, leads);
        List<Long> waits = new ArrayList<>();

        for (int i = 0; i < 3; i++) {
            cluster.runFor(leadingMillis);
            cluster.node(preferred).pause(3_000_000);
            cluster.runFor(3_000);
            assertThat(leader()).isNotEqualTo(preferred);
            long begin = cluster.nowMillis();
            within(600_000, leads);
            waits.add(cluster.nowMillis() - begin);
        }

        assertThat(waits).isSorted();
        assertThat(waits.get(2)).as("the last of %s", waits).isGreaterThan(waits.get(1) + STEADY_MILLIS);
        assertSameMembers();
    }
}
