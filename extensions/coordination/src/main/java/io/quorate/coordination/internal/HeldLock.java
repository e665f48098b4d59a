package io.quorate.coordination.internal;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;

/**
 * A lock and its holder.
 *
 * @param name foreign text that begins with the kind: {@code lock/}, {@code role/} or {@code shedlock/}
 * @param isCut true if this is only the beginning of a very long name
 * @param request the identity of the holder's request
 * @param number the fencing number; 0 if the node does not know it, because it has applied no command of a lock since its start
 * @param renewal changes with each renewal of the holder
 * @param waiters the number of other candidates
 */
public record HeldLock(String name, boolean isCut, UUID request, long number, long renewal, long waiters) {
    /** After lost history, a fencing number is the index of its grant plus the date in milliseconds times this factor. */
    private static final long DATE_FACTOR = 1_000_000;
    /** No log is this long, so a greater number contains a date. */
    private static final long MIN_DATED = 1L << 50;

    /** True if a number is of this grant. The state keeps only the index of a grant, so {@link #number} has a later date. */
    boolean hasNumber(long other) {
        return other == number || (other >= MIN_DATED && other < number && (number - other) % DATE_FACTOR == 0);
    }

    /** Returns an IPv4 address of the holder's machine, if the holder has told one. */
    public Optional<String> address() {
        return RequestIds.address(request);
    }

    /** Returns the id of the holder's process, if the holder has told it. */
    public OptionalLong process() {
        return RequestIds.process(request);
    }

    /** True if a long silence shows that the holder is dead or cut off. */
    public boolean renewsOften() {
        return RequestIds.renewsOften(request);
    }

    /** Describes the holder for an operator. */
    public String holder() {
        String process = process().isPresent() ? "process " + process().getAsLong() : "unknown";
        return process + address().map(address -> " on " + address).orElse("");
    }
}
