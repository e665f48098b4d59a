package io.quorate.internal.state;

import io.quorate.internal.request.OpenCommands;

/** Measures the time of this replica's own commands and of timers, for their backpressure. Runs on the applier's lane. */
final class WorkMeter {
    /** A command that takes less time counts as free. */
    private static final long NOTED_MICROS = 5;

    private final OpenCommands open;
    private final Timers timers;
    private int began;

    WorkMeter(OpenCommands open, Timers timers) {
        this.open = open;
        this.timers = timers;
    }

    void begin() {
        began = open.counters().micros();
    }

    void endCommand(long sequence) {
        long micros = elapsed();
        if (micros >= NOTED_MICROS) {
            open.worked(sequence, micros);
        }
    }

    void endTimer() {
        timers.worked(elapsed());
    }

    private long elapsed() {
        return Math.max(0, open.counters().micros() - began);
    }
}
