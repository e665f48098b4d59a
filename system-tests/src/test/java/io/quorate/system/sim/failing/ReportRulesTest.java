package io.quorate.system.sim.failing;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.api.Client;
import io.quorate.api.Consistency;
import io.quorate.api.Outcome;
import io.quorate.api.ReplicaStatus.Health.State;
import io.quorate.api.Report;
import io.quorate.api.StateMachine;
import io.quorate.internal.catchup.TransferSettings;
import io.quorate.internal.state.SnapshotPolicy;
import io.quorate.system.sim.Hang;
import io.quorate.system.sim.failing.Shop.Lines;
import io.quorate.system.sim.failing.Shop.Put;
import io.quorate.system.sim.failing.Shop.Release;
import io.quorate.testkit.sim.SimClient;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One scenario for each rule of reports, on a store whose commands fail alone. */
@Tag("slow")
class ReportRulesTest {
    private static final AtomicInteger ASKED = new AtomicInteger();
    private static final StateMachine<Shop> MACHINE =
            Shop.plain(Release.FIXED, true).failingAlone().query(5, Lines.class).query(6, Broken.class);

    private ShopCluster cluster;
    private SimCluster sim;
    private String leader;
    private String follower;

    record Broken() implements Report<Shop, Integer> {
        @Override
        public Integer ask(Shop shop) {
            ASKED.incrementAndGet();
            throw new StackOverflowError("in a report");
        }
    }

    @BeforeEach
    void start() {
        start(SnapshotPolicy.DEFAULT);
    }

    private void start(SnapshotPolicy policy) {
        ASKED.set(0);
        SimSetup setup = SimSetup.of(Quorate.with().protocol("raft"), 1)
                .withDeadline(500)
                .withSnapshots(policy, TransferSettings.DEFAULT);
        cluster = new ShopCluster(setup, MACHINE);
        sim = cluster.sim;
        cluster.untilAllServe();
        leader = cluster.leader();
        follower = sim.others(leader).get(0);
        put("first");
        sim.runFor(2_100); // The leader now tries undecided entries.
    }

    private void put(String name) {
        cluster.result(cluster.replica(leader).propose(new Put(name)));
    }

    private CompletableFuture<Outcome<List<String>>> report(String node) {
        return cluster.replica(node).query(new Lines());
    }

    private Client<Shop> remote() {
        Client<Shop> client = new SimClient<>(sim, MACHINE, List.of(leader)).client();
        cluster.result(client.query(new Lines()));
        return client;
    }

    private void slowReports(String node, long millis) {
        Hang.reports(sim.node(node), millis * 1_000);
    }

    @Test
    void underSteadyCommandsAndRewindsEachReportIsLinearizableAndHasTheStateOfItsIndex() {
        Client<Shop> remote = remote();
        Map<Long, String> applied = new TreeMap<>();
        List<Outcome.Decided<List<String>>> answers = new ArrayList<>();
        for (int i = 0; i < 1_500; i++) {
            String name = (i % 40 == 7 ? "bad" : "put") + i;
            var unused = cluster.replica(leader).propose(new Put(name)).thenAccept(outcome -> {
                applied.put(((Outcome.Decided<Integer>) outcome).index(), name);
            });
            if (i % 100 == 50) {
                List<String> before = List.copyOf(applied.values());
                Client<Shop> client = List.of(cluster.replica(leader), cluster.replica(follower), remote)
                        .get(i / 100 % 3);
                var alsoUnused = client.query(new Lines()).thenAccept(outcome -> {
                    if (outcome instanceof Outcome.Decided<List<String>> answer
                            && answer.result().containsAll(before)) {
                        answers.add(answer);
                    }
                });
            }
            sim.runFor(1);
        }
        assertThat(answers).as("the reports that did not wait for a pause").hasSizeGreaterThanOrEqualTo(10);
        sim.runFor(3_000);
        assertThat(answers).hasSize(15);
        for (Outcome.Decided<List<String>> answer : answers) {
            Stream<String> upToIndex = new TreeMap<>(applied).headMap(answer.index(), true).values().stream();
            assertThat(answer.result())
                    .isEqualTo(Stream.concat(Stream.of("created", "first"), upToIndex)
                            .toList());
        }
    }

