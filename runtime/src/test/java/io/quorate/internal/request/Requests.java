package io.quorate.internal.request;

import io.quorate.api.NodeId;
import io.quorate.internal.data.ReplicaLimits;
import io.quorate.internal.lanes.Callbacks;
import java.util.Optional;
import java.util.concurrent.Executor;

/** Creates the parts that serve clients, for tests that need neither threads nor versions. */
public final class Requests {
    /** Every version of the application is in force. */
    private static final Proposals.Versions ALL_VERSIONS = new Proposals.Versions() {
        @Override
        public boolean isInForce(int version) {
            return true;
        }

        @Override
        public Optional<String> refusal(int version) {
            return Optional.empty();
        }
    };

    private Requests() {}

    /** Creates proposals that never wait for a version. */
    public static Proposals proposals(NodeId self, long start, ReplicaLimits limits, Executor loop) {
        return proposals(self, start, limits, loop, ALL_VERSIONS);
    }

    static Proposals proposals(
            NodeId self, long start, ReplicaLimits limits, Executor loop, Proposals.Versions versions) {
        return new Proposals(
                self, start, limits, new OpenCommands(System::nanoTime), versions, loop, Callbacks.DIRECT, () -> false);
    }
}
