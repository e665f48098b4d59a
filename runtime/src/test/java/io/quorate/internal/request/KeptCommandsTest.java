package io.quorate.internal.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.internal.lanes.Callbacks;
import org.junit.jupiter.api.Test;

class KeptCommandsTest {
    private static final int DEADLINE = 100;

    @Test
    void leasesLimitTheWindowOfFastCommands() {
        assertThat(windowAfterFastCommands(true)).isLessThan(windowAfterFastCommands(false));
    }

    private static int windowAfterFastCommands(boolean hasLeases) {
        OpenCommands open = new OpenCommands(() -> 0);
        KeptCommands kept = new KeptCommands(open, DEADLINE, () -> hasLeases);
        for (int i = 0; i < 2_000; i++) {
            PendingCommand command = new PendingCommand(new byte[1], 1, Callbacks.DIRECT);
            open.bytes().take(command.bytes(), Long.MAX_VALUE);
            command.deadline = DEADLINE;
            command.exposed = true;
            kept.add(command);
        }
        for (int sequence = 1; sequence <= 1_000; sequence++) {
            open.applied(sequence, sequence, "result");
            kept.release(0);
        }
        return kept.pressure.window();
    }
}
