package io.quorate.internal.state;

import io.quorate.api.Command;
import io.quorate.api.Configuration;
import io.quorate.api.Context;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.StateMachine;
import io.quorate.internal.command.OpenCommands;
import io.quorate.internal.data.SystemEntry;
import io.quorate.internal.format.Application;
import io.quorate.spi.EntryBlock;
import io.quorate.spi.Mark;
import io.quorate.spi.Origin;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** An applier with its committer, on a {@link PositionStore}. The application has timers, and a part. */
public final class StoredNode {
    public static final Configuration GENESIS =
            Configuration.genesis("toy", List.of(new Member(NodeId.of("n1"), new UUID(0, 1), "n1:1")));
    public static final long ROUND = 3;

    static final Origin ORIGIN = new Origin(NodeId.of("n1"), 1);

    private static final long DATED_FROM = 50;
    private static final StateMachine<Diary> PART = StateMachine.of(Diary::new).command(1, Note.class);

    public final Committer committer;
    final Applier applier;
    final Application<Object> application;

    /** The state of the part. */
    static final class Diary {
        final ArrayList<String> lines = new ArrayList<>();
    }

    /** A command of the part that keeps all that its context shows. It may set a timer for another one. */
    record Note(int repeats) implements Command<Diary, Integer> {
        @Override
        public Integer apply(Diary diary, Context context) {
            long timer = repeats > 0 ? context.after(Duration.ZERO, new Note(repeats - 1)) : 0;
            diary.lines.add(List.of(context.index(), context.time(), context.date(), context.fencingNumber(), timer)
                    .toString());
            return diary.lines.size();
        }
    }

    /** Sets timers. */
    public record Schedule(int count) implements Command<Object, Integer> {
        @Override
        public Integer apply(Object state, Context context) {
            for (int i = 0; i < count; i++) {
                context.after(Duration.ofMillis(i % 7), new Cancel(i));
            }
            return count;
        }
    }

    record Cancel(long timer) implements Command<Object, Void> {
        @Override
        public Void apply(Object state, Context context) {
            context.cancel(timer);
            return null;
        }
    }

    /** Starts a node, which continues from the last commit of the store. */
    public StoredNode(PositionStore store, long cluster, int pieceBytes) throws IOException {
        this(store, cluster, pieceBytes, PART);
    }

    StoredNode(PositionStore store, long cluster, int pieceBytes, StateMachine<?> part) throws IOException {
        application = new Application<>(StateMachine.<Object>stored(directory -> store.reopened())
                .command(1, Schedule.class)
                .command(2, Cancel.class)
                .with(100, part));
        application.stored().orElseThrow().open(Path.of("unused"));
        applier = new Applier(NodeId.of("n2"), new UUID(0, 2), 1, application, new OpenCommands(System::nanoTime));
        applier.state().begin(GENESIS, List.of(), DATED_FROM);
        committer = new Committer(applier, application, pieceBytes);
        committer.begin(cluster);
        if (store.position.isPresent()) {
            committer.resume();
        }
    }

    /** Applies a command as the next entry. */
    public StoredNode apply(Command<?, ?> command) {
        applier.apply(entry(command));
        return this;
    }

    EntryBlock entry(Command<?, ?> command) {
        return stamped(new EntryBlock.Builder()
                .add(
                        ORIGIN,
                        applier.state().applied() + 1,
                        application.commands().encode(command)));
    }

    EntryBlock ofSession(byte[] payload) {
        return stamped(
                new EntryBlock.Builder().addOfSession(ORIGIN, applier.state().applied() + 1, payload));
    }

    static EntryBlock ofLeader(byte[] payload) {
        return stamped(new EntryBlock.Builder().addOfSession(ORIGIN, SystemEntry.OF_LEADER, payload));
    }

    private static EntryBlock stamped(EntryBlock.Builder builder) {
        EntryBlock block = builder.build();
        block.stamp(ROUND);
        return block;
    }

    /** Returns the state in the heap, as a snapshot has it. */
    byte[] state() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        applier.state().preface(new Mark(applier.state().applied(), ROUND)).write(out);
        applier.state().save(out);
        return out.toByteArray();
    }
}
