package io.quorate.testkit.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Consistency;
import io.quorate.api.NodeId;
import io.quorate.api.Outcome;
import io.quorate.spi.Admission;
import io.quorate.spi.support.Randomness;
import io.quorate.testkit.sim.Fault;
import io.quorate.testkit.sim.Fault.Kind;
import io.quorate.testkit.sim.Ledger;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimDirectories.Image;
import io.quorate.testkit.sim.SimFailure;
import io.quorate.testkit.sim.SimSetup;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/**
 * Tests directories that are restored from images, and copies that run beside the original, on whole replicas in the
 * simulator. The oracles of the simulator fail if an acknowledged write is lost or a promise goes back.
 *
 * <p>Each seed of {@link io.quorate.testkit.Simulator} also ends with a restored or copied directory, while the other nodes
 * know a newer state. These tests are about the other cases.
 */
public abstract class DirectoryScenarios extends ClusterScenarios {
    private static final String COPY = "elsewhere";
    private static final int SLOW_COMMANDS = 60;

    private void form(long seed) {
        form(SimSetup.of(factory(), seed));
        write(5);
    }

    /** Waits until the other nodes refuse a node, and serve clients without it. */
    private void staysOut(String node) {
        until(node + " is refused", () -> cluster.directories().isRefused(node));
        cluster.others(node).forEach(this::serves);
    }

    /**
     * An older image of a running node is restored. While the other nodes are up, the restored node gives no vote,
     * does not lead and serves no reads.
     */
    @SeededTest(4)
    public void anOlderImageIsRefusedByTheOthers(long seed) {
        form(seed);
        String node = seed % 2 == 0 ? leader() : follower();
        Image image = directories().image(node);
        write(20);
        settle();
        directories().restore(node, image);
        CompletableFuture<?> read = replica(node).read(Ledger::view, Consistency.LOCAL);
        staysOut(node);
        assertThat(read).isCompletedWithValueMatching(Outcome.Dropped.class::isInstance);
    }

    /**
     * A documented limit: the only node that could notice the older image is down, and the third node never received
     * the writes. The other two form a quorum, and the simulator finds the lost writes.
     */
    @Test
    public void withoutALiveWitnessNothingIsNoticed() {
        form(9);
        settle();
        String node = follower();
        String witness = leader();
        String away = cluster.others(node, witness).get(0);
        Image image = directories().image(node);
        cluster.crash(away);
        write(20);
        cluster.crash(witness);
        directories().restore(node, image);
        cluster.restart(away);
        assertThatThrownBy(() -> serves(away)).isInstanceOf(SimFailure.class);
        form(9); // The end of each test checks its cluster, and this one has no lost writes.
    }

    /**
     * The same loss, but the witness keeps running and is cut off. When the links work again, its decided log
     * contradicts that of another node. The witness is outside the present quorum, so it halts, also when its
     * supervisor restarts it and it is elected. It names both positions and the command that shows the entries. It
     * deletes nothing, because its log may hold the only copy of acknowledged writes. From seed 9, the others are in a
     * new epoch. Before the witness enters it, it may drop what it does not know to be decided, but it adds nothing.
     */
    @SeededTest(12)
    public void replicasWhoseDecidedLogsContradictNeverBothGoOn(long seed) {
        form(seed);
        settle();
        String node = follower();
        String witness = leader();
        String away = cluster.others(node, witness).get(0);
        Image image = directories().image(node);
        cluster.crash(away);
        write(20);
        cluster.isolate(witness);
        directories().loseData();
        directories().restore(node, image);
        cluster.restart(away);
        until(
                away + " and " + node + " have a leader",
                () -> cluster.leader().filter(name -> !name.equals(witness)).isPresent());
        write(10 + 10 * (int) seed);
        if (seed > 8) {
            assertThat(cluster.epochs().handOver(now -> now)).isEqualTo(Admission.ACCEPTED);
            until("the next epoch", () -> cluster.epochs().epoch(away) == 1);
        }
        if (seed > 2) {
            cluster.crash(witness);
            cluster.restart(witness);
        }
        Map<String, Image> before = new TreeMap<>();
        cluster.names().forEach(name -> before.put(name, directories().image(name)));
        long decided = status(witness).decided();
        cluster.heal();
        until(witness + " halts", () -> directories().haltReason(witness).isPresent());
        assertThat(directories().haltReason(witness).orElseThrow())
                .containsPattern("the decided log .*contradicts that of")
                .containsPattern("different at index \\d+")
                .contains("quorate log entries DIR --from");
        Image old = before.get(witness);
        Image now = directories().image(witness);
        assertThat(seed > 8 ? old.hasEntriesOf(now, Long.MAX_VALUE) : now.hasEntriesOf(old, decided))
                .isTrue();
        cluster.runFor(20_000);
        assertThat(directories().haltReason(away)).as(away).isEmpty();
    }