    @Test
    void aReportGetsAnEarlyCommit() {
        slowReports(leader, 2_000);
        put("second");
        var report = report(leader);
        sim.runFor(150);
        put("third");
        assertThat(cluster.result(report)).containsExactly("created", "first", "second");
    }

    @Test
    void aLongReportOutlastsTheDeadlineAndARewindAndIsNamedInTheHealth() {
        slowReports(leader, 62_000);
        var report = report(leader);
        sim.runFor(200);
        cluster.done(cluster.replica(leader).propose(new Put("bad")));
        put("second");
        assertThat(cluster.health(leader).detail()).doesNotContain("report");
        sim.runFor(61_000);
        assertThat(cluster.health(leader).state()).isEqualTo(State.SERVING);
        assertThat(cluster.health(leader).detail()).contains(Lines.class.getName(), "more than a minute");
        assertThat(cluster.result(report)).containsExactly("created", "first");
        assertThat(cluster.leader()).isEqualTo(leader);
    }

    @Test
    void aFifthReportWaitsUntilItsDeadline() {
        slowReports(leader, 7_000);
        var four = Stream.generate(() -> report(leader)).limit(4).toList();
        var fifth = report(leader);
        assertThat(cluster.done(fifth).join().toString()).contains("did not start", Lines.class.getName());
        var sixth = report(leader);
        Stream.concat(four.stream(), Stream.of(sixth))
                .forEach(one -> assertThat(cluster.result(one)).containsExactly("created", "first"));
    }

    @Test
    void aReportDoesNotSeeATrialThatIsUndone() {
        sim.isolate(leader);
        var lost = cluster.replica(leader).propose(new Put("lost"));
        sim.runFor(50);
        assertThat(cluster.result(cluster.replica(leader).query(new Lines(), 0)))
                .containsExactly("created", "first");
        assertThat(lost).isNotDone();
    }

    @Test
    void aReportThatThrowsFailsAlone() {
        assertThat(cluster.done(cluster.replica(leader).query(new Broken()))).isCompletedExceptionally();
        assertThat(cluster.done(remote().query(new Broken()))).isCompletedExceptionally();
        put("second");
        assertThat(cluster.result(cluster.replica(leader).read(Shop::view, Consistency.LOCAL)))
                .endsWith("second");
    }

    @Test
    void aReportThatItsCallerHasCancelledLeftOrGivenUpIsStopped() {
        Client<Shop> remote = remote();
        Client<Shop> leaving = remote();
        slowReports(leader, 1_000);
        var cancelled = List.of(cluster.replica(leader).query(new Broken()), remote.query(new Broken()));
        var unused = leaving.query(new Broken());
        sim.runFor(300);
        cancelled.forEach(future -> future.cancel(false));
        leaving.close();
        sim.runFor(3_000);
        assertThat(ASKED).hasValue(0);

        slowReports(leader, 6_000);
        assertThat(cluster.done(remote.query(new Broken())).join().toString()).contains("Clients.deadline");
        sim.runFor(3_000);
        assertThat(ASKED).hasValue(0);
        assertThat(cluster.result(remote.query(new Lines()))).containsExactly("created", "first");
    }

    @Test
    void aSnapshotThatReplacesTheDatabaseDropsItsReports() {
        start(new SnapshotPolicy(5, 1 << 20, 1, 0, 1 << 30, 8, 1 << 30));
        slowReports(follower, 60_000);
        var report = report(follower);
        sim.runFor(200);
        sim.isolate(follower);
        for (int i = 0; i < 100; i++) {
            put("put" + i);
            sim.runFor(10);
        }
        assertThat(report).isNotDone();
        sim.heal();
        assertThat(cluster.done(report).join().toString()).contains("replaced");
        cluster.untilServing(follower);
    }
}
