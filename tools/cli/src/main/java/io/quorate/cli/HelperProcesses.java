package io.quorate.cli;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The children that {@code lock} starts for its own work: the {@link GroupWitness}, and the shells that send signals. A
 * terminal suspends them together with the job. If that happens while one of them starts, {@link ProcessBuilder#start}
 * blocks, so another thread must let them continue. Thread-safe.
 */
final class HelperProcesses {
    private final Set<ProcessHandle> otherChildren = ConcurrentHashMap.newKeySet();

    /** The present children belong to the shell that this process has replaced. */
    HelperProcesses() {
        ProcessHandle.current().children().forEach(otherChildren::add);
    }

    void exclude(ProcessHandle child) {
        otherChildren.add(child);
    }

    /** Starts a helper itself. If a further signal suspends that one, the call for that signal resumes it. */
    void resume() {
        List<ProcessHandle> helpers = ProcessHandle.current()
                .children()
                .filter(child -> !otherChildren.contains(child))
                .toList();
        ProcessTree.send("CONT", helpers);
    }
}
