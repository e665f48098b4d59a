package io.quorate.system.compatibility.data.formats;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.StateMachine;
import io.quorate.internal.data.SystemEntry;
import io.quorate.internal.format.Application;
import io.quorate.internal.state.Applier;
import io.quorate.spi.EntryBlock;
import io.quorate.spi.Mark;
import io.quorate.system.compatibility.data.formats.PieceSamples.Node;
import io.quorate.system.compatibility.data.formats.PieceSamples.PiecesStore;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.stream.Stream;

/** A snapshot and a position with events of an application and of its part. They also pin the positions that a log gives to events. */
final class EventSamples {
    private static final Mark END = new Mark(4, 9);
    private static final StateMachine<Empty> PART =
            StateMachine.of(Empty::new).command(1, OfPart.class).event(OfPart.class, 1 << 20);
    private static final StateMachine<Empty> IN_MEMORY = StateMachine.of(Empty::new)
            .command(1, InMemory.class)
            .event(InMemory.class, 1 << 20)
            .with(100, PART);

    static final class Empty {}

    interface Emitting<S> extends Command<S, Void> {
        @Override
        default Void apply(S state, Context context) {
            context.emit(this);
            return null;
        }
    }

    record InMemory(String text) implements Emitting<Empty> {}

    record InStore(String text) implements Emitting<StringBuilder> {}

    record OfPart(int number) implements Emitting<Empty> {}

    private EventSamples() {}

    static Stream<Sample<?>> all() {
        return Stream.of(
                Sample.of(
                        "snapshot/with-events",
                        applied(),
                        applier -> LogSamples.snapshot(applier, END),
                        EventSamples::loaded,
                        Format.SNAPSHOT_HEAD_WITH_EVENTS,
                        Format.EVENTS,
                        Format.CONFIGURATION),
                Sample.of(
                        "store/position-with-events",
                        committed().store,
                        PiecesStore::bytes,
                        EventSamples::resumed,
                        Format.POSITION_WITH_EVENTS,
                        Format.SNAPSHOT_HEAD_WITH_EVENTS,
                        Format.EVENTS,
                        Format.CONFIGURATION));
    }

    private static EntryBlock.Builder entries(Application<?> application, Command<?, ?> own) {
        return new EntryBlock.Builder()
                .addOfSession(LogSamples.ORIGIN, SystemEntry.OF_LEADER, LogSamples.stamp(100))
                .add(LogSamples.ORIGIN, 1, application.commands().encode(own))
                .add(LogSamples.ORIGIN, 2, application.commands().encode(new OfPart(300)))
                .add(LogSamples.ORIGIN, 3, application.commands().encode(own));
    }

    private static Applier applied() {
        Application<?> application = new Application<>(IN_MEMORY);
        EntryBlock block = entries(application, new InMemory("an event")).build();
        block.stamp(END.round());
        Applier applier = LogSamples.applier(application);
        applier.apply(block);
        return applier;
    }

    private static Applier loaded(byte[] bytes) {
        Applier applier = LogSamples.applier(new Application<>(IN_MEMORY));
        applier.load(END, new ByteArrayInputStream(bytes));
        return applier;
    }

    private static Node node(PiecesStore store) {
        return new Node(
                store,
                machine -> machine.command(1, InStore.class)
                        .event(InStore.class, 1 << 20)
                        .with(100, PART));
    }

    private static Node committed() {
        Node node = node(new PiecesStore());
        node.commit(entries(node.application, new InStore("an event")));
        node.commit(new EntryBlock.Builder()
                .add(LogSamples.ORIGIN, 4, node.application.commands().encode(new OfPart(5))));
        return node;
    }

    private static PiecesStore resumed(byte[] bytes) throws IOException {
        Node node = node(PiecesStore.of(bytes));
        node.committer.resume();
        if (!Arrays.equals(node.state(), committed().state())) {
            throw new IOException("the pieces give another state than the log");
        }
        return node.store;
    }
}
