package io.quorate.system.sim.failing;

import static io.quorate.testkit.sim.SimInternals.node;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.Quorate;
import io.quorate.api.Change;
import io.quorate.api.CommandFailedException;
import io.quorate.api.Configuration;
import io.quorate.api.Consistency;
import io.quorate.api.EntryKind;
import io.quorate.api.NodeId;
import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaStatus.Health.State;
import io.quorate.api.StateMachine;
import io.quorate.internal.admin.AdminRequest;
import io.quorate.internal.data.SystemEntry;
import io.quorate.internal.data.SystemEntry.Verdict;
import io.quorate.spi.EntryBlock;
import io.quorate.spi.support.BuiltInPolicy.Voters;
import io.quorate.system.sim.failing.Shop.Put;
import io.quorate.system.sim.failing.Shop.Release;
import io.quorate.testkit.internal.oracle.ObservedDisk;
import io.quorate.testkit.sim.SimSetup;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

/** Commands that throw while members name their release 0.3.0, and during the upgrade that ends with the marker. */
@ParameterizedClass(name = "{0}, stored: {1}")
@CsvSource({"omnipaxos, false", "omnipaxos, true", "raft, false", "raft, true"})
@Tag("slow")
class BeforeMarkerTest {
    @Parameter(0)
    String protocol;

    @Parameter(1)
    boolean isStored;

    private ShopCluster cluster;
    private String leader;
    private String follower;
    private String third;

    @BeforeEach
    void start() {
        start(machine(Release.BUGGY));
    }

    private void start(StateMachine<Shop> machine) {
        start(machine, UnaryOperator.identity());
    }

    private void start(StateMachine<Shop> machine, UnaryOperator<SimSetup> change) {
        SimSetup setup = change.apply(SimSetup.of(Quorate.with().protocol(protocol), 1));
        cluster = new ShopCluster(setup, machine, node -> node.around(ThirdRelease::new));
        cluster.untilAllServe();
        leader = cluster.leader();
        follower = cluster.sim.others(leader).get(0);
        third = cluster.sim.others(leader).get(1);
        put(follower, "first");
    }

    private StateMachine<Shop> machine(Release release) {
        return Shop.plain(release, isStored).failingAlone();
    }

    private CompletableFuture<Outcome<Integer>> propose(String node, String name) {
        return cluster.replica(node).propose(new Put(name));
    }

    private void put(String node, String name) {
        cluster.result(propose(node, name));
    }

    private CommandFailedException failure(CompletableFuture<?> future) {
        Throwable thrown =
                cluster.done(future).handle((result, failure) -> failure).join();
        assertThat(thrown).isInstanceOf(CommandFailedException.class);
        return (CommandFailedException) thrown;
    }

    private void assertViews(List<String> nodes, String... lines) {
        nodes.forEach(node -> assertThat(cluster.view(node)).as(node).containsExactly(lines));
    }

    @Test
    void aSuccessWinsEvenAgainstTheMajorityAndTheOrigin() {
        cluster.upgrade(third, machine(Release.FIXED));
        cluster.untilAllServe();
        cluster.sim.runFor(600); // The leader hears of the new process.
        CompletableFuture<Outcome<Integer>> outcome = cluster.done(propose(follower, "bug"));
        assertThat(outcome.join()).isInstanceOf(Outcome.Unknown.class);
        cluster.until("the failures", () -> cluster.is(leader, State.DEGRADED) && cluster.is(follower, State.DEGRADED));
        cluster.untilServing(third);
        assertViews(List.of(third), "created", "first", "bug");
    }

    @Test
    void aReadBehindACommandThatThrowsSeesNothingOfIt() {
        cluster.sim.runFor(50);
        node(cluster.sim, third).hangApplier(200_000);
        var unused = propose(third, "bug");
        cluster.sim.runFor(100);
        assertThat(cluster.result(cluster.replica(third).read(Shop::view, Consistency.LOCAL)))
                .containsExactly("created", "first");
    }

