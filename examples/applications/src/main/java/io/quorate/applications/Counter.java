package io.quorate.applications;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Query;
import io.quorate.api.StateMachine;
import io.quorate.coordination.Coordination;

/** The replicated state. */
public final class Counter {
    /** Only {@code @SchedulerLock} needs the part with the number 100. */
    public static final StateMachine<Counter> MACHINE = StateMachine.of(Counter::new)
            .command(1, Add.class)
            .query(2, Sum.class)
            .with(100, Coordination.MACHINE);

    private long sum;

    /** Adds a number and returns the sum. */
    public record Add(long amount) implements Command<Counter, Long> {
        @Override
        public Long apply(Counter counter, Context context) {
            return counter.sum += amount;
        }
    }

    /** Asks for the sum. Unlike a function, a remote client can send it. */
    public record Sum() implements Query<Counter, Long> {
        @Override
        public Long ask(Counter counter) {
            return counter.sum;
        }
    }

    public long sum() {
        return sum;
    }
}
