package io.quorate.examples.recipes;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.StateMachine;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;

/** Bills each hour once, including the hours of an outage. */
final class Billing {
    /** Stands for a release with a bug. The simulated nodes run on the test's thread. */
    static final ThreadLocal<Instant> BROKEN_HOUR = new ThreadLocal<>();

    final ArrayList<Instant> billed = new ArrayList<>();

    /** Stands for the work of the job. */
    record Bill(Instant hour) implements Command<Billing, Void> {
        @Override
        public Void apply(Billing state, Context context) {
            state.billed.add(hour);
            if (hour.equals(BROKEN_HOUR.get())) {
                throw new IllegalStateException("cannot bill " + hour);
            }
            return null;
        }
    }

    // @start region=job
    record Start() implements Command<Billing, Void> {
        @Override
        public Void apply(Billing state, Context context) {
            scheduleAfter(context.date().truncatedTo(ChronoUnit.HOURS), context);
            return null;
        }
    }

    record Tick(Instant hour) implements Command<Billing, Void> {
        @Override
        public Void apply(Billing state, Context context) {
            context.after(Duration.ZERO, new Bill(hour)); // The work, which may throw.
            scheduleAfter(hour, context);
            return null;
        }
    }

    private static void scheduleAfter(Instant hour, Context context) {
        Instant next = hour.plus(Duration.ofHours(1));
        context.at(next, new Tick(next));
    }

    static final StateMachine<Billing> MACHINE = StateMachine.of(Billing::new)
            .migration((state, context) -> context.after(Duration.ZERO, new Start()))
            .command(1, Start.class)
            .command(2, Tick.class)
            .command(3, Bill.class);
    // @end region=job
}
