package io.quorate.internal.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import io.quorate.api.Quorums;
import io.quorate.internal.catchup.TransferSettings;
import io.quorate.internal.data.InitialCluster;
import io.quorate.internal.data.ReplicaLimits;
import io.quorate.internal.session.SessionBounds;
import io.quorate.internal.setup.ClientSettings;
import io.quorate.internal.setup.MemberSettings;
import io.quorate.internal.setup.ReplicaSettings;
import io.quorate.internal.state.SnapshotPolicy;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class HeapCheckTest {
    private static final long MIB = 1 << 20;

    /** Uses 64 MiB for each peer, like the TCP transport. */
    private final NoTransport transport = new NoTransport() {
        @Override
        public long maxBufferedBytes(int peers) {
            return peers * 64 * MIB;
        }
    };

    private Optional<String> warning(long heap) {
        TreeMap<NodeId, String> members = new TreeMap<>();
        for (String name : new String[] {"n1", "n2", "n3"}) {
            members.put(NodeId.of(name), name + ":7400");
        }
        ReplicaSettings settings = new ReplicaSettings(
                NodeId.of("n1"),
                "n1:7400",
                new InitialCluster("orders", "raft", members, Quorums.majority(3)),
                ReplicaLimits.DEFAULT,
                SnapshotPolicy.DEFAULT,
                TransferSettings.DEFAULT,
                false,
                SessionBounds.DEFAULT,
                Integer.MAX_VALUE,
                ClientSettings.NONE,
                Optional.empty(),
                MemberSettings.BY_HAND);
        return HeapCheck.warning(settings, transport, heap);
    }

    @Test
    void theDefaultsFitALargeHeap() {
        assertThat(warning(1024 * MIB)).isEmpty();
    }

    @Test
    void aSmallHeapIsNamedWithAllNumbers() {
        assertThat(warning(256 * MIB))
                .contains(
                        "n1 may run out of memory under load: its buffers can take 352 MiB (limits.pending-bytes 64 MiB,"
                                + " the same size for session commands 64 MiB, limits.inbox-bytes 64 MiB, limits.tail-bytes 16 MiB, sessions.max-bytes 16 MiB, buffers of the"
                                + " transport 128 MiB), and the heap has 256 MiB. Start the JVM with -Xmx704m, or lower these limits");
    }
}
