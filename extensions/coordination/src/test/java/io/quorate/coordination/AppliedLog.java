package io.quorate.coordination;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.internal.format.Application;
import io.quorate.internal.lanes.LeaseContext;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** One replica of the coordination state, with a clock that the test moves. Every command passes through its format. */
final class AppliedLog implements Context, LeaseContext {
    private record Timer(long due, Command<?, ?> command) {}

    private final TreeMap<Long, Timer> timers = new TreeMap<>();
    private final Set<Long> timersOfLeases = new HashSet<>();
    private Application<CoordinationState> application = new Application<>(CoordinationState.MACHINE);
    private long index;
    private long time;
    private long nextTimer = 1;
    /** The date at time 0. It is later than the clock of the machine, so that only this one counts. */
    long date = 4_000_000_000_000L;
    /** The difference between fencing numbers and indexes. */
    long offset;

    @SuppressWarnings("unchecked") // The result is that of the command.
    <R> R apply(Command<CoordinationState, R> command) {
        index++;
        Command<?, ?> read = application
                .commands()
                .decode(ByteBuffer.wrap(application.commands().encode(command)));
        return (R) application.apply(read, this);
    }

    CoordinationState state() {
        return application.ask(state -> state);
    }

    /** Moves the clock, and applies the commands of all timers that are due. */
    void advance(long millis) {
        long end = time + millis;
        for (Optional<Map.Entry<Long, Timer>> next = due(end); next.isPresent(); next = due(end)) {
            Timer timer = timers.remove(next.get().getKey());
            time = Math.max(time, timer.due);
            index++;
            application.apply(timer.command, this);
        }
        time = end;
    }

    private Optional<Map.Entry<Long, Timer>> due(long end) {
        return timers.entrySet().stream()
                .filter(one -> one.getValue().due <= end)
                .min(Comparator.comparingLong(one -> one.getValue().due));
    }

    int timers() {
        return timers.size();
    }

    /** Returns the remaining milliseconds of each lease that was reported as held. */
    List<Long> heldLeases() {
        return timers.keySet().stream()
                .filter(timersOfLeases::contains)
                .map(timer -> timers.get(timer).due - time)
                .toList();
    }

    /** Continues with a snapshot, as after a restart. */
    void restart() {
        timersOfLeases.clear();
        try {
            byte[] snapshot = snapshot();
            application = new Application<>(CoordinationState.MACHINE);
            application.load(new ByteArrayInputStream(snapshot));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    byte[] snapshot() {
        try {
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            application.save(out);
            return out.toByteArray();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public int version() {
        return 1;
    }

    @Override
    public long index() {
        return index;
    }

    @Override
    public long fencingNumber() {
        return index + offset;
    }

    @Override
    public long time() {
        return time;
    }

    @Override
    public Instant date() {
        return Instant.ofEpochMilli(date + time);
    }

    @Override
    public long after(Duration delay, Command<?, ?> command) {
        timers.put(nextTimer, new Timer(time + delay.toMillis(), command));
        return nextTimer++;
    }

    @Override
    public long at(Instant date, Command<?, ?> command) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void cancel(long timer) {
        timers.remove(timer);
    }

    @Override
    public void leaseHeldUntil(long timer) {
        timersOfLeases.add(timer);
    }
}
