package io.quorate.coordination;

import io.quorate.spi.support.Randomness;
import io.quorate.testkit.sim.FaultPlan;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Remote workers compete for one lock during faults of the nodes, the connections and the workers. Checks that the numbers
 * rise, that no two leases are held at once, and that each worker gets the lock after the faults.
 */
final class RemoteLockTrial {
    private static final int WORKERS = 3;
    private static final int MAX_FAULTS = 8;
    private static final long HORIZON_MILLIS = 9_000;
    private static final long TIMEOUT_MILLIS = 120_000;

    private final long seed;
    private final SimCluster cluster;
    private final Randomness random;
    private final Duration duration;
    private final List<RemoteWorker> workers = new ArrayList<>();
    /** Includes the leases of dead workers, whose last requests to a resource may still be under way. */
    private final Map<Lease, RemoteWorker> leases = new LinkedHashMap<>();

    private final Set<RemoteWorker> served = new HashSet<>();
    /** A future keeps the errors of its callbacks to itself. */
    private final List<String> violations = new ArrayList<>();

    private long highest;
    private boolean isCalm;
    int grants;
    int losses;

    RemoteLockTrial(SimSetup setup) {
        seed = setup.seed();
        cluster = new SimCluster(setup, Optional.of(CoordinationState.MACHINE));
        random = Randomness.of(seed, "workers");
        duration = Duration.ofSeconds(random.between(1, 3));
    }

    void run() {
        for (int i = 0; i < WORKERS; i++) {
            startWorker();
        }
        random.some(FaultPlan.of(seed, cluster.names(), HORIZON_MILLIS, false), (int) random.below(MAX_FAULTS))
                .forEach(fault -> cluster.at(fault.atMillis(), () -> cluster.begin(fault)));
        for (long left = random.below(4); left > 0; left--) {
            cluster.at(random.between(1_000, HORIZON_MILLIS - 1), this::disturbHolder);
        }
        runFor(HORIZON_MILLIS);
        cluster.names().forEach(cluster::restart);
        isCalm = true;
        served.clear();
        while (!served.containsAll(workers)) {
            if (cluster.nowMillis() > HORIZON_MILLIS + TIMEOUT_MILLIS) {
                throw new AssertionError("only " + served.size() + " workers got the lock again" + cluster.statuses());
            }
            runFor(100);
        }
        cluster.checkHistory();
    }

    private void runFor(long millis) {
        cluster.runFor(millis);
        if (!violations.isEmpty()) {
            throw new AssertionError(violations.get(0));
        }
    }

    private void startWorker() {
        RemoteWorker worker = new RemoteWorker(cluster, random.nextLong(), random.between(995, 1_005));
        worker.process.disturb(HORIZON_MILLIS - cluster.nowMillis());
        workers.add(worker);
        compete(worker);
    }

    private void compete(RemoteWorker worker) {
        CompletableFuture<Lease> request = worker.coordination.lock("a").request(duration);
        CompletionStage<Lease> grant = request;
        grant.thenAccept(lease -> granted(worker, lease));
        if (random.chance(0.1)) {
            worker.after(random.below(2_000), () -> {
                if (request.cancel(false)) {
                    compete(worker);
                }
            });
        }
    }

    /** A lease that has ended is never held again, so two holders would show when the second one begins. */
    private void granted(RemoteWorker worker, Lease lease) {
        leases.put(lease, worker);
        List<Long> held =
                leases.keySet().stream().filter(Lease::held).map(Lease::number).toList();
        if (held.size() > 1) {
            violations.add(
                    "several holders at " + cluster.nowMillis() + " ms: " + held + " with leases of " + duration);
        } else if (lease.held() && lease.number() <= highest) {
            violations.add("number " + lease.number() + " follows " + highest);
        }
        highest = Math.max(highest, lease.number());
        grants++;
        served.add(worker);
        CompletionStage<?> lost = lease.lost();
        lost.thenRun(() -> losses++);
        worker.after(random.below(isCalm ? 50 : random.chance(0.3) ? 4_000 : 300), () -> {
            lease.close();
            leases.remove(lease);
            worker.after(random.below(200), () -> compete(worker));
        });
    }

    /** Disturbs the holder, often for longer than its lease. */
    private void disturbHolder() {
        RemoteWorker holder = leases.keySet().stream()
                .filter(Lease::held)
                .map(leases::get)
                .filter(workers::contains)
                .findFirst()
                .orElseGet(() -> random.any(workers));
        long millis = random.below(duration.toMillis() * 2);
        switch ((int) random.below(4)) {
            case 0 -> holder.pause(millis);
            case 1 -> holder.process.cutOff(millis);
            case 2 -> holder.process.stall(millis);
            default -> {
                holder.kill();
                workers.remove(holder);
                startWorker();
            }
        }
    }
}
