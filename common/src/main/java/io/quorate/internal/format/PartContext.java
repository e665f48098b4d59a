package io.quorate.internal.format;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.internal.lanes.LeaseContext;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.SortedMap;

/**
 * The facts that a command of a part sees. The part has versions of its own.
 *
 * @param whole the facts for the application
 * @param versions the versions of the part, each with the first version of the application that uses it
 */
record PartContext(Context whole, SortedMap<Integer, Integer> versions) implements Context, LeaseContext {
    @Override
    public int version() {
        return versions.entrySet().stream()
                .filter(one -> one.getValue() <= whole.version())
                .mapToInt(Map.Entry::getKey)
                .max()
                .orElse(1);
    }

    @Override
    public long index() {
        return whole.index();
    }

    @Override
    public long fencingNumber() {
        return whole.fencingNumber();
    }

    @Override
    public long time() {
        return whole.time();
    }

    @Override
    public Instant date() {
        return whole.date();
    }

    @Override
    public long after(Duration delay, Command<?, ?> command) {
        return whole.after(delay, command);
    }

    @Override
    public long at(Instant date, Command<?, ?> command) {
        return whole.at(date, command);
    }

    @Override
    public void cancel(long timer) {
        whole.cancel(timer);
    }

    @Override
    public void emit(Object event) {
        whole.emit(event);
    }

    @Override
    public void leaseHeldUntil(long timer) {
        if (whole instanceof LeaseContext leases) {
            leases.leaseHeldUntil(timer);
        }
    }
}
