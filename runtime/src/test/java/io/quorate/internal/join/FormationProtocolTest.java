package io.quorate.internal.join;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Configuration;
import io.quorate.api.NodeId;
import io.quorate.api.Quorums;
import io.quorate.internal.data.InitialCluster;
import io.quorate.internal.wire.RuntimeMessage;
import io.quorate.spi.Hello;
import io.quorate.spi.support.Ticks;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FormationProtocolTest {
    private final List<String> told = new ArrayList<>();

    private static InitialCluster plan(String protocol, String... nodes) {
        TreeMap<NodeId, String> members = new TreeMap<>();
        for (String node : nodes) {
            members.put(NodeId.of(node), node + ":1");
        }
        return new InitialCluster("orders", protocol, members, Quorums.majority(nodes.length));
    }

    private static UUID incarnation(String node) {
        return new UUID(1, node.hashCode());
    }

    private FormationProtocol forming(String node, InitialCluster plan) {
        return new FormationProtocol(
                NodeId.of(node), incarnation(node), plan, List.of(), (to, message) -> told.add(to + " " + message));
    }

    private static Hello hello(String from) {
        return new Hello(
                "orders", NodeId.of(from), incarnation(from), new Hello.Start(1, 1, 1), from + ":1", List.of());
    }

    private static void blank(FormationProtocol forming, String from, InitialCluster plan) {
        forming.blank(hello(from), new RuntimeMessage.Blank(incarnation(from), plan.fingerprint()));
    }

    /** Returns a node that has listened long enough to form a cluster. */
    private FormationProtocol founder(InitialCluster plan) {
        FormationProtocol founder = forming("n1", plan);
        for (int i = 0; i < FormationProtocol.LISTENING_TICKS; i++) {
            founder.tick();
        }
        return founder;
    }

    @Test
    void aFounderWaitsUntilSlowProbesOfJoinHaveEnded() {
        FormationProtocol n1 = new FormationProtocol(
                NodeId.of("n1"), incarnation("n1"), plan("raft", "n1"), List.of("slow:1"), (to, message) -> {});
        for (int probe = 0; probe < FormationProtocol.MIN_PROBES; probe++) {
            for (int i = 0; i < FormationProtocol.SEARCHING_TICKS; i++) {
                n1.tick();
            }
            assertThat(n1.formed()).isEmpty();
            n1.probed("slow:1");
        }

        n1.tick();

        assertThat(n1.formed()).isPresent();
    }

    @Test
    void noClusterFormsWhileANodeRefusesTheFormOfItsAddress() {
        FormationProtocol n1 = new FormationProtocol(
                NodeId.of("n1"), incarnation("n1"), plan("raft", "n1"), List.of("shared:1"), (to, message) -> {});
        for (int i = 0; i < 2 * FormationProtocol.SEARCHING_TICKS; i++) {
            n1.probed("shared:1");
            n1.refused("shared:1", "add the number");
            n1.tick();
        }
        assertThat(n1.formed()).isEmpty();
        assertThat(n1.waitsFor()).contains("add the number");

        for (int i = 0; i < FormationProtocol.MIN_PROBES; i++) {
            n1.probed("shared:1");
        }
        n1.tick();
        assertThat(n1.formed()).isPresent();
    }

    @ParameterizedTest
    @CsvSource({"0, 3", "1, 3", "10, 10", "60, 60", "-1, 10", "'', 10"})
    void aNameThatNeverResolvesDelaysTheFounderBeyondTheCache(String setting, int seconds) {
        FormationProtocol n1 = new FormationProtocol(
                NodeId.of("n1"), incarnation("n1"), plan("raft", "n1"), List.of("late:1"), (to, message) -> {});
        int ticks = 0;
        for (; n1.formed().isEmpty() && ticks < Ticks.ofMillis(100_000); ticks++) {
            n1.unresolved("late:1", FailedLookups.cacheTicks(setting));
            n1.tick();
        }
        int min = Ticks.ofMillis(seconds * 1_000);
        assertThat(ticks).isBetween(min, min + FormationProtocol.MIN_PROBES + 1);
    }

    @Test
    void theFounderFirstListensForAnEarlierCluster() {
        InitialCluster plan = plan("raft", "n1", "n2");
        FormationProtocol n1 = forming("n1", plan);
        blank(n1, "n2", plan);
        for (int i = 0; i < FormationProtocol.LISTENING_TICKS; i++) {
            assertThat(n1.formed()).isEmpty();
            n1.tick();
        }
        assertThat(n1.formed()).isPresent();
    }

    /** Returns the milliseconds until n1 forms a cluster, while some nodes keep saying that they are empty; at most a minute. */
    private static int millisUntilFormed(FormationProtocol n1, InitialCluster plan, String... empty) {
        int ticks = 0;
        for (; n1.formed().isEmpty() && ticks < Ticks.ofMillis(60_000); ticks++) {
            Stream.of(empty).forEach(node -> blank(n1, node, plan));
            n1.tick();
        }
        return ticks * Ticks.MILLIS;
    }

    @ParameterizedTest
    @CsvSource({"0, 3500", "1000, 3500", "10000, 11500"})
    void aFounderWithoutADiskListensForLongerThanAMemberPauses(int redialMillis, int listeningMillis) {
        InitialCluster plan = plan("raft", "n1", "n2").forgetting(Ticks.ofMillis(redialMillis));
        assertThat(millisUntilFormed(forming("n1", plan), plan, "n2")).isEqualTo(listeningMillis);
    }

    @Test
    void aTransportOverStreamsPausesNoLongerThanAFounderAssumes() throws ReflectiveOperationException {
        Field pause = Class.forName("io.quorate.spi.stream.PeerStream").getDeclaredField("LONGEST_PAUSE_MILLIS");
        pause.setAccessible(true);
        assertThat(Ticks.ofMillis(pause.getLong(null))).isLessThanOrEqualTo(SecondCluster.GUARD_TICKS);
    }

    @ParameterizedTest
    @CsvSource({"true, 3500", "false, 60000"})
    void onlyNodesWithoutDisksForgetAClusterAndOnlyOnceAllItsMembersAreEmpty(boolean forgets, int millis) {
        InitialCluster three = plan("raft", "n1", "n2", "n3");
        Configuration earlier = three.genesis(Map.of(
                NodeId.of("n1"), new UUID(9, 1), NodeId.of("n2"), new UUID(9, 2), NodeId.of("n3"), new UUID(9, 3)));
        InitialCluster plan = forgets ? plan("raft", "n1", "n2").forgetting(0) : plan("raft", "n1", "n2");
        FormationProtocol n1 = forming("n1", plan);
        n1.genesis(earlier);
        n1.leftOut(earlier);
        assertThat(millisUntilFormed(n1, plan, "n2")).as("n3 is silent").isEqualTo(60_000);
        assertThat(n1.waitsFor().contains("while [n3] may still have data")).isEqualTo(forgets);

        assertThat(millisUntilFormed(n1, plan, "n2", "n3")).isEqualTo(millis);
    }

    @Test
    void aRemovedNodeThatIsGoneDoesNotPreventANewClusterInMemory() {
        Map<NodeId, UUID> old = Map.of(
                NodeId.of("n1"), new UUID(9, 1), NodeId.of("n2"), new UUID(9, 2), NodeId.of("n3"), new UUID(9, 3));
        Configuration first = plan("raft", "n1", "n2", "n3").genesis(old);
        InitialCluster plan = plan("raft", "n1", "n2").forgetting(0);
        FormationProtocol n1 = forming("n1", plan);
        n1.genesis(first);
        n1.leftOut(first);

        n1.leftOut(first.withVoters("n1", "n2").at(5));

        assertThat(millisUntilFormed(n1, plan, "n2")).isBetween(13_000, 14_000);
    }

    @Test
    void theAdviceForANewDirectoryFollowsTheNewestConfiguration() {
        InitialCluster plan = plan("raft", "n1", "n2", "n3");
        Configuration first = plan.genesis(Map.of(
                NodeId.of("n1"), new UUID(9, 1), NodeId.of("n2"), new UUID(9, 2), NodeId.of("n3"), new UUID(9, 3)));
        FormationProtocol n1 = forming("n1", plan);
        n1.genesis(first);
        assertThat(n1.waitsFor()).contains("already a member", "reconfigure --replace n1");
        n1.leftOut(first.withVoters("n1", "n2").at(10));
        assertThat(n1.waitsFor())
                .contains("already a member", "quorate recover")
                .doesNotContain("--replace");
        n1.leftOut(first.withVoters("n2").at(20));
        n1.leftOut(first);
        assertThat(n1.waitsFor()).startsWith("waits to become a member");
    }

    @Test
    void aSoleFirstMemberListensForThreeSeconds() {
        FormationProtocol n1 = forming("n1", plan("raft", "n1"));
        IntStream.range(1, Ticks.ofMillis(3_000)).forEach(any -> n1.tick());
        assertThat(n1.formed()).isEmpty();

        n1.tick();

        assertThat(n1.formed()).isPresent();
    }

    @Test
    void aSoleFirstMemberFormsAtOnceIfNoEarlierClusterCanExist() {
        InitialCluster file = plan("raft", "n1");
        InitialCluster simulated = new InitialCluster("orders", "raft", file.members(), file.quorums(), false);

        assertThat(forming("n1", simulated).formed()).isPresent();
    }

    @Test
    void aNodeThatHasSpokenUpMustSayThatItIsNewBeforeAClusterForms() {
        FormationProtocol n1 = forming("n1", plan("raft", "n1"));
        n1.heard(hello("n2"));
        IntStream.range(0, 2 * FormationProtocol.SEARCHING_TICKS).forEach(any -> n1.tick());
        assertThat(n1.formed()).isEmpty();
        assertThat(n1.waitsFor()).contains("forms no cluster until [n2] say if they belong to one");

        blank(n1, "n2", plan("raft", "n1"));
        n1.tick();

        assertThat(n1.formed()).isPresent();
    }

    @Test
    void theLowestFormsOnlyWhenAllAreBlank() {
        InitialCluster plan = plan("raft", "n1", "n2", "n3");
        FormationProtocol n1 = founder(plan);
        blank(n1, "n3", plan);
        assertThat(n1.formed()).isEmpty();
        assertThat(n1.waitsFor()).contains("waits for [n2]");
        blank(n1, "n2", plan);
        Configuration genesis = n1.formed().orElseThrow();
        assertThat(genesis.voterIds()).hasSize(3);
        assertThat(genesis.member(NodeId.of("n2")).orElseThrow().incarnation()).isEqualTo(incarnation("n2"));
    }

    @Test
    void theOthersWaitToBeTold() {
        InitialCluster plan = plan("raft", "n1", "n2");
        FormationProtocol n2 = forming("n2", plan);
        blank(n2, "n1", plan);
        assertThat(n2.formed()).isEmpty();
        assertThat(n2.waitsFor()).contains("waits for n1 to form");
        n2.genesis(plan.genesis(Map.of(NodeId.of("n1"), incarnation("n1"), NodeId.of("n2"), incarnation("n2"))));
        assertThat(n2.formed()).isPresent();
    }

    @Test
    void anOperatorSeesWhichFirstMembersAreMissing() {
        InitialCluster plan = plan("raft", "n1", "n2", "n3");
        FormationProtocol n1 = forming("n1", plan);
        n1.heard(hello("n3"));
        assertThat(n1.firstMembers()).isEqualTo(plan.members());
        assertThat(n1.firstMembers().keySet())
                .filteredOn(n1::hasHeard)
                .containsExactly(NodeId.of("n1"), NodeId.of("n3"));
        n1.genesis(plan("raft", "n3").genesis(Map.of(NodeId.of("n3"), incarnation("n3"))));
        assertThat(n1.firstMembers()).isEqualTo(Map.of(NodeId.of("n3"), "n3:1"));
    }

    @Test
    void aDirectoryThatWasLostIsBarred() {
        InitialCluster plan = plan("raft", "n1", "n2");
        FormationProtocol wiped = forming("n1", plan);
        wiped.genesis(plan.genesis(Map.of(NodeId.of("n1"), new UUID(9, 9), NodeId.of("n2"), incarnation("n2"))));
        assertThat(wiped.formed()).isEmpty();
        assertThat(wiped.waitsFor())
                .contains("n1 is already a member with its earlier directory", "no older copy", "quorate recover")
                .doesNotContain("--replace");
    }

    /** All first members have new directories, but one of them knows that the cluster still exists elsewhere. */
    @Test
    void noSecondClusterIsFormed() {
        InitialCluster plan = plan("raft", "n1", "n2");
        Configuration earlier = plan.genesis(Map.of(NodeId.of("n1"), new UUID(9, 9), NodeId.of("n2"), new UUID(9, 8)));
        FormationProtocol n2 = forming("n2", plan);
        n2.genesis(earlier);
        n2.tick();
        assertThat(told).hasSize(2);
        assertThat(told.get(0)).startsWith("n1 Genesis");
        FormationProtocol n1 = founder(plan);
        n1.genesis(earlier);
        blank(n1, "n2", plan);
        assertThat(n1.formed()).isEmpty();
    }

    @Test
    void filesThatDisagreeFormNothingAndSaySo() {
        FormationProtocol n1 = founder(plan("raft", "n1", "n2"));
        blank(n1, "n2", plan("omnipaxos", "n1", "n2"));
        assertThat(n1.formed()).isEmpty();
        assertThat(n1.waitsFor()).contains("the settings of [n2] differ from those of n1");
        blank(n1, "n2", plan("raft", "n1", "n2"));
        assertThat(n1.formed()).isPresent();
    }

    @Test
    void aLongWaitNamesOtherCauses() {
        FormationProtocol n1 = forming("n1", plan("raft", "n1", "n2"));
        assertThat(n1.waitsFor()).endsWith("forms the cluster");
        for (int i = 0; i < Ticks.ofMillis(10_000); i++) {
            n1.tick();
        }
        assertThat(n1.waitsFor()).contains("the same cluster and addresses", "no other n1 runs");
    }

    @Test
    void aNodeOutsideTheFirstMembersDoesNotPromiseToFormTheCluster() {
        FormationProtocol n4 = forming("n4", plan("raft", "n1", "n2"));
        assertThat(n4.waitsFor())
                .isEqualTo("waits for [n1, n2] to answer. This node is no first member, so it must then be added");
    }

    @Test
    void strangersDoNotCount() {
        InitialCluster plan = plan("raft", "n1", "n2");
        FormationProtocol n1 = founder(plan);
        blank(n1, "n9", plan);
        assertThat(n1.formed()).isEmpty();
        n1.genesis(plan("raft", "n2", "n3")
                .genesis(Map.of(NodeId.of("n2"), incarnation("n2"), NodeId.of("n3"), incarnation("n3"))));
        assertThat(n1.waitsFor()).contains("waits to become a member").contains("n2, n3");
        assertThat(n1.waitsFor())
                .containsPattern("quorate admin --connect n2\\S+ add-learner n1")
                .contains("reconfigure --add n1");
    }

    @Test
    void theOthersAreToldNowAndThen() {
        FormationProtocol n1 = forming("n1", plan("raft", "n1", "n2", "n3"));
        for (int i = 0; i < 11; i++) {
            n1.tick();
        }
        assertThat(told).hasSize(4);
        assertThat(told.get(0)).startsWith("n2 Blank");
    }

    @Test
    void whoeverSpeaksIsToldToo() {
        FormationProtocol joiner = forming("n5", plan("raft", "n1", "n5"));
        assertThat(joiner.heard(hello("n2"))).isTrue();
        assertThat(joiner.heard(hello("n2"))).isFalse();
        assertThat(joiner.others()).containsEntry(NodeId.of("n2"), "n2:1");
        joiner.tick();
        assertThat(told).hasSize(2).last().asString().startsWith("n2 Blank");
    }

    @Test
    void notAllTheWorldIsTold() {
        FormationProtocol joiner = forming("n5", plan("raft", "n1", "n5"));
        for (int i = 0; i < 100; i++) {
            joiner.heard(hello("x" + i));
        }
        assertThat(joiner.others()).hasSizeLessThan(20);
    }
}
