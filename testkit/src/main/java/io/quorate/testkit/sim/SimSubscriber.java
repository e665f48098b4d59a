package io.quorate.testkit.sim;

import io.quorate.api.Command;
import io.quorate.api.Consistency;
import io.quorate.api.NodeId;
import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.api.Subscriber;
import io.quorate.api.Subscription;
import io.quorate.spi.support.Invariant;
import io.quorate.spi.support.Randomness;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;

/**
 * A subscriber on one machine. It keeps its position through all restarts, and checks that it gets exactly the applied
 * commands, once and in order. Sometimes it fails or subscribes again.
 */
final class SimSubscriber implements Subscriber {
    private static final double FAILURES = 0.002;
    private static final long PAUSE_MICROS = 50_000;
    private static final long UNDECIDED = 5;

    private final SimWorld world;
    private final NodeId place;
    /** Returns the number of snapshots from other nodes on this machine. */
    private final LongSupplier fetched;

    private final Randomness random;
    private final TreeMap<Long, Command<?, ?>> applied;
    private long position;
    /** The number of fetched snapshots at the start of the process. */
    private long fetchedBefore;
    /** The position at which this subscriber waits after a failure, while the log has the next command; or -1. */
    private long waitsAt = -1;

    private Replica<Ledger> replica;
    private Subscription subscription;

    SimSubscriber(SimWorld world, NodeId place, LongSupplier fetched) {
        this.world = world;
        this.place = place;
        this.fetched = fetched;
        this.random = Randomness.of(world.setup.seed(), "subscriber " + place);
        this.applied = world.applied.commands;
    }

    /** Continues with a new process of the machine. */
    void begin(Replica<Ledger> next) {
        if (!world.setup.hasSubscribers()) {
            return;
        }
        fetchedBefore = next == replica ? fetchedBefore : fetched.getAsLong();
        waitsAt = -1;
        replica = next;
        subscription = replica.subscribe(position, this);
    }

    @Override
    public void applied(long index, Command<?, ?> command) {
        if (random.chance(FAILURES)) {
            waits(replica, position);
            throw new IllegalStateException("the simulator lets this subscriber fail");
        }
        if (command.getClass().getNestHost() == Ledger.class) { // The oracles do not know the other parts.
            world.judged(() -> check(index, command));
        }
        position = index;
        if (random.chance(FAILURES)) {
            subscription.close();
            begin(replica);
        }
    }

    private void check(long index, Command<?, ?> command) {
        Long before = applied.lowerKey(index);
        Invariant.check(
                index > position && (before == null || before <= position) && command.equals(applied.get(index)),
                () -> "the subscriber of " + place + " has all commands up to " + position + " and gets " + command
                        + " at " + index + "; the applied ones are "
                        + applied.subMap(Math.min(position, index), true, Math.max(position, index), true));
    }

    /** Notes a moment later if the log has the next command. From then on, it must keep this command. */
    private void waits(Replica<Ledger> asked, long at) {
        world.scheduler.after(PAUSE_MICROS, () -> {
            if (asked == replica && at == position && asked.status().base() <= at) {
                waitsAt = at;
            }
        });
    }

    /** True if the log must still have the next command. It may have lost a few undecided entries at its end. */
    private boolean isKept() {
        long max = world.setup.snapshots().maxEntries() / 2 - UNDECIDED;
        return waitsAt == position
                && world.setup.files().isEmpty()
                && !world.isLosingData()
                && fetched.getAsLong() == fetchedBefore
                && replica.status().last() - position <= max;
    }

    @Override
    public void behind(long index) {
        world.judged(() -> Invariant.check(
                !isKept(),
                () -> "the subscriber of " + place + " has all commands up to " + position
                        + " and must read the state at " + index + ": " + replica.status()));
        waitsAt = -1;
        Replica<Ledger> asked = replica;
        Consistency consistency = random.any(List.of(Consistency.values()));
        CompletionStage<Outcome<Ledger.View>> answer = asked.read(Ledger::view, consistency);
        answer.thenAccept(outcome -> {
            if (asked != replica) {
                return;
            }
            if (outcome instanceof Outcome.Decided<Ledger.View> state && state.index() >= index) {
                world.judged(() -> world.applied.read(state.index(), state.result()));
                position = state.index();
                begin(replica);
            } else {
                world.scheduler.after(PAUSE_MICROS, () -> {
                    if (asked == replica) {
                        behind(index);
                    }
                });
            }
        });
    }

    /** True if this subscriber has all commands up to an index, or takes no part in this run. */
    boolean has(long index) {
        Long last = applied.floorKey(index);
        return subscription == null || last == null || last <= position;
    }
}
