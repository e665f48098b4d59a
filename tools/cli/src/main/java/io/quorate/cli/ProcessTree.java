package io.quorate.cli;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Ends a process and its descendants. Remembers each one, because an orphan cannot be found through its parent. */
final class ProcessTree {
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    /** The processes that were alive at the last search. Parents come first, so that they start no replacements. */
    private final Set<ProcessHandle> alive = new LinkedHashSet<>();

    ProcessTree(ProcessHandle root) {
        alive.add(root);
    }

    /** Sends SIGTERM to all processes, but not to those that they start afterwards to clean up. */
    void terminate() {
        search();
        alive.forEach(ProcessHandle::destroy);
    }

    /** Waits until all processes have ended, but no longer than a limit, and only while a condition holds. */
    void await(Duration limit, BooleanSupplier goesOn) {
        long end = System.nanoTime() + limit.toNanos();
        while (!alive.isEmpty() && goesOn.getAsBoolean() && end - System.nanoTime() > 0) {
            LockSupport.parkNanos(POLL_NANOS);
            search();
        }
    }

    /** Sends SIGKILL to all processes. Returns the ids of those that this user may not kill. */
    List<Long> kill() {
        search();
        return alive.stream()
                .filter(process -> !process.destroyForcibly() && process.isAlive())
                .map(ProcessHandle::pid)
                .toList();
    }

    /** Each call of {@code descendants} reads all processes of the machine, so only the roots are asked. */
    private void search() {
        alive.removeIf(process -> !process.isAlive());
        List<ProcessHandle> roots = alive.stream()
                .filter(process -> process.parent().filter(alive::contains).isEmpty())
                .toList();
        roots.forEach(root -> root.descendants().forEach(alive::add));
    }
}
