package io.quorate.internal.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Outcome;
import io.quorate.internal.lanes.Callbacks;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a full window of commands does to later ones after all of them have missed their deadline. */
class LateCommandsTest {
    private static final int DEADLINE = 100;

    private long nanos;
    private final OpenCommands open = new OpenCommands(() -> nanos);
    private final InFlightCommands inFlight = new InFlightCommands(open, DEADLINE, 16 << 20, () -> false);
    private final CommandQueue queue =
            new CommandQueue(open, inFlight, DEADLINE, command -> new Outcome.Dropped<>("late"));
    private final int window = 32;

    @BeforeEach
    void fillTheWindow() {
        inFlight.window.measured(Pending.class, 3, 0);
        for (int i = 0; i < window; i++) {
            add(DEADLINE);
        }
        add(10 * DEADLINE);
        assertThat(queue.ofLocalCallers()).isOne();
    }

    private void add(long deadline) {
        PendingCommand command = new PendingCommand(new byte[1], 1, Callbacks.DIRECT);
        open.bytes().take(command.bytes(), Long.MAX_VALUE);
        command.deadline = deadline;
        command.exposed = true;
        queue.add(command);
    }

    private void tick(long now, long sent) {
        inFlight.tick(now, sent, command -> new Outcome.Unknown<>("late"));
        inFlight.collect(now);
        queue.release();
    }

    @Test
    void commandsInTheLogKeepTheirPlacesUntilTheyAreApplied() {
        tick(DEADLINE, window);
        assertThat(queue.ofLocalCallers()).isOne();
        open.applied(1, 1, "result");
        inFlight.collect(DEADLINE);
        queue.release();
        assertThat(queue.ofLocalCallers()).isZero();
    }

    @Test
    void commandsThatTheLeaderHasRefusedFreeTheirPlaces() {
        tick(DEADLINE, 0);
        assertThat(queue.ofLocalCallers()).isZero();
    }

    @Test
    void commandsThatAreNeverAppliedFreeTheirPlacesAfterAnotherDeadline() {
        tick(2 * DEADLINE - 1, window);
        assertThat(queue.ofLocalCallers()).isOne();
        tick(2 * DEADLINE, window);
        assertThat(queue.ofLocalCallers()).isZero();
    }

    @Test
    void oneSlowCommandIsNotChargedToTheOthers() {
        applyLate(1, TimeUnit.SECONDS.toMicros(6));
        assertThat(inFlight.window.size(Pending.class)).isGreaterThanOrEqualTo(window / 4);
    }

    @Test
    void manySlowCommandsNarrowTheWindow() {
        applyLate(window, TimeUnit.MILLISECONDS.toMicros(100));
        assertThat(inFlight.window.size(Pending.class)).isLessThan(window / 10);
    }

    private void applyLate(int slow, long workMicros) {
        tick(DEADLINE, window);
        for (int sequence = 1; sequence <= window; sequence++) {
            if (sequence <= slow) {
                nanos += TimeUnit.MICROSECONDS.toNanos(workMicros);
            }
            open.worked(sequence, sequence <= slow ? workMicros : 0);
            open.applied(sequence, sequence, "result");
        }
        inFlight.collect(DEADLINE);
        queue.release();
    }
}