    /** Lets a command of the third node be decided, before that node has tried it. */
    private void decideUntried(String name) {
        node(cluster.sim, third).hangApplier(60_000_000);
        var unused = propose(third, name);
        cluster.sim.runFor(100);
    }

    @Test
    void anOriginThatClosesDelaysNoVerdict() {
        decideUntried("bug");
        node(cluster.sim, third).close();
        put(follower, "after");
        assertViews(List.of(leader, follower), "created", "first", "after");
    }

    @Test
    void theAdviceWarnsOfAnOriginThatMayOnlyBeCutOff() {
        decideUntried("bug");
        cluster.sim.isolate(third);
        cluster.sim.runFor(10_000);
        assertThat(cluster.health(leader).detail()).contains(third + " may only be cut off");
        cluster.sim.heal();
        cluster.sim.runFor(5_000);
        assertThat(cluster.health(leader).detail()).doesNotContain("cut off", "skip");
    }

    /** The members answer a node that has missed a change on its own connections, so it hears them, and gets no entries. */
    private void moveAfterAMissedChange() {
        node(cluster.sim, third).close();
        cluster.sim.runFor(500);
        Replica<Shop> asked = cluster.replica(leader);
        cluster.done(
                asked.reconfigure(asked.status().configuration().orElseThrow().withMetadata(Map.of("a", "b")))
                        .result()
                        .toCompletableFuture());
        cluster.sim.directories().move(third, "elsewhere");
    }

    @Test
    void aMovedNodeThatNobodyDialsAsksForItsAddressAndDelaysNoVerdict() {
        moveAfterAMissedChange();
        cluster.sim.runFor(10_000);
        assertThat(cluster.health(third).detail()).endsWith("update-address " + third + " elsewhere:7400");

        var unused = propose(third, "bug");
        cluster.sim.runFor(100);
        put(follower, "after");
        assertViews(List.of(leader, follower), "created", "first", "after");
    }

    @Test
    void aMovedOriginThatDelaysAVerdictIsNamedAndItsAddressEndsTheWait() {
        assumeTrue(protocol.equals("omnipaxos"), "a node of Raft forwards nothing until its leader has reached it");
        moveAfterAMissedChange();
        cluster.until("a leader", () -> cluster.replica(third).status().leader().isPresent());
        var unused = propose(third, "bug");
        cluster.until("the wait", () -> cluster.is(leader, State.STATE_MACHINE_BUSY));
        cluster.sim.runFor(5_000);

        assertThat(cluster.health(leader).detail()).endsWith("have not tried it: [" + third + "]");
        var unusedChange = cluster.replica(leader).updateAddress(NodeId.of(third), "elsewhere:7400");
        cluster.untilAllServe();
        assertViews(cluster.sim.names(), "created", "first");
    }

    @Test
    void anOriginThatHasCrashedNeedsAnOperator() throws IOException {
        decideUntried("bug");
        cluster.sim.crash(third);
        cluster.sim.restart(third);
        cluster.sim.runFor(10_000);
        assertThat(cluster.is(follower, State.STATE_MACHINE_BUSY)).isTrue();
        String advice = cluster.health(follower).detail();
        assertThat(advice)
                .contains("a process of " + third, "cannot handle bug")
                .doesNotContain("cut off");
        long index = Long.parseLong(advice.substring(advice.lastIndexOf(" skip ") + " skip ".length()));
        assertThatThrownBy(() -> cluster.admin(follower).skip(index + 1)).hasMessageContaining("but on index " + index);
        assertThat(cluster.admin(follower).planSkip(index).steps().toString()).contains("Put[name=bug]", third);
        cluster.admin(follower).skip(index);
        cluster.untilAllServe();
        assertViews(cluster.sim.names(), "created", "first");
    }

