package io.quorate.system.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Codec;
import io.quorate.api.StateMachine;
import io.quorate.client.Clients;
import io.quorate.coordination.Coordination;
import io.quorate.coordination.Lease;
import io.quorate.coordination.QuorateLockProvider;
import io.quorate.coordination.Task;
import io.quorate.coordination.VersionedMap;
import io.quorate.internal.replica.LocalReplica;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Uses all of the module coordination from clients with real sockets. */
@Tag("slow")
@Timeout(60)
class RemoteCoordinationTest {
    /** The first renewal comes after the end of the test, so it cannot tell a client of its grant. */
    private static final Duration LONG = Duration.ofHours(1);

    private static final StateMachine<Bank> MACHINE = Bank.MACHINE.with(100, Coordination.MACHINE);
    private static final String ALLOWED = "clients.allow.anonymous = [coordination]";

    @TempDir
    private Path directory;

    private final List<AutoCloseable> opened = new ArrayList<>();
    private Members<Bank> members;

    @AfterEach
    void close() throws Exception {
        for (int i = opened.size() - 1; i >= 0; i--) {
            opened.get(i).close();
        }
    }

    private <T extends AutoCloseable> T keep(T resource) {
        opened.add(resource);
        return resource;
    }

    private void start(int nodes, String settings) {
        members = keep(new Members<>(directory, nodes, MACHINE, settings));
    }

    private Coordination worker() {
        return keep(Coordination.of(
                keep(Clients.to(members.address("n1")).deadline(Members.TIMEOUT).connect(MACHINE))));
    }

    /** Returns when the cluster has applied the earlier requests of this worker, which are sent in order. */
    private static void flush(Coordination worker) throws InterruptedException {
        worker.lock("flush").acquire(LONG).close();
    }

    @Test
    void aLockIsHandedOverWithoutARenewalAlsoAfterTheLossOfTheNode() throws Exception {
        start(3, ALLOWED);
        Coordination other = worker();
        Lease first = worker().lock("a").acquire(LONG);
        CompletableFuture<Lease> second = other.lock("a").request(LONG);
        flush(other);
        ((LocalReplica<Bank>) members.replica("n1")).kill();
        flush(other);
        assertThat(second).isNotDone();

        first.close();
        assertThat(second.get(20, TimeUnit.SECONDS).number()).isGreaterThan(first.number());
    }

    @Test
    void aRequestNeedsNoWatchOfItsOwnToLearnOfItsGrant() throws Exception {
        start(1, ALLOWED);
        Coordination holder = worker();
        Coordination waiter = worker();
        List<Lease> held = IntStream.range(0, 100)
                .mapToObj(i -> holder.lock("l" + i).request(LONG))
                .toList()
                .stream()
                .map(CompletableFuture::join)
                .toList();
        var waiting = IntStream.range(0, 100)
                .mapToObj(i -> waiter.lock("l" + i).request(LONG))
                .toList();
        flush(waiter);

        for (int i : new int[] {99, 32, 60, 0}) {
            assertThat(waiting.get(i)).isNotDone();
            held.get(i).close();
            assertThat(waiting.get(i).get(10, TimeUnit.SECONDS).number())
                    .isGreaterThan(held.get(i).number());
        }
    }

    @Test
    void tryAcquireDoesNotQueue() throws InterruptedException {
        start(1, ALLOWED);
        Coordination holder = worker();
        Coordination other = worker();
        Lease first =
                holder.lock("a").tryAcquire(Duration.ofSeconds(Long.MAX_VALUE)).orElseThrow();
        assertThat(first.held()).isTrue();
        assertThat(other.lock("a").tryAcquire(LONG)).isEmpty();

        first.close();
        flush(holder);
        assertThat(other.lock("a").tryAcquire(LONG)).isPresent();
    }

    @Test
    void aConsumerListsAndWatchesWithTheManualsReadOnlyRights() {
        start(
                1,
                "clients.allow.anonymous = [coordination.PrefixPage, coordination.PrefixChange, coordination.Get,"
                        + " coordination.KeyChange]");
        VersionedMap<String> written =
                keep(Coordination.of(members.replica("n1"))).map("settings", Codec.text());
        IntStream.range(0, 150)
                .mapToObj(key -> written.put("k" + key, "v"))
                .toList()
                .forEach(put -> put.join().orThrow());
        VersionedMap<String> map = worker().map("settings", Codec.text());

        assertThat(map.list("k", Optional.empty(), 10).join().orThrow()).hasSize(10);
        assertThat(map.watchPrefix("k", Map.of()).join()).hasSize(150);
        assertThat(map.watch("k1", 0).join()).isEqualTo(map.get("k1").join().orThrow());
        assertThat(map.put("k1", "w").join()).asString().contains("lacks the right");
    }

