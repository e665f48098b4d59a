package io.quorate.internal.request;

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
    private final KeptCommands kept = new KeptCommands(open, DEADLINE, () -> false);
    private final int window = kept.pressure.window();

    @BeforeEach
    void fillTheWindow() {
        for (int i = 0; i < window; i++) {
            add(DEADLINE);
        }
        add(10 * DEADLINE);
        assertThat(kept.size()).isOne();
    }

    private void add(long deadline) {
        PendingCommand command = new PendingCommand(new byte[1], 1, Callbacks.DIRECT);
        open.bytes().take(command.bytes(), Long.MAX_VALUE);
        command.deadline = deadline;
        command.exposed = true;
        kept.add(command);
    }

    private void tick(long now, long sent) {
        kept.tick(now, sent, command -> new Outcome.Unknown<>("late"));
        kept.release(now);
    }

    @Test
    void commandsInTheLogKeepTheirPlacesUntilTheyAreApplied() {
        tick(DEADLINE, window);
        assertThat(kept.size()).isOne();
        open.applied(1, 1, "result");
        kept.release(DEADLINE);
        assertThat(kept.size()).isZero();
    }

    @Test
    void commandsThatTheLeaderHasRefusedFreeTheirPlaces() {
        tick(DEADLINE, 0);
        assertThat(kept.size()).isZero();
    }

    @Test
    void commandsThatAreNeverAppliedFreeTheirPlacesAfterAnotherDeadline() {
        tick(2 * DEADLINE - 1, window);
        assertThat(kept.size()).isOne();
        tick(2 * DEADLINE, window);
        assertThat(kept.size()).isZero();
    }

    @Test
    void oneSlowCommandIsNotChargedToTheOthers() {
        applyLate(1, TimeUnit.SECONDS.toMicros(6));
        assertThat(kept.pressure.window()).isGreaterThanOrEqualTo(window / 4);
    }

    @Test
    void manySlowCommandsNarrowTheWindow() {
        applyLate(window, TimeUnit.MILLISECONDS.toMicros(50));
        assertThat(kept.pressure.window()).isLessThan(window / 10);
    }

    private void applyLate(int slow, long workMicros) {
        tick(DEADLINE, window);
        for (int sequence = 1; sequence <= window; sequence++) {
            if (sequence <= slow) {
                nanos += TimeUnit.MICROSECONDS.toNanos(workMicros);
                open.worked(sequence, workMicros);
            }
            open.applied(sequence, sequence, "result");
        }
        kept.release(DEADLINE);
    }
}
