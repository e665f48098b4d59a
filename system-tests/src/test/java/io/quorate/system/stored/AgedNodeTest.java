package io.quorate.system.stored;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.UnixOperatingSystemMXBean;
import com.typesafe.config.ConfigFactory;
import io.quorate.Quorate;
import io.quorate.api.Change;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.NodeId;
import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaStatus;
import io.quorate.api.StateMachine;
import io.quorate.store.rocksdb.RocksStore;
import io.quorate.store.sqlite.SqliteStore;
import io.quorate.system.stored.CountingNode.CountInRocksDb;
import io.quorate.system.stored.CountingNode.CountInSqlite;
import io.quorate.testkit.FreePorts;
import io.quorate.testkit.internal.platform.Linux;
import java.io.File;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import javax.management.JMException;
import javax.management.ObjectName;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Runs a cluster with the settings of docs/disaster.md, scaled down, and compares what it costs at one and at ten times an age. The
 * limits in bytes are the ones that bind, and no process lives long enough to write a whole margin.
 */
@Tag("search")
@Isolated("it counts the objects and open files of the process")
class AgedNodeTest {
    private static final List<String> VOTERS = List.of("n1", "n2", "n3");
    private static final int WRITES_BETWEEN_RESTARTS = 300;
    private static final int RESTARTS_PER_AGE = 6;
    private static final long MARGIN_BYTES = 64 << 10;
    private static final String LIMITS =
            "snapshots { entries = 200, step = 10, bytes = 16KiB, margin-entries = 1000000,"
                    + " margin-bytes = " + MARGIN_BYTES + ", max-log-entries = 2000000, max-log-bytes = 128KiB }\n"
                    + "storage-file { segment-bytes = 64KiB, spare-bytes = 64KiB }";

    /** No entry of this test is larger, so the margin has at least its size divided by this many entries. */
    private static final int ENTRY_BYTES = 64;

    @TempDir
    private Path directory;

    static final class Counter {
        long value;
    }

    record Count() implements Command<Counter, Long> {
        @Override
        public Long apply(Counter counter, Context context) {
            return ++counter.value;
        }
    }

    @Test
    void withAStateInMemory() throws JMException {
        compareAges(
                "omnipaxos",
                StateMachine.of(Counter::new).command(1, Count.class).failingAlone(),
                new Count());
    }

    @Test
    void withSqlite() throws JMException {
        compareAges(
                "raft",
                StateMachine.stored(SqliteStore::open)
                        .command(1, CountInSqlite.class)
                        .failingAlone(),
                new CountInSqlite());
    }

    @Test
    void withRocksDb() throws JMException {
        compareAges(
                "omnipaxos",
                StateMachine.stored(RocksStore::open).command(1, CountInRocksDb.class),
                new CountInRocksDb());
    }

    private <S> void compareAges(String protocol, StateMachine<S> machine, Command<S, Long> count) throws JMException {
        Linux.assume("the number of open files");
        try (Cluster<S> cluster = new Cluster<>(protocol, machine, count)) {
            cluster.age();
            Map<String, Long> young = cluster.costs();
            for (int age = 2; age <= 10; age++) {
                cluster.age();
            }
            Map<String, Long> old = cluster.costs();
            System.out.println("at one age: " + young + "\nat ten ages: " + old);
            young.forEach((what, cost) -> assertThat(old.get(what)).as(what).isLessThanOrEqualTo(allowed(what, cost)));
        }
    }

    private static long allowed(String what, long young) {
        return switch (what) {
            // With a database, the log moves between its margin and its maximum, which is twice as large.
            case "entries", "files", "bytes on disk" -> young * 9 / 4;
            case "open files", "threads" -> young + 12;
            default -> young * 4 / 3;
        };
    }

    private final class Cluster<S> implements AutoCloseable {
        private final Map<String, String> addresses = new TreeMap<>();
        private final Map<String, Replica<S>> nodes = new TreeMap<>();
        private final String protocol;
        private final StateMachine<S> machine;
        private final Command<S, Long> count;
        private long writes;

        Cluster(String protocol, StateMachine<S> machine, Command<S, Long> count) {
            this.protocol = protocol;
            this.machine = machine;
            this.count = count;
            VOTERS.forEach(name -> addresses.put(name, FreePorts.address()));
            VOTERS.forEach(name -> nodes.put(name, start(name, "")));
            awaitAgreement();
        }

