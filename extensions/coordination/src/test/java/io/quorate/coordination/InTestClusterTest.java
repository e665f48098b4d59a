package io.quorate.coordination;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Client;
import io.quorate.api.Codec;
import io.quorate.api.Outcome;
import io.quorate.api.StateMachine;
import io.quorate.testkit.TestCluster;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import net.javacrumbs.shedlock.core.LockConfiguration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The coordination of an application in a {@link TestCluster}. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class InTestClusterTest {
    private static final Duration LEASE = Duration.ofSeconds(10);
    private static final Duration MOMENT = Duration.ofMillis(100);

    private static final class Shop {}

    private static final StateMachine<Shop> SHOP = StateMachine.of(Shop::new).with(100, Coordination.MACHINE);

    private TestCluster<Shop> cluster = TestCluster.of(3, SHOP);
    private final List<String> events = new CopyOnWriteArrayList<>();

    private Coordination on(String place) {
        return place.equals("client") ? Coordination.of(cluster.client()) : Coordination.of(cluster.replica(place));
    }

    @ParameterizedTest
    @ValueSource(strings = {"client", "n1"})
    void locksCountersAndMapsAnswerWithoutAdvance(String place) throws InterruptedException {
        try (Coordination one = on(place);
                Coordination other = on("n2")) {
            Lease first = one.lock("a").acquire(LEASE);
            assertThat(other.lock("a").tryAcquire(LEASE)).isEmpty();
            CompletableFuture<Lease> next = other.lock("a").request(LEASE);
            first.close();

            assertThat(next.join().number()).isGreaterThan(first.number());
            assertThat(one.counter("c").add(2).join().orThrow()).isEqualTo(2);
            one.map("m", Codec.text()).put("k", "v").join().orThrow();
            assertThat(other.map("m", Codec.text()).get("k").join().orThrow())
                    .map(VersionedMap.Versioned::value)
                    .contains("v");
        }
    }

    @ParameterizedTest
    @CsvSource({"client, 1, 70", "n1, 1, 70", "client, 10, 600", "n1, 10, 600"})
    void holdersAndWaitersRenewDuringAdvance(String place, int leaseSeconds, int seconds) throws InterruptedException {
        Lease lease = on(place).lock("a").acquire(Duration.ofSeconds(leaseSeconds));
        CompletableFuture<Lease> next = on(place).lock("a").request(Duration.ofSeconds(leaseSeconds));
        Instant before = cluster.date();

        cluster.advance(Duration.ofSeconds(seconds));

        assertThat(lease.held()).isTrue();
        assertThat(next).isNotDone();
        assertThat(cluster.date()).isEqualTo(before.plusSeconds(seconds));
    }

    @ParameterizedTest
    @CsvSource({"omnipaxos, true", "omnipaxos, false", "raft, true", "raft, false"})
    void aClientKeepsItsLeaseWhileEachNodeFailsInTurn(String protocol, boolean stops) throws InterruptedException {
        cluster = TestCluster.of(3, SHOP, protocol, 2);
        Lease lease = on("client").lock("a").acquire(LEASE);

        for (String node : List.of("n1", "n2", "n3")) {
            if (stops) {
                cluster.stop(node);
            } else {
                cluster.isolate(node);
            }
            cluster.advance(Duration.ofSeconds(61));
            assertThat(lease.held()).as(node).isTrue();
            cluster.heal();
            cluster.restart(node);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"stop", "isolate", "close"})
    void aLeaseRunsOutBeforeTheNextCandidateGetsTheLock(String fault) throws InterruptedException {
        Client<Shop> client = fault.equals("close") ? cluster.client() : cluster.replica("n1");
        Coordination holder = Coordination.of(client);
        Lease lease = holder.lock("a").acquire(LEASE);
        lease.lost().thenRun(() -> events.add("lost"));
        CompletableFuture<?> next = on("n2").lock("a").request(LEASE).thenRun(() -> events.add("granted"));

        switch (fault) {
            case "stop" -> cluster.stop("n1");
            case "isolate" -> cluster.isolate("n1");
            default -> client.close();
        }
        cluster.advance(Duration.ofSeconds(8));
        assertThat(events).isEmpty();
        cluster.advance(Duration.ofSeconds(4));

        assertThat(next).isDone();
        assertThat(events).containsExactly("lost", "granted");
        holder.close();
    }

    @Test
    void anEndlessAcquireFailsWithAdviceAndLeavesTheQueue() throws InterruptedException {
        Lease lease = on("n1").lock("a").acquire(LEASE);
        LeaseLock lock = on("client").lock("a");

        assertThatThrownBy(() -> lock.acquire(LEASE))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("call request(lease) and then advance");
        assertThatThrownBy(() -> lease.lost().toCompletableFuture().join())
                .hasMessageContaining("the lease is not lost");

        lease.close();
        assertThat(lock.acquire(LEASE).held()).isTrue();
    }

    @Test
    void aRequestTimesOutInVirtualTime() throws InterruptedException {
        on("n1").lock("a").acquire(LEASE);
        CompletableFuture<Lease> request = on("n2").lock("a").request(LEASE).orTimeout(50, TimeUnit.SECONDS);

        cluster.advance(Duration.ofSeconds(49));
        assertThat(request).isNotDone();

        assertThatThrownBy(request::join).hasCauseInstanceOf(TimeoutException.class);
    }

    @Test
    void aStoppedNodeRefusesRequestsUntilItIsRestarted() throws InterruptedException {
        Coordination node = on("n1");
        cluster.stop("n1");
        assertThatThrownBy(() -> node.lock("a").acquire(LEASE)).hasMessageContaining("does not serve");
        assertThat(node.counter("c").add(1).join()).isInstanceOf(Outcome.Dropped.class);

        cluster.restart("n1");

        assertThat(node.lock("a").acquire(LEASE).held()).isTrue();
    }

    @Test
    void aCallbackMayWaitForTheCluster() {
        Coordination node = on("client");

        CompletableFuture<Long> sum = node.lock("a")
                .request(LEASE)
                .thenApply(lease -> node.counter("c").add(3).join().orThrow());

        assertThat(sum.join()).isEqualTo(3);
    }

    @Test
    void aLockOfShedLockEndsInVirtualTime() {
        LockConfiguration task = new LockConfiguration(Instant.now(), "a", Duration.ofSeconds(30), LEASE);
        QuorateLockProvider one = new QuorateLockProvider(on("client"));
        QuorateLockProvider other = new QuorateLockProvider(on("n1"));

        one.lock(task).orElseThrow().unlock();
        cluster.advance(Duration.ofSeconds(9));
        assertThat(other.lock(task)).isEmpty();
        cluster.advance(Duration.ofSeconds(2));
        assertThat(other.lock(task)).isPresent();
        cluster.advance(Duration.ofSeconds(29));
        assertThat(one.lock(task)).isEmpty();
        cluster.advance(Duration.ofSeconds(2));
        assertThat(one.lock(task)).isPresent();
    }

    /** Lets a node compete with a task that uses the cluster, and then waits for its interrupt. */
    private Leadership lead(String node) {
        Coordination coordination = on(node);
        return coordination.lead("billing", lease -> {
            try (Lease inner = coordination.lock(node).acquire(LEASE)) {
                cluster.replica(node)
                        .read(shop -> inner.number())
                        .get(5, TimeUnit.SECONDS)
                        .orThrow();
                events.add(node + " starts "
                        + coordination.counter("starts").add(1).join().orThrow());
                new CountDownLatch(1).await();
            } catch (InterruptedException e) {
                events.add(node + " is interrupted");
            }
        });
    }

    @Test
    void aTaskIsInterruptedBeforeTheNextOneStarts() {
        Leadership first = lead("n1");
        cluster.advance(MOMENT);
        assertThat(events).containsExactly("n1 starts 1");
        Leadership second = lead("n2");

        cluster.isolate("n1");
        cluster.advance(Duration.ofSeconds(12));
        assertThat(events).containsExactly("n1 starts 1", "n1 is interrupted", "n2 starts 2");

        cluster.heal();
        second.close();
        assertThat(events).endsWith("n2 is interrupted");
        cluster.advance(LEASE);
        assertThat(events).endsWith("n1 starts 3");
        first.close();
    }

    @Test
    void theClusterWaitsForATaskThatTheTestHasWoken() {
        CountDownLatch end = new CountDownLatch(1);
        try (Leadership role = on("n1").lead("billing", lease -> {
            end.await();
            events.add("digits: " + BigInteger.TEN.pow(100_000).toString().length()); // Takes real time.
        })) {
            cluster.advance(MOMENT);
            assertThat(role.current()).isPresent();

            end.countDown();
            cluster.leader();

            assertThat(events).containsExactly("digits: 100001");
            assertThat(role.current()).isEmpty();
        }
    }

    @Test
    void closeInterruptsATaskThatWaitsForALock() throws InterruptedException {
        on("n1").lock("a").acquire(LEASE);
        Coordination node = on("client");
        node.lead("billing", lease -> {
            assertThatThrownBy(() -> node.lock("a").acquire(LEASE)).isInstanceOf(InterruptedException.class);
            events.add("cleaned up " + node.counter("c").add(1).join().orThrow());
        });
        cluster.advance(Duration.ofSeconds(61));
        assertThat(events).isEmpty();

        node.close();

        assertThat(events).containsExactly("cleaned up 1");
    }

    @Test
    void busyTasksGiveEqualRuns() {
        List<String> first = busyRun();

        assertThat(first).hasSizeGreaterThan(50).anyMatch(event -> event.startsWith("n1"));
        assertThat(busyRun()).isEqualTo(first);
        assertThat(busyRun()).isEqualTo(first);
    }

    private List<String> busyRun() {
        cluster = TestCluster.of(3, SHOP);
        events.clear();
        List<Coordination> all = List.of(on("n1"), on("n2"), on("client"));
        for (int i = 0; i < all.size(); i++) {
            Coordination node = all.get(i);
            String name = "n" + (i + 1);
            node.lead("role" + i % 2, lease -> {
                for (int count = 0; count < 20; count++) {
                    events.add(name + " " + lease.number() + " "
                            + node.counter("c").add(1).get());
                }
            });
        }
        cluster.advance(Duration.ofSeconds(3));
        all.forEach(Coordination::close);
        return List.copyOf(events);
    }
}
