package io.quorate.api;

import java.time.Duration;
import java.time.Instant;

/**
 * Facts about the command that is being applied. They are equal on every replica. Valid only during the call.
 *
 * <p>This command sets a timer that releases a reservation after ten minutes:
 *
 * <pre>{@code
 * record Reserve(String seat) implements Command<Seats, Long> {
 *     public Long apply(Seats seats, Context context) {
 *         seats.reserve(seat, context.date());
 *         return context.after(Duration.ofMinutes(10), new Release(seat));
 *     }
 * }
 * }</pre>
 */
public interface Context {
    /**
     * Returns the position of the command in the log. It rises from command to command, with gaps, and no other command
     * ever has it. Use it for identifiers.
     *
     * <p>After {@code quorate recover} or {@code quorate restore}, new commands get the indexes of lost ones.
     *
     * @return at least 1
     */
    long index();

    /**
     * Returns a number that rises from command to command, also across {@code quorate recover} and {@code quorate restore}.
     * Use it for fencing tokens.
     *
     * <p>It is {@link #index} until the first recovery or restore. From then on, it is the index plus {@link #date} in
     * nanoseconds, and has 19 digits. It therefore exceeds the numbers of all lost commands, even if the same backup is
     * restored twice. For a repeated recovery or restore, the voters' clocks must be later than the last lost command.
     *
     * @return at least 1
     * @since 0.2.0
     */
    default long fencingNumber() {
        return index();
    }

    /**
     * Returns the time during which the cluster had a leader with a quorum. Use it for leases and timeouts. It advances in
     * steps of 50 ms.
     *
     * <p>It never goes back. It stands still without a quorum, because no client could renew a lease then. It may lose some
     * time when the leader changes. A lease may therefore last longer than its duration. No lease ends more than 50 ms
     * early, even if the leader's process pauses, provided that the clocks of the nodes run at the same speed.
     *
     * @return milliseconds, at least 0; equal for all commands after the same time stamp
     */
    long time();

    /**
     * Returns the calendar time: the median of the voters' clocks. Use it for records and schedules. It is exact to 50 ms,
     * if the clocks are right. It never goes back and may leap forward.
     *
     * <p>The {@linkplain StateMachine#migration migration} of version 1 runs before the cluster has a time, and always gets
     * 1970-01-01. Let it start work that needs the date with {@link #after}. A later migration sees the present date,
     * unless it runs before {@link StateMachine#convertingFrom} converts a snapshot.
     *
     * @return the time, in milliseconds since 1970
     */
    Instant date();

    /**
     * Returns the version of the application that is in force at this index. All members have it. Use it to change the
     * effects of a command: {@code if (context.version() >= 2)}.
     *
     * @return at least 1; see {@link StateMachine#version(int)}
     */
    int version();

    /**
     * Applies a command once, as soon as {@link #time} has advanced by a delay. This never happens early. It happens in
     * the order of the log on all replicas, also after restarts and changes of the leader. Its result is lost.
     *
     * @param delay the delay; rounded up to milliseconds; a negative one counts as zero
     * @param command a command of this application
     * @return the number of the timer, for {@link #cancel}; no other timer ever has it
     * @throws IllegalArgumentException if the application does not contain the command. Do not catch it: the command is
     *     a defect
     */
    long after(Duration delay, Command<?, ?> command);

    /**
     * Applies a command once, as soon as {@link #date} has reached a moment. Otherwise like {@link #after}.
     *
     * @param date the moment; rounded up to milliseconds; it may be over already
     * @param command a command of this application
     * @return the number of the timer, for {@link #cancel}; no other timer ever has it
     */
    long at(Instant date, Command<?, ?> command);

    /**
     * Removes a timer. Its command will not be applied, even if it is due. Does nothing if its command was applied or if
     * it was removed before.
     *
     * @param timer the number of the timer
     */
    void cancel(long timer);
}
