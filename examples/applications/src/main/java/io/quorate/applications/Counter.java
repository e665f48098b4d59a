package io.quorate.applications;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.StateMachine;
import io.quorate.coordination.Coordination;

/** The replicated state. */
public final class Counter {
    /** Only {@code @SchedulerLock} needs the part with the number 100. */
    public static final StateMachine<Counter> MACHINE =
            StateMachine.of(Counter::new).command(1, Add.class).with(100, Coordination.MACHINE);

    private long sum;

    /** Adds a number and returns the sum. */
    public record Add(long amount) implements Command<Counter, Long> {
        @Override
        public Long apply(Counter counter, Context context) {
            return counter.sum += amount;
        }
    }

    public long sum() {
        return sum;
    }
}