    @Test
    void aLaterOriginThatHasCrashedMayHaveAcknowledgedWhatFollows() {
        node(cluster.sim, third).hangApplier(60_000_000);
        CompletableFuture<Outcome<Integer>> wrong = propose(follower, "bug");
        cluster.sim.runFor(100);
        decideUntried("later");
        cluster.sim.crash(third);
        cluster.until("the advice", () -> cluster.health(leader).detail().contains(" skip "));
        assertThat(wrong).isNotCompletedExceptionally();
    }

    @Test
    void aSkipNeverWaivesAnOriginThatRuns() throws IOException {
        cluster.upgrade(follower, machine(Release.FIXED));
        cluster.untilAllServe();
        node(cluster.sim, follower).hangApplier(8_000_000);
        decideUntried("bug");
        CompletableFuture<Outcome<Integer>> later = propose(follower, "later");
        cluster.sim.runFor(100);
        cluster.sim.crash(third);
        cluster.sim.restart(third);
        cluster.until("the advice", () -> cluster.health(leader).detail().contains(" skip "));
        long index = Long.parseLong(cluster.health(leader).detail().replaceAll(".* skip ", ""));
        assertThat(cluster.admin(leader).planSkip(index).steps().get(1))
                .contains(third)
                .doesNotContain(follower);
        assertThatThrownBy(() -> cluster.admin(leader).skip(index)).hasMessageContaining("the state machine failed");
        assertThat(later).isDone();
        cluster.untilServing(follower);
        assertViews(List.of(follower), "created", "first", "bug", "later");
    }

    @Test
    void anAcknowledgedCommandIsNeverSkippedForANewBug() {
        start(machine(Release.FIXED));
        cluster.sim.runFor(1_200); // A store commits, so that the next command stays in its open transaction.
        put(follower, "bug");
        cluster.sim.names().forEach(cluster.sim::crash);
        cluster.sim.names().forEach(node -> cluster.sim.restart(node, machine(Release.BUGGY)));
        cluster.sim.runFor(15_000);
        cluster.sim
                .names()
                .forEach(node ->
                        assertThat(cluster.is(node, State.STATE_MACHINE_BUSY)).isTrue());
        cluster.sim.names().forEach(cluster.sim::crash);
        cluster.sim.names().forEach(node -> cluster.sim.restart(node, machine(Release.FIXED)));
        cluster.untilAllServe();
        assertViews(cluster.sim.names(), "created", "first", "bug");
    }

    @Test
    void aCorrectedNodeThatIsCutOffAtTheWrongMomentStopsAtTheVerdict(@TempDir Path directory) throws IOException {
        cluster.upgrade(third, machine(Release.FIXED));
        cluster.untilAllServe();
        node(cluster.sim, third).hangApplier(300_000);
        CompletableFuture<Outcome<Integer>> wrong = propose(follower, "bug");
        cluster.sim.runFor(100);
        cluster.sim.isolate(third);
        failure(wrong);
        cluster.sim.heal();
        cluster.until("the contradiction", () -> cluster.is(third, State.DEGRADED));
        assertThat(cluster.health(third).detail()).contains("has failed on the others");
        Path backup = directory.resolve("backup");
        cluster.admin(third).backup(new AdminRequest.Backup(true), backup, false, (done, all) -> {});
        assertThat(backup).content(StandardCharsets.ISO_8859_1).contains("first");
    }

    // A correction. QUIRKY is the earlier release: "odd" throws only there, and "bug" throws in both.

    private void correctTheThirdNode() {
        start(machine(Release.QUIRKY));
        cluster.upgrade(third, machine(Release.BUGGY));
        cluster.untilAllServe();
        cluster.sim.runFor(1_000);
    }

    private void step(CompletableFuture<?> until) {
        for (int left = 10_000; left > 0 && !until.isDone(); left--) {
            cluster.sim.runFor(1);
        }
    }

