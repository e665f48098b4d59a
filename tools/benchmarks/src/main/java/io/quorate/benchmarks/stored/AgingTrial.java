package io.quorate.benchmarks.stored;

import com.typesafe.config.ConfigFactory;
import io.quorate.Quorate;
import io.quorate.api.Change;
import io.quorate.api.NodeId;
import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.benchmarks.cluster.Heap;
import io.quorate.coordination.Coordination;
import io.quorate.coordination.Lease;
import io.quorate.internal.admin.AdminClient;
import io.quorate.internal.admin.AdminRequest;
import io.quorate.testkit.FreePorts;
import io.quorate.transport.tcp.TcpDialer;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Runs the {@link Recipes} on one replica in this process, to show whether any cost grows with the number of past steps. */
public final class AgingTrial implements AutoCloseable {
    private static final int IN_FLIGHT = 1_000;
    private static final int STEPS_PER_LOCK = 100;
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String APPLIER = "n1-applier";
    /** The replicas' threads, and the one that starts them and proposes. */
    private static final String ALL = "n\\d+-.*|main";

    private final Optional<Database> database;
    private final String protocol;
    private final Path directory;
    private final long period;
    private final String address = FreePorts.address();
    private Replica<Table> replica;
    private long steps;

    /**
     * Starts the replica.
     *
     * @param database empty for a state in memory
     * @param period the number of steps from one check, backup and change to the next
     */
    public AgingTrial(Optional<Database> database, String protocol, Path directory, long period) {
        this.database = database;
        this.protocol = protocol;
        this.directory = directory;
        this.period = period;
        replica = start("n1", address);
    }

    /** Continues up to a number of steps. Each measurement covers half a period, which follows the routine operations. */
    public String measureAt(long age) throws IOException {
        awaitService(replica);
        while (steps + period < age) {
            run(steps + period / 2);
            operate();
            run(steps + period / 2);
        }
        long measured = Math.min(period / 2, age - steps);
        run(age - measured);
        operate();
        long applier = cpuNanos(APPLIER);
        long all = cpuNanos(ALL);
        long begin = System.nanoTime();
        run(age);
        return String.format(
                Locale.ROOT,
                "a step takes %.1f us, with CPU times of %.1f us in the applier and %.1f us in all; log %.1f MB,"
                        + " database %.1f MB, backup %.2f MB, heap %.1f MB; %s; %s",
                (System.nanoTime() - begin) / 1e3 / measured,
                (cpuNanos(APPLIER) - applier) / 1e3 / measured,
                (cpuNanos(ALL) - all) / 1e3 / measured,
                bytes(directory.resolve("n1/log").toFile()) / 1e6,
                bytes(directory.resolve("n1/state").toFile()) / 1e6,
                bytes(directory.resolve("backup").toFile()) / 1e6,
                Heap.liveBytes() / 1e6,
                restart(),
                join("n" + age));
    }

    private void run(long end) {
        try (Coordination locks = Coordination.of(replica)) {
            while (steps < end) {
                List<CompletableFuture<?>> open = new ArrayList<>();
                for (long last = Math.min(end, steps + IN_FLIGHT); steps < last; steps++) {
                    open.add(replica.propose(Recipes.step(steps)).thenAccept(Outcome::orThrow));
                    if (steps % STEPS_PER_LOCK == 0) {
                        open.add(locks.lock("job/" + steps).request(TIMEOUT).thenAcceptAsync(Lease::close));
                    }
                }
                open.forEach(CompletableFuture::join);
            }
        }
    }

    /** Runs the routine operations. */
    private void operate() throws IOException {
        AdminClient admin = new AdminClient(new TcpDialer(), address, TIMEOUT);
        if (!admin.check().isComplete()) {
            throw new IOException("a check has no digest after " + steps + " steps");
        }
        admin.backup(new AdminRequest.Backup(false), directory.resolve("backup"), true, (copied, total) -> {});
        complete(replica.reconfigure(
                replica.status().configuration().orElseThrow().withMetadata(Map.of("steps", Long.toString(steps)))));
    }

    private String restart() {
        replica.close();
        long before = cpuNanos(ALL);
        long begin = System.nanoTime();
        replica = start("n1", address);
        awaitService(replica);
        return String.format(
                Locale.ROOT,
                "a restart takes %.2f s, and %.2f s of CPU time",
                (System.nanoTime() - begin) / 1e9,
                (cpuNanos(ALL) - before) / 1e9);
    }

    private String join(String name) throws IOException {
        long before = cpuNanos(ALL);
        long begin = System.nanoTime();
        try (Replica<Table> newcomer = start(name, FreePorts.address())) {
            await(() -> replica.status().waiting().stream()
                    .anyMatch(member -> member.id().equals(NodeId.of(name))));
            complete(replica.addLearner(NodeId.of(name), true));
            awaitService(newcomer);
            String result = String.format(
                    Locale.ROOT,
                    "a new member takes %.2f s, and %.2f s of CPU time",
                    (System.nanoTime() - begin) / 1e9,
                    (cpuNanos(ALL) - before) / 1e9);
            complete(replica.removeLearner(NodeId.of(name)));
            return result;
        }
    }

    private Replica<Table> start(String name, String own) {
        Map<String, Object> values = new HashMap<>(Map.of(
                "cluster", "bench",
                "node", name,
                "address", own,
                "protocol", protocol,
                "members.n1", address,
                "storage-file.directory", directory.resolve(name + "/log").toString()));
        database.ifPresent(kind ->
                values.put("state.directory", directory.resolve(name + "/state").toString()));
        return Quorate.start(ConfigFactory.parseMap(values).atKey("quorate"), Recipes.machine(database));
    }

    private static void complete(Change change) throws IOException {
        Change.Result result = change.result().toCompletableFuture().join();
        if (!(result instanceof Change.Result.Done)) {
            throw new IOException("a change has failed: " + result);
        }
    }

    private static void awaitService(Replica<Table> node) {
        await(() -> node.status().canServe() && node.read(table -> true).join() instanceof Outcome.Decided<Boolean>);
    }

    private static void await(BooleanSupplier condition) {
        long begin = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - begin > TIMEOUT.toNanos()) {
                throw new IllegalStateException("a node does not serve after " + TIMEOUT.toSeconds() + " s");
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(5));
        }
    }

    /** Returns the CPU time of the live threads whose names match. */
    private static long cpuNanos(String names) {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().matches(names))
                .mapToLong(thread ->
                        Math.max(0, ManagementFactory.getThreadMXBean().getThreadCpuTime(thread.getId())))
                .sum();
    }

    /** Unlike {@code Files.walk}, this tolerates files that disappear. */
    private static long bytes(File file) {
        File[] children = file.listFiles();
        return children == null
                ? file.length()
                : Arrays.stream(children).mapToLong(AgingTrial::bytes).sum();
    }

    @Override
    public void close() {
        replica.close();
    }
}