    /** The witness was restarted meanwhile. It still remembers the durable index of the other node. */
    @Test
    public void aWitnessRemembersAcrossItsRestart() {
        form(5);
        String node = follower();
        Image image = directories().image(node);
        write(20);
        settle();
        cluster.names().forEach(cluster::crash);
        directories().restore(node, image);
        cluster.others(node).forEach(cluster::restart);
        staysOut(node);
    }

    /**
     * Copies of all directories start as a second environment. They connect to the nodes that the directories name.
     */
    @Test
    public void aSecondEnvironmentOfCopiesDoesNotDisturbTheFirst() {
        form(6);
        List<Image> images = cluster.names().stream().map(directories()::image).toList();
        for (int i = 0; i < images.size(); i++) {
            directories().startCopy(cluster.names().get(i), images.get(i), "staging" + i);
        }
        int leaderships = cluster.leaderships();
        write(20);
        until(
                "all copies are refused",
                () -> directories().isCopyRefused("staging0")
                        && directories().isCopyRefused("staging1")
                        && directories().isCopyRefused("staging2"));
        assertThat(cluster.leaderships()).as("leaders").isEqualTo(leaderships);
        cluster.names().forEach(this::serves);
    }

    /**
     * A directory moved to another machine while its node was down. Then the process on the old machine is refused. A
     * member that was away accepts the old process as the original, but the node continues at its new address.
     */
    @SeededTest(6)
    public void aDirectoryThatHasMovedCountsAndTheOldProcessDoesNot(long seed) {
        form(seed);
        settle();
        String node = follower();
        var away = cluster.others(node).stream().skip(seed % 3).limit(1).toList();
        cluster.crash(node);
        Image image = directories().image(node);
        away.forEach(cluster::crash);
        directories().startCopy(node, image, COPY);
        until("the moved directory takes part", () -> directories().hasTakenPart(COPY));
        directories().restore(node, image);
        away.forEach(cluster::restart);
        staysOut(node);
        cluster.runFor(5_000);
        assertThat(directories().isCopyRefused(COPY)).isFalse();
    }

    /**
     * Four nodes move to new addresses, one after the other, as the documentation says. The fifth node is down meanwhile
     * and knows only the old addresses. The others still know its address, so they must tell it the new ones.
     */
    @SeededTest(2)
    public void whoWasDownWhileAllOthersMovedFindsThem(long seed) {
        form(SimSetup.of(factory(), seed).withNodes(5));
        String away = follower();
        cluster.crash(away);
        for (String node : cluster.others(away)) {
            directories().move(node, node + "-" + COPY);
            until(node + " takes part", () -> directories().hasTakenPart(node));
            until(
                    "another node leads",
                    () -> cluster.leader()
                            .filter(leader -> !leader.equals(node))
                            .isPresent());
            done(replica(leader()).updateAddress(NodeId.of(node), node + "-" + COPY + ":7400"));
        }
        write(5);
        cluster.restart(away);
        until(away + " finds the others", cluster::converged);
        serves(away);
    }

