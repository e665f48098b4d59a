package io.quorate.internal.verdict;

import io.quorate.api.EntryKind;
import io.quorate.api.StartException;
import io.quorate.internal.data.SystemEntry;
import io.quorate.internal.data.SystemEntry.Verdict;
import io.quorate.internal.format.Application;
import io.quorate.internal.log.LogListener;
import io.quorate.internal.setup.RecoveredState;
import io.quorate.internal.setup.RememberedTypes;
import io.quorate.spi.EntryBlock;
import io.quorate.spi.LogStorage;
import io.quorate.spi.Origin;
import io.quorate.spi.ProposalId;
import io.quorate.spi.disk.FileErrors;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The verdicts in the log, and the origins of the entries that are not applied yet. Both include undecided entries. Owned by
 * the loop.
 */
public final class LoggedVerdicts implements LogListener {
    private static final int READ_BYTES = 1 << 20;

    /** The first verdict on each entry, by the index of that entry and by its own. */
    private final TreeMap<Long, Logged> bySubject = new TreeMap<>();

    private final TreeMap<Long, Logged> byPosition = new TreeMap<>();
    private final Deque<Run> runs = new ArrayDeque<>();

    /** The end of the log that is decided and durable. A verdict counts only within it. */
    private long held;

    private record Logged(long position, Verdict verdict) {}

    /** Consecutive commands, timers or switches of one origin. */
    private static final class Run {
        final Origin origin;
        final long first;
        long last;

        Run(Origin origin, long first) {
            this.origin = origin;
            this.first = first;
            this.last = first;
        }
    }

    /** Returns nothing if no entry can fail alone, in this release or in another one that the directory has run. */
    public static Optional<LoggedVerdicts> ifNeeded(
            Application<?> application, RememberedTypes remembered, LogStorage storage, RecoveredState recovered) {
        return application.needsVerdicts() || remembered.stored().hasLaterRules()
                ? Optional.of(new LoggedVerdicts(storage, recovered))
                : Optional.empty();
    }

    /** Reads the entries of a recovered log that may be applied again. */
    private LoggedVerdicts(LogStorage storage, RecoveredState recovered) {
        long base = recovered.recovery().base().index();
        long last = recovered.recovery().log().last();
        try {
            for (long next = Math.max(base, recovered.snapshots().first()) + 1; next <= last; ) {
                EntryBlock block = storage.read(next, last, READ_BYTES);
                append(next, block);
                next += block.count();
            }
        } catch (IOException e) {
            throw new StartException(StartException.Subject.STORAGE, FileErrors.explain(e), e);
        }
    }

    @Override
    public void append(long first, EntryBlock block) {
        for (int i = 0; i < block.count(); i++) {
            if (SystemEntry.is(SystemEntry.VERDICT, block, i)) {
                note(first + i, SystemEntry.find(block.payload(i)).orElse(null));
            } else if (block.kind(i) == EntryKind.COMMAND && !SystemEntry.is(SystemEntry.STAMP, block, i)) {
                noteOrigin(first + i, block, i);
            }
        }
    }

    private void note(long position, SystemEntry entry) {
        if (entry instanceof Verdict verdict && !has(verdict.index())) {
            Logged logged = new Logged(position, verdict);
            bySubject.put(verdict.index(), logged);
            byPosition.put(position, logged);
        }
    }

    private void noteOrigin(long index, EntryBlock block, int position) {
        Run newest = runs.peekLast();
        boolean isSame = newest != null && block.isOf(position, newest.origin);
        if (isSame && newest.last == index - 1) {
            newest.last = index;
        } else if (isSame) {
            runs.add(new Run(newest.origin, index));
        } else {
            ProposalId id = block.proposal(position).orElseThrow();
            runs.add(new Run(new Origin(id.origin(), id.start()), index));
        }
    }

    @Override
    public void truncate(long from) {
        forget(byPosition.tailMap(from, true));
        while (!runs.isEmpty() && runs.peekLast().first >= from) {
            runs.removeLast();
        }
        if (!runs.isEmpty()) {
            runs.peekLast().last = Math.min(runs.peekLast().last, from - 1);
        }
    }

    private void forget(Map<Long, Logged> some) {
        some.values().forEach(logged -> bySubject.remove(logged.verdict.index()));
        some.clear();
    }

    /** Notes the entry before the log, the last applied one, and the last one that is decided and durable. */
    void progress(long base, long applied, long newHeld) {
        held = Math.max(held, newHeld);
        if (!byPosition.isEmpty() && byPosition.firstKey() <= base) {
            forget(byPosition.headMap(base, true));
        }
        while (!runs.isEmpty() && runs.peekFirst().last <= applied) {
            runs.removeFirst();
        }
    }

    /** True if the log has a verdict on an entry, decided or not. */
    boolean has(long index) {
        return bySubject.containsKey(index);
    }

    /** Returns the verdicts that count, on the entries from one index to another. Any thread may use the result. */
    Map<Long, Verdict> decided(long first, long last) {
        if (bySubject.isEmpty()) {
            return Map.of();
        }
        Map<Long, Verdict> found = new HashMap<>();
        bySubject.subMap(first, true, last, true).forEach((index, logged) -> {
            if (logged.position <= held) {
                found.put(index, logged.verdict);
            }
        });
        return found;
    }

    /** Returns the first entry after an index whose verdict does not count yet; the highest number if there is none. */
    long firstUndecided(long after) {
        if (byPosition.isEmpty()) {
            return Long.MAX_VALUE;
        }
        return byPosition.tailMap(held, false).values().stream()
                .mapToLong(logged -> logged.verdict.index())
                .filter(index -> index > after)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /** Returns the origins of the entries from an index that is not applied yet to the end of the log. */
    Set<Origin> originsFrom(long index) {
        Set<Origin> origins = new LinkedHashSet<>();
        runs.stream().filter(run -> run.last >= index).forEach(run -> origins.add(run.origin));
        return origins;
    }
}
