package io.quorate.cli;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Finds and ends a process and its descendants. An orphan cannot be found through its parent, so the tree remembers each
 * process, and also searches for the mark of a {@link JobStarter}.
 */
final class ProcessTree {
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    /** The processes that were alive at the last search. Parents come first, so that they start no replacements. */
    private final Set<ProcessHandle> alive = new LinkedHashSet<>();

    private final OptionalLong mark;

    ProcessTree(ProcessHandle root) {
        this(root, OptionalLong.empty());
    }

    ProcessTree(ProcessHandle root, OptionalLong mark) {
        alive.add(root);
        this.mark = mark;
    }

    /** Notes the present descendants before they become orphans. With a mark, this is not needed. */
    void follow() {
        if (mark.isEmpty()) {
            search();
        }
    }

    List<ProcessHandle> processes() {
        search();
        return List.copyOf(alive);
    }

    boolean hasEnded() {
        return hasEnded(process -> true);
    }

    /** Searches twice, because one search misses a process that starts its successor and ends meanwhile. */
    boolean hasEnded(Predicate<ProcessHandle> chosen) {
        return alive.stream().filter(chosen).noneMatch(process -> process.isAlive() && !ProcessFacts.isZombie(process))
                && processes().stream().noneMatch(chosen)
                && processes().stream().noneMatch(chosen);
    }

    /** Sends SIGTERM to all processes, but not to those that they start afterwards to clean up. */
    void terminate() {
        terminate(process -> true);
    }

    void terminate(Predicate<ProcessHandle> chosen) {
        processes().stream().filter(chosen).forEach(ProcessHandle::destroy);
    }

    /** Sends a signal that Java cannot send. Does not wait for it. */
    static void send(String signal, List<ProcessHandle> processes) {
        List<String> words = new ArrayList<>(List.of("/bin/sh", "-c", "kill -s \"$0\" \"$@\"", signal));
        processes.forEach(process -> words.add(Long.toString(process.pid())));
        try {
            new ProcessBuilder(words).redirectError(Redirect.DISCARD).start();
        } catch (IOException e) {
            // The processes go on as they were, and keep the lock.
        }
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
        mark.ifPresent(limit -> ProcessHandle.allProcesses()
                .filter(process -> !alive.contains(process) && ProcessFacts.hasMark(process, limit))
                .toList()
                .forEach(this::addWithDescendants));
        alive.removeIf(ProcessFacts::isZombie);
    }

    private void addWithDescendants(ProcessHandle process) {
        if (!ProcessFacts.isZombie(process) && alive.add(process)) {
            process.descendants().forEach(alive::add);
        }
    }
}
