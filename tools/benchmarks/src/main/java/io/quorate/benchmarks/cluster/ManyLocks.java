package io.quorate.benchmarks.cluster;

import io.quorate.api.Client;
import io.quorate.api.Replica;
import io.quorate.api.Role;
import io.quorate.api.StateMachine;
import io.quorate.benchmarks.trial.Meters;
import io.quorate.benchmarks.trial.WarmUp;
import io.quorate.client.Clients;
import io.quorate.coordination.Coordination;
import io.quorate.coordination.Lease;
import io.quorate.coordination.SharedCounter;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Takes and releases locks on three replicas in this process, as members and as remote clients. */
public final class ManyLocks implements Closeable {
    private static final Duration LEASE = Duration.ofSeconds(10);

    private final List<Replica<Nothing>> replicas;
    private final List<Coordination> nodes;
    /** One client of each replica. */
    private final List<Client<Nothing>> clients;

    private final List<Coordination> remote;

    /** The state of an application that only uses locks. */
    private static final class Nothing {}

    /**
     * The results. Each cycle takes a lock and releases it.
     *
     * @param alone cycles in a second if one thread uses one lock
     * @param together cycles in a second if many threads use a lock each
     * @param contended cycles in a second if a thread on each node uses the same lock
     * @param queued cycles in a second if all threads use the same lock
     * @param commands commands in a second if one thread on the leader waits for each
     * @param remotelyContended cycles in a second if three remote clients use the same lock
     * @param watch the delay of a watch on the leader
     * @param remoteWatch the same for a remote client of the leader
     * @param jitPercent the compilation time, in percent of all these measurements
     */
    public record Result(
            double alone,
            double together,
            double contended,
            double queued,
            double commands,
            double remotelyContended,
            WatchDelay watch,
            WatchDelay remoteWatch,
            double jitPercent) {}

    /**
     * Starts three replicas.
     *
     * @param protocol the protocol's name
     * @param directory an empty directory
     * @throws IOException if the directories cannot be created
     */
    public ManyLocks(String protocol, Path directory) throws IOException {
        StateMachine<Nothing> machine = StateMachine.of(Nothing::new).with(1, Coordination.MACHINE);
        replicas = new Quorates(protocol)
                .with("clients.allow.anonymous", List.of("coordination"))
                .startThree(directory, machine);
        nodes = replicas.stream().map(Coordination::of).toList();
        nodes.get(0).lock("formed").request(LEASE).join().close(); // Only then does the status have the members.
        clients = replicas.get(0).status().configuration().orElseThrow().voters().stream()
                .map(voter -> Clients.to(voter.address()).connect(machine))
                .toList();
        remote = clients.stream().map(Coordination::of).toList();
    }

    /**
     * Measures for a while.
     *
     * @param threads the number of threads that use a lock each
     * @param millis the time for each result
     * @return the results
     */
    public Result measure(int threads, long millis) {
        cycles(nodes, 1, millis, thread -> "warm-up");
        cycles(remote, remote.size(), millis, thread -> "warm-up");
        long compiled = Meters.compileMillis();
        long begin = System.nanoTime();
        return new Result(
                cycles(nodes, 1, millis, thread -> "one"),
                cycles(nodes, threads, millis, thread -> "many/" + thread),
                cycles(nodes, nodes.size(), millis, thread -> "one"),
                cycles(nodes, threads, millis, thread -> "one"),
                commands(millis),
                cycles(remote, remote.size(), millis, thread -> "one"),
                WatchDelay.measure(nodes.get(leader()), millis),
                WatchDelay.measure(remote.get(leader()), millis),
                WarmUp.percent(Meters.compileMillis() - compiled, System.nanoTime() - begin));
    }

    private int leader() {
        return IntStream.range(0, replicas.size())
                .filter(node -> replicas.get(node).status().role() == Role.LEADER)
                .findFirst()
                .orElse(0);
    }

    private double commands(long millis) {
        SharedCounter counter = nodes.get(leader()).counter("commands");
        long begin = System.nanoTime();
        long end = begin + TimeUnit.MILLISECONDS.toNanos(millis);
        int count = 0;
        for (; System.nanoTime() < end; count++) {
            counter.add(1).join().orThrow();
        }
        return count * (double) TimeUnit.SECONDS.toNanos(1) / (System.nanoTime() - begin);
    }

    /** Names the lock of a thread. */
    private interface Naming {
        String lock(int thread);
    }

    private static double cycles(List<Coordination> users, int threads, long millis, Naming naming) {
        long begin = System.nanoTime();
        long end = begin + TimeUnit.MILLISECONDS.toNanos(millis);
        List<CompletableFuture<Integer>> counts = IntStream.range(0, threads)
                .mapToObj(thread -> CompletableFuture.supplyAsync(
                        () -> cycles(users.get(thread % users.size()), naming.lock(thread), end),
                        task -> new Thread(task, "client").start()))
                .toList();
        int all = counts.stream().mapToInt(CompletableFuture::join).sum();
        return all * (double) TimeUnit.SECONDS.toNanos(1) / (System.nanoTime() - begin);
    }

    private static int cycles(Coordination node, String lock, long end) {
        int count = 0;
        for (; System.nanoTime() < end; count++) {
            try (Lease lease = node.lock(lock).request(LEASE).join()) {
                if (!lease.held()) {
                    throw new IllegalStateException("lost " + lock + " at once");
                }
            }
        }
        return count;
    }

    @Override
    public void close() {
        remote.forEach(Coordination::close);
        clients.forEach(Client::close);
        nodes.forEach(Coordination::close);
        replicas.forEach(Replica::close);
    }
}
