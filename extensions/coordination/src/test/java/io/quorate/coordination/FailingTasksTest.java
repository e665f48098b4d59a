package io.quorate.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.spi.support.Randomness;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;

/** Any task of the coordination fails, and callbacks block, in virtual time. */
class FailingTasksTest {
    private static final long SEEDS = Long.getLong("simulator.seeds", 5) * 6;
    private static final long FIRST = Long.getLong("quorate.seed", 1);
    private static final Duration LEASE = Duration.ofSeconds(2);
    /** The time without errors after which every loss is reported. */
    private static final long CALM_MILLIS = 200;

    /** Repeat one seed with -Dquorate.seed=N. */
    @Test
    void neverTwoHoldersAndNoLossWithoutNotice() {
        int losses = 0;
        for (long seed = FIRST; seed < FIRST + SEEDS; seed++) {
            try {
                losses += new Trial(seed).run();
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
            }
        }
        assertThat(losses).as("the errors have cost leases").isGreaterThan((int) SEEDS / 2);
    }

    /** Clients of a failing and of a healthy coordination compete for two locks. */
    private static final class Trial {
        private final VirtualNode node = new VirtualNode();
        private final Randomness random;
        private final Coordination failing;
        private final List<List<Lease>> open = List.of(new ArrayList<>(), new ArrayList<>());
        private final Set<Lease> ended = new HashSet<>();
        private final List<CompletableFuture<Lease>> requests = new ArrayList<>();
        private final List<Lease> unnoticed = new ArrayList<>();
        private double errorRate;
        private long calmSince;
        private boolean blocks;
        private boolean ranOnClientThread;

        Trial(long seed) {
            random = new Randomness(seed);
            failing = new FailingHost(node, () -> random.chance(errorRate)).coordination(node.replica(), 2);
        }

        int run() {
            for (int phase = 0; phase < 12; phase++) {
                errorRate = random.any(List.of(0.0, 0.0, 0.05, 0.4, 1.0));
                calmSince = errorRate == 0 ? node.millis() : Long.MAX_VALUE;
                node.answerMillis = random.below(300);
                node.heals();
                if (random.chance(0.2)) {
                    node.breaks(random.chance(0.5));
                }
                compete(failing);
                compete(random.chance(0.5) ? failing : node.coordination);
                runFor(random.below(2_500));
            }
            errorRate = 0;
            calmSince = node.millis();
            node.heals();
            while (node.log.timers() > 0 || !requests.stream().allMatch(CompletableFuture::isDone)) {
                assertThat(node.millis() - calmSince)
                        .as("all requests are served")
                        .isLessThan(120_000);
                runFor(500);
            }
            runFor(4_000);
            assertThat(unnoticed).as("leases that ended without lost()").isEmpty();
            assertThat(ranOnClientThread)
                    .as("a callback ran on the thread that renews")
                    .isFalse();
            return ended.size();
        }

        private void compete(Coordination client) {
            int lock = (int) random.below(2);
            CompletableFuture<Lease> request = client.lock("" + lock).request(LEASE);
            requests.add(request);
            request.thenAccept(lease -> {
                open.get(lock).add(lease);
                lease.lost().thenRun(this::misbehave);
                node.after(random.below(3_000), () -> {
                    open.get(lock).remove(lease);
                    lease.close();
                });
                misbehave();
            });
            if (random.chance(0.2)) {
                node.after(random.below(1_000), () -> request.cancel(false));
            }
        }

        private void misbehave() {
            ranOnClientThread |= node.isOnClientThread;
            if (!blocks && random.chance(0.2)) {
                blocks = true;
                node.advance(random.below(1_000));
                blocks = false;
            }
            throw new AssertionError("the callback fails");
        }

        private void runFor(long millis) {
            for (long end = node.millis() + millis; node.millis() < end; node.advance(10)) {
                open.forEach(this::check);
            }
        }

        private void check(List<Lease> leases) {
            List<Lease> holders = leases.stream().filter(Lease::held).toList();
            if (holders.size() > 1 || holders.stream().anyMatch(ended::contains)) {
                throw new AssertionError("several holders, or one that had lost the lock");
            }
            for (Lease lease : leases) {
                if (!holders.contains(lease) && ended.add(lease)) {
                    expectNotice(lease);
                }
            }
        }

        private void expectNotice(Lease lease) {
            node.after(CALM_MILLIS, () -> {
                if (calmSince > node.millis() - CALM_MILLIS) {
                    expectNotice(lease);
                } else if (!lease.lost().toCompletableFuture().isDone()) {
                    unnoticed.add(lease);
                }
            });
        }
    }

    /** The errors begin at each call from the request on, and last for one call or for longer than the lease. */
    @Test
    void theTaskOfALostRoleIsInterruptedWhicheverCallFails() throws InterruptedException {
        for (int first = 0; first < 30; first++) {
            leadDespiteErrors(first, 1);
            leadDespiteErrors(first, 700);
        }
    }

    private static void leadDespiteErrors(int first, int count) throws InterruptedException {
        VirtualNode node = new VirtualNode();
        int[] calls = {0};
        FailingHost host = new FailingHost(node, () -> ++calls[0] > first && calls[0] <= first + count);
        BlockingQueue<Thread> started = new LinkedBlockingQueue<>();
        try (Leadership role = host.coordination(node.replica(), 2).lead("billing", lease -> {
            started.add(Thread.currentThread());
            new CountDownLatch(1).await();
        })) {
            node.advance(30_000);
            node.breaks(true);
            node.advance(10_000);
            assertThat(host.errors).isPositive();
            assertThat(role.current()).isEmpty();
            started.take().join();
        }
    }
}
