package io.quorate.benchmarks.peers;

import io.microraft.RaftConfig;
import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.model.message.RaftMessage;
import io.microraft.report.RaftNodeReport;
import io.microraft.statemachine.StateMachine;
import io.microraft.transport.Transport;
import io.quorate.benchmarks.trial.Candidate;
import io.quorate.benchmarks.trial.Completion;
import io.quorate.benchmarks.trial.Counter;
import io.quorate.benchmarks.trial.HashState;
import io.quorate.benchmarks.trial.Node;
import io.quorate.benchmarks.trial.NodeSpec;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * MicroRaft with {@link MicroRaftStore}, in one process only. MicroRaft has no transport and no store that syncs. This
 * candidate passes messages between threads as objects. That is an advantage, because it saves encoding and system
 * calls.
 */
public final class MicroRaft implements Candidate {
    /**
     * The number of entries between two snapshots. MicroRaft allocates its log in memory for this number at the start.
     */
    private static final int ENTRIES_PER_SNAPSHOT = 100_000;

    private static final int PENDING = 10_000;

    /** All running nodes by port. Clusters in the same process use different ports. */
    private static final Map<Integer, RaftNode> RUNNING = new ConcurrentHashMap<>();

    private final Payload payload;

    /** Creates the candidate with its settings for small commands. */
    public MicroRaft() {
        this(Payload.SMALL);
    }

    private MicroRaft(Payload payload) {
        this.payload = payload;
    }

    @Override
    public Candidate forPayload(int bytes) {
        return new MicroRaft(new Payload(bytes));
    }

    @Override
    public String name() {
        return "microraft";
    }

    @Override
    public Optional<String> delayObstacle() {
        return Optional.of("its replicas use no sockets");
    }

    @Override
    public Optional<String> failoverObstacle() {
        return Optional.of("it has no transport between processes");
    }

    @Override
    public Node start(NodeSpec spec) throws IOException {
        return new Member(spec, payload);
    }

    /** Javadoc of {@link RaftConfig}: entries stay on the heap until the next snapshot, and so do pending ones. */
    private static RaftConfig config(Payload payload) {
        int fitting = payload.entriesIn(Payload.LOG_BYTES);
        return RaftConfig.newBuilder()
                .setCommitCountToTakeSnapshot(Math.min(ENTRIES_PER_SNAPSHOT, fitting))
                .setMaxPendingLogEntryCount(Math.min(PENDING, fitting))
                .build();
    }

    private record Endpoint(Integer port) implements RaftEndpoint {
        @Override
        public Object getId() {
            return port;
        }
    }

    private static final class HandOver implements Transport {
        @Override
        public void send(RaftEndpoint target, RaftMessage message) {
            RaftNode node = RUNNING.get((Integer) target.getId());
            if (node != null) {
                node.handle(message);
            }
        }

        @Override
        public boolean isReachable(RaftEndpoint endpoint) {
            return RUNNING.containsKey((Integer) endpoint.getId());
        }
    }

    private static final class Machine implements StateMachine {
        private static final String NEW_TERM = "new term";

        private final HashState state = new HashState();

        @Override
        public Object runOperation(long index, Object operation) {
            if (operation instanceof byte[] command) {
                state.apply(ByteBuffer.wrap(command));
            }
            return null;
        }

        @Override
        public void takeSnapshot(long index, Consumer<Object> chunks) {
            Node.State now = state.state();
            chunks.accept(new long[] {now.applied(), now.hash()});
        }

        @Override
        public void installSnapshot(long index, List<Object> chunks) {
            long[] saved = (long[]) chunks.get(0);
            state.load(new Node.State(saved[0], saved[1]));
        }

        @Override
        public Object getNewTermOperation() {
            return NEW_TERM;
        }
    }

    private static final class Member implements Node {
        private final Machine machine = new Machine();
        private final NodeSpec spec;
        private final MicroRaftStore store;
        private final RaftNode node;
        private volatile boolean leads;

        Member(NodeSpec spec, Payload payload) throws IOException {
            this.spec = spec;
            this.store = new MicroRaftStore(spec.directory().resolve("log"), spec.durable());
            List<RaftEndpoint> members = IntStream.rangeClosed(1, spec.nodes())
                    .<RaftEndpoint>mapToObj(number -> new Endpoint(spec.ports().get(number - 1)))
                    .toList();
            this.node = RaftNode.newBuilder()
                    .setGroupId("bench")
                    .setLocalEndpoint(members.get(spec.number() - 1))
                    .setInitialGroupMembers(members)
                    .setConfig(config(payload))
                    .setTransport(new HandOver())
                    .setStateMachine(machine)
                    .setStore(store)
                    .setRaftNodeReportListener(this::reported)
                    .build();
            RUNNING.put(spec.port(), node);
            node.start();
        }

        private void reported(RaftNodeReport report) {
            leads = report.getRole() == io.microraft.RaftRole.LEADER;
        }

        @Override
        public boolean leads() {
            return leads;
        }

        @Override
        public void submit(byte[] command, Completion completion) {
            node.replicate(command).whenComplete((result, failure) -> completion.done(failure));
        }

        @Override
        public State state() {
            return machine.state.state();
        }

        @Override
        public Map<Counter, Long> counts() {
            return Map.of();
        }

        @Override
        public void close() {
            node.terminate().join();
            RUNNING.remove(spec.port());
            store.close();
        }
    }
}
