package io.quorate.testkit.sim;

import io.quorate.api.Command;
import io.quorate.api.Outcome;
import io.quorate.api.ResultSubscriber;
import io.quorate.api.Subscriber;
import io.quorate.spi.support.Invariant;
import java.util.Map;
import java.util.Objects;

/** The subscriber of a remote client. Checks that it gets every applied command once, in order, and with its result. */
final class RemoteFollower implements Subscriber, ResultSubscriber {
    private static final long PAUSE_MICROS = 100_000;

    private final SimWorld world;
    private final RemoteHistory history;
    private final RemoteUser user;
    private final boolean withResults;
    private long position;
    private boolean isStopped;

    RemoteFollower(SimWorld world, RemoteHistory history, RemoteUser user, boolean withResults) {
        this.world = world;
        this.history = history;
        this.user = user;
        this.withResults = withResults;
    }

    /** Subscribes. The subscription ends with its client. */
    void begin() {
        if (withResults) {
            user.client.subscribeWithResults(position, this);
        } else {
            user.client.subscribe(position, this);
        }
    }

    /** Begins no further calls. */
    void stop() {
        isStopped = true;
    }

    @Override
    public void applied(long index, Command<?, ?> command) {
        Map.Entry<Long, Command<?, ?>> next = world.applied.commands.higherEntry(position);
        world.checked(() -> Invariant.check(
                Map.entry(index, command).equals(next),
                () -> this + " gets " + command + " at " + index + " instead of " + next));
        position = index;
        user.saw(index);
        history.count(withResults ? "delivered with result" : "delivered");
    }

    @Override
    public void applied(long index, Command<?, ?> command, Object result) {
        Object expected = command instanceof Ledger.Alarm ? null : world.applied.viewAt(index);
        world.checked(() -> Invariant.check(
                Objects.equals(result, expected),
                () -> this + " gets the result " + result + " at " + index + " instead of " + expected));
        applied(index, command);
    }

    @Override
    public void behind(long index) {
        world.checked(() -> Invariant.check(index > 0, () -> this + " is told of lost history"));
        history.count("behind");
        readState(index);
    }

    private void readState(long index) {
        if (!isStopped) {
            history.expect("the state for " + this, user.query(index), outcome -> {
                if (outcome instanceof Outcome.Decided<Ledger.View> state) {
                    position = state.index();
                    begin();
                } else {
                    world.scheduler.after(PAUSE_MICROS, () -> readState(index));
                }
            });
        }
    }

    boolean hasAll() {
        return world.applied.commands.higherKey(position) == null;
    }

    @Override
    public String toString() {
        return "the subscriber of " + user.process.name + " after " + position;
    }
}
