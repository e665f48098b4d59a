package io.quorate.system.sim.failing;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Outcome;
import io.quorate.api.ReplicaStatus.Health.State;
import io.quorate.system.sim.Hang;
import io.quorate.system.sim.failing.Shop.Put;
import io.quorate.system.sim.failing.Shop.Release;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

/** The leader's verdicts under load, after outages, and on a degraded leader. */
@Tag("slow")
@ParameterizedClass(name = "{0}, stored: {1}")
@CsvSource({"omnipaxos, false", "raft, true"})
class VerdictEdgesTest {
    @Parameter(0)
    String protocol;

    @Parameter(1)
    boolean isStored;

    private ShopCluster cluster;
    private SimCluster sim;
    private String leader;
    private String follower;
    private String third;

    record FillHeap() implements Command<Shop, Boolean> {
        @Override
        public Boolean apply(Shop shop, Context context) {
            throw new OutOfMemoryError("Java heap space");
        }
    }

    record Unlinked() implements Command<Shop, Boolean> {
        @Override
        public Boolean apply(Shop shop, Context context) {
            throw new ExceptionInInitializerError("Printer");
        }
    }

    @BeforeEach
    void start() {
        cluster = new ShopCluster(
                SimSetup.of(Quorate.with().protocol(protocol), 1),
                Shop.plain(Release.BUGGY, isStored)
                        .failingAlone()
                        .command(4, FillHeap.class)
                        .command(5, Unlinked.class));
        sim = cluster.sim;
        cluster.untilAllServe();
        leader = cluster.leader();
        follower = sim.others(leader).get(0);
        third = sim.others(leader).get(1);
        cluster.result(propose(follower, "first"));
        sim.runFor(2_100); // The leader now tries undecided entries.
    }

    private CompletableFuture<Outcome<Integer>> propose(String node, String name) {
        return cluster.replica(node).propose(new Put(name));
    }

    private CompletableFuture<Outcome<Long>> pay(String node) {
        return cluster.replica(node).part(Shop.TILL).propose(new Shop.Pay(1));
    }

    @Test
    void aLeaderWithASlowTrialKeepsSendingWhileCommandsArrive() {
        sim.names().forEach(node -> Hang.applier(sim.node(node), 2_000_000));
        int leaderships = sim.leaderships();
        for (int i = 0; i < 190; i++) {
            sim.at(sim.nowMillis() + 1 + 10L * i, () -> pay(leader));
        }
        long maxUnsent = 0;
        for (int i = 0; i < 190; i++) {
            sim.runFor(10);
            long sent = sim.status(follower).orElseThrow().last();
            maxUnsent = Math.max(maxUnsent, sim.status(leader).orElseThrow().last() - sent);
        }
        assertThat(maxUnsent)
                .as("new leaders: " + (sim.leaderships() - leaderships))
                .isLessThan(5);
        assertThat(sim.leaderships()).isEqualTo(leaderships);
    }

    @Test
    void aLeaderThatIsDegradedInATrialReportsNoUndecidedEntry() {
        sim.isolate(leader);
        var unused = cluster.replica(leader).propose(new FillHeap());
        cluster.until("the failure", () -> cluster.is(leader, State.DEGRADED));
        sim.runFor(3_000);
        cluster.result(propose(follower, "after"));
        sim.heal();
        sim.runFor(3_000);
        assertThat(cluster.health(follower).detail()).doesNotContain("log");
        assertThat(cluster.health(leader).state()).isEqualTo(State.DEGRADED);
    }

    /** Returns for how long the good commands of the third node are refused, while the follower has work. */
    private long refusedMillis() {
        long began = sim.nowMillis();
        while (true) {
            cluster.result(pay(follower));
            if (cluster.done(pay(third)).join() instanceof Outcome.Decided) {
                return sim.nowMillis() - began;
            }
            sim.runFor(200);
        }
    }

    @Test
    void aCallerDoesNotOweTheTimeOfAPause() {
        Hang.writer(sim.node(leader), 1_800_000);
        cluster.done(propose(third, "bug"));
        sim.runFor(1_900);
        cluster.done(propose(third, "bug"));
        assertThat(refusedMillis()).isLessThan(200);
    }

    @Test
    void aCallerThatHasFailedAloneIsForgivenSoon() {
        for (long end = sim.nowMillis() + 6_000; sim.nowMillis() < end; ) {
            IntStream.range(0, 99).forEach(i -> propose(third, "bug"));
            cluster.done(propose(third, "bug"));
        }
        sim.runFor(3_000);
        assertThat(refusedMillis()).isLessThan(200);
    }

    @Test
    void aClassThatAllVotersLackStallsNobodyForLong() {
        long began = sim.nowMillis();
        var unused = cluster.replica(third).propose(new Unlinked());
        sim.runFor(20);
        cluster.result(pay(follower));
        assertThat(sim.nowMillis() - began).isLessThan(1_000);
    }

    @Test
    void aSlowDiskOfTheLeaderDelaysNoCommand() {
        Hang.writer(sim.node(leader), 1_500_000);
        long began = sim.nowMillis();
        IntStream.range(0, 3).forEach(i -> cluster.result(pay(follower)));
        assertThat(sim.nowMillis() - began).isLessThan(500);
    }

    @Test
    void aRemovedNodeGetsTheResultsOfItsEarlierCommands() {
        Hang.applier(sim.node(leader), 200_000);
        CompletableFuture<Outcome<Long>> earlier = pay(third);
        sim.runFor(30);
        var unused = cluster.replica(leader)
                .reconfigure(sim.status(leader).orElseThrow().configuration().withVoters(leader, follower));
        assertThat(cluster.done(earlier).join()).isInstanceOf(Outcome.Decided.class);
    }

    @Test
    void aNodeThatIsRemovedUnderLoadLosesNoResultOfAnAppliedCommand() {
        List<CompletableFuture<Outcome<Long>>> sent = new ArrayList<>();
        for (int i = 0; i < 400; i++) {
            sim.at(sim.nowMillis() + 1 + i, () -> sent.add(pay(third)));
        }
        sim.runFor(100);
        var unused = cluster.replica(leader)
                .reconfigure(sim.status(leader).orElseThrow().configuration().withVoters(leader, follower));
        sim.runFor(400);
        long answered = sent.stream()
                .filter(one -> cluster.done(one).join() instanceof Outcome.Decided)
                .count();
        assertThat(answered).isEqualTo(cluster.result(pay(leader)) - 1);
    }
}