    /**
     * A directory has moved, and its node has a quorum at the new address. Members that were down meanwhile return, cut
     * off together with the old machine, whose process starts again. They cannot decide anything, so they must not stop
     * the moved node when the links work again.
     */
    @SeededTest(8)
    public void anOldProcessWithoutAQuorumDoesNotStopTheMovedNode(long seed) {
        Randomness random = Randomness.of(seed, "old process");
        int nodes = 5 + (int) random.below(3);
        form(SimSetup.of(factory(), seed).withNodes(nodes));
        write(5);
        settle();
        String node = follower();
        cluster.crash(node);
        Image image = directories().image(node);
        for (long i = random.below(4); i > 0; i--) {
            replica(leader()).transferLeadership(NodeId.of(random.any(cluster.others(node, leader()))));
            cluster.runFor(1_000);
            write(1);
        }
        List<String> away = random.some(cluster.others(node), 1 + (int) random.below((nodes - 3) / 2));
        away.forEach(cluster::crash);
        directories().move(node, COPY);
        until("the moved directory takes part", () -> directories().hasTakenPart(node));
        done(replica(leader()).updateAddress(NodeId.of(node), COPY + ":7400"));
        write(5);
        directories().separate(node, away);
        away.forEach(cluster::restart);
        cluster.runFor(random.below(5_000));
        directories().startCopy(node, image, node);
        cluster.runFor(random.below(10_000));
        cluster.heal();
        until("the old process is refused", () -> directories().isCopyRefused(node));
        cluster.runFor(5_000);
        assertThat(directories().hasTakenPart(node))
                .as("the old process takes part")
                .isFalse();
        assertThat(cluster.directories().isRefused(node))
                .as("the moved %s is refused", node)
                .isFalse();
        until("agreement", cluster::converged);
        serves(node);
    }

    /** A removed node is down for a moment. Meanwhile, members restart and hear a copy of its directory first. */
    @SeededTest(8)
    public void aCopyOfARemovedNodeIsRefused(long seed) {
        Randomness random = Randomness.of(seed, "removed");
        form(SimSetup.of(factory(), seed).withNodes(4));
        write(5);
        String node = follower();
        List<String> others = cluster.others(node);
        done(changeVoters(leader(), others));
        restart(others);
        cluster.runFor(random.below(10_000));
        cluster.crash(node);
        directories().startCopy(node, directories().image(node), COPY);
        restart(random.some(others, 1 + (int) random.below(others.size())));
        cluster.runFor(random.below(1_500));
        cluster.restart(node);
        until("the copy is refused", () -> directories().isCopyRefused(COPY));
        cluster.runFor(5_000);
        assertThat(cluster.directories().isRefused(node))
                .as("the original is refused")
                .isFalse();
        others.forEach(this::serves);
    }

    private void restart(List<String> nodes) {
        nodes.forEach(cluster::crash);
        nodes.forEach(cluster::restart);
    }

    /** The image is older than the cluster. Its directory is empty, but the node has voted since. */
    @SeededTest(2)
    public void anImageOfANewDirectoryIsRefused(long seed) {
        cluster = new SimCluster(SimSetup.of(factory(), seed));
        Image image = directories().image("n2");
        write(5);
        settle();
        directories().startCopy("n2", image, COPY);
        until("the copy is refused", () -> directories().isCopyRefused(COPY));
        directories().restore("n2", image);
        staysOut("n2");
    }

    /** The copy of a new directory is heard first. The process at the address in the settings becomes the member. */
    @SeededTest(3)
    public void aCopyOfANewDirectoryDoesNotFormTheCluster(long seed) {
        cluster = new SimCluster(SimSetup.of(factory(), seed));
        String node = "n" + seed;
        cluster.isolate(node);
        directories().startCopy(node, directories().image(node), COPY);
        cluster.runFor(1_000);
        cluster.heal();
        refuses(COPY);
    }

