package io.quorate.system.sim.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Quorate;
import io.quorate.api.Client;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Outcome;
import io.quorate.api.Query;
import io.quorate.api.Session;
import io.quorate.api.StateMachine;
import io.quorate.coordination.Coordination;
import io.quorate.coordination.Lease;
import io.quorate.internal.lanes.Renewal;
import io.quorate.spi.support.Ticks;
import io.quorate.testkit.internal.life.UserProcess;
import io.quorate.testkit.sim.SimClient;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import io.quorate.testkit.sim.SimWorld;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A remote client sends commands and queries that exceed a frame. */
class LargeRequestsTest {
    private static final int LARGE = 1_000_000;
    private static final long MEGABIT = 125_000;

    static final class Tally {
        long count;
    }

    record Put(byte[] value) implements Command<Tally, Long> {
        @Override
        public Long apply(Tally tally, Context context) {
            return ++tally.count;
        }
    }

    record Renew(long leaseMillis) implements Command<Tally, Long>, Renewal {
        @Override
        public Long apply(Tally tally, Context context) {
            return tally.count;
        }
    }

    record Measure(byte[] value) implements Query<Tally, Optional<Integer>> {
        @Override
        public Optional<Integer> ask(Tally tally) {
            return Optional.of(value.length);
        }
    }

    record Never(byte[] value) implements Query<Tally, Optional<Integer>> {
        @Override
        public Optional<Integer> ask(Tally tally) {
            return Optional.empty();
        }
    }

    private static final StateMachine<Tally> MACHINE = StateMachine.of(Tally::new)
            .command(1, Put.class)
            .command(2, Renew.class)
            .query(3, Measure.class)
            .query(4, Never.class)
            .with(5, Coordination.MACHINE);

    private SimCluster cluster;
    private SimClient<Tally> process;
    private Client<Tally> client;

    private void start(int deadlineMillis) {
        SimWorld world = SimWorld.of(SimSetup.of(Quorate.with().protocol("raft"), 1), MACHINE);
        cluster = new SimCluster(world);
        cluster.runFor(3_000);
        process = new SimClient<>(cluster, MACHINE, List.of("n1"), Ticks.ofMillis(deadlineMillis));
        client = process.client();
        assertThat(await(client.propose(new Renew(10_000))).orThrow()).isZero();
    }

    private <T> T await(CompletableFuture<T> future) {
        assertThat(cluster.runUntil(future::isDone, 60_000)).isTrue();
        return future.join();
    }

    private CompletableFuture<Outcome<Long>> put(int bytes) {
        return client.propose(new Put(new byte[bytes]));
    }

    @ParameterizedTest
    @ValueSource(ints = {65_400, 65_405, 130_805, LARGE})
    void largeAndSmallCommandsKeepTheirOrderAndQueriesAndWatchesWork(int bytes) {
        start(5_000);
        List<CompletableFuture<Outcome<Long>>> all = IntStream.range(0, 6)
                .mapToObj(i -> put(i % 2 == 0 ? bytes : 10))
                .toList();
        CompletableFuture<Outcome<Optional<Integer>>> query = client.query(new Measure(new byte[bytes]));
        CompletableFuture<Integer> watch = client.watch(new Measure(new byte[bytes]));

        assertThat(all.stream().map(one -> await(one).orThrow())).containsExactly(1L, 2L, 3L, 4L, 5L, 6L);
        assertThat(await(query).orThrow()).contains(bytes);
        assertThat(await(watch)).isEqualTo(bytes);
    }

    @Test
    void renewalsPassAnUploadAtOneMegabitThatOutlastsTheDeadline() {
        start(5_000);
        Session<Tally> session = await(client.session());
        process.limitUpload(MEGABIT);
        var uploads = List.of(session.propose(new Put(new byte[LARGE])), session.propose(new Put(new byte[LARGE])));

        for (int renewals = 0; renewals < 4; renewals++) {
            cluster.runFor(2_000);
            long begin = cluster.nowMillis();
            assertThat(await(client.propose(new Renew(10_000))).orThrow()).isLessThan(2);
            assertThat(cluster.nowMillis() - begin).isLessThan(2_000);
        }
        assertThat(await(uploads.get(1))).hasFieldOrPropertyWithValue("result", 2L);
        assertThat(cluster.nowMillis()).as("the link stays full").isLessThan(22_000);
    }

    /** Sends a request again after each answer, and counts the answers. */
    private void repeat(Supplier<CompletableFuture<?>> request, AtomicInteger answers) {
        var unused = request.get().thenAccept(answer -> {
            if (answer instanceof Outcome.Decided || answer instanceof Session.Answer.Applied) {
                answers.incrementAndGet();
            }
            cluster.at(cluster.nowMillis() + 1, () -> repeat(request, answers));
        });
    }

