package io.quorate.internal.state;

import io.quorate.internal.data.CommandFailure;
import java.util.List;

/**
 * An immutable summary of the timers whose commands have failed, and that are still in the state. There may be very many, so each list
 * has only the first {@link #MAX_LISTED}, in the order of their last failures.
 *
 * @param lastFailure the index of the newest failure among them; 0 if there is none
 * @param ordered those that an operator wants to retry
 */
public record FailedTimers(int count, long lastFailure, List<One> oldest, List<One> ordered) {
    public static final int MAX_LISTED = 20;
    public static final FailedTimers NONE = new FailedTimers(0, 0, List.of(), List.of());

    /** A timer with its last failure. {@code values} is its command, which may be private, so only administrators see it. */
    public record One(long number, CommandFailure failure, String values) {}
}