    /** The copy of a waiting node is heard first. The process that was started first becomes the member. */
    @SeededTest(16)
    public void aCopyOfAWaitingNodeDoesNotBecomeAMember(long seed) {
        form(SimSetup.of(factory(), seed));
        cluster.join("n4");
        cluster.isolate("n4");
        directories().startCopy("n4", directories().image("n4"), COPY);
        until("the copy waits", () -> waitsAt("n4", COPY));
        cluster.heal();
        until("the original waits", () -> waitsAt("n4", "n4"));
        done(replica(leader()).addLearner(NodeId.of("n4"), true));
        refuses(COPY);
    }

    private boolean waitsAt(String node, String place) {
        return status(leader()).waiting().stream()
                .anyMatch(waiting ->
                        waiting.id().text().equals(node) && waiting.address().equals(place + ":7400"));
    }

    private void refuses(String copy) {
        until("the copy is refused", () -> directories().isCopyRefused(copy));
        cluster.names().forEach(this::serves);
        assertThat(directories().hasTakenPart(copy)).isFalse();
    }

    /**
     * Two of three directories are restored, one of them from before the first start of the cluster. The other one does
     * not know that its peer has voted, and admits it. The node that knows it answers late.
     */
    @SeededTest(4)
    public void twoImagesDoNotAdmitEachOther(long seed) {
        cluster = new SimCluster(SimSetup.of(factory(), seed));
        Image blank = directories().image("n2");
        until("n3 takes part", () -> directories().hasTakenPart("n3"));
        Image young = directories().image("n3");
        write(5);
        settle();
        cluster.begin(new Fault(cluster.nowMillis(), Kind.PAUSE, 1_000, List.of("n1"), 0));
        directories().restore("n3", young);
        directories().restore("n2", blank);
        until(
                "both are refused",
                () -> cluster.directories().isRefused("n2")
                        && cluster.directories().isRefused("n3"));
        assertThat(directories().hasTakenPart("n2")).isFalse();
        assertThat(directories().hasTakenPart("n3")).isFalse();
    }

    /** The restored node knows none of the current members, and starts before it hears from them. */
    @Test
    public void anImageFromBeforeAllOtherMembersWereReplacedIsRefused() {
        form(10);
        String node = leader();
        List<String> replaced = cluster.others(node);
        Image image = directories().image(node);
        join("n4", "n5");
        done(replica(node).reconfigure(current(node).withVoters(node, "n4", "n5")));
        replaced.forEach(cluster::switchOff);
        write(5);
        settle();
        cluster.others(node).forEach(cluster::crash);
        directories().restore(node, image);
        cluster.runFor(10_000);
        cluster.others(node).forEach(cluster::restart);
        staysOut(node);
        assertThat(directories().hasTakenPart(node)).isFalse();
    }

    /** All other members were replaced while the node was down. They know its address, and it does not know theirs. */
    @SeededTest(2)
    public void aMemberFindsTheClusterThoughAllOthersWereReplaced(long seed) {
        form(seed);
        String node = follower();
        List<String> replaced = cluster.others(node);
        join("n4", "n5");
        cluster.crash(node);
        done(changeVoters(leader(), List.of(node, "n4", "n5")));
        replaced.forEach(cluster::switchOff);
        cluster.restart(node);
        until(node + " has all entries", cluster::converged);
        serves(node);
    }

    /**
     * While a member is down, a node with an empty directory waits under the same name. The member can still return.
     */
    @Test
    public void aNodeThatWaitsUnderTheNameOfAMemberDoesNotCutItOff() {
        form(SimSetup.of(factory(), 11));
        cluster.join("n4");
        Image other = directories().image("n4");
        cluster.switchOff("n4");
        join("n4");
        done(replica(leader()).addLearner(NodeId.of("n4"), true));
        cluster.crash("n4");
        cluster.runFor(5_000);
        directories().startCopy("n4", other, COPY);
        cluster.runFor(1_000);
        cluster.restart("n4");
        write(5);
        until("n4 has all entries", cluster::converged);
    }

