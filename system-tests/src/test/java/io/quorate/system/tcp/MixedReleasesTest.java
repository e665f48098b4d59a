package io.quorate.system.tcp;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Metric;
import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.benchmarks.cluster.HashMachine;
import io.quorate.benchmarks.cluster.Quorates;
import io.quorate.benchmarks.trial.NodeSpec;
import io.quorate.internal.admin.AdminClient;
import io.quorate.spi.Transport;
import io.quorate.testkit.sim.NextRelease;
import io.quorate.transport.tcp.TcpDialer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs releases with different formats in one cluster over real sockets. The simulator tests many more such clusters.
 */
@Tag("search")
class MixedReleasesTest {
    private static final int NODES = 3;
    private static final int COMMANDS = 20;

    private final Map<Integer, Replica<HashMachine>> replicas = new TreeMap<>();
    private final Map<Integer, HashMachine> states = new TreeMap<>();
    private int proposed;

    @AfterEach
    void close() {
        replicas.values().forEach(Replica::close);
    }

    private void start(NodeSpec spec, UnaryOperator<Transport> release) {
        HashMachine state = new HashMachine();
        states.put(spec.number(), state);
        replicas.put(
                spec.number(), new Quorates("raft").start(spec, UnaryOperator.identity(), release, state.machine()));
    }

    private void write() throws Exception {
        for (Replica<HashMachine> replica : replicas.values()) {
            for (int i = 0; i < COMMANDS; i++) {
                HashMachine.Hashed command = HashMachine.Hashed.of(new byte[] {(byte) ++proposed});
                succeed(() -> replica.propose(command));
            }
        }
    }

    /** Repeats a request until it is decided. On a busy machine, a request may exceed its deadline. */
    private static void succeed(Supplier<CompletionStage<Outcome<Void>>> request) throws Exception {
        Outcome<Void> outcome;
        do {
            outcome = request.get().toCompletableFuture().get(1, TimeUnit.MINUTES);
        } while (!(outcome instanceof Outcome.Decided));
    }

    private long skipped() {
        return replicas.values().stream()
                .mapToLong(replica -> (long) replica.metrics().value(Metric.MESSAGES_SKIPPED))
                .sum();
    }

    @Test
    void nodesAreUpgradedAndTakenBackOneByOne(@TempDir Path directory) throws Exception {
        List<NodeSpec> specs = NodeSpec.all(NODES, directory, true);
        Map<Integer, NextRelease> next = new TreeMap<>();
        specs.forEach(spec -> start(spec, UnaryOperator.identity()));
        write();
        assertThat(skipped()).isZero();
        for (NodeSpec spec : specs) {
            replicas.get(spec.number()).close();
            start(spec, transport -> {
                next.put(spec.number(), new NextRelease(transport));
                return next.get(spec.number());
            });
            write();
            assertThat(skipped()).isPositive();
        }
        assertThat(next.values()).allMatch(node -> node.spoken() > 0);
        AdminClient admin = new AdminClient(new TcpDialer(), specs.get(0).address(1), Duration.ofMinutes(1));
        assertThat(admin.status().notes()).anyMatch(note -> note.startsWith("skipped "));
        for (NodeSpec spec : specs) {
            replicas.get(spec.number()).close();
            start(spec, UnaryOperator.identity());
            write();
        }
        for (Replica<HashMachine> replica : replicas.values()) {
            succeed(() -> replica.<Void>read(state -> null));
        }
        assertThat(states.values())
                .extracting(HashMachine::state)
                .containsOnly(states.get(1).state());
    }
}
