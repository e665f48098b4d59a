package io.quorate.system.tcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.api.Codec;
import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaStatus.Health.State;
import io.quorate.api.StateMachine;
import io.quorate.benchmarks.cluster.CountedStorage;
import io.quorate.benchmarks.cluster.HashMachine;
import io.quorate.benchmarks.cluster.Quorates;
import io.quorate.benchmarks.trial.NodeSpec;
import io.quorate.internal.wire.RuntimeMessage;
import io.quorate.spi.LogStorage;
import io.quorate.spi.LogWrite;
import io.quorate.spi.Transport;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * One damaged member attacks the other replicas of its cluster over TCP. They must not halt, must serve clients, and
 * must still do so after a restart of all nodes.
 */
@Tag("slow")
class DamagedNodeTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final int DAMAGED = 3;
    private static final List<Integer> OTHERS = List.of(1, 2);
    private static final byte UNKNOWN = -1;

    private final Map<Integer, Replica<HashMachine>> replicas = new TreeMap<>();
    private final Map<Integer, HashMachine> states = new TreeMap<>();
    private DamagedTransport damaged;
    private volatile boolean noDescriptors;

    @AfterEach
    void close() {
        replicas.values().forEach(Replica::close);
    }

    /** Reads commands of the type {@link #UNKNOWN} only if it is the codec of the next release. */
    private static Codec<HashMachine.Hashed> codec(boolean next) {
        return new Codec<>() {
            @Override
            public byte[] encode(HashMachine.Hashed command) {
                return HashMachine.CODEC.encode(command);
            }

            @Override
            public HashMachine.Hashed decode(ByteBuffer bytes) {
                if (bytes.get(bytes.position()) == UNKNOWN && !next) {
                    throw new IllegalArgumentException("a command of an unknown type");
                }
                return HashMachine.CODEC.decode(bytes);
            }
        };
    }

    /** Fails like a disk on which a process without file descriptors opens the next file. */
    private final class Storage extends CountedStorage {
        private final boolean breaks;

        Storage(LogStorage storage, boolean breaks) {
            super(storage, new LongAdder(), new LongAdder());
            this.breaks = breaks;
        }

        @Override
        public void write(LogWrite write) throws IOException {
            if (breaks && noDescriptors) {
                throw new IOException("Too many open files");
            }
            super.write(write);
        }
    }

    private void startAll(String protocol, List<NodeSpec> specs, boolean next) {
        close();
        Quorates quorates = new Quorates(protocol);
        for (NodeSpec spec : specs) {
            boolean isDamaged = spec.number() == DAMAGED;
            HashMachine state = new HashMachine();
            states.put(spec.number(), state);
            UnaryOperator<Transport> damage = transport -> {
                damaged = new DamagedTransport(transport, quorates.factory());
                return damaged;
            };
            replicas.put(
                    spec.number(),
                    quorates.start(
                            spec,
                            storage -> new Storage(storage, isDamaged),
                            isDamaged ? damage : UnaryOperator.identity(),
                            StateMachine.of(() -> state)
                                    .command(1, HashMachine.Hashed.class, codec(next))
                                    .snapshots(state)));
        }
        write(1, 2, 3);
    }

    private Outcome<Void> propose(int node, int type) {
        try {
            return replicas.get(node)
                    .propose(HashMachine.Hashed.of(new byte[] {(byte) type}))
                    .toCompletableFuture()
                    .get(1, TimeUnit.MINUTES);
        } catch (Exception e) {
            throw new AssertionError("n" + node + " does not answer", e);
        }
    }

    /** Repeats each command until it is decided. On a busy machine, a command may exceed its deadline. */
    private void write(int... nodes) {
        for (int node : nodes) {
            await("n" + node + " serves").atMost(TIMEOUT).until(() -> propose(node, 1) instanceof Outcome.Decided);
        }
    }

    private State health(int node) {
        return replicas.get(node).status().health().state();
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void doesNotStopTheOthers(String protocol, @TempDir Path directory) throws IOException {
        List<NodeSpec> specs = NodeSpec.all(3, directory, true);
        startAll(protocol, specs, false);
        sendsTheHighestRounds();
        asksForUnknownVoters();
        hasNoFileDescriptors();
        startAll(protocol, specs, false);
        proposesWhatNoReplicaCanRead();
        startAll(protocol, specs, true);
        await("equal states")
                .atMost(TIMEOUT)
                .until(() -> states.values().stream()
                                .map(HashMachine::state)
                                .distinct()
                                .count()
                        == 1);
    }

    /** Afterwards, another node leads, because all replicas ignore these messages. */
    private void sendsTheHighestRounds() {
        damaged.raiseRounds(true);
        await("damaged messages").atMost(TIMEOUT).until(() -> damaged.raised() > 10);
        write(1, 2);
        damaged.raiseRounds(false);
        write(1, 2, 3);
    }

    /** The request goes to the leader directly, without the checks of the damaged replica. */
    private void asksForUnknownVoters() {
        Configuration next =
                replicas.get(1).status().configuration().orElseThrow().withVoters("x1", "x2", "x3");
        for (Member voter : next.voters()) {
            next = next.withMember(new Member(voter.id(), new UUID(1, 1), "127.0.0.1:1"));
        }
        RuntimeMessage request = new RuntimeMessage.ConfigurationRequest(1, next.nextEpoch());
        OTHERS.forEach(node -> damaged.say(NodeId.of("n" + node), request));
        write(3, 2, 1);
    }

    private void hasNoFileDescriptors() {
        noDescriptors = true;
        await("n3 halts").atMost(TIMEOUT).until(() -> {
            write(1, 2);
            return health(DAMAGED) == State.HALTED;
        });
        assertThat(propose(DAMAGED, 1)).isInstanceOf(Outcome.Dropped.class);
        write(1, 2);
        noDescriptors = false;
    }

    /** The replicas keep their logs and votes until a release can read the command. */
    private void proposesWhatNoReplicaCanRead() {
        assertThat(propose(DAMAGED, UNKNOWN)).isNotInstanceOf(Outcome.Dropped.class);
        await("all replicas are degraded")
                .atMost(TIMEOUT)
                .until(() -> replicas.keySet().stream().allMatch(node -> health(node) == State.DEGRADED));
    }
}
