package io.quorate.coordination;

import io.quorate.api.Replica;
import io.quorate.spi.support.Randomness;
import io.quorate.testkit.sim.Fault;
import io.quorate.testkit.sim.FaultPlan;
import io.quorate.testkit.sim.Ledger;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;

/**
 * Clients on all nodes of a simulated cluster compete for one lock. Checks that the numbers rise, that no lease ends before
 * its client notices it, and that each client gets the lock.
 */
final class LockTrial {
    private static final int CLIENTS_PER_NODE = 2;
    private static final long HORIZON_MILLIS = 20_000;
    private static final long TIMEOUT_MILLIS = 120_000;

    final SimCluster cluster;
    private final Randomness random;
    private final Duration duration;
    private final Map<String, NodeClients> processes = new TreeMap<>();
    private final Map<String, Long> pausedUntil = new TreeMap<>();
    private final Map<String, Integer> grants = new TreeMap<>();
    /** A future keeps the errors of its callbacks to itself. */
    private final List<AssertionError> violations = new ArrayList<>();

    private long highest;
    int losses;
    /** True after the faults. Then all holders are quick, so that each client soon gets the lock. */
    private boolean isCalm;
    /** The share of the calls of the coordination that throw. */
    private double errorRate;

    LockTrial(SimSetup setup) {
        cluster = new SimCluster(setup.withPart(CoordinationState.MACHINE));
        random = Randomness.of(setup.seed(), "clients");
        duration = Duration.ofSeconds(random.between(1, 10));
    }

    /** The clients in one process of a node. They stop when the process dies. */
    private final class NodeClients implements VirtualClientThread {
        final String node;
        final Replica<Ledger> replica;
        final Coordination coordination;
        final List<Lease> leases = new ArrayList<>();
        /** The speed of the clock, in thousandths. */
        final long speed = random.between(995, 1_005);

        NodeClients(String node, Replica<Ledger> replica) {
            this.node = node;
            this.replica = replica;
            this.coordination = new FailingHost(this, () -> errorRate > 0 && !isCalm && random.chance(errorRate))
                    .coordination(replica.part(CoordinationState.MACHINE), random.nextLong());
            for (int i = 0; i < CLIENTS_PER_NODE; i++) {
                compete(node + "/" + i);
            }
        }

        boolean isAlive() {
            return cluster.replica(node).filter(replica::equals).isPresent();
        }

        @Override
        public long millis() {
            return cluster.nowMillis() * speed / 1_000;
        }

        @Override
        public void after(long millis, Runnable task) {
            cluster.at(cluster.nowMillis() + millis, () -> {
                long pause = pausedUntil.getOrDefault(node, 0L) - cluster.nowMillis();
                if (isAlive() && pause > 0) {
                    after(pause, task);
                } else if (isAlive()) {
                    task.run();
                }
            });
        }

        @Override
        public void await(Future<?> done, long maxMillis) {
            throw new UnsupportedOperationException("these clients only end with their process");
        }

        private void compete(String client) {
            CompletableFuture<Lease> request = coordination.lock("a").request(duration);
            request.thenAccept(lease -> granted(client, lease)).exceptionally(failure -> {
                if (failure.getCause() instanceof AssertionError violation) {
                    violations.add(violation);
                }
                return null;
            });
            if (random.chance(0.1)) {
                after(random.below(5_000), () -> {
                    if (request.cancel(false)) {
                        compete(client);
                    }
                });
            }
        }

        private void granted(String client, Lease lease) {
            if (lease.held() && lease.number() <= highest) {
                throw new AssertionError(client + " got number " + lease.number() + " after " + highest);
            }
            highest = Math.max(highest, lease.number());
            grants.merge(client, 1, Integer::sum);
            leases.add(lease);
            lease.lost().thenRun(() -> losses++);
            after(random.below(isCalm ? 100 : random.chance(0.3) ? 20_000 : 1_000), () -> {
                lease.close();
                leases.remove(lease);
                after(random.below(2_000), () -> compete(client));
            });
        }
    }

    private void watch() {
        if (!violations.isEmpty()) {
            throw violations.get(0);
        }
        for (String node : cluster.names()) {
            Optional<Replica<Ledger>> replica = cluster.replica(node);
            if (replica.isPresent()
                    && Optional.ofNullable(processes.get(node))
                            .filter(NodeClients::isAlive)
                            .isEmpty()) {
                processes.put(node, new NodeClients(node, replica.get()));
            }
        }
        List<String> holders = processes.values().stream()
                .filter(NodeClients::isAlive)
                .flatMap(process -> process.leases.stream()
                        .filter(Lease::held)
                        .map(lease -> process.node + " as " + lease.number()))
                .toList();
        if (holders.size() > 1) {
            throw new AssertionError("several holders: " + holders + " with leases of " + duration);
        }
    }

    private void runFor(long millis) {
        for (long end = cluster.nowMillis() + millis; cluster.nowMillis() < end; cluster.runFor(20)) {
            watch();
        }
    }

    private void begin(Fault fault) {
        if (fault.kind() == Fault.Kind.PAUSE) {
            for (String target : fault.targets()) {
                String node = target.equals(Fault.LEADER)
                        ? cluster.leader().orElse(cluster.names().get(0))
                        : target;
                pausedUntil.put(node, cluster.nowMillis() + fault.forMillis());
            }
        }
        cluster.begin(fault);
    }

    /** Runs without faults. Returns the number of grants. */
    int runInPeace() {
        runFor(HORIZON_MILLIS);
        return grants.values().stream().mapToInt(count -> count).sum();
    }

    /** Disturbs the node of the holder, often for longer than the lease. */
    private void disturbHolder() {
        List<Fault.Kind> kinds = List.of(Fault.Kind.ISOLATE, Fault.Kind.PAUSE, Fault.Kind.CRASH);
        long millis = random.below(duration.toMillis() * 3 / 2);
        processes.values().stream()
                .filter(process -> process.leases.stream().anyMatch(Lease::held))
                .findFirst()
                .ifPresent(process ->
                        begin(new Fault(cluster.nowMillis(), random.any(kinds), millis, List.of(process.node), 0)));
        long next = millis + random.below(5_000);
        if (cluster.nowMillis() + next < HORIZON_MILLIS) {
            cluster.at(cluster.nowMillis() + next, this::disturbHolder);
        }
    }

    /** Runs with faults, and then waits until each client has the lock again. */
    void runWithFaults(long seed) {
        errorRate = random.any(List.of(0.0, 0.01, 0.2));
        if (random.chance(0.5)) {
            cluster.at(2_000, this::disturbHolder);
        } else {
            FaultPlan.of(seed, cluster.names(), HORIZON_MILLIS, false)
                    .forEach(fault -> cluster.at(fault.atMillis(), () -> begin(fault)));
        }
        runFor(HORIZON_MILLIS);
        cluster.names().forEach(cluster::restart);
        grants.clear();
        isCalm = true;
        processes.values().forEach(process -> process.leases.forEach(Lease::close));
        int clients = cluster.names().size() * CLIENTS_PER_NODE;
        long end = cluster.nowMillis() + TIMEOUT_MILLIS;
        while (grants.size() < clients) {
            if (cluster.nowMillis() > end) {
                throw new AssertionError("some clients never got the lock again: " + grants + cluster.statuses());
            }
            runFor(200);
        }
    }
}