    /**
     * The log grows with the commands of clients and their time stamps, and not with time. A protocol needs at most two
     * writes for each.
     */
    @Test
    public void anIdleClusterWritesNothingAndASlowOneLittle() {
        form(SimSetup.of(factory(), 12));
        write(1);
        cluster.runFor(5_000);
        long before = written();
        cluster.runFor(60_000);
        assertThat(written()).isEqualTo(before);
        for (int i = 0; i < SLOW_COMMANDS; i++) {
            write(1);
            cluster.runFor(1_000);
        }
        assertThat((written() - before) / SLOW_COMMANDS / cluster.names().size())
                .as("bytes in the log of each node for each command")
                .isLessThan(320);
    }

    private long written() {
        return cluster.names().stream().mapToLong(directories()::writtenBytes).sum();
    }

    /**
     * The settings of n1 name only n1, because the cluster began with one node. Without its directory, n1 forms another
     * cluster of the same name. It must not bring the entries of that cluster into the first one.
     */
    @Test
    public void aNodeThatFormsAnotherClusterAloneIsStopped() {
        form(SimSetup.of(factory(), 13).withNodes(1).withLater(2));
        until("n2 and n3 wait", () -> status("n1").waiting().size() == 2);
        done(replica("n1").reconfigure(current("n1").withVoters("n1", "n2", "n3")));
        write(5);
        directories().loseData();
        cluster.isolate("n1");
        directories().delete("n1");
        serves("n1"); // The partition has outlasted the time for which it listens.
        cluster.heal();
        until("n1 halts", () -> directories().haltReason("n1").isPresent());
        assertThat(directories().haltReason("n1").orElseThrow()).contains("another cluster");
        cluster.runFor(5_000);
        assertThat(status("n2").waiting()).isEmpty();
        cluster.others("n1").forEach(this::serves);
    }

    /** Three nodes begin again with new directories. A forgotten node of the earlier cluster returns. */
    @Test
    public void aMemberOfAnEarlierClusterDoesNotDisturbTheNewOne() {
        List<String> first = beginAgainWithoutN4();
        cluster.restart("n4");
        cluster.runFor(5_000);
        first.forEach(this::serves);
    }

    /**
     * Only n3 remains of the first members, and loses its directory. Then the machines of the others are used again.
     * Their settings name the same three nodes, which all have new directories now.
     */
    @Test
    public void newDirectoriesOfAllFirstMembersFormNoSecondCluster() {
        form(SimSetup.of(factory(), 15).withLater(2));
        until("n4 and n5 wait", () -> status("n1").waiting().size() == 2);
        done(replica("n1").reconfigure(current("n1").withVoters("n3", "n4", "n5")));
        List.of("n1", "n2").forEach(cluster::crash);
        directories().delete("n3");
        until("n3 waits", () -> !status("n4").waiting().isEmpty());
        List.of("n1", "n2").forEach(directories()::delete);
        until("all wait", () -> status("n4").waiting().size() == 3);
        cluster.runFor(5_000);
        done(replica("n4").reconfigure(current("n4").withReplaced("n3")));
        List.of("n3", "n4", "n5").forEach(this::serves);
    }

    /** The remaining members do not wait long for a missing one. */
    @Test
    public void aSurvivingMajorityComesUpSoon() {
        form(8);
        List<String> names = cluster.names();
        names.forEach(cluster::crash);
        names.subList(0, 2).forEach(cluster::restart);
        assertThat(cluster.runUntil(() -> cluster.leader().isPresent(), 6_000)).isTrue();
        serves(names.get(1));
    }
}