        private Replica<S> start(String name, String more) {
            String members = addresses.entrySet().stream()
                    .map(member -> "members." + member.getKey() + " = \"" + member.getValue() + "\"\n")
                    .collect(Collectors.joining());
            Path home = directory.resolve(name);
            String state = count instanceof Count ? "" : "state.directory = \"" + home + "-state\"\n";
            return Quorate.start(
                    ConfigFactory.parseString(
                            "quorate { cluster = aged, node = " + name + ", protocol = " + protocol + "\n" + members
                                    + state + more + "storage-file.directory = \"" + home + "\"\n" + LIMITS + " }"),
                    machine);
        }

        void age() {
            for (int restart = 0; restart < RESTARTS_PER_AGE; restart++) {
                String name = VOTERS.get(restart % VOTERS.size());
                nodes.get(name).close();
                nodes.put(name, start(name, ""));
                awaitAgreement();
                for (int i = 0; i < WRITES_BETWEEN_RESTARTS; i++) {
                    assertThat(nodes.get(name).propose(count).join())
                            .extracting(Outcome::orThrow)
                            .isEqualTo(++writes);
                }
                if (restart == 0) {
                    addAndRemoveLearner("m" + writes);
                }
            }
            awaitAgreement();
        }

        private void addAndRemoveLearner(String name) {
            Replica<S> voter = nodes.get(VOTERS.get(0));
            try (Replica<S> learner = start(name, "address = \"" + FreePorts.address() + "\"\n")) {
                await(() -> voter.status().waiting().stream()
                        .anyMatch(member -> member.id().equals(NodeId.of(name))));
                complete(voter.addLearner(NodeId.of(name), true));
                await(() -> learner.status().canServe());
                complete(voter.removeLearner(NodeId.of(name)));
            }
        }

        private void awaitAgreement() {
            await(() -> nodes.values().stream().allMatch(node -> node.status().canServe())
                    && nodes.values().stream()
                                    .map(node -> node.status().applied())
                                    .distinct()
                                    .count()
                            == 1);
        }

        Map<String, Long> costs() throws JMException {
            Map<String, Long> costs = new TreeMap<>();
            for (String name : VOTERS) {
                ReplicaStatus status = nodes.get(name).status();
                assertThat(status.last() - status.base()).as("the margin").isGreaterThan(MARGIN_BYTES / ENTRY_BYTES);
                costs.merge("entries", status.last() - status.base(), Long::sum);
                File[] files =
                        Objects.requireNonNull(directory.resolve(name).toFile().listFiles());
                costs.merge("files", (long) files.length, Long::sum);
                costs.merge(
                        "bytes on disk",
                        Arrays.stream(files).mapToLong(File::length).sum(),
                        Long::sum);
            }
            UnixOperatingSystemMXBean system = (UnixOperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
            costs.put("open files", system.getOpenFileDescriptorCount());
            costs.put("threads", (long) ManagementFactory.getThreadMXBean().getThreadCount());
            costs.put("objects of Quorate", liveObjects());
            costs.put(
                    "bytes in the heap",
                    ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed());
            return costs;
        }

        @Override
        public void close() {
            nodes.values().forEach(Replica::close);
        }
    }

    /** Collects the garbage, and counts the remaining objects of Quorate's classes. */
    private static long liveObjects() throws JMException {
        Object histogram = ManagementFactory.getPlatformMBeanServer()
                .invoke(
                        new ObjectName("com.sun.management:type=DiagnosticCommand"),
                        "gcClassHistogram",
                        new Object[] {new String[0]},
                        new String[] {String[].class.getName()});
        return histogram
                .toString()
                .lines()
                .filter(line -> line.contains(" io.quorate."))
                .mapToLong(line -> Long.parseLong(line.strip().split(" +", -1)[1]))
                .sum();
    }

    private static void complete(Change change) {
        assertThat(change.result().toCompletableFuture().join()).isInstanceOf(Change.Result.Done.class);
    }

    private static void await(Callable<Boolean> done) {
        Awaitility.await()
                .pollInterval(Duration.ofMillis(10))
                .atMost(Duration.ofSeconds(60))
                .until(done);
    }
}
