package io.quorate.system.sim.latency;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Outcome;
import io.quorate.api.StateMachine;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** With the default settings, a cluster recovers although a full message takes longer than the wait for its answer. */
class SlowLinkFailoverTest {
    static final class Counter {
        long count;
    }

    record Add(byte[] padding) implements Command<Counter, Long> {
        @Override
        public Long apply(Counter counter, Context context) {
            return ++counter.count;
        }
    }

    private static final StateMachine<Counter> MACHINE =
            StateMachine.of(Counter::new).command(1, Add.class);

    private SimCluster cluster;

    @ParameterizedTest
    @CsvSource({"omnipaxos, 20, 50, 0", "omnipaxos, 20, 400, 1", "raft, 20, 50, 0"})
    void theClusterServesAgainIfTheLeaderCrashesWhileAFollowerLags(
            String protocol, int megabits, int kilobytes, int lagging) {
        cluster = new SimCluster(
                SimSetup.of(Quorate.with().protocol(protocol), SimSetup.SEED_WITHOUT_SUBSCRIBERS),
                Optional.of(MACHINE));
        cluster.await(() -> "a leader", () -> cluster.leader().isPresent() && cluster.converged(), 10_000);
        cluster.traffic().limit(megabits * 125_000L);
        String leader = cluster.leader().orElseThrow();
        List<String> followers = cluster.others(leader);
        followers.forEach(node -> assertThat(decides(node, 0)).isTrue());
        cluster.isolate(followers.get(lagging));
        for (int sent = 0; sent < 5_000; sent += kilobytes) {
            assertThat(decides(leader, kilobytes)).isTrue();
        }

        cluster.crash(leader);
        cluster.heal();

        long deadline = cluster.nowMillis() + 12_000;
        for (String node : followers) {
            while (!decides(node, 0) && cluster.nowMillis() < deadline) {
                cluster.runFor(100);
            }
        }
        assertThat(cluster.nowMillis()).as(cluster::statuses).isLessThan(deadline);
    }

    private boolean decides(String node, int kilobytes) {
        var outcome = cluster.replica(node)
                .orElseThrow()
                .part(MACHINE)
                .propose(new Add(new byte[kilobytes * 1_000]))
                .toCompletableFuture();
        return cluster.runUntil(outcome::isDone, 2_000) && outcome.join() instanceof Outcome.Decided;
    }
}