    @Test
    void aRequestWithoutTheRightFailsWithTheReason() {
        start(1, "clients.allow.anonymous = [bank]");
        assertThat(worker().lock("a").request(LONG))
                .failsWithin(Duration.ofSeconds(10))
                .withThrowableThat()
                .withMessageContaining("lacks the right to use Enter");

        Coordination worker = worker();
        VersionedMap<String> map = worker.map("settings", Codec.text());
        assertThat(map.list("", Optional.empty(), 1).join()).asString().contains("Dropped", "lacks the right");
        List<CompletableFuture<?>> watches =
                List.of(map.watch("a", 0), map.watchPrefix("", Map.of()), worker.watchLocks("", Map.of()));
        for (CompletableFuture<?> watch : watches) {
            assertThat(watch)
                    .failsWithin(Duration.ofSeconds(10))
                    .withThrowableThat()
                    .withMessageContaining("lacks the right");
        }
    }

    @Test
    void aRequestOutlastsTheDeadlineOfItsClient() throws Exception {
        start(1, ALLOWED);
        members.replica("n1").close();
        Coordination worker = keep(Coordination.of(keep(Clients.to(members.address("n1"))
                .deadline(Duration.ofMillis(200))
                .open(MACHINE))));
        CompletableFuture<Lease> request = worker.lock("a").request(LONG);
        assertThatThrownBy(() -> worker.lock("b").tryAcquire(Duration.ofSeconds(1)))
                .hasMessageContaining("the cluster has not answered within 1000 ms");

        members.start("n1");
        assertThat(request.get(30, TimeUnit.SECONDS).held()).isTrue();
    }

    @Test
    void aRoleMovesToTheNextCandidate() throws InterruptedException {
        start(1, ALLOWED);
        BlockingQueue<Long> numbers = new LinkedBlockingQueue<>();
        Task task = lease -> {
            numbers.add(lease.number());
            new CountDownLatch(1).await();
        };
        var first = worker().lead("billing", task);
        long number = numbers.take();
        Coordination other = worker();
        other.lead("billing", task);
        flush(other);
        assertThat(numbers).isEmpty();

        first.close();
        assertThat(numbers.take()).isGreaterThan(number);
    }

    @Test
    void countersAndMapsAreSharedWithTheMembers() {
        start(1, ALLOWED);
        Coordination worker = worker();
        Coordination member = keep(Coordination.of(members.replica("n1")));
        member.counter("orders").add(40).join().orThrow();
        assertThat(worker.counter("orders").add(2).join().orThrow()).isEqualTo(42);
        assertThat(worker.counter("orders").get().join().orThrow()).isEqualTo(42);

        var map = worker.map("settings", Codec.text());
        member.map("settings", Codec.text()).put("mode", "slow").join().orThrow();
        var read = map.get("mode").join().orThrow().orElseThrow();
        assertThat(read.value()).isEqualTo("slow");
        assertThat(map.replace("mode", read.version(), "fast").join().orThrow()).isTrue();
        assertThat(map.remove("mode", read.version()).join().orThrow()).isFalse();
        assertThat(map.get("mode").join().orThrow().orElseThrow().value()).isEqualTo("fast");
        assertThat(map.get("other").join().orThrow()).isEmpty();
    }

    @Test
    void shedLockRunsATaskOnOneWorker() {
        start(1, ALLOWED);
        var one = new QuorateLockProvider(worker());
        var other = new QuorateLockProvider(worker());
        var task = new LockConfiguration(Instant.now(), "report", LONG, Duration.ZERO);
        SimpleLock held = one.lock(task).orElseThrow();
        assertThat(other.lock(task)).isEmpty();
        SimpleLock longer = held.extend(LONG, Duration.ZERO).orElseThrow();
        assertThat(other.lock(task)).isEmpty();

        longer.unlock();
        assertThat(other.lock(task)).isPresent();
    }
}
