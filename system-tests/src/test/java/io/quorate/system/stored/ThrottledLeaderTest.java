package io.quorate.system.stored;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.api.Client;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.NodeId;
import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.api.StateMachine;
import io.quorate.benchmarks.stored.Database;
import io.quorate.client.Clients;
import io.quorate.store.sqlite.Sql;
import io.quorate.store.sqlite.SqliteStore;
import io.quorate.testkit.internal.platform.Linux;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Throttles the process of a leader with SQLite, as the processor quota of a container does, and prints the rates. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("process")
@Tag("search")
@Isolated("on a crowded machine, the throttled leader would lose an election before it can transfer")
class ThrottledLeaderTest {
    private static final int ORDER_EVERY_MILLIS = 10;
    private static final long ORDER_NANOS = 1_500_000;
    private static final int STOPPED_MILLIS = 180;
    private static final int RUNNING_MILLIS = 20;

    /**
     * Leaves the handover as the only way to move the lead. The throttling stretches a garbage collection of 50 ms to half a second of
     * silence, after which the default timeouts allow an election.
     */
    private static final String SETTINGS = """
            clients.allow.anonymous = [Order]
            leader-election-ble.heartbeat-timeout = 3s
            protocol-raft.election-timeout = 3s""";

    /** The number of new orders that show that the cluster serves. */
    private static final int PROOF = 500;

    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(2);
    private final AtomicLong decided = new AtomicLong();
    private BankProcesses cluster;

    /** Needs the same processor time on each machine. */
    record Order() implements Command<Sql, Void> {
        @Override
        public Void apply(Sql db, Context context) {
            ThreadMXBean clock = ManagementFactory.getThreadMXBean();
            long end = clock.getCurrentThreadCpuTime() + ORDER_NANOS;
            db.update("insert into orders values(?)", context.index());
            while (clock.getCurrentThreadCpuTime() < end) {
                Thread.onSpinWait();
            }
            return null;
        }
    }

    /** The process of one replica, which takes its configuration file. */
    static final class Node {
        static final StateMachine<Sql> MACHINE = StateMachine.stored(SqliteStore::open)
                .failingAlone()
                .migration((db, context) -> db.update("create table orders(id integer primary key)"))
                .command(1, Order.class);

        private Node() {}

        public static void main(String[] args) throws IOException {
            Replica<Sql> replica = Quorate.start(Path.of(args[0]), MACHINE);
            System.in.transferTo(OutputStream.nullOutputStream());
            replica.close();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aThrottledLeaderHandsOverAndSaysWhy(String protocol, @TempDir Path directory) throws Exception {
        Linux.assume("signals");
        BankFiles files = new BankFiles(directory.resolve("orders"), protocol, 3, SETTINGS);
        try (BankProcesses processes = new BankProcesses(
                Database.SQLITE,
                files,
                node -> List.of(Node.class.getName(), files.file(node).toString()))) {
            cluster = processes;
            cluster.start();
            cluster.awaitServing();
            String follower = leaderSeenBy("n1").equals("n1") ? "n2" : "n1";
            try (Client<Sql> client = Clients.to(files.address(follower)).connect(Node.MACHINE)) {
                var unused = threads.scheduleAtFixedRate(() -> order(client), 0, ORDER_EVERY_MILLIS, MILLISECONDS);
                awaitService(protocol + ", before the throttling");
                String leader = leaderSeenBy(follower);
                throttle(leader, true);
                measure(
                        protocol + ", until the lead has moved",
                        () -> !leaderSeenBy(follower).equals(leader));
                awaitService(protocol + ", with the backlog");
                awaitService(protocol + ", beside the throttled node");

                assertThat(Files.readString(cluster.output(leader), ISO_8859_1))
                        .as("%s", cluster.outputs())
                        .containsPattern("to lead, because this replica (lags|waits for its state machine)");
            } finally {
                threads.shutdownNow();
            }
        }
    }

    private void order(Client<Sql> client) {
        var unused = client.propose(new Order())
                .thenAccept(outcome -> decided.addAndGet(outcome instanceof Outcome.Decided ? 1 : 0));
    }

    private void throttle(String node, boolean stops) {
        cluster.signal(node, stops ? "STOP" : "CONT");
        var unused =
                threads.schedule(() -> throttle(node, !stops), stops ? STOPPED_MILLIS : RUNNING_MILLIS, MILLISECONDS);
    }

    private String leaderSeenBy(String node) throws IOException {
        return cluster.status(node)
                .leader()
                .map(NodeId::text)
                .orElseThrow(() -> new IOException(node + " knows no leader"));
    }

    private void awaitService(String phase) throws IOException {
        long goal = decided.get() + PROOF;
        measure(phase, () -> decided.get() >= goal);
    }

    private void measure(String phase, Callable<Boolean> hasEnded) throws IOException {
        long before = decided.get();
        long began = System.nanoTime();
        cluster.await(phase, hasEnded);
        long millis = 1 + (System.nanoTime() - began) / 1_000_000;
        System.out.println(
                phase + ": " + (decided.get() - before) * 1_000 / millis + " orders/s for " + millis + " ms");
    }
}