    @Test
    void aCorrectedNodeThatHasAppliedAFailedCommandGivesNoVerdictAsTheLeader() {
        correctTheThirdNode();
        CompletableFuture<Outcome<Integer>> first = propose(leader, "odd");
        var unused = propose(follower, "bug");
        cluster.sim.cutOneWay(third, leader);
        cluster.sim.runFor(100);
        // Whoever wins the election, the second command gets no verdict until its origin has tried it.
        node(cluster.sim, follower).hangApplier(4_000_000);
        step(first);
        failure(first);
        cluster.sim.heal();
        cluster.sim.crash(leader);
        cluster.sim.runFor(2_500);
        assertThat(verdicts(third)).extracting(Verdict::ordinal).containsExactly(1L);
        assertThat(cluster.health(third).detail()).contains("has failed on the others");

        var unusedTransfer = cluster.replica(follower).transferLeadership(NodeId.of(third));
        cluster.sim.runFor(5_000);
        assertThat(verdicts(follower))
                .extracting(Verdict::ordinal)
                .doesNotHaveDuplicates()
                .doesNotContain(0L);
        assertViews(List.of(follower), "created", "first");
    }

    @Test
    void aCorrectedNodeWithASlowDiskGivesNoResultThatBuildsOnAFailedCommand() {
        correctTheThirdNode();
        cluster.sim.cutOneWay(third, leader);
        node(cluster.sim, leader).hangApplier(50_000);
        CompletableFuture<Outcome<Integer>> first = propose(follower, "odd");
        cluster.sim.runFor(30);
        node(cluster.sim, third).hangWriter(2_500_000);
        failure(first);
        cluster.sim.heal();
        assertThat(cluster.done(propose(third, "later")).join()).isNotInstanceOf(Outcome.Decided.class);
        cluster.until("the contradiction", () -> cluster.is(third, State.DEGRADED));
    }

    @Test
    void aVerdictThatIsNeverDecidedDegradesNobody() {
        assumeTrue(
                protocol.equals("raft"), "the scenario needs a leader that sends to a follower which it does not hear");
        start(machine(Release.QUIRKY), setup -> setup.withNodes(5));
        cluster.upgrade(third, machine(Release.BUGGY));
        cluster.untilAllServe();
        cluster.sim.runFor(1_000);
        node(cluster.sim, leader).hangApplier(1_500_000);
        cluster.sim.cutOneWay(third, leader);
        var unused = propose(follower, "odd");
        cluster.sim.runFor(1_490);
        cluster.sim.others(leader, third).forEach(node -> cluster.sim.cutOneWay(leader, node));
        cluster.sim.runFor(60);
        assertThat(verdicts(third)).anyMatch(verdict -> verdict.failure().isPresent());
        cluster.sim.crash(leader);
        cluster.sim.isolate(third);
        cluster.until("the opposite verdict", () -> cluster.is(follower, State.DEGRADED));
        cluster.sim.heal();
        cluster.untilServing(third);
        assertViews(List.of(third), "created", "first", "odd");
    }

    @Test
    void degradedVotersDoNotCountInTheMajorityThatMustThrow() {
        correctTheThirdNode();
        put(third, "odd");
        cluster.until("the failures", () -> cluster.is(leader, State.DEGRADED) && cluster.is(follower, State.DEGRADED));
        failure(propose(third, "bug"));
        for (String node : List.of(leader, follower)) {
            cluster.upgrade(node, machine(Release.BUGGY));
            failure(propose(third, "bug"));
        }
        cluster.untilAllServe();
        assertViews(cluster.sim.names(), "created", "first", "odd");
    }

    @Test
    void aVoterCountsAgainAfterItsRestart() {
        cluster.upgrade(third, machine(Release.QUIRKY));
        for (String node : List.of(leader, follower)) {
            cluster.untilAllServe();
            cluster.upgrade(node, machine(Release.BUGGY));
        }
        cluster.untilAllServe();
        lead(third);
        cluster.sim.runFor(1_000);
        List.of(leader, follower).forEach(node -> node(cluster.sim, node).hangApplier(4_000_000));
        cluster.done(propose(third, "odd"));
        cluster.until("the failure", () -> cluster.is(third, State.DEGRADED));
        assertViews(List.of(leader, follower), "created", "first", "odd");
    }

