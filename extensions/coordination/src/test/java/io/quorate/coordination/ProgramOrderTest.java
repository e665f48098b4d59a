package io.quorate.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.quorate.Quorate;
import io.quorate.api.Client;
import io.quorate.api.Replica;
import io.quorate.client.Clients;
import io.quorate.testkit.FreePorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What one thread does through one coordination takes effect in that order. Many real threads, each with its own lock, keep the client busy. */
@Tag("slow")
class ProgramOrderTest {
    private static final long SEED = Long.getLong("quorate.seed", 1);
    private static final int THREADS = 32;
    private static final int STEPS = "deep".equals(System.getProperty("tests.level")) ? 2_000 : 100;
    private static final Duration LEASE = Duration.ofSeconds(60);

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aThreadNeverFindsWhatItHasGivenUp(boolean isRemote, @TempDir Path directory)
            throws InterruptedException, ExecutionException {
        String address = FreePorts.address();
        Map<String, Object> settings = Map.of(
                "quorate.cluster",
                "locks",
                "quorate.node",
                "n1",
                "quorate.protocol",
                "raft",
                "quorate.members.n1",
                address,
                "quorate.storage-file.directory",
                directory.toString(),
                "quorate.clients.allow.anonymous",
                List.of("coordination"));
        ExecutorService threads = Executors.newFixedThreadPool(THREADS);
        try (Replica<?> replica = Quorate.start(ConfigFactory.parseMap(settings), Coordination.MACHINE);
                Client<?> client = Clients.to(address).deadline(LEASE).connect(Coordination.MACHINE);
                Coordination coordination = isRemote ? Coordination.of(client) : Coordination.of(replica)) {
            List<Callable<Void>> users = new ArrayList<>();
            for (int i = 0; i < THREADS; i++) {
                users.add(new User(coordination, "job-" + i + "/", new Random(SEED * THREADS + i)));
            }
            for (Future<Void> user : threads.invokeAll(users)) {
                user.get();
            }
        } finally {
            threads.shutdownNow();
        }
    }

    private record User(Coordination coordination, String name, Random random) implements Callable<Void> {
        @Override
        public Void call() throws InterruptedException {
            for (int step = 0; step < STEPS; step++) {
                if (random.nextInt(8) == 0) {
                    resignAndCampaign();
                }
                giveUp();
                assertThat(isFree())
                        .as("%s in step %s of seed %s", name, step, SEED)
                        .isTrue();
            }
            return null;
        }

        private void giveUp() throws InterruptedException {
            LeaseLock lock = coordination.lock(name);
            if (random.nextBoolean()) {
                lock.acquire(LEASE).close();
                return;
            }
            Optional<Lease> ahead = random.nextBoolean() ? Optional.of(lock.acquire(LEASE)) : Optional.empty();
            CompletableFuture<Lease> request = lock.request(LEASE);
            if (random.nextBoolean()) {
                coordination.counter(name).add(1).join().orThrow(); // Lets the request reach the cluster.
            }
            ahead.ifPresent(Lease::close);
            if (!request.cancel(false)) {
                request.join().close();
            }
        }

        private boolean isFree() throws InterruptedException {
            LeaseLock lock = coordination.lock(name);
            if (random.nextInt(3) == 0) {
                return coordination
                        .listLocks(name, Optional.empty(), 1)
                        .join()
                        .orThrow()
                        .isEmpty();
            }
            Optional<Lease> lease =
                    random.nextBoolean() ? lock.tryAcquire(LEASE) : lock.tryAcquire(LEASE, Duration.ofMillis(1));
            lease.ifPresent(Lease::close);
            return lease.isPresent();
        }

        /** Campaigns without waiting, through the lock behind the role, so that a late release shows. */
        private void resignAndCampaign() throws InterruptedException {
            CountDownLatch leads = new CountDownLatch(1);
            Leadership role = coordination.lead(name, lease -> leads.countDown());
            try (role) {
                if (random.nextBoolean()) {
                    leads.await();
                }
            }
            Optional<Lease> next = new LeaseLock(coordination, "role/" + name).tryAcquire(LEASE);
            assertThat(next).as("the role %s with seed %s", name, SEED).isPresent();
            next.orElseThrow().close();
        }
    }
}
