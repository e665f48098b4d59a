package io.quorate.internal.state;

import io.quorate.api.EntryKind;
import io.quorate.internal.data.Rulings;
import io.quorate.internal.data.SystemEntry;
import io.quorate.internal.format.Application;
import io.quorate.internal.session.SessionCommand;
import io.quorate.spi.EntryBlock;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Runs the entries after one that has thrown in a trial, to find the commands that throw, too. The state has half the effect of each
 * such command, so an exception proves nothing, and a replay must follow. Runs on the applier's lane. Afterwards, any thread may read it.
 */
public final class ProbeRun {
    /** A failure that takes less time is not worth a probe, whose drops tell the callers less. The shares of the callers limit it instead. */
    public static final long COSTLY_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private static final long MAX_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Applier applier;
    private final ReplicatedState state;
    private final Rulings rulings;
    private final SessionCommand head = new SessionCommand();
    private final List<Long> thrown = new ArrayList<>();
    private long firstToRepeat;
    private long last;

    private ProbeRun(Applier applier, Rulings rulings) {
        this.applier = applier;
        this.state = applier.state();
        this.rulings = rulings;
        this.last = state.applied();
    }

    /** True if the log may contain drops, and the state is in memory. A store undoes quickly, and may reject any call after an error. */
    public static boolean isPossible(Application<?> application, Failures failures) {
        return failures.trust().isPresent() && application.stored().isEmpty();
    }

    /**
     * Runs entries until their end, or until the time is up.
     *
     * @param blocks begin with the entry that has thrown, and contain no switch and no check
     */
    public static ProbeRun run(Applier applier, List<EntryBlock> blocks, Rulings rulings, LongSupplier nanos) {
        ProbeRun probe = new ProbeRun(applier, rulings);
        try {
            probe.runAll(blocks, nanos);
        } catch (RuntimeException | Error e) {
            // If the spoiled state is not the cause, a trial will meet this failure again.
            probe.state.forgetFailure();
        }
        applier.activity().applying(0);
        return probe;
    }

    private void runAll(List<EntryBlock> blocks, LongSupplier nanos) {
        long began = nanos.getAsLong();
        int from = 1;
        passInSession(blocks.get(0));
        for (EntryBlock block : blocks) {
            for (int i = from; i < block.count(); i++) {
                if (nanos.getAsLong() - began >= MAX_NANOS || thrown.size() == SystemEntry.Drop.MAX_INDEXES) {
                    return;
                }
                runOne(block.slice(i, i + 1));
                last = state.applied();
            }
            from = 0;
        }
    }

    private void runOne(EntryBlock entry) {
        try {
            applier.probe(entry, rulings);
        } catch (ApplyFailure e) {
            state.checkIsWhole(); // An unreadable command must degrade the replica in its trial, instead of being
            // dropped.
            if (entry.kind(0) == EntryKind.COMMAND && entry.sequence(0) != SystemEntry.OF_LEADER) {
                thrown.add(state.applied());
                if (passInSession(entry) && !head.hasDeadline() && firstToRepeat == 0) {
                    firstToRepeat = state.applied();
                }
            }
        }
    }

    /** Lets the later commands of a session run, if the first entry of a block has one. Returns true in that case. */
    private boolean passInSession(EntryBlock block) {
        boolean isOfSession = block.isOfSession(0) && head.read(block.payload(0));
        if (isOfSession) {
            state.sessions.keepDropped(head, state.applied());
        }
        return isOfSession;
    }

    /** Returns the indexes of the commands that have thrown, in ascending order. Timers are left out. */
    public List<Long> thrown() {
        return thrown;
    }

    /** Returns the first of those commands that its session would repeat after a drop; 0 if there is none. */
    public long firstToRepeat() {
        return firstToRepeat;
    }

    /** Returns the last entry that has run. */
    public long last() {
        return last;
    }
}
