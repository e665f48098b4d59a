package io.quorate.cli;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

/**
 * The children that {@code lock} starts for its own work: the {@link GroupWitness}, and the shells that send signals. A
 * terminal suspends them together with the job. If that happens while one of them starts, {@link ProcessBuilder#start}
 * blocks, so another thread must let them continue. Thread-safe.
 */
final class HelperProcesses {
    /** Half the time after which {@link JobWatch} resumes the job, which may cause the next signal at once. */
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private final AtomicBoolean isPausing = new AtomicBoolean();
    private final Set<ProcessHandle> otherChildren = ConcurrentHashMap.newKeySet();

    /** The present children belong to the shell that this process has replaced. */
    HelperProcesses() {
        ProcessHandle.current().children().forEach(otherChildren::add);
    }

    void exclude(ProcessHandle child) {
        otherChildren.add(child);
    }

    /**
     * Pauses first, and acts for all calls during the pause, because a terminal can send thousands of signals per second.
     * Starts a helper itself. If a further signal suspends that one, the call for that signal resumes it.
     */
    void resume() {
        if (isPausing.getAndSet(true)) {
            return;
        }
        LockSupport.parkNanos(PAUSE_NANOS);
        isPausing.set(false);
        List<ProcessHandle> helpers = ProcessHandle.current()
                .children()
                .filter(child -> !otherChildren.contains(child))
                .toList();
        ProcessTree.send("CONT", helpers);
    }
}
