package io.quorate.system.sim.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.api.Client;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.NodeId;
import io.quorate.api.SnapshotFormat;
import io.quorate.api.StateMachine;
import io.quorate.internal.admin.StateCheck;
import io.quorate.internal.catchup.TransferSettings;
import io.quorate.internal.state.SnapshotPolicy;
import io.quorate.testkit.internal.life.SimOperator;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The comparison of the states while the members take snapshots. */
class StateCheckTest {
    /** A member gives no digest while a view of its state is open, so this format has none. */
    private static final StateMachine<Count> MACHINE =
            StateMachine.of(Count::new).snapshots(new Format()).command(1, Add.class);

    private SimCluster cluster;

    static final class Count {
        long value;
    }

    private static final class Format implements SnapshotFormat<Count> {
        @Override
        public void save(Count count, OutputStream out) throws IOException {
            new DataOutputStream(out).writeLong(count.value);
        }

        @Override
        public Count load(InputStream in) throws IOException {
            Count count = new Count();
            count.value = new DataInputStream(in).readLong();
            return count;
        }
    }

    record Add() implements Command<Count, Long> {
        @Override
        public Long apply(Count count, Context context) {
            return ++count.value;
        }
    }

    private String startWithSnapshotsEvery(long entries) {
        cluster = new SimCluster(
                SimSetup.of(Quorate.with().protocol("raft"), 1)
                        .withSnapshots(
                                new SnapshotPolicy(entries, 1 << 20, 1, 1_000, 1 << 30, 1 << 30, 1 << 30),
                                TransferSettings.DEFAULT),
                Optional.of(MACHINE));
        assertThat(cluster.runUntil(() -> cluster.leader().isPresent() && cluster.converged(), 10_000))
                .isTrue();
        return cluster.leader().orElseThrow();
    }

    private void load(String node) {
        Client<Count> client = cluster.replica(node).orElseThrow().part(MACHINE);
        long begin = cluster.nowMillis();
        for (long at = begin + 20; at < begin + 12_000; at += 20) {
            cluster.at(at, () -> {
                var unused = client.propose(new Add());
            });
        }
    }

    private StateCheck check(String node) throws IOException {
        StateCheck check = SimOperator.at(cluster, node).check();
        assertThat(check.isEqual()).isTrue();
        return check;
    }

    @Test
    void aSnapshotBeforeTheNextReportHidesNoDigest() throws IOException {
        String leader = startWithSnapshotsEvery(2);
        load(leader);

        assertThat(check(leader).digests()).doesNotContainValue("");
    }

    @Test
    void theDigestsStayWhileItWaitsForAMemberThatIsDown() throws IOException {
        String leader = startWithSnapshotsEvery(2);
        load(leader);
        String down = cluster.others(leader).get(0);
        cluster.crash(down);

        assertThat(check(leader).digests())
                .hasSize(3)
                .allSatisfy((node, digest) -> assertThat(digest.isEmpty()).isEqualTo(node.equals(NodeId.of(down))));
    }
}
