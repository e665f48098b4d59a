package io.quorate.system.sim.autopilot;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.api.Change;
import io.quorate.api.Configuration;
import io.quorate.api.Metric;
import io.quorate.api.NodeId;
import io.quorate.api.Quorums;
import io.quorate.api.ReplicaStatus.Health;
import io.quorate.internal.change.ChangeRequest;
import io.quorate.internal.setup.AutopilotSettings;
import io.quorate.internal.setup.MemberSettings;
import io.quorate.spi.ProtocolFactory;
import io.quorate.spi.support.BuiltInPolicy.Voters;
import io.quorate.spi.support.Ticks;
import io.quorate.system.sim.Hang;
import io.quorate.testkit.internal.life.SimMachines;
import io.quorate.testkit.internal.life.SimOperator;
import io.quorate.testkit.sim.Fault;
import io.quorate.testkit.sim.Operation;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimNode;
import io.quorate.testkit.sim.SimSetup;
import io.quorate.testkit.toy.ToyFactory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Builds each situation of docs/autopilot.md in the simulator. */
@Tag("slow")
class AutopilotTest {
    private static final long STEADY_MILLIS = 11_000;
    private static final long LATE_MILLIS = Fleet.REPLACE_AFTER_MILLIS + 5_000;
    private static final Optional<AutopilotSettings> PATIENT =
            Optional.of(new AutopilotSettings(3, Ticks.ofMillis(12_000), "", 1));

    private final Map<String, Optional<AutopilotSettings>> files = new HashMap<>();
    private Fleet fleet;
    private SimCluster cluster;
    private int commands;
    private long seed = 1;

    private static ProtocolFactory factory(String protocol) {
        return protocol.equals("toy") ? new ToyFactory() : Quorate.with().protocol(protocol);
    }

    private void start(String protocol, int nodes, String... standbys) {
        SimSetup setup = SimSetup.of(factory(protocol), seed)
                .withNodes(nodes)
                .withLater(0, factory(protocol.equals("raft") ? "omnipaxos" : "raft"));
        fleet = new Fleet(setup, node -> files.getOrDefault(node, Fleet.settings(3, "", 1)));
        cluster = fleet.cluster;
        List<SimNode> started = Stream.of(standbys).map(fleet::start).toList();
        within(10_000, () -> started.stream().allMatch(Fleet::serves));
        cluster.runFor(standbys.length == 0 ? 0 : STEADY_MILLIS);
    }

    @AfterEach
    void checkHistory() {
        cluster.checkHistory();
    }

    private void within(long millis, BooleanSupplier done) {
        assertThat(cluster.runUntil(done, millis)).as(fleet.machines::statuses).isTrue();
    }

    private String leader() {
        return cluster.leader().orElseThrow();
    }

    private String follower() {
        return fleet.voters().stream()
                .filter(node -> !node.equals(leader()))
                .findFirst()
                .orElseThrow();
    }

    private double tolerance(String node) {
        return cluster.replica(node)
                .orElseThrow()
                .metrics()
                .values(Metric.FAILURE_TOLERANCE)
                .get("");
    }

    private String status(String node) throws IOException {
        return String.join(
                "\n",
                SimOperator.at(cluster, cluster.node(node).place.text())
                        .status()
                        .notes());
    }

