package io.quorate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.quorate.api.CommandFailedException;
import io.quorate.api.Consistency;
import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaStatus.Health.State;
import io.quorate.api.SnapshotFormat;
import io.quorate.api.StartException;
import io.quorate.api.StateMachine;
import io.quorate.internal.config.ConfCase;
import io.quorate.internal.config.FakePlugin;
import io.quorate.internal.config.NoTransport;
import io.quorate.internal.log.FakeSnapshots;
import io.quorate.spi.EntryBlock;
import io.quorate.spi.EntryRange;
import io.quorate.spi.LogStorage;
import io.quorate.spi.LogWrite;
import io.quorate.spi.LogWrite.Cell;
import io.quorate.spi.Mark;
import io.quorate.spi.Recovery;
import io.quorate.spi.SnapshotStore;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.BindException;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Starts a replica from a file and lets it decide commands. */
class QuorateTest extends ConfCase {
    @Test
    void startsProposesAndCloses() throws Exception {
        NoTransport transport = new NoTransport();
        plugins.set(1, FakePlugin.none(transport));
        Replica<Sum> replica = start(withLines());
        Outcome<Long> first = replica.propose(new Add(40)).get(10, TimeUnit.SECONDS);
        Outcome<Long> second = replica.propose(new Add(2)).get(10, TimeUnit.SECONDS);
        assertThat(first.orThrow()).isEqualTo(40L);
        assertThat(second.orThrow()).isEqualTo(42L);
        assertThat(transport.self).hasValueSatisfying(hello -> {
            assertThat(hello.cluster()).isEqualTo("orders");
            assertThat(hello.address()).isEqualTo("10.0.0.1:7400");
            assertThat(hello.protocols())
                    .as("a protocol without an election is not offered")
                    .containsExactly("solo");
        });
        replica.close();
        replica.close();
        assertThat(transport.closed).isTrue();
        assertThat(replica.status().health().state()).isEqualTo(State.CLOSED);
    }

    @Test
    void aQuestionThatEndsInAnErrorIsTheAskersTroubleAlone() throws Exception {
        try (Replica<Sum> replica = builder().start(file(withLines()), Sum.MACHINE)) {
            CompletableFuture<Outcome<Long>> answer = replica.read(
                    sum -> {
                        throw new StackOverflowError("asked 7");
                    },
                    Consistency.LOCAL);
            assertThat(answer)
                    .failsWithin(10, TimeUnit.SECONDS)
                    .withThrowableThat()
                    .withMessageContaining("asked 7");
            Outcome<Long> next = replica.propose(new Add(1)).get(10, TimeUnit.SECONDS);
            assertThat(next.orThrow()).as("commands are still applied").isEqualTo(1L);
        }
    }

    @Test
    void aCommandThatThrowsFailsAlone() throws Exception {
        try (Replica<Sum> replica = builder().start(file(withLines()), Sum.MACHINE)) {
            assertThat(replica.propose(new Add(13)))
                    .failsWithin(10, TimeUnit.SECONDS)
                    .withThrowableThat()
                    .withCauseInstanceOf(CommandFailedException.class);
            assertThat(replica.propose(new Add(1)).get(10, TimeUnit.SECONDS).orThrow())
                    .isEqualTo(1L);
        }
    }

    private static final class SumFormat implements SnapshotFormat<Sum> {
        @Override
        public void save(Sum state, OutputStream out) throws IOException {
            new DataOutputStream(out).writeLong(state.sum());
        }

        @Override
        public Sum load(InputStream in) {
            throw new UnsupportedOperationException("the test loads no snapshot");
        }
    }