    /** Fills a link of 20 Mbit/s, which carries five of these uploads a second. Returns their count. */
    private AtomicInteger keepUploading(String kind) {
        start(5_000);
        await(put(1));
        process.limitUpload(20 * MEGABIT);
        byte[] value = new byte[LARGE / 2];
        AtomicInteger uploads = new AtomicInteger();
        Supplier<CompletableFuture<?>> upload = switch (kind) {
            case "commands" -> () -> put(value.length);
            case "queries" -> () -> client.query(new Measure(value));
            default -> () -> client.session().thenCompose(session -> session.propose(new Put(value)));
        };
        IntStream.range(0, 4).forEach(thread -> repeat(upload, uploads));
        return uploads;
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"commands", "sessions", "queries"})
    void smallRequestsAreAnsweredBesideUploads(String kind) {
        AtomicInteger uploads = keepUploading(kind);
        List<CompletableFuture<? extends Outcome<?>>> small = new ArrayList<>();

        for (int i = 0; i < 200; i++) {
            small.add(kind.equals("queries") ? put(1) : client.query(new Measure(new byte[1])));
            cluster.runFor(20);
        }
        cluster.runFor(1_500);

        assertThat(small).allMatch(one -> one.getNow(null) instanceof Outcome.Decided);
        assertThat(uploads).hasValueGreaterThan(20);
    }

    @Tag("slow")
    @Test
    void aFloodOfSmallRequestsLeavesHalfOfTheLinkToUploads() {
        AtomicInteger uploads = keepUploading("commands");
        AtomicInteger small = new AtomicInteger();
        for (int i = 0; i < 20; i++) {
            Session<Tally> session = await(client.session());
            IntStream.range(0, 30).forEach(any -> repeat(() -> session.propose(new Put(new byte[10_000])), small));
        }
        uploads.set(0);

        cluster.runFor(5_000);

        assertThat(uploads).hasValueGreaterThanOrEqualTo(10);
        assertThat(small).hasValueGreaterThan(200);
    }

    @Test
    void anUploadEndsAtItsDeadlineAndFreesTheLink() {
        start(3_000);
        await(put(1));
        process.limitUpload(MEGABIT);

        assertThat(await(put(LARGE))).isNotInstanceOf(Outcome.Decided.class);

        assertThat(await(put(1)).orThrow()).isEqualTo(2);
    }

    @Test
    void aCommandAboveTheNodesLimitIsRefusedAtOnceAndItsSessionContinues() {
        start(5_000);
        Session<Tally> session = await(client.session());

        var refused = session.propose(new Put(new byte[2 * LARGE]));

        assertThat(refused.getNow(null)).asString().contains("Refused", "at most 1048576 bytes (limits.command-bytes)");
        assertThat(await(session.propose(new Put(new byte[1])))).hasFieldOrPropertyWithValue("result", 1L);
        assertThat(await(client.query(new Measure(new byte[2 * LARGE]))))
                .asString()
                .contains("Dropped", "limits.command-bytes");
    }

    @Test
    void aLateRefusalLetsTheCommandsBehindItContinue() {
        start(5_000);
        Session<Tally> session = await(client.session());
        cluster.crash("n1");
        assertThat(cluster.runUntil(() -> !client.health().state().canServe(), 5_000))
                .isTrue();

        var refused = session.propose(new Put(new byte[2 * LARGE]));
        var next = session.propose(new Put(new byte[1]));

        assertThat(refused).as("without a node, the client knows no limit").isNotDone();
        assertThat(await(refused)).asString().contains("Refused", "limits.command-bytes");
        assertThat(await(next)).hasFieldOrPropertyWithValue("result", 1L);
        assertThat(await(session.propose(2, new Put(new byte[1])))).hasFieldOrPropertyWithValue("result", 2L);
    }

    @Test
    void idleWatchesWithLargeQueriesLeaveRoomForUploads() {
        start(5_000);
        List<CompletableFuture<Integer>> watches = IntStream.range(0, 17)
                .mapToObj(i -> client.watch(new Never(new byte[LARGE])))
                .toList();
        cluster.runFor(1_000);

        assertThat(watches).filteredOn(watch -> !watch.isDone()).hasSize(8);
        assertThatThrownBy(watches.get(16)::join).hasMessageContaining("limits.pending-bytes");
        assertThat(await(put(LARGE)).orThrow()).isEqualTo(1);
    }

    @Test
    void aLeaseOfTenSecondsSurvivesAnUploadAtOneMegabit() {
        start(60_000);
        Coordination coordination = Coordination.of(UserProcess.offeredBy(client, cluster, () -> 1, () -> true));
        Lease lease = await(coordination.lock("upload").request(Duration.ofSeconds(10)));
        process.limitUpload(MEGABIT);
        List<CompletableFuture<Outcome<Long>>> uploads = List.of(put(LARGE), put(LARGE), put(LARGE));

        assertThat(await(uploads.get(2)).orThrow()).isEqualTo(3);
        assertThat(cluster.nowMillis()).isGreaterThan(24_000);
        assertThat(lease.held()).isTrue();
    }
}
