package io.quorate.internal.session;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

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
    /**
     * Invariant: from {@code first} on, these are the results from {@code settled + 1} to {@code last}. The places
     * before it are null, and fill at most half of the list.
     */
    private List<Result> results = new ArrayList<>();

    private int first;
    /** The last sequence that was applied or given up. */
    private long last;

    private long bytes = BYTES;

    /** The time of the last command, for operators. It is no part of the replicated state; -1 after a snapshot. */
    long usedAt = -1;

    /**
     * A result that the client may request again.
     *
     * @param index the log index where the command was applied
     * @param checksum the checksum of the command
     * @param result the encoded result; empty for null
     * @param hasFailed true if the command has thrown. The result is then the reason, in UTF-8, or empty if the leader has dropped it
     */
    record Result(long index, int checksum, Optional<byte[]> result, boolean hasFailed) {
        SessionVerdict verdict() {
            if (!hasFailed) {
                return new SessionVerdict.Answered(index, result);
            }
            return result.isPresent()
                    ? new SessionVerdict.Failed(index, new String(result.get(), StandardCharsets.UTF_8))
                    : SessionVerdict.Refusal.DROPPED;
        }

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
            this.results.add(result);
            bytes += result.bytes();
        }
    }

    SessionRow copy() {
        return new SessionRow(session, settled, last, results());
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
        return results.subList(first, results.size());
    }

    long bytes() {
        return bytes;
    }

    /**
     * Removes the results up to a sequence, because the client no longer needs them. Commands that it gave up are never
     * applied after this.
     */
    void settle(long upTo) {
        for (long gone = settled; gone < upTo && first < results.size(); gone++) {
            bytes -= results.set(first++, null).bytes();
        }
        settled = Math.max(settled, upTo);
        last = Math.max(last, settled);
        if (first > results.size() / 2) {
            results = new ArrayList<>(results());
            first = 0;
        }
    }

    /** Returns the verdict on a command; empty if the command must be applied. */
    Optional<SessionVerdict> judge(SessionCommand command) {
        if (command.sequence == last + 1) {
            return Optional.empty();
        }
        if (command.sequence > last) {
            return Optional.of(SessionVerdict.Refusal.AHEAD);
        }
        if (command.sequence <= settled) {
            return Optional.of(SessionVerdict.Refusal.SETTLED);
        }
        Result kept = results.get(first + (int) (command.sequence - settled - 1));
        return Optional.of(kept.checksum == command.checksum ? kept.verdict() : SessionVerdict.Refusal.ANOTHER);
    }

    /** Adds the result of the next command. */
    void keep(Result result) {
        results.add(result);
        last++;
        bytes += result.bytes();
    }
}
