package io.quorate.internal.request;

import io.quorate.api.Outcome;
import io.quorate.internal.messages.CommandRun;
import io.quorate.internal.session.SessionEntry;
import io.quorate.internal.session.SessionVerdict;
import io.quorate.spi.EntryBlock;
import io.quorate.spi.Origin;
import java.nio.ByteBuffer;

/**
 * Consecutive commands of a remote client, which wait together. They stay in the frame in which they have arrived, and have no
 * futures. Each becomes an entry of its own, as if it were proposed alone.
 */
public final class RelayedCommands extends Pending {
    /** Gets the end of each command, by its position in the run. Called on the applier's lane or on the loop. */
    public interface Answers {
        /** Notes the time for which the state machine has worked on the command that ends next. */
        default void worked(long micros) {}

        /** Handles the verdict on a decided entry. */
        void judged(int position, SessionVerdict verdict);

        /**
         * Handles any other outcome.
         *
         * @param isTooNew true if a member lacks the version of the command
         */
        void undecided(int position, Outcome<?> outcome, boolean isTooNew);
    }

    private final CommandRun run;
    private final Answers answers;
    private final ByteBuffer head = ByteBuffer.allocate(SessionEntry.HEAD);
    private final ByteBuffer view;

    /** Wraps commands that every replica with a version of the application can apply. */
    public RelayedCommands(CommandRun run, int version, Answers answers) {
        super(version);
        this.run = run;
        this.answers = answers;
        this.view = run.view();
    }

    private int position(long at) {
        return (int) (at - sequence);
    }

    @Override
    int count() {
        return run.count();
    }

    @Override
    long bytes() {
        return run.bytes() + (long) count() * (SessionEntry.HEAD + OVERHEAD);
    }

    @Override
    int payloadBytes(long at) {
        return SessionEntry.HEAD + run.bytes(position(at));
    }

    @Override
    void addTo(EntryBlock.Builder block, Origin origin, long at) {
        SessionEntry.head(run.session(), run.sequence(position(at)), run.settled(), head.clear());
        block.addOfSession(origin, at, head.array(), run.command(position(at), view));
    }

    @Override
    boolean isOfSession() {
        return true;
    }

    @Override
    void end(long at, Outcome<Object> outcome) {
        answers.undecided(position(at), outcome, isTooNew);
    }

    @Override
    void judged(long at, long index, SessionVerdict verdict) {
        if (workMicros > 0) {
            answers.worked(workMicros);
            workMicros = 0;
        }
        answers.judged(position(at), verdict);
    }

    /** Ends all commands, which were never admitted. */
    void refuse(Outcome<Object> outcome) {
        for (int position = 0; position < count(); position++) {
            answers.undecided(position, outcome, false);
        }
    }
}
