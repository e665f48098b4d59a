package io.quorate.internal.session;

import io.quorate.internal.session.SessionRow.Result;
import io.quorate.spi.support.Invariant;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The client sessions: a part of the replicated state that the framework maintains. Only decided entries change it, in
 * their order. So it is equal on every replica at the same index. Runs on the applier's lane.
 *
 * <p>The commands of a session are applied in the order of their sequences, each once. There are no gaps, except for
 * commands that the client gave up. A result is kept until the client confirms it (Ongaro's dissertation, section 6.3).
 * If the table exceeds its limits, the least recently used session is removed. The order of use is that of the log.
 *
 * <p>After an outage, very many sessions can be opened at once. So that they do not push out the sessions in use, unused
 * ones fill at most a quarter of a full table.
 */
public final class SessionTable {
    /** The bits of a session number for the index. The higher ones count recoveries. */
    private static final int INDEX_BITS = 48;

    /** The sessions, the least recently used first. Every access counts as a use. */
    private final LinkedHashMap<Long, SessionRow> rows = new LinkedHashMap<>(16, 0.75f, true);

    /** The sessions without an applied command, in the same order. */
    private final LinkedHashMap<Long, SessionRow> unused = new LinkedHashMap<>(16, 0.75f, true);

    /** The last row of {@link #rows}; null if it is not known. Consecutive commands mostly have the same session. */
    private SessionRow newest;

    /** The sessions that were used or removed since {@link #restartChanges}, in the order of their last use. */
    private final LinkedHashMap<Long, Optional<SessionRow>> changed = new LinkedHashMap<>(16, 0.75f, true);

    private boolean collectsChanges;

    private SessionBounds bounds = SessionBounds.DEFAULT;
    private long bytes;
    private List<Long> recoveries = List.of();
    private long now;
    private volatile long evictedMillis = -1;
    /** Written without a memory barrier, because this happens for each command. */
    private final AtomicLong freeBytes = new AtomicLong(bounds.bytes());

    /** Notes the time of the next entry, in milliseconds. It decides nothing. */
    public void at(long millis) {
        now = millis;
    }

    /** Returns how long ago the last evicted session had had a command; -1 if none is known. Any thread may call this. */
    public long evictedMillis() {
        return evictedMillis;
    }

    /** Returns the bytes that the table could take without an eviction. Any thread may call this. */
    public long freeBytes() {
        return freeBytes.get();
    }

    /**
     * Notes the recoveries of the cluster. They are equal on all its replicas.
     *
     * @param indexes the index of each recovery, the oldest recovery first
     */
    public void recoveredAt(List<Long> indexes) {
        recoveries = List.copyOf(indexes);
    }

    /**
     * Opens a session.
     *
     * @param index the index of the opening
     * @param next the new limits on the table
     * @return the number of the session
     */
    public SessionVerdict open(long index, SessionBounds next) {
        bounds = next;
        long session = number(index);
        add(new SessionRow(session));
        evict();
        return new SessionVerdict.Opened(session);
    }

    /**
     * Returns the number of a new session. A recovered cluster uses the indexes of lost entries again. The client of a
     * lost session must not continue the session of another client. So the number also names the last recovery before it.
     */
    private long number(long index) {
        int recovery = recoveries.size();
        while (recovery > 0 && recoveries.get(recovery - 1) > index) {
            recovery--;
        }
        return ((long) recovery << INDEX_BITS) + index;
    }

    private void add(SessionRow row) {
        rows.put(row.session(), row);
        newest = row;
        noteUse(row);
        if (row.last() == 0) {
            unused.put(row.session(), row);
        }
        bytes += row.bytes();
    }

    /**
     * Decides if a command must be applied.
     *
     * @param command the command
     * @return empty if it must be applied; then the caller must call {@link #keep}. Otherwise the verdict
     */
    public Optional<SessionVerdict> judge(SessionCommand command) {
        SessionRow row = use(command.session);
        if (row == null) {
            return Optional.of(SessionVerdict.Refusal.UNKNOWN);
        }
        boolean wasUnused = row.last() == 0;
        bytes -= row.bytes();
        row.settle(command.settled);
        bytes += row.bytes();
        if (wasUnused && row.last() > 0) {
            unused.remove(row.session());
        }
        publish();
        return row.judge(command);
    }

    /** Makes a session the most recently used one. Returns null if it does not exist. */
    private SessionRow use(long session) {
        if (newest == null || newest.session() != session) {
            newest = rows.get(session);
            unused.get(session); // Keeps the same order as the other map.
            if (newest != null) {
                noteUse(newest);
            }
        }
        return newest;
    }

    private void noteUse(SessionRow row) {
        if (collectsChanges) {
            changed.put(row.session(), Optional.of(row));
        }
    }

    /**
     * Stores the result of a command that was just applied.
     *
     * @param command the command
     * @param index the log index of the command
     * @param result the encoded result, which must not change afterwards; empty for null
     */
    public void keep(SessionCommand command, long index, Optional<byte[]> result) {
        keep(command, new Result(index, command.checksum, result, false));
    }

    /** Stores that a command has failed, so that a repetition gets the same answer, even from a corrected release. */
    public SessionVerdict keepFailure(SessionCommand command, long index, String reason) {
        Optional<byte[]> text = Optional.of(reason.getBytes(StandardCharsets.UTF_8));
        Result failure = new Result(index, command.checksum, text, true);
        keep(command, failure);
        return failure.verdict();
    }

    /** Stores that the leader has dropped a command, so that the next one may follow, and a repetition has no effect either. */
    public SessionVerdict keepDropped(SessionCommand command, long index) {
        keep(command, new Result(index, command.checksum, Optional.empty(), true));
        return SessionVerdict.Refusal.DROPPED;
    }

    private void keep(SessionCommand command, Result result) {
        SessionRow row = use(command.session);
        Invariant.check(row != null, () -> "a session was removed before its command had a result");
        if (row.last() == 0) {
            unused.remove(row.session());
        }
        row.usedAt = now;
        bytes -= row.bytes();
        row.keep(result);
        bytes += row.bytes();
        if (row.bytes() > bounds.bytes()) {
            remove(row); // Otherwise, all other sessions would be removed before it.
        }
        evict();
    }

    private void evict() {
        int room = Math.max(1, bounds.sessions() / 4);
        while (rows.size() > bounds.sessions() || bytes > bounds.bytes()) {
            SessionRow oldest =
                    (unused.size() > room ? unused : rows).values().iterator().next();
            if (oldest.usedAt >= 0) {
                evictedMillis = now - oldest.usedAt;
            }
            remove(oldest);
        }
        publish();
    }

    private void publish() {
        freeBytes.lazySet(bounds.bytes() - bytes);
    }

    private void remove(SessionRow row) {
        newest = null;
        rows.remove(row.session());
        unused.remove(row.session());
        bytes -= row.bytes();
        if (collectsChanges) {
            changed.put(row.session(), Optional.empty());
        }
    }

    /** Forgets all changes so far, and collects the next ones or not. */
    public void restartChanges(boolean collects) {
        collectsChanges = collects;
        changed.clear();
        newest = null; // Its next use must be noted.
    }

    /** Returns the changes since {@link #restartChanges}. They are valid until the table changes again. */
    public SessionChanges changes() {
        List<Long> removed = new ArrayList<>();
        List<SessionRow> used = new ArrayList<>();
        changed.forEach((session, row) -> row.ifPresentOrElse(used::add, () -> removed.add(session)));
        return new SessionChanges(removed, new SessionSnapshot(bounds, used));
    }

    /** Makes changes that a table with the same sessions has collected. */
    public void repeat(SessionChanges changes) {
        changes.removed().forEach(this::removeIfPresent);
        bounds = changes.used().bounds();
        for (SessionRow row : changes.used().rows()) {
            removeIfPresent(row.session());
            add(row.copy());
        }
        publish();
    }

    private void removeIfPresent(long session) {
        Optional.ofNullable(rows.get(session)).ifPresent(this::remove);
    }

    /**
     * Returns the sessions for a snapshot.
     *
     * @return a copy
     */
    public SessionSnapshot kept() {
        return new SessionSnapshot(
                bounds, rows.values().stream().map(SessionRow::copy).toList());
    }

    /**
     * Replaces the table by that of a snapshot.
     *
     * @param kept the sessions of the snapshot
     */
    public void become(SessionSnapshot kept) {
        newest = null;
        rows.clear();
        unused.clear();
        bytes = 0;
        bounds = kept.bounds();
        kept.rows().forEach(row -> add(row.copy()));
        publish();
    }
}
