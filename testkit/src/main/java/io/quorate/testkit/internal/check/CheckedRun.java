package io.quorate.testkit.internal.check;

import io.quorate.api.Command;
import io.quorate.api.StateMachine;
import io.quorate.testkit.internal.check.MachineCopy.Effect;
import io.quorate.testkit.internal.check.MachineCopy.Entry;
import io.quorate.testkit.internal.check.MachineCopy.Timer;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.zip.CRC32C;

/** The given commands and their timers, applied once to an empty state. The checks compare other copies with these effects. */
final class CheckedRun<S> {
    static final long STEP_MILLIS = 1_000;

    final StateMachine<S> machine;
    /** A copy that loads a snapshot before each use. */
    final MachineCopy<S> restarted;

    private final List<Entry> log = new ArrayList<>();
    /** The position of each given command in its list, by its index. */
    private final Map<Long, Integer> positions = new HashMap<>();
    /** The effects of the commands on the first copy, by their index. The empty state has the index 0. */
    private final List<Effect> effects = new ArrayList<>();

    private final Consumer<Supplier<String>> observer;

    /** Applies the commands, and fails if one of them or a snapshot throws. */
    CheckedRun(MachineCopy<S> restarted, CheckedHistory history, List<? extends Command<?, ?>> commands) {
        this(restarted, history, commands, name -> {});
    }

    /** Also gives an observer the name of each command, once that is applied. */
    CheckedRun(
            MachineCopy<S> restarted,
            CheckedHistory history,
            List<? extends Command<?, ?>> commands,
            Consumer<Supplier<String>> observer) {
        this.observer = observer;
        this.machine = restarted.machine;
        this.restarted = restarted;
        try (MachineCopy<S> copy = new MachineCopy<>(machine)) {
            effects.add(guarded(copy, Entry.BEGINNING, () -> copy.begin(history.version())));
            history.before().forEach(position -> propose(copy, commands.get(position), position));
            if (history.version() < machine.version()) {
                apply(copy, advance(copy), 0, Optional.empty());
            }
            history.after().forEach(position -> propose(copy, commands.get(position), position));
            fire(copy, Long.MAX_VALUE);
        }
    }

    private void propose(MachineCopy<S> copy, Command<?, ?> command, int position) {
        long now = advance(copy);
        positions.put(log.size() + 1L, position);
        apply(
                copy,
                now,
                0,
                Optional.of(ByteBuffer.wrap(copy.application.commands().encode(command))));
    }

    /** Returns the time of the next entry, after the timers that precede it. */
    private long advance(MachineCopy<S> copy) {
        long now = (log.size() + 1) * STEP_MILLIS;
        fire(copy, now);
        return now;
    }

    /** Fires the timers that are due, but not those that they set. */
    private void fire(MachineCopy<S> copy, long now) {
        List<Map.Entry<Long, Timer>> due = copy.timers().entrySet().stream()
                .filter(timer -> timer.getValue().due() <= now)
                .sorted(Comparator.comparingLong(timer -> timer.getValue().due()))
                .toList();
        for (Map.Entry<Long, Timer> timer : due) {
            if (copy.timers().containsKey(timer.getKey())) {
                long last = log.isEmpty() ? 0 : log.get(log.size() - 1).time();
                apply(
                        copy,
                        Math.max(last, timer.getValue().due()),
                        timer.getKey(),
                        Optional.of(timer.getValue().command()));
            }
        }
    }

    private void apply(MachineCopy<S> copy, long time, long timer, Optional<ByteBuffer> command) {
        Entry entry = new Entry(log.size() + 1L, time, timer, command);
        log.add(entry);
        effects.add(guarded(copy, entry, () -> copy.apply(entry)));
        observer.accept(() -> name(entry));
    }

    /** Turns an exception into a failure of the check. */
    Effect guarded(MachineCopy<?> copy, Entry entry, Supplier<Effect> work) {
        try {
            return work.get();
        } catch (SnapshotFailure e) {
            if (entry.index() > 0 && restarted.canReset()) {
                new RestartCheck(this).check(new Sequence(upTo(entry.index()), List.of()));
            }
            throw new AssertionError(e.getMessage(), e);
        } catch (RuntimeException e) {
            if (entry.command().isPresent()) {
                throw new AssertionError(name(entry) + " throws " + e + advice(copy.version()), e);
            } else if (machine.migrations().containsKey(copy.version())) {
                throw new AssertionError("The migration of version " + copy.version() + " throws " + e, e);
            }
            throw e;
        }
    }

    private String advice(int version) {
        return "\nThe command would fail alone, but all clients wait while the replicas undo it."
                + " Return a rejection as a result, such as Optional.empty()."
                + (restarted.application.migrations(1, version).isEmpty()
                        ? ""
                        : " The commands of earlier versions must also work after each migration.");
    }

    String name(Entry entry) {
        if (entry.command().isEmpty()) {
            int after = entry.index() == 0 ? 0 : effect(entry.index() - 1).version();
            int upTo = effect(entry.index()).version();
            Set<Integer> versions = restarted.application.migrations(after, upTo);
            return switch (versions.size()) {
                case 0 -> "The switch to version " + upTo;
                case 1 -> "The migration of version " + versions.iterator().next();
                default -> "One of the migrations of the versions " + versions;
            };
        }
        return restarted.command(entry) + " ("
                + (entry.timer() > 0 ? "a timer" : "command " + (positions.get(entry.index()) + 1)) + ")";
    }

    List<Entry> log() {
        return log;
    }

    List<Entry> upTo(long index) {
        return log.subList(0, (int) index);
    }

    Effect effect(long index) {
        return effects.get((int) index);
    }

    /** Returns the version in which the run has begun. */
    int firstVersion() {
        return effect(0).version();
    }

    String checksum() {
        CRC32C sum = new CRC32C();
        for (Entry entry : log) {
            sum.update(effect(entry.index()).result().array());
            sum.update(effect(entry.index()).state().array());
        }
        return String.format(Locale.ROOT, "%08x", sum.getValue());
    }
}