    private void lead(String node) {
        var unused = cluster.replica(node).transferLeadership(NodeId.of(node));
        cluster.until(
                "the lead of " + node,
                () -> cluster.sim.leader().filter(node::equals).isPresent());
    }

    // Removal

    private void change(Configuration next) {
        assertThat(cluster.done(cluster.replica(leader)
                                .reconfigure(next)
                                .result()
                                .toCompletableFuture())
                        .join())
                .isInstanceOf(Change.Result.Done.class);
    }

    private Configuration configuration() {
        return cluster.replica(leader).status().configuration().orElseThrow();
    }

    private void removeTheThirdNodeWhileItsCommandsThrow() {
        for (int i = 0; i < 200; i++) {
            cluster.sim.at(cluster.sim.nowMillis() + i / 2, () -> propose(third, "bug"));
        }
        cluster.sim.runFor(20);
        change(configuration().withVoters(leader, follower));
    }

    @Test
    void aRemovedNodeThatStillRunsDelaysNoVerdict() {
        for (Voters how : List.of(Voters.AUTOMATIC, Voters.STOP_SIGN)) {
            start(machine(Release.BUGGY), setup -> setup.changing(how));
            removeTheThirdNodeWhileItsCommandsThrow();
            put(follower, "after");
            assertViews(List.of(leader, follower), "created", "first", "after");
        }
    }

    @Test
    void aRemovedProcessThatIsAddedAgainGivesNoResultsBeforeItsRestart() {
        Configuration all = configuration();
        removeTheThirdNodeWhileItsCommandsThrow();
        put(follower, "after");
        change(configuration().withMembers(all.voters(), List.of(), all.quorums()));
        assertThat(cluster.done(propose(third, "held")).join()).isInstanceOf(Outcome.Dropped.class);
        assertThat(cluster.health(third).detail()).contains("start it again");
        cluster.upgrade(third, machine(Release.BUGGY));
        put(third, "restarted");
        assertViews(cluster.sim.names(), "created", "first", "after", "restarted");
    }

    @Test
    void aProcessThatStartsAfterTheRemovalServesWhenItIsAdded() {
        Configuration all = configuration();
        change(all.withVoters(leader, follower));
        cluster.until("the removal", () -> cluster.is(third, State.REMOVED));
        cluster.upgrade(third, machine(Release.BUGGY));
        assertServesWhenAdded(all);
    }

    private void assertServesWhenAdded(Configuration all) {
        cluster.sim.runFor(2_000);
        change(configuration().withMembers(all.voters(), List.of(), all.quorums()));
        cluster.untilAllServe();
        put(third, "again");
        assertThat(cluster.view(leader)).endsWith("again");
    }

    @Test
    void aRemovedProcessServesAgainIfNoCommandCanFailAlone() {
        start(Shop.second(Shop.plain(Release.FIXED, isStored)));
        Configuration all = configuration();
        change(all.withVoters(leader, follower));
        cluster.until("the removal", () -> cluster.is(third, State.REMOVED));
        assertServesWhenAdded(all);
    }

    // The marker

    /** Returns the entries of a node's log that a leader has written for itself, by their index. */
    private Map<Long, SystemEntry> ofLeaders(String node) {
        ObservedDisk disk = node(cluster.sim, node).disk();
        Map<Long, SystemEntry> found = new TreeMap<>();
        for (long index = disk.base().index() + 1; index <= disk.last(); index++) {
            EntryBlock entry = disk.entry(index);
            if (entry.kind(0) == EntryKind.COMMAND && entry.sequence(0) == SystemEntry.OF_LEADER) {
                found.put(index, SystemEntry.find(entry.payload(0)).orElseThrow());
            }
        }
        return found;
    }

