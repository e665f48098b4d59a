package io.quorate.internal.format;

import io.quorate.spi.logging.GuardedLogger;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Reacts to a nested collection whose class would lose its methods or fields in a snapshot. Thread-safe. */
final class LostSubclasses implements Consumer<Class<?>> {
    private static final GuardedLogger LOG = new GuardedLogger(LostSubclasses.class);

    private final Set<Class<?>> reported = ConcurrentHashMap.newKeySet();
    private volatile boolean onlyWarns;

    /**
     * Lets a save succeed anyway. Beside a database, each commit saves the parts. A failure would stop all replicas at the same entry,
     * also in the replay of a log that they have applied before.
     */
    void onlyWarn() {
        onlyWarns = true;
    }

    @Override
    public void accept(Class<?> subclass) {
        String problem = subclass.getName() + " is a nested collection with methods or fields of its own, which a load"
                + " would lose: use the JDK's class, and move that code into the commands";
        if (!onlyWarns) {
            throw new IllegalArgumentException(problem);
        } else if (reported.add(subclass)) {
            LOG.warn("{}. Until then, replicas can differ after a restart", problem);
        }
    }
}
