package io.quorate.benchmarks.failover;

import io.quorate.benchmarks.trial.Candidate;
import io.quorate.benchmarks.trial.Cluster;
import io.quorate.benchmarks.trial.Connection;
import io.quorate.benchmarks.trial.Node;
import io.quorate.benchmarks.trial.NodeSpec;
import io.quorate.benchmarks.trial.Target;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Sends steady writes to a cluster, signals the process of its leader, and measures the pause. */
public final class Failover {
    private static final Duration INTERVAL = Duration.ofMillis(5);
    private static final int PAYLOAD = 128;
    /** The time for which writes continue after the recovery, so that a second pause shows. */
    private static final Duration AFTERWARDS = Duration.ofMillis(500);
    /** The fault comes at a random time within this span, so that it is not in step with the heartbeats. */
    private static final int SPREAD_MILLIS = 500;

    private static final int MAX_WARMUPS = 30;

    private final Candidate candidate;
    private final List<NodeSpec> specs;
    private final List<Node> nodes = new ArrayList<>();
    private final Pause pause = new Pause(System.nanoTime());
    private Optional<Connection> client = Optional.empty();
    private boolean isSignalled;
    /** True once a write that was sent after the signal is acknowledged. */
    private volatile boolean isRecovered;

    /** Starts the replicas, each of which must have a process of its own. The caller must kill these processes. */
    public Failover(Candidate candidate, List<NodeSpec> specs) throws Exception {
        this.candidate = candidate;
        this.specs = specs;
        for (NodeSpec spec : specs) {
            nodes.add(candidate.start(spec));
        }
    }

    /**
     * Measures one fault.
     *
     * @param limit the time that the cluster gets to recover
     * @return the longest time without an acknowledged write; empty if the cluster has not recovered
     * @throws IllegalStateException if the cluster was not healthy before the fault
     */
    public Optional<Duration> measure(Fault fault, Duration warmup, Duration limit)
            throws IOException, InterruptedException {
        Node leader = warmUp(warmup);
        Target before = target(leader);
        write(
                () -> Optional.of(before),
                Duration.ofMillis(50L + ThreadLocalRandom.current().nextInt(SPREAD_MILLIS)));
        if (!leader.leads()) {
            throw new IllegalStateException("the leader changed before the fault");
        }
        nodes.remove(leader);
        pause.forget();
        fault.send(leader.process().orElseThrow());
        isSignalled = true;
        Supplier<Optional<? extends Target>> after = before.equals(leader) ? this::leader : () -> Optional.of(before);
        write(after, limit, () -> isRecovered);
        if (!isRecovered) {
            return Optional.empty();
        }
        write(after, AFTERWARDS);
        return Optional.of(Duration.ofNanos(pause.longest(System.nanoTime())));
    }

    /** Writes until all replicas apply commands under one leader, and returns that leader. */
    private Node warmUp(Duration warmup) {
        for (int i = 0; i < MAX_WARMUPS; i++) {
            Node leader = Cluster.awaitLeader(this::leader);
            client.ifPresent(Connection::close);
            client = candidate.connectToAll(specs.get(entry(leader)), specs);
            write(() -> Optional.of(target(leader)), warmup);
            if (nodes.stream().allMatch(node -> node.state().applied() > 0) && leader.leads()) {
                return leader;
            }
        }
        throw new IllegalStateException(
                "not all replicas applied commands under one leader in " + MAX_WARMUPS + " warm-ups; raise --warmup");
    }

    private Optional<Node> leader() {
        return nodes.stream().filter(Node::leads).findFirst();
    }

    private Target target(Node leader) {
        return client.isPresent() ? client.get() : nodes.get(entry(leader));
    }

    private int entry(Node leader) {
        return candidate.entry(nodes.indexOf(leader), nodes.size());
    }

    private void write(Supplier<Optional<? extends Target>> target, Duration time) {
        write(target, time, () -> false);
    }

    /** Sends one write in each interval that has a target. It neither waits for answers nor repeats failed writes. */
    private void write(Supplier<Optional<? extends Target>> target, Duration time, BooleanSupplier isDone) {
        long end = System.nanoTime() + time.toNanos();
        while (System.nanoTime() - end < 0 && !isDone.getAsBoolean()) {
            long next = System.nanoTime() + INTERVAL.toNanos();
            target.get().ifPresent(this::send);
            LockSupport.parkNanos(next - System.nanoTime());
        }
    }

    private void send(Target target) {
        boolean provesRecovery = isSignalled;
        target.submit(new byte[PAYLOAD], decided -> {
            if (decided) {
                pause.acknowledged(System.nanoTime());
                if (provesRecovery) {
                    isRecovered = true;
                }
            }
        });
        target.flush();
    }
}
