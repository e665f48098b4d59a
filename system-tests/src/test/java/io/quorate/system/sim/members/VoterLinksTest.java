package io.quorate.system.sim.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Change.Result;
import io.quorate.api.NodeId;
import io.quorate.system.sim.members.TimedCounter.Add;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A change needs one of the next voters that has links to a quorum of them, and no further link. */
@Tag("slow")
class VoterLinksTest {
    private static final String[] NEW = {"n4", "n5", "n6"};

    private ChangingCluster cluster;

    private void start(Mechanism mechanism, int voters, String... newcomers) {
        cluster = new ChangingCluster(mechanism.setup().withNodes(voters));
        Stream.of(newcomers).forEach(cluster::join);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private void assertRefusedUntilTheLinksWork() {
        Result.Refused refused = cluster.changeTo(NEW).endsAs(Result.Refused.class, 45_000);

        assertThat(refused.retry()).isTrue();
        assertThat(refused.reason()).contains("none of the next voters [n4, n5, n6] has links to a quorum", "n5:7400");
        assertThat(cluster.voters()).containsExactly("n1", "n2", "n3");
        assertThat(cluster.configuration().learners()).hasSize(3);
        cluster.write(Add.taking(0));

        cluster.sim.heal();
        cluster.changeTo(NEW).endsAs(Result.Done.class, 5_000);
    }

    @ParameterizedTest
    @EnumSource
    void newVotersThatDoNotReachEachOtherStayLearners(Mechanism mechanism) {
        start(mechanism, 3, NEW);
        cluster.sim.cut("n4", "n5");
        cluster.sim.cut("n5", "n6");
        cluster.sim.cut("n6", "n4");

        assertRefusedUntilTheLinksWork();
    }

    @ParameterizedTest
    @EnumSource
    void aLinkInOneDirectionIsNoLink(Mechanism mechanism) {
        start(mechanism, 3, NEW);
        cluster.sim.cutOneWay("n4", "n5");
        cluster.sim.cutOneWay("n5", "n6");
        cluster.sim.cutOneWay("n6", "n4");

        assertRefusedUntilTheLinksWork();
    }

    @ParameterizedTest
    @EnumSource
    void oneLinkAmongThreeNewVotersIsEnough(Mechanism mechanism) {
        start(mechanism, 3, NEW);
        cluster.sim.cut("n5", "n6");
        cluster.sim.cut("n6", "n4");

        cluster.changeTo(NEW).endsAs(Result.Done.class, 3_000);

        List.of("n1", "n2", "n3").forEach(cluster.sim::crash);
        cluster.await(
                "the linked voters serve",
                () -> cluster.status("n4").canServe() && cluster.status("n5").canServe(),
                5_000);
    }

    /** The leader leaves, too, so that the others must confirm their links. */
    @ParameterizedTest
    @EnumSource
    void aDeadVoterIsReplacedBesideABrokenLink(Mechanism mechanism) {
        start(mechanism, 5, "n6", "n7");
        cluster.watch(cluster.replica("n1").transferLeadership(NodeId.of("n1"))).endsAs(Result.Done.class, 3_000);
        cluster.sim.cut("n2", "n3");
        cluster.kill("n5");

        cluster.changeTo("n2", "n3", "n4", "n6", "n7").endsAs(Result.Done.class, 3_000);
    }

    @ParameterizedTest
    @EnumSource
    void theMembersFallSilentAfterTheChange(Mechanism mechanism) {
        start(mechanism, 3, NEW);
        List.of(NEW)
                .forEach(node -> cluster.watch(cluster.replica("n1").addLearner(NodeId.of(node), true))
                        .endsAs(Result.Done.class, 3_000));
        long before = idleFrames();

        cluster.change("n1", present -> present.withVoters(NEW).retaining(true)).endsWithoutTrouble(1_000);

        // The protocol's own frames vary by a fifth. A single member that kept telling its links would add a third.
        assertThat(idleFrames()).isLessThan(before * 5 / 4);
    }

    private long idleFrames() {
        cluster.sim.runFor(15_000);
        long begin = cluster.sim.traffic().frames();
        cluster.sim.runFor(10_000);
        return cluster.sim.traffic().frames() - begin;
    }
}
