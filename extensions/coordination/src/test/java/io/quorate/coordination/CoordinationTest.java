package io.quorate.coordination;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Quorate;
import io.quorate.api.Codec;
import io.quorate.api.StateMachine;
import io.quorate.testkit.FreePorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The whole module with real threads, disks and connections. */
class CoordinationTest {
    private static final Duration LEASE = Duration.ofSeconds(30);

    @TempDir
    private Path directory;

    private Coordination single() {
        return Coordination.start("n1", Map.of("n1", FreePorts.address()), directory);
    }

    @Test
    void threeNodesShareALockACounterAndAMap() throws InterruptedException {
        Map<String, String> members = new TreeMap<>();
        List.of("n1", "n2", "n3").forEach(node -> members.put(node, FreePorts.address()));
        List<Coordination> nodes = new ArrayList<>();
        members.keySet().forEach(node -> nodes.add(Coordination.start(node, members, directory.resolve(node))));
        long last = 0;
        for (Coordination node : nodes) {
            try (Lease lease = node.lock("a").acquire(LEASE)) {
                assertThat(lease.number()).isGreaterThan(last);
                last = lease.number();
                node.counter("visits").add(2).join().orThrow();
                var map = node.map("settings", Codec.text());
                var present = map.get("color").join().orThrow();
                long version = present.map(VersionedMap.Versioned::version).orElse(0L);
                assertThat(map.replace("color", version, "color " + last).join().orThrow())
                        .isTrue();
            }
        }
        assertThat(nodes.get(0).counter("visits").get().join().orThrow()).isEqualTo(6);
        assertThat(nodes.get(0)
                        .map("settings", Codec.text())
                        .get("color")
                        .join()
                        .orThrow()
                        .orElseThrow()
                        .value())
                .isEqualTo("color " + last);
        nodes.forEach(Coordination::close);
    }

    @Test
    void aRoleGoesToTheNextCandidateWhenItsTaskHasEnded() throws InterruptedException {
        BlockingQueue<Long> leaders = new ArrayBlockingQueue<>(10);
        Task task = lease -> {
            leaders.add(lease.number());
            new CountDownLatch(1).await();
        };
        try (Coordination node = single()) {
            Leadership first = node.lead("billing", task);
            long number = leaders.take();
            assertThat(first.current())
                    .hasValueSatisfying(lease -> assertThat(lease.number()).isEqualTo(number));
            try (Leadership second = node.lead("billing", task)) {
                assertThat(second.current()).isEmpty();
                first.close();
                assertThat(first.current()).isEmpty();
                assertThat(leaders.take()).isGreaterThan(number);
            }
        }
    }

    /** Otherwise, a node with many roles could not stop in time. A second interrupt would disturb their last work. */
    @Test
    void closingInterruptsAllTasksAtTheSameTimeAndOnce() throws InterruptedException {
        CountDownLatch work = new CountDownLatch(2);
        CyclicBarrier end = new CyclicBarrier(2);
        AtomicInteger ended = new AtomicInteger();
        Task task = lease -> {
            work.countDown();
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException e) {
                end.await(9, TimeUnit.SECONDS);
                ended.incrementAndGet();
            }
        };
        try (Coordination node = single()) {
            node.lead("billing", task);
            node.lead("mail", task);
            work.await();
        }
        assertThat(ended).hasValue(2);
    }

    @Test
    void aTaskThatFailsRunsAgain() throws InterruptedException {
        BlockingQueue<Long> leaders = new ArrayBlockingQueue<>(10);
        try (Coordination node = single()) {
            node.lead("billing", lease -> {
                leaders.add(lease.number());
                throw new IllegalStateException("the test says so");
            });
            assertThat(leaders.take()).isLessThan(leaders.take());
        }
    }

    @Test
    void anInterruptedThreadAnOversizeNameAndAClosedNodeDoNotWait() throws InterruptedException {
        Coordination node = single();
        Lease held = node.lock("a").acquire(LEASE);
        Thread.currentThread().interrupt();
        assertThatThrownBy(() -> node.lock("a").acquire(LEASE)).isInstanceOf(InterruptedException.class);
        assertThatThrownBy(() -> node.lock("x".repeat(1 << 20)).acquire(LEASE))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContainingAll("the name of the lock does not fit", "limits.command-bytes");
        CompletableFuture<Lease> waiting = node.lock("a").request(LEASE);
        node.close();
        assertThat(waiting).isCompletedExceptionally();
        assertThat(node.lock("a").request(LEASE)).as("too late").isCompletedExceptionally();
        assertThat(held.held()).isFalse();
        assertThat(held.lost()).isCompleted();
    }

    /** If a thread did not wait for the end of the replica, its storage would stay open, and the next start would fail. */
    @Test
    void aTaskOrAnInterruptedThreadMayCloseTheNode() {
        var members = Map.of("n1", FreePorts.address());
        CompletableFuture<Void> closed = new CompletableFuture<>();
        Coordination first = Coordination.start("n1", members, directory);
        first.lead("billing", lease -> {
            first.close();
            closed.complete(null);
        });
        closed.join();
        Coordination second = Coordination.start("n1", members, directory);
        Thread.currentThread().interrupt();
        second.close();
        assertThat(Thread.interrupted()).isTrue();
        Coordination.start("n1", members, directory).close();
    }

    /** An application with a state of its own. */
    static final class Empty {}

    @Test
    void anApplicationSharesItsReplica() throws InterruptedException {
        var members = Map.of("n1", FreePorts.address());
        var machine = StateMachine.of(Empty::new).with(100, Coordination.MACHINE);
        try (var replica = Quorate.start("n1", members, directory, machine);
                var cluster = Coordination.of(replica);
                var lease = cluster.lock("a").acquire(LEASE)) {
            assertThat(lease.held()).isTrue();
            cluster.close();
            assertThat(replica.read(state -> "open").join().orThrow())
                    .as("the application closes it")
                    .isEqualTo("open");
        }
    }
}
