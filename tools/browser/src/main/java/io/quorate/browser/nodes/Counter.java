package io.quorate.browser.nodes;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.StateMachine;

/** The state machine of the nodes. */
public final class Counter {
    static final StateMachine<Counter> MACHINE = StateMachine.of(Counter::new).command(1, Increment.class);

    private long count;

    /** Adds one and returns the sum. */
    public record Increment() implements Command<Counter, Long> {
        @Override
        public Long apply(Counter counter, Context context) {
            return ++counter.count;
        }
    }
}
