package io.quorate.system.compatibility.data.formats;

import io.quorate.api.StateMachine;
import io.quorate.api.Store;
import io.quorate.internal.data.SystemEntry;
import io.quorate.internal.format.Application;
import io.quorate.internal.format.CommandFormat;
import io.quorate.internal.session.SessionBounds;
import io.quorate.internal.session.SessionEntry;
import io.quorate.internal.state.Applier;
import io.quorate.internal.state.Committer;
import io.quorate.spi.EntryBlock;
import io.quorate.spi.Mark;
import io.quorate.spi.wire.WireInput;
import io.quorate.spi.wire.WireOutput;
import io.quorate.system.compatibility.data.formats.StoreSamples.Add;
import io.quorate.system.compatibility.data.formats.StoreSamples.Append;
import io.quorate.testsupport.fake.FakeStore;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** A position in pieces, with every kind of change: a used and a removed session, a new and a fired timer, and a part. */
final class PieceSamples {
    private static final int PIECE_BYTES = 24;
    private static final int MAX_BYTES = 1 << 16;
    private static final long ROUND = 9;

    private PieceSamples() {}

    static Stream<Sample<?>> all() {
        return Stream.of(Sample.of(
                "store/position-in-pieces",
                committed().store,
                PiecesStore::bytes,
                PieceSamples::resumed,
                Format.POSITION_IN_PIECES,
                Format.SNAPSHOT_HEAD,
                Format.CONFIGURATION));
    }

    private static Node committed() {
        Node node = new Node(new PiecesStore());
        CommandFormat commands = node.application.commands();
        byte[] opening = SessionEntry.opening(new SessionBounds(1, 70_000));
        node.commit(new EntryBlock.Builder()
                .addOfSession(LogSamples.ORIGIN, 1, opening)
                .add(LogSamples.ORIGIN, 2, commands.encode(new Append("first")))
                .add(LogSamples.ORIGIN, 3, commands.encode(new Add(300))));
        node.commit(new EntryBlock.Builder()
                .addOfSession(LogSamples.ORIGIN, 4, opening)
                .addOfSession(LogSamples.ORIGIN, 5, SessionEntry.command(4, 1, 0, commands.encode(new Add(5))))
                .addOfSession(LogSamples.ORIGIN, SystemEntry.OF_LEADER, LogSamples.stamp(100))
                .addOfSession(LogSamples.ORIGIN, SystemEntry.OF_LEADER, LogSamples.stamp(5_000))
                .addOfSession(LogSamples.ORIGIN, SystemEntry.OF_LEADER, SystemEntry.due(1)));
        return node;
    }

    private static PiecesStore resumed(byte[] bytes) throws IOException {
        Node node = new Node(PiecesStore.of(bytes));
        node.committer.resume();
        if (!Arrays.equals(node.state(), committed().state())) {
            throw new IOException("the pieces give another state than the log");
        }
        return node.store;
    }

    /** The parts of a replica that use its store. */
    static final class Node {
        final PiecesStore store;
        final Application<StringBuilder> application;
        final Applier applier;
        final Committer committer;

        Node(PiecesStore store) {
            this(store, machine -> machine.command(1, Append.class).with(100, StoreSamples.PART));
        }

        Node(PiecesStore store, UnaryOperator<StateMachine<StringBuilder>> types) {
            this.store = store;
            application = new Application<>(types.apply(StateMachine.stored(directory -> store)));
            try {
                application.stored().orElseThrow().open(Path.of("unused"));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            applier = LogSamples.applier(application);
            committer = new Committer(applier, application, PIECE_BYTES);
        }

        void commit(EntryBlock.Builder entries) {
            EntryBlock block = entries.build();
            block.stamp(ROUND);
            applier.apply(block);
            committer.commit();
        }

        byte[] state() throws IOException {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            applier.state().preface(new Mark(applier.state().applied(), ROUND)).write(bytes);
            applier.state().save(bytes);
            return bytes.toByteArray();
        }
    }

    /** Keeps only a position and its pieces. */
    static final class PiecesStore extends FakeStore<StringBuilder> implements Store.Pieces {
        private final TreeMap<Long, byte[]> pieces = new TreeMap<>();

        PiecesStore() {
            super(new StringBuilder(), ignored -> "", ignored -> {}, (ignored, text) -> {});
        }

        static PiecesStore of(byte[] bytes) throws IOException {
            PiecesStore store = new PiecesStore();
            WireInput in = WireInput.readFrom(new ByteArrayInputStream(bytes), MAX_BYTES);
            store.commit(in.bytes(MAX_BYTES));
            while (in.remaining() > 0) {
                store.put(in.number(), in.bytes(MAX_BYTES));
            }
            return store;
        }

        byte[] bytes() throws IOException {
            WireOutput out = new WireOutput(MAX_BYTES).bytes(position().orElseThrow());
            pieces.forEach((number, piece) -> out.number(number).bytes(piece));
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            out.writeTo(bytes);
            return bytes.toByteArray();
        }

        @Override
        public Optional<Pieces> pieces() {
            return Optional.of(this);
        }

        @Override
        public Optional<byte[]> get(long number) {
            return Optional.ofNullable(pieces.get(number));
        }

        @Override
        public void put(long number, byte[] piece) {
            pieces.put(number, piece);
        }

        @Override
        public void removeBefore(long number) {
            pieces.headMap(number).clear();
        }
    }
}
