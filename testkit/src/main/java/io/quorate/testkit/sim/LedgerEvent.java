package io.quorate.testkit.sim;

import io.quorate.api.StateMachine;
import java.util.ArrayList;
import java.util.List;

/**
 * An event of the {@link Ledger}.
 *
 * @hidden
 */
public sealed interface LedgerEvent {
    /** The retention of each class. It is small, because each of the frequent snapshots contains the events. */
    int RETAINED_BYTES = 4_000;

    /** Fits an answer to a remote client even under tight limits. */
    int MAX_PADDING = 1_500;

    /** More than an event needs in the feed, apart from its padding. */
    int FIXED_BYTES = 50;

    /**
     * The event of every command.
     *
     * @hidden
     */
    record Entered(long digest) implements LedgerEvent {}

    /**
     * An event so large that a consumer falls out of the retention within seconds.
     *
     * @hidden
     */
    record Bulky(String padding) implements LedgerEvent {}

    /**
     * An event of version 2. Later releases emit it even before the switch, which must have no effect.
     *
     * @hidden
     */
    record Audited(long count) implements LedgerEvent {}

    /** Adds the classes that begin with the machine's version. */
    static StateMachine<Ledger> declare(StateMachine<Ledger> machine) {
        return machine.version() == 1
                ? machine.value(13, Entered.class)
                        .value(14, Bulky.class)
                        .event(Entered.class, RETAINED_BYTES)
                        .event(Bulky.class, RETAINED_BYTES)
                : machine.value(15, Audited.class).event(Audited.class, RETAINED_BYTES);
    }

    /** Returns the events of the command that has led to a view, in a release or a version. */
    static List<LedgerEvent> of(Ledger.View view, int version) {
        List<LedgerEvent> events = new ArrayList<>(List.of(new Entered(view.digest())));
        if (view.digest() % 2 == 0) {
            events.add(new Bulky("x".repeat(Math.floorMod(view.digest(), MAX_PADDING))));
        }
        if (view.count() % 3 == 0 && version >= 2) {
            events.add(new Audited(view.count()));
        }
        return events;
    }
}
