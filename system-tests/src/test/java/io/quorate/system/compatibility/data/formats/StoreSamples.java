package io.quorate.system.compatibility.data.formats;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.SnapshotFormat.Frozen;
import io.quorate.api.StateMachine;
import io.quorate.api.Store;
import io.quorate.internal.format.Application;
import io.quorate.internal.state.Applier;
import io.quorate.internal.state.Committer;
import io.quorate.internal.state.StorePosition;
import io.quorate.spi.EntryBlock;
import io.quorate.spi.Mark;
import io.quorate.testsupport.fake.FakeStore;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;

/** What the runtime writes around the content of a store: positions, snapshots and the remembered types. */
final class StoreSamples {
    private static final long CLUSTER = -5;
    private static final int PIECE_BYTES = 64 << 10;
    private static final Mark END = new Mark(2, 9);

    static final StateMachine<Total> PART = StateMachine.of(Total::new).command(1, Add.class);
    private static final StateMachine<StringBuilder> MACHINE = StateMachine.<StringBuilder>stored(
                    directory -> new FakeStore<>(
                            new StringBuilder(),
                            StringBuilder::toString,
                            text -> text.setLength(0),
                            StringBuilder::append))
            .command(1, Append.class)
            .with(100, PART);

    /** The state of a part, which stays in memory. */
    static final class Total {
        long sum;
    }

    record Add(long amount) implements Command<Total, Long> {
        @Override
        public Long apply(Total total, Context context) {
            total.sum += amount;
            return total.sum;
        }
    }

    record Append(String text) implements Command<StringBuilder, Long> {
        @Override
        public Long apply(StringBuilder state, Context context) {
            state.append(text);
            return context.after(Duration.ofSeconds(1), this);
        }
    }

    private StoreSamples() {}

    static Stream<Sample<?>> all() {
        return Stream.of(
                Sample.of(
                        "store/position",
                        applied(),
                        Node::position,
                        StoreSamples::resume,
                        Format.POSITION,
                        Format.SNAPSHOT_HEAD,
                        Format.CONFIGURATION),
                Sample.of(
                        "store/position-incomplete",
                        incomplete(CLUSTER),
                        bytes -> bytes,
                        StoreSamples::readIncomplete,
                        Format.POSITION),
                Sample.of(
                        "store/snapshot",
                        applied(),
                        Node::snapshot,
                        StoreSamples::load,
                        Format.SNAPSHOT_HEAD,
                        Format.CONFIGURATION),
                ApplicationSamples.shape("store/shape", MACHINE),
                ApplicationSamples.shape(
                        "store/shape-converting",
                        MACHINE.convertingFrom(StateMachine.of(Total::new), (total, text) -> text.append(total.sum))));
    }

    private static Node applied() {
        Node node = Node.empty();
        EntryBlock block = new EntryBlock.Builder()
                .add(LogSamples.ORIGIN, 1, node.application.commands().encode(new Append("text")))
                .add(LogSamples.ORIGIN, 2, node.application.commands().encode(new Add(300)))
                .build();
        block.stamp(END.round());
        node.applier.apply(block);
        return node;
    }

    private static Node resume(byte[] bytes) throws IOException {
        StorePosition position = StorePosition.decode(bytes);
        Node node = Node.empty();
        node.store().commit(bytes);
        node.committer.resume();
        // A committer writes nothing without new entries, so another one writes the state that was read.
        Committer writer = new Committer(node.applier, node.application, PIECE_BYTES);
        writer.begin(position.cluster());
        return new Node(node.application, node.applier, writer);
    }

    private static Node load(byte[] bytes) {
        Node node = Node.empty();
        node.committer.load(END, new ByteArrayInputStream(bytes));
        return node;
    }

    private static byte[] incomplete(long cluster) {
        return (byte[]) Internals.call(StorePosition.class, "incomplete", cluster);
    }

    private static byte[] readIncomplete(byte[] bytes) throws IOException {
        StorePosition position = StorePosition.decode(bytes);
        return position.mark().isEmpty() ? incomplete(position.cluster()) : new byte[0];
    }

    /** The parts of a replica that use its store. */
    private record Node(Application<StringBuilder> application, Applier applier, Committer committer) {
        static Node empty() {
            Application<StringBuilder> application = new Application<>(MACHINE);
            try {
                application.stored().orElseThrow().open(Path.of("unused"));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            Applier applier = LogSamples.applier(application);
            Committer committer = new Committer(applier, application, PIECE_BYTES);
            committer.begin(CLUSTER);
            return new Node(application, applier, committer);
        }

        byte[] position() throws IOException {
            committer.commit();
            return store().position().orElseThrow();
        }

        Store<StringBuilder> store() {
            return application.stored().orElseThrow().store();
        }

        byte[] snapshot() throws IOException {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            Internals.call(Internals.call(applier.state(), "preface", END), "write", bytes);
            committer.commit();
            applier.state().save(bytes);
            try (Frozen view = store().freeze()) {
                view.save(bytes);
            }
            return bytes.toByteArray();
        }
    }
}