    @Test
    void aStateThatCannotBeUndoneIsOutOfUseAfterAnExceptionAndTheLogGoesOn() throws Exception {
        Sum only = new Sum();
        StateMachine<Sum> machine =
                StateMachine.of(() -> only).snapshots(new SumFormat()).command(1, Add.class);
        CompletableFuture<String> degraded = new CompletableFuture<>();
        try (Replica<Sum> replica = builder().start(file(withLines()), machine)) {
            replica.onChange(status -> {
                if (status.health().state() == State.DEGRADED) {
                    degraded.complete(status.health().detail());
                }
            });
            Outcome<Long> right = replica.propose(new Add(1)).get(10, TimeUnit.SECONDS);
            assertThat(right.orThrow()).isEqualTo(1L);
            Outcome<Long> wrong = replica.propose(new Add(13)).get(10, TimeUnit.SECONDS);
            assertThat(wrong).isInstanceOf(Outcome.Unknown.class);
            assertThat(wrong.toString())
                    .containsPattern("at index \\d+: java.lang.IllegalStateException; ")
                    .doesNotContain("unlucky");
            assertThat(replica.propose(new Add(2)).get(10, TimeUnit.SECONDS)).isInstanceOf(Outcome.Dropped.class);
            assertThat(replica.read(Sum::sum, Consistency.LOCAL)
                            .toCompletableFuture()
                            .get(10, TimeUnit.SECONDS))
                    .isInstanceOf(Outcome.Dropped.class);
            assertThat(replica.snapshot().toCompletableFuture())
                    .failsWithin(10, TimeUnit.SECONDS)
                    .withThrowableThat()
                    .withMessageContainingAll(
                            "the state machine failed at index", "a restart replays this command", "cannot be undone");
            assertThat(degraded.get(10, TimeUnit.SECONDS)).containsPattern("at index \\d+: .*unlucky");
            assertThat(replica.decided(2, 100).toCompletableFuture().get(10, TimeUnit.SECONDS))
                    .as("the log is correct")
                    .hasSizeGreaterThan(1);
        }
    }

    @Test
    void allProtocolsThatCanBeMadeAreOffered() {
        NoTransport transport = new NoTransport();
        plugins.set(1, FakePlugin.none(transport));
        plugins.add(FakePlugin.election("ble"));
        start(withLines()).close();
        assertThat(transport.self.orElseThrow().protocols()).containsExactly("needy", "solo");
    }

    @Test
    void anotherFailureOfTheTransportNamesItsSection() {
        NoTransport transport = new NoTransport();
        transport.trouble = Optional.of(new IOException("the certificate has ended"));
        plugins.set(1, FakePlugin.none(transport));
        assertThat(trouble(withLines())).startsWith("quorate.transport-none: the certificate has ended");
    }

    @Test
    void anAddressThatCannotBeUsedIsNamedWithItsLine() {
        NoTransport transport = new NoTransport();
        transport.trouble = Optional.of(new BindException("10.0.0.1:7400 is in use"));
        plugins.set(1, FakePlugin.none(transport));
        assertThat(trouble(withLines())).isEqualTo("quorate.members.n1: 10.0.0.1:7400 is in use\n    at n1.conf: 7");
        assertThat(transport.closed).isTrue();
    }

    @Test
    void aStorageOfSomebodyElseIsNamedWithItsLine() {
        plugins.set(0, FakePlugin.memory(new Remembering()));
        start(withLines()).close();
        assertThat(trouble(withLines("cluster = others")))
                .startsWith("quorate.node: the storage belongs to node n1 of cluster orders")
                .endsWith("at n1.conf: 3");
    }

    /** Keeps its content after it is closed. */
    private static final class Remembering implements LogStorage {
        private final SnapshotStore snapshots = new FakeSnapshots();
        private final Map<Cell, byte[]> cells = new EnumMap<>(Cell.class);
        private Optional<byte[]> types = Optional.empty();

        @Override
        public Recovery recover() {
            return new Recovery(Mark.NONE, EntryRange.EMPTY, cells);
        }

        @Override
        public void write(LogWrite write) {
            cells.putAll(write.cells());
        }

        @Override
        public EntryBlock read(long from, long to, int maxBytes) {
            throw new AssertionError("there are no entries");
        }

        @Override
        public Optional<byte[]> readTypes() {
            return types;
        }

        @Override
        public boolean writeTypes(byte[] content) {
            types = Optional.of(content);
            return true;
        }

        @Override
        public SnapshotStore snapshots() {
            return snapshots;
        }

        @Override
        public void close() {}
    }

    private String trouble(String text) {
        StartException e =
                catchThrowableOfType(StartException.class, () -> start(text).close());
        assertThat(e).isNotNull();
        return plain(e.getMessage());
    }
}