    private List<Long> indexes(String node, Predicate<SystemEntry> wanted) {
        return ofLeaders(node).entrySet().stream()
                .filter(one -> wanted.test(one.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    private List<Long> markers(String node) {
        return indexes(node, SystemEntry.Marker.class::isInstance);
    }

    private List<Verdict> verdicts(String node) {
        return ofLeaders(node).values().stream()
                .filter(Verdict.class::isInstance)
                .map(Verdict.class::cast)
                .toList();
    }

    private void upgradeQuorate(String node, StateMachine<Shop> machine) {
        node(cluster.sim, node).around(UnaryOperator.identity());
        cluster.upgrade(node, machine);
    }

    private void upgradeAllButTheThirdNode(StateMachine<Shop> machine) {
        for (String node : List.of(leader, follower)) {
            upgradeQuorate(node, machine);
            cluster.untilAllServe();
        }
        lead(leader);
    }

    @Test
    void theMarkerComesOnlyWhenTheLastMemberIsUpgraded() {
        upgradeAllButTheThirdNode(machine(Release.BUGGY));
        failure(propose(third, "bug"));
        cluster.sim.runFor(2_000);
        node(cluster.sim, third).close();
        cluster.sim.runFor(5_000);
        assertThat(markers(leader)).as("while a member runs 0.3.0, or is down").isEmpty();

        node(cluster.sim, third).around(UnaryOperator.identity());
        cluster.sim.restart(third);
        cluster.until("the marker", () -> !markers(third).isEmpty());
        failure(propose(third, "bug"));
        List<Long> first = markers(leader);
        lead(follower);
        cluster.sim.runFor(2_000);
        assertThat(markers(follower)).as("under the next leader").isEqualTo(first);
    }

    @Test
    void anApplicationWithoutFailingAloneGetsTheMarkerOnlyBeforeItsNextMigration() {
        StateMachine<Shop> plain = Shop.plain(Release.FIXED, isStored);
        start(plain);
        upgradeAllButTheThirdNode(Shop.second(plain));
        upgradeQuorate(third, plain);
        cluster.sim.runFor(5_000);
        assertThat(markers(leader)).isEmpty();

        cluster.upgrade(third, Shop.second(plain));
        cluster.until("the switch", () -> cluster.replica(third).status().version() == 2);
        assertThat(markers(third))
                .isNotEmpty()
                .allMatch(marker -> marker
                        < indexes(third, SystemEntry.Switch.class::isInstance).get(0));
        assertViews(cluster.sim.names(), "created", "first", "migrated");
    }

    /** Proposes a command in each millisecond until some time after the marker. Every third one throws. */
    private Map<String, CompletableFuture<Outcome<Integer>>> proposeAcrossTheMarker() {
        Map<String, CompletableFuture<Outcome<Integer>>> all = new LinkedHashMap<>();
        for (int i = 0, left = 30; left > 0; i++) {
            assertThat(i).as("the milliseconds without a marker").isLessThan(5_000);
            String name = (i % 3 == 0 ? "bug" : "put") + i;
            all.put(name, propose(i % 2 == 0 ? leader : follower, name));
            cluster.sim.runFor(1);
            left -= markers(leader).isEmpty() ? 0 : 1;
        }
        return all;
    }

    private void assertOutcomes(Map<String, CompletableFuture<Outcome<Integer>>> all) {
        Map<Integer, String> lines = new TreeMap<>(Map.of(0, "created", 1, "first"));
        List<Long> failed = new ArrayList<>();
        all.forEach((name, outcome) -> {
            if (name.startsWith("bug")) {
                failed.add(failure(outcome).index());
            } else {
                assertThat(lines.put(cluster.result(outcome), name)).isNull();
            }
        });
        cluster.untilAllServe();
        assertViews(cluster.sim.names(), lines.values().toArray(String[]::new));
        long marker = markers(leader).get(0);
        assertThat(failed).anyMatch(index -> index > marker);
        assertThat(indexes(leader, entry -> entry instanceof Verdict verdict && verdict.index() < marker))
                .as("the places of the verdicts on commands before the marker")
                .anyMatch(index -> index > marker);
    }

    @Test
    void commandsThatThrowAroundTheMarkerFailAloneAlsoInAReplayWithTheCorrection() {
        upgradeAllButTheThirdNode(machine(Release.BUGGY));
        upgradeQuorate(third, machine(Release.BUGGY));
        Map<String, CompletableFuture<Outcome<Integer>>> all = proposeAcrossTheMarker();
        assertOutcomes(all);
        cluster.sim.names().forEach(cluster.sim::crash);
        cluster.sim.names().forEach(node -> cluster.sim.restart(node, machine(Release.FIXED)));
        assertOutcomes(all);
    }

    private Map<String, CompletableFuture<Outcome<Integer>>> lagAcrossTheMarker() {
        upgradeAllButTheThirdNode(machine(Release.BUGGY));
        upgradeQuorate(third, machine(Release.BUGGY));
        node(cluster.sim, third).hangApplier(4_000_000);
        Map<String, CompletableFuture<Outcome<Integer>>> all = proposeAcrossTheMarker();
        all.values().forEach(cluster::done);
        assertThat(cluster.replica(third).status().applied())
                .isLessThan(markers(leader).get(0));
        return all;
    }

    @Test
    void aNodeThatLagsAcrossTheMarkerSkipsTheSameCommands() {
        assertOutcomes(lagAcrossTheMarker());
    }

    @Test
    void aNodeThatReturnsWithTheCorrectionAfterTheMarkerSkipsTheSameCommands() {
        Map<String, CompletableFuture<Outcome<Integer>>> all = lagAcrossTheMarker();
        cluster.sim.crash(third);
        cluster.sim.restart(third, machine(Release.FIXED));
        assertOutcomes(all);
    }

    /** Otherwise the leader's count of failures would hide that it has applied a failed command. */
    @Test
    void aVerdictAfterTheMarkerProvesThatItsLeaderHasAppliedTheEarlierCommands() {
        start(machine(Release.QUIRKY));
        upgradeQuorate(leader, machine(Release.BUGGY));
        cluster.untilAllServe();
        upgradeQuorate(follower, machine(Release.QUIRKY));
        cluster.untilAllServe();
        lead(leader);
        cluster.sim.crash(third);
        node(cluster.sim, follower).hangApplier(12_000_000);
        var unused = propose(follower, "odd");
        cluster.sim.runFor(100);
        node(cluster.sim, third).around(UnaryOperator.identity());
        cluster.sim.restart(third);
        node(cluster.sim, third).hangApplier(12_000_000);
        cluster.until("the marker", () -> !markers(leader).isEmpty());
        unused = propose(follower, "bug");
        cluster.sim.runFor(1_500);
        assertThat(verdicts(follower)).anyMatch(verdict -> verdict.failure().isPresent());
        cluster.sim.crash(leader);
        cluster.until("the failures", () -> cluster.is(follower, State.DEGRADED) && cluster.is(third, State.DEGRADED));
        cluster.sim.restart(leader);
        cluster.untilServing(leader);
        assertViews(List.of(leader), "created", "first", "odd");
    }

    @Test
    void aNodeThatThrowsAloneBeforeTheMarkerGetsItsVerdictAfterIt() {
        upgradeAllButTheThirdNode(machine(Release.BUGGY));
        cluster.sim.crash(third);
        put(follower, "odd");
        node(cluster.sim, third).around(UnaryOperator.identity());
        cluster.sim.restart(third, machine(Release.QUIRKY));
        node(cluster.sim, third).hangApplier(2_000_000);
        cluster.until("the marker", () -> !markers(leader).isEmpty());
        failure(propose(follower, "bug"));
        cluster.until("the failure", () -> cluster.is(third, State.DEGRADED));
        cluster.upgrade(third, machine(Release.BUGGY));
        assertViews(cluster.sim.names(), "created", "first", "odd");
    }
}
