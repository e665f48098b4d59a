package io.quorate.system.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.api.Client;
import io.quorate.api.Outcome;
import io.quorate.client.Clients;
import io.quorate.examples.kv.KvStore;
import io.quorate.examples.kv.KvTransaction;
import io.quorate.examples.kv.Reply;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Kills or pauses the process to which a remote client is connected, and prints the time until it is served again. */
@Tag("process")
@Tag("search")
class ClientRecoveryTimeTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final String SETTINGS = "quorate.clients.allow.anonymous = [KvCommand]";
    private static final KvCall COUNT = new KvCall(KvCall.Op.INCR, "count", "");
    private static final int AT_ONCE = 100;

    @TempDir
    Path directory;

    private long count;

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aClientMovesToAnotherNodeAndEachCommandIsAppliedOnce(String protocol) {
        try (KvCluster cluster = new KvCluster(directory, protocol)) {
            cluster.names().forEach(node -> cluster.start(node, SETTINGS));
            for (ProcessFault fault : List.of(ProcessFault.KILL, ProcessFault.PAUSE)) {
                for (boolean leads : List.of(false, true)) {
                    Duration gap = failOver(cluster, fault, node(cluster, leads));
                    System.out.printf(
                            Locale.ROOT,
                            "%s, %s of the client's node, %s: served again after %d ms%n",
                            protocol,
                            fault,
                            leads ? "the leader" : "a follower",
                            gap.toMillis());
                }
            }
        }
    }

    /** Waits until all nodes serve, and returns the leader or a follower. */
    private static String node(KvCluster cluster, boolean leads) {
        cluster.awaitServing(TIMEOUT);
        String leader = await().atMost(TIMEOUT)
                .until(cluster::leader, Optional::isPresent)
                .orElseThrow();
        return cluster.names().stream()
                .filter(node -> node.equals(leader) == leads)
                .findFirst()
                .orElseThrow();
    }

    /** Returns the time from just before the fault to the result of a command that was proposed after it. */
    private Duration failOver(KvCluster cluster, ProcessFault fault, String victim) {
        WatchedDialer dialer = new WatchedDialer();
        Clients settings = Clients.to(cluster.host(victim).address()).deadline(TIMEOUT);
        try (Client<KvStore> client = settings.dialer(dialer).connect(KvTransaction.MACHINE)) {
            assertCounted(propose(client, 1));
            assertThat(dialer.node()).isEqualTo(victim);

            List<CompletableFuture<Outcome<Reply>>> underWay = propose(client, AT_ONCE);
            long begin = System.nanoTime();
            if (fault == ProcessFault.KILL) {
                cluster.kill(victim);
            } else {
                cluster.process(victim).signal("STOP");
            }
            List<CompletableFuture<Outcome<Reply>>> later = propose(client, 1);
            later.get(0).join();
            Duration gap = Duration.ofNanos(System.nanoTime() - begin);

            assertCounted(underWay);
            assertCounted(later);
            assertThat(dialer.node()).isNotEqualTo(victim);
            if (fault == ProcessFault.KILL) {
                cluster.start(victim, SETTINGS);
            } else {
                // The node now reads the old request, which must not count again.
                cluster.process(victim).signal("CONT");
                await().atMost(TIMEOUT).until(() -> cluster.serves(victim));
                assertCounted(propose(client, 1));
            }
            return gap;
        }
    }

    private static List<CompletableFuture<Outcome<Reply>>> propose(Client<KvStore> client, int commands) {
        return Stream.generate(() -> COUNT.send(client)).limit(commands).toList();
    }

    private void assertCounted(List<CompletableFuture<Outcome<Reply>>> outcomes) {
        outcomes.forEach(outcome -> assertThat(outcome.join().orThrow()).isEqualTo(new Reply.Int(++count)));
    }
}
