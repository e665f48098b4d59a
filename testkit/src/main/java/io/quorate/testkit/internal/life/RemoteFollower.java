package io.quorate.testkit.internal.life;

import io.quorate.api.Command;
import io.quorate.api.Outcome;
import io.quorate.api.Subscriber;
import io.quorate.spi.support.Invariant;
import io.quorate.testkit.sim.Ingredient;
import io.quorate.testkit.sim.Ledger;
import io.quorate.testkit.sim.SimWorld;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The subscriber of a remote client. Checks that it gets every applied command that its release knows once and in order.
 * After lost history, it must get {@code behind}.
 */
final class RemoteFollower implements Subscriber {
    private static final long PAUSE_MICROS = 100_000;
    private static final List<Class<?>> COMMANDS =
            List.of(Ledger.Line.class, Ledger.Alarm.class, Ledger.Newer.class, Ledger.Newest.class);

    private final SimWorld world;
    private final RemoteHistory history;
    private final RemoteUser user;
    private final Set<Class<?>> wanted;
    private long position;
    /** The losses of history before the present subscription. */
    private int losses;

    private boolean isStopped;

    RemoteFollower(SimWorld world, RemoteHistory history, RemoteUser user) {
        this.world = world;
        this.history = history;
        this.user = user;
        this.wanted = new HashSet<>(COMMANDS.subList(0, user.release.version() + 1));
        if (world.features.contains(Ingredient.FAILING_COMMANDS)) {
            wanted.add(Ledger.Faulty.class);
        }
    }

    /** Subscribes. The subscription ends with its client. */
    void begin() {
        losses = history.losses;
        boolean knowsAll = wanted.containsAll(COMMANDS);
        var unused = knowsAll ? user.client.subscribe(position, this) : user.client.subscribe(position, wanted, this);
    }

    /** Begins no further calls. */
    void stop() {
        isStopped = true;
    }

    /** A command of a lost history may still be under way. The oracles do not know the commands of parts. */
    private boolean isJudged(Command<?, ?> command) {
        return losses == history.losses && command.getClass().getNestHost() == Ledger.class;
    }

    private Optional<Map.Entry<Long, Command<?, ?>>> next() {
        return world.applied.commands.tailMap(position, false).entrySet().stream()
                .filter(entry -> wanted.contains(entry.getValue().getClass()))
                .findFirst();
    }

    @Override
    public void applied(long index, Command<?, ?> command) {
        if (isJudged(command)) {
            world.checked(() -> Invariant.check(
                    next().equals(Optional.of(Map.entry(index, command))),
                    () -> this + " gets " + command + " at " + index + " instead of " + next()));
            position = index;
            user.saw(index);
            history.count("delivered");
        }
    }

    @Override
    public void behind(long index) {
        world.checked(() -> Invariant.check(index > 0 || history.losses > 0, () -> this + " is told of lost history"));
        history.count("behind");
        readState(losses == history.losses ? index : 0);
    }

    private void readState(long index) {
        if (isStopped) {
            return;
        }
        int before = history.losses;
        var unused = user.query(index).thenAccept(outcome -> {
            if (outcome instanceof Outcome.Decided<Ledger.View> state && before == history.losses) {
                position = state.index();
                begin();
            } else {
                world.scheduler.after(PAUSE_MICROS, () -> readState(before == history.losses ? index : 0));
            }
        });
    }

    boolean hasAll() {
        return isStopped || (losses == history.losses && next().isEmpty());
    }

    @Override
    public String toString() {
        return "the subscriber of " + user.process.name + " after " + position;
    }
}