    private Change.Result result(Change change) {
        CompletableFuture<Change.Result> result = change.result().toCompletableFuture();
        within(10_000, result::isDone);
        return result.join();
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft", "toy"})
    void aNewNodeServesAsAStandbyWithinTwoSeconds(String protocol) {
        start(protocol, 3);

        SimNode next = fleet.start("n4");

        within(2_000, () -> Fleet.serves(next));
        assertThat(fleet.standbys()).containsExactly("n4");
    }

    /** The members of the previous epoch remain peers while a voter is missing. */
    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aRemovedStandbyReturnsToALaterEpochWhoseVoterIsDead(String protocol) {
        start(protocol, 3);
        cluster.crash(follower());
        SimNode standby = fleet.start("n4");
        within(4_000, () -> fleet.standbys().contains("n4"));
        cluster.runFor(500);
        standby.crash();
        cluster.epochs().handOver(now -> now.withProtocol(protocol.equals("raft") ? "omnipaxos" : "raft"));
        within(LATE_MILLIS, () -> fleet.standbys().isEmpty());
        assertThat(fleet.latest().epoch()).isOne();
        assertThat(fleet.voters()).doesNotContain("n4");

        standby.start();

        within(5_000, () -> fleet.latest().member(standby.id).isPresent());
    }

    @ParameterizedTest
    @CsvSource({"omnipaxos, false", "omnipaxos, true", "raft, false", "raft, true", "toy, false"})
    void aStandbyReplacesADeadVoterWhichReturnsAsAStandby(String protocol, boolean leads) {
        start(protocol, 3, "n4");
        String victim = leads ? leader() : follower();
        assertThat(tolerance("n4")).isEqualTo(1);

        cluster.crash(victim);

        cluster.runFor(Fleet.REPLACE_AFTER_MILLIS - 1_000);
        assertThat(fleet.voters()).contains(victim);
        assertThat(tolerance("n4")).isZero();
        within(
                LATE_MILLIS - Fleet.REPLACE_AFTER_MILLIS + 1_000,
                () -> cluster.others(victim).stream().allMatch(node -> tolerance(node) == 1));
        assertThat(fleet.latest().members().stream().map(member -> member.id().text()))
                .hasSize(3)
                .doesNotContain(victim);
        cluster.runFor(15_000);
        cluster.restart(victim);
        within(5_000, () -> fleet.standbys().contains(victim) && fleet.isWhole(3));
    }

    @ParameterizedTest
    @CsvSource({"omnipaxos, n2", "raft, n2", "omnipaxos, other", "raft, other"})
    void aNodeThatHasLostItsDiskReplacesItselfOnlyAfterTheWholeTime(String protocol, String name) {
        start(protocol, 3);

        SimNode next = fleet.start(name, NodeId.of("n2"));

        cluster.runFor(Fleet.REPLACE_AFTER_MILLIS - 1_000);
        assertThat(fleet.latest().id()).isZero();
        assertThat(next.replicaStatus().orElseThrow().health().detail()).contains("autopilot.replace-after");
        within(6_000, () -> Fleet.serves(next));
        assertThat(fleet.voters()).containsExactlyInAnyOrder("n1", name, "n3");
    }

    /** No rule would promote the new directory later, because enough voters are left. */
    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aNodeThatCatchesUpSlowlyGetsItsVoteBackAlsoAboveTheSetting(String protocol) {
        Stream.of("n1", "n2", "n3", "n4", "n5").forEach(node -> files.put(node, PATIENT));
        start(protocol, 5);
        SimNode next = fleet.start("n2", NodeId.of("n2"));
        within(20_000, () -> fleet.standbys().contains("n2"));

        cluster.isolate("n2");
        cluster.runFor(7_000);
        cluster.heal();

        within(10_000, () -> Fleet.serves(next) && fleet.isWhole(5));
    }

    @Test
    void aNodeThatCatchesUpSlowlyDelaysNoOtherStep() {
        Stream.of("n1", "n2", "n3").forEach(node -> files.put(node, PATIENT));
        start("raft", 3);
        fleet.start("n2", NodeId.of("n2"));
        within(20_000, () -> fleet.standbys().contains("n2"));

        fleet.start("n4");
        cluster.isolate("n2");

        within(9_000, () -> fleet.voters().contains("n4"));
    }

    /** Each machine is destroyed at the moment at which the last new one is ready. */
    @ParameterizedTest
    @CsvSource({"omnipaxos, true", "omnipaxos, false", "raft, true", "raft, false"})
    void aRollOutThatTrustsReadinessKeepsTheQuorumAndFailsNoCommand(String protocol, boolean keepsNames) {
        start(protocol, 3);
        List<Operation> asked = new ArrayList<>();
        for (int round = 0; round < 7; round++) {
            SimNode old = fleet.machines.all().get(0);
            String witness = fleet.machines.all().get(2).id.text();
            old.close();
            within(1_000, () -> !old.running());
            fleet.machines.lose(old);
            SimNode next = fleet.start(keepsNames ? old.id.text() : "m" + round);
            for (int step = 0; !Fleet.serves(next); step++) {
                assertThat(step).as(fleet.machines::statuses).isLessThan(3_000);
                if (step % 20 == 0) {
                    asked.add(cluster.propose(witness, "c" + ++commands));
                }
                cluster.runFor(10);
            }
        }
        cluster.runFor(1_000);

        assertThat(fleet.isWhole(3)).isTrue();
        assertThat(asked).allMatch(Operation::isDecided);
    }

    /** {@code admin status} takes the autopilot's first note for its outlook. */
    @Test
    void theZonesFollowTheOutlookInTheStatus() throws IOException {
        files.put("n1", Fleet.settings(3, "east", 1));
        files.put("n2", Fleet.settings(3, "west", 1));
        start("raft", 3);
        cluster.runFor(1_000);
        assertThat(status("n1").lines())
                .containsExactly(
                        "autopilot: nothing to do", "autopilot: zone of n1: east", "autopilot: zone of n2: west");
        cluster.crash("n2");
        cluster.runFor(3_000);
        assertThat(status("n1").lines()).contains("autopilot: zone of n2: west");
    }

    @Test
    void aDeadVoterStaysWithoutASuccessorAndTheStatusSaysWhatComesNext() throws IOException {
        files.put("never", Fleet.settings(3, "", 0));
        files.put("manual", Optional.empty());
        start("raft", 3);
        assertThat(status("n1")).contains("autopilot: nothing to do");
        String victim = follower();
        cluster.crash(victim);
        cluster.runFor(LATE_MILLIS);
        assertThat(status(leader()))
                .contains(victim + " has been silent for", "there is no standby: start another node");

        fleet.start("never");
        fleet.start("manual");
        cluster.runFor(2 * STEADY_MILLIS);
        assertThat(fleet.voters()).contains(victim);
        assertThat(fleet.standbys()).containsExactly("never");
        assertThat(status(leader())).contains("[never] need", "manual is not added");

        cluster.restart(victim);
        fleet.start("n4");
        cluster.runFor(2 * STEADY_MILLIS);
        cluster.crash(victim);
        cluster.runFor(3_000);
        assertThat(status("n4"))
                .containsPattern("silent for [34] s: in [23] s, the autopilot replaces " + victim + " by n4");
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void theTimeWithoutAQuorumEvictsNobody(String protocol) throws IOException {
        // The standby needs less than replace-after to get steady again, so only the silence decides.
        fleet = new Fleet(
                SimSetup.of(factory(protocol), 1),
                node -> Optional.of(new AutopilotSettings(3, Ticks.ofMillis(20_000), "", 1)));
        cluster = fleet.cluster;
        fleet.start("n4");
        within(LATE_MILLIS, () -> fleet.standbys().contains("n4") && fleet.isWhole(3));
        long before = fleet.latest().id();
        String leader = leader();
        List<String> others =
                fleet.voters().stream().filter(node -> !node.equals(leader)).toList();
        others.forEach(cluster::crash);
        cluster.runFor(30_000);

        cluster.restart(others.get(0));
        within(10_000, () -> Fleet.serves(cluster.node(leader)));
        cluster.runFor(2_000);
        // The restarted voter may have won the election, but only the former leader has seen the whole silence.
        SimOperator.at(cluster, leader).change(new ChangeRequest.TransferLeadership(NodeId.of(leader)), step -> {});
        cluster.runFor(12_000);
        assertThat(leader()).isEqualTo(leader);
        cluster.restart(others.get(1));

        cluster.runFor(LATE_MILLIS);
        assertThat(fleet.latest().id()).isEqualTo(before);
    }

    /** The policy that only allows joint consensus refuses every change of the voters under OmniPaxos. */
    @Test
    void aRefusedStepIsShownAndBlocksNoOther() throws IOException {
        SimSetup setup = SimSetup.of(factory("omnipaxos"), 1).changing(Voters.JOINT);
        fleet = new Fleet(setup, node -> Fleet.settings(5, "", 1));
        cluster = fleet.cluster;
        fleet.start("n4");
        cluster.runFor(LATE_MILLIS);

        fleet.start("n5");

        within(2_000, () -> fleet.standbys().size() == 2);
        cluster.runFor(2_000); // The step needs both standbys.
        assertThat(fleet.voters()).hasSize(3);
        assertThat(status(leader())).contains("tries again", "promotes n4", "The answer was: ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void theAutopilotAddsNoWakeUpsWhenIdleOrBusy(String protocol) {
        List<Long> with = wakeUps(protocol);
        List.of("n1", "n2", "n3").forEach(node -> files.put(node, Optional.empty()));

        List<Long> without = wakeUps(protocol);

        System.out.println(
                protocol + ": wake-ups when idle and busy: " + with + ", and without the autopilot " + without);
        assertThat(with.get(0)).isLessThanOrEqualTo(without.get(0) * 102 / 100);
        assertThat(with.get(1)).isLessThanOrEqualTo(without.get(1) * 102 / 100);
    }

    /** Sums up several seeds, because the phases of the nodes' ticks change the wake-ups of one run by several per cent. */
    private List<Long> wakeUps(String protocol) {
        long idle = 0;
        long busy = 0;
        for (seed = 1; seed <= 15; seed++) {
            List<Long> one = wakeUpsOfOneRun(protocol);
            idle += one.get(0);
            busy += one.get(1);
        }
        return List.of(idle, busy);
    }

    private List<Long> wakeUpsOfOneRun(String protocol) {
        start(protocol, 3);
        cluster.runFor(5_000 - cluster.nowMillis()); // The same moment, although readiness may come later.
        long begin = cluster.traffic().wakeUps();
        cluster.runFor(20_000);
        long idle = cluster.traffic().wakeUps();
        for (int i = 0; i < 1_000; i++) {
            cluster.propose(leader(), "c" + ++commands);
            cluster.runFor(2);
        }
        return List.of(idle - begin, cluster.traffic().wakeUps() - idle);
    }

    @Test
    void theStatusNamesTheNodesThatCannotTakeAVote() throws IOException {
        start("raft", 3, "n4");
        String victim = follower();
        cluster.cut("n4", victim);
        cluster.runFor(4_000);
        assertThat(status(leader())).contains("n4 cannot take a vote now");

        fleet.machines.lose(cluster.node("n4"));
        files.put(victim, Fleet.settings(3, "", 0));
        fleet.start(victim, NodeId.of(victim));
        cluster.runFor(LATE_MILLIS);

        assertThat(status(leader())).contains(victim + " cannot replace a voter, because it has the priority 0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aSecondNodeIsAReadyStandbyUntilAThirdOneComes(String protocol) {
        start(protocol, 1, "n2");
        assertThat(fleet.voters()).containsExactly("n1");

        fleet.start("n3");

        within(5_000, () -> fleet.isWhole(3));
    }

    @ParameterizedTest
    @CsvSource({"omnipaxos, 2", "raft, 4"})
    void anEvenNumberOfVotersStays(String protocol, int voters) {
        start(protocol, voters, voters == 2 ? new String[0] : new String[] {"n5"});

        cluster.runFor(LATE_MILLIS);

        assertThat(fleet.voters()).hasSize(voters);
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aVoterThatDoesNotHearIsNamedAndGivesUpItsVote(String protocol) throws IOException {
        start(protocol, 3, "n4");
        String deaf = follower();
        cluster.others(deaf).forEach(other -> cluster.cutOneWay(other, deaf));

        cluster.runFor(4_000);
        assertThat(tolerance(leader())).isZero();
        assertThat(status(leader())).contains("the autopilot replaces " + deaf + " by n4");
        within(LATE_MILLIS, () -> !fleet.voters().contains(deaf) && tolerance(leader()) == 1);
    }

    /** The replica first lags, and is then busy outside of an entry, like one that loads a snapshot. */
    @Test
    void aVoterWhoseStateMachineHangsInAReadIsReplaced() {
        start("raft", 3, "n4");
        String victim = follower();

        cluster.world.claims.stormBegins();
        cluster.propose(leader(), "c" + ++commands);
        cluster.runFor(1);
        Hang.applier(cluster.node(victim), 3_600_000_000L);
        for (int i = 0; i < 50 && fleet.voters().contains(victim); i++) {
            cluster.propose(leader(), "c" + ++commands);
            cluster.runFor(500);
        }

        assertThat(fleet.voters()).contains("n4").doesNotContain(victim);
    }

    /** The voter hears the replies of the leader, but has no link to the standby. */
    @Test
    void aStandbyThatStartsLaterReplacesAVoterBehindAClosedPort() {
        start("raft", 3);
        String victim = follower();
        cluster.world.network.closePort(NodeId.of(victim));
        cluster.runFor(1_000);

        fleet.start("n4");
        cluster.cut("n4", victim);

        within(STEADY_MILLIS + LATE_MILLIS, () -> !fleet.voters().contains(victim));
    }

    /** The leader has reached the restarted voter, but the third one has not, as behind a cached name. */
    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aRestartedVoterIsReadyOnlyWhenTheOtherVotersReachIt(String protocol) {
        start(protocol, 3);
        String restarted = follower();
        String late = cluster.others(restarted, leader()).get(0);
        Operation first = cluster.propose(restarted, "first");
        within(1_000, first::isDecided);
        cluster.crash(restarted);
        cluster.world.network.refuse(NodeId.of(restarted), NodeId.of(late), true);
        cluster.restart(restarted);

        cluster.runFor(10_000);
        assertThat(cluster.replicaStatus(restarted).orElseThrow().health().detail())
                .contains("[" + late + "] have not connected");
        cluster.world.network.refuse(NodeId.of(restarted), NodeId.of(late), false);
        within(3_000, () -> Fleet.serves(cluster.node(restarted)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aSingleVoterThatHangsGivesItsVoteToAStandby(String protocol) {
        start(protocol, 1, "n2");

        cluster.begin(new Fault(0, Fault.Kind.HANG_STATE_MACHINE, 100_000, List.of("n1"), 0));

        within(2 * LATE_MILLIS, () -> fleet.voters().equals(List.of("n2")));
    }

    private void swapWiped(String one, String other) {
        List.of(one, other).forEach(node -> fleet.machines.lose(cluster.node(node)));
        fleet.start(one, NodeId.of(other));
        fleet.start(other, NodeId.of(one));
    }

    @Test
    void twoWipedNodesThatExchangeTheirAddressesVoteAgainAlsoAboveTheSetting() {
        start("raft", 5);
        List<String> followers = cluster.others(leader());

        swapWiped(followers.get(0), followers.get(1));

        cluster.runFor(Fleet.REPLACE_AFTER_MILLIS);
        within(20_000, () -> fleet.isWhole(5));
    }

    @Test
    void aStandbyThatHangsKeepsNoWipedNodeWaiting() {
        Stream.of("n1", "n2", "n3", "n4", "n5", "n6").forEach(node -> files.put(node, Fleet.settings(5, "", 1)));
        start("raft", 5, "n6");
        List<String> followers = cluster.others(leader(), "n6");
        cluster.begin(new Fault(0, Fault.Kind.HANG_STATE_MACHINE, 100_000, List.of("n6"), 0));

        swapWiped(followers.get(0), followers.get(1));

        cluster.runFor(Fleet.REPLACE_AFTER_MILLIS);
        within(30_000, () -> fleet.serving(fleet.latest().voters()).size() == 5);
    }

    @Test
    void aDeadStandbyIsRemoved() {
        start("omnipaxos", 3, "n4");

        cluster.crash("n4");

        within(LATE_MILLIS, () -> fleet.standbys().isEmpty());
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void votersSpreadOverZonesAndReturnThereWithThePreferredLeader(String protocol) {
        Map.of("n1", "east", "n2", "east", "n3", "west", "n4", "west")
                .forEach((node, zone) -> files.put(node, Fleet.settings(3, zone, node.equals("n3") ? 3 : 2)));
        files.put("tie", Fleet.settings(3, "third", 1));
        start(protocol, 3, "n4", "tie");
        BooleanSupplier isSpread = () -> fleet.voters().size() == 3
                && fleet.voters().containsAll(List.of("n3", "tie"))
                && !fleet.voters().contains("n4")
                && cluster.leader().equals(Optional.of("n3"));
        within(15_000, isSpread);
        cluster.runFor(STEADY_MILLIS);

        List.of("n3", "n4").forEach(cluster::crash);
        within(15_000, () -> fleet.voters().equals(List.of("n1", "n2", "tie")) && fleet.isWhole(3));
        cluster.runFor(2_000);
        assertThat(leader()).isNotEqualTo("tie");
        List.of("n3", "n4").forEach(cluster::restart);

        within(25_000, isSpread);
        assertThat(fleet.standbys()).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aPreferredVoterThatLacksALinkDoesNotLead(String protocol) throws IOException {
        start(protocol, 5);
        String preferred = follower();
        files.put(preferred, Fleet.settings(3, "", 2));
        cluster.crash(preferred);
        cluster.cut(preferred, cluster.others(preferred, leader()).get(0));
        cluster.restart(preferred);

        cluster.runFor(3 * STEADY_MILLIS);
        assertThat(Fleet.serves(cluster.node(preferred))).isTrue();
        assertThat(leader()).isNotEqualTo(preferred);

        cluster.heal();
        within(15_000, () -> cluster.leader().equals(Optional.of(preferred)));
        cluster.runFor(STEADY_MILLIS);
        List<String> told = new ArrayList<>();
        SimOperator.at(cluster, preferred)
                .change(new ChangeRequest.TransferLeadership(NodeId.of(follower())), step -> told.add(step.detail()));
        assertThat(told).anyMatch(text -> text.contains("afterwards, the autopilot lets " + preferred + " lead"));
    }

    @Test
    void anOperatorCannotGoBelowTheSettingAndLearnsThatARunningNodeReturns() throws IOException {
        start("raft", 3, "n4");
        Configuration two = fleet.latest().withVoters("n1", "n2");
        assertThat(result(cluster.replica("n1").orElseThrow().reconfigure(two)).toString())
                .contains("Refused", "fewer than autopilot.voters = 3");
        List<String> told = new ArrayList<>();
        long before = fleet.latest().id();

        SimOperator.at(cluster, "n1")
                .change(new ChangeRequest.RemoveLearner(NodeId.of("n4")), progress -> told.add(progress.detail()));

        assertThat(told).anyMatch(text -> text.contains("will add [n4] again"));
        within(
                3_000,
                () -> cluster.replicaStatus("n4")
                        .orElseThrow()
                        .health()
                        .detail()
                        .contains("autopilot adds it again"));
        within(15_000, () -> fleet.latest().id() > before && fleet.standbys().contains("n4") && fleet.isWhole(3));
    }

    @Test
    void withFlexibleQuorumsNoVoterChanges() throws IOException {
        start("omnipaxos", 3, "n4");
        Configuration flexible = fleet.latest().withQuorums(new Quorums(3, 2));
        assertThat(result(cluster.replica("n1").orElseThrow().reconfigure(flexible)))
                .isInstanceOf(Change.Result.Done.class);
        cluster.runFor(1_000);

        cluster.crash(follower());
        cluster.runFor(LATE_MILLIS);

        assertThat(fleet.voters()).containsExactly("n1", "n2", "n3");
        assertThat(status(leader())).contains("the quorums are no majorities");
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void anOldDirectoryWhoseMembersAreAllGoneFindsTheClusterByItsName(String protocol) {
        start(protocol, 3, "old");
        SimNode old = cluster.node("old");
        old.crash();
        for (String first : List.of("n1", "n2", "n3")) {
            fleet.machines.lose(cluster.node(first));
            SimNode next = fleet.start("new-" + first);
            within(30_000, () -> Fleet.serves(next));
        }
        cluster.runFor(15_000);

        old.start();

        within(15_000, () -> Fleet.serves(old) && fleet.standbys().contains("old"));
    }

    /** The members have the names of the first ones, so they cannot dial those machines. Only join can tell them. */
    @ParameterizedTest
    @CsvSource({"1, false", "3, false", "1, true", "3, true"})
    void firstMembersWithEmptyDisksFormNoSecondCluster(int first, boolean findOnlyTheFoundersNamesake) {
        start("raft", first, first == 1 ? new String[] {"n2", "n3"} : new String[0]);
        SortedMap<NodeId, String> file = new TreeMap<>();
        for (int i = 1; i <= first; i++) {
            file.put(NodeId.of("n" + i), "n" + i + ":7400");
            fleet.machines.lose(cluster.node("n" + i));
            SimNode next = fleet.start("n" + i);
            within(30_000, () -> Fleet.serves(next));
        }
        if (findOnlyTheFoundersNamesake) {
            String address =
                    fleet.latest().member(NodeId.of("n1")).orElseThrow().address();
            cluster.world.membership = node -> new MemberSettings(List.of(address), Fleet.settings(3, "", 1));
        }

        List<SimNode> back = file.keySet().stream()
                .map(name -> fleet.machines.start(name, name, file))
                .toList();
        cluster.runFor(20_000);

        assertThat(back).allMatch(SimMachines::isBlank);
        if (findOnlyTheFoundersNamesake) {
            assertThat(back.get(0).replicaStatus().orElseThrow().health().detail())
                    .containsAnyOf("another node named n1", "already a member");
        }
        assertThat(fleet.isWhole(3)).isTrue();
    }

    @Test
    void aFileWithoutMembersFormsNoCluster() {
        start("raft", 1);
        fleet.machines.lose(cluster.node("n1"));

        List<SimNode> alone = Stream.of("a", "b", "c").map(fleet::start).toList();
        cluster.runFor(20_000);

        assertThat(alone).allMatch(SimMachines::isBlank);
        Health health = alone.get(0).replicaStatus().orElseThrow().health();
        assertThat(health.detail()).contains("looks for a member at [any-node:7400]");
    }
}
