package io.quorate.internal.session;

import io.quorate.internal.session.SessionEntry.Command;
import java.util.Collection;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The replicated record of one session. Its size in bytes decides which sessions are removed. So the formula for the
 * size is part of the replicated state, and a released one never changes.
 */
final class SessionRow {
    private static final int BYTES = 128;
    private static final int BYTES_PER_RESULT = 64;

    private final long session;
    /** The client no longer needs answers up to this sequence. */
    private long settled;
    /** Invariant: the sequences are consecutive and above {@code settled}. No command after them was applied. */
    private final TreeMap<Long, Result> results = new TreeMap<>();
    /** The last sequence that was applied or given up. */
    private long last;

    private long bytes = BYTES;

    /** The time of the last command, for operators. It is no part of the replicated state; -1 after a snapshot. */
    long usedAt = -1;

    /**
     * A result that the client may request again.
     *
     * @param sequence the sequence of the command
     * @param index the log index where the command was applied
     * @param checksum the checksum of the command
     * @param result the encoded result; empty for null
     */
    record Result(long sequence, long index, int checksum, Optional<byte[]> result) {
        int bytes() {
            return BYTES_PER_RESULT + result.map(encoded -> encoded.length).orElse(0);
        }
    }

    SessionRow(long session) {
        this.session = session;
    }

    /** Creates a record from a snapshot. */
    SessionRow(long session, long settled, long last, Collection<Result> results) {
        this.session = session;
        this.settled = settled;
        this.last = last;
        for (Result result : results) {
            this.results.put(result.sequence(), result);
            bytes += result.bytes();
        }
    }

    SessionRow copy() {
        return new SessionRow(session, settled, last, results.values());
    }

    long session() {
        return session;
    }

    long settled() {
        return settled;
    }

    long last() {
        return last;
    }

    Collection<Result> results() {
        return results.values();
    }

    long bytes() {
        return bytes;
    }

    /**
     * Removes the results up to a sequence, because the client no longer needs them. Commands that it gave up are never
     * applied after this.
     */
    void settle(long upTo) {
        settled = Math.max(settled, upTo);
        last = Math.max(last, settled);
        while (!results.isEmpty() && results.firstKey() <= settled) {
            bytes -= results.pollFirstEntry().getValue().bytes();
        }
    }

    /** Returns the verdict on a command; empty if the command must be applied. */
    Optional<SessionVerdict> judge(Command command, CommandChecksum checksum) {
        if (command.sequence() == last + 1) {
            return Optional.empty();
        }
        if (command.sequence() > last) {
            return Optional.of(SessionVerdict.Refusal.AHEAD);
        }
        Result kept = results.get(command.sequence());
        if (kept == null) {
            return Optional.of(SessionVerdict.Refusal.SETTLED);
        }
        return Optional.of(
                kept.checksum == checksum.of(command.command())
                        ? new SessionVerdict.Answered(kept.index, kept.result)
                        : SessionVerdict.Refusal.ANOTHER);
    }

    void keep(Result result) {
        results.put(result.sequence(), result);
        last = result.sequence();
        bytes += result.bytes();
    }
}
