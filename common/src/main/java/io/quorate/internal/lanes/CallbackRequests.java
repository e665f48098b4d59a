package io.quorate.internal.lanes;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;

/**
 * The futures that one callback has created. They show a wait for the replica through a future that cannot report it, such as
 * that of {@link CompletableFuture#allOf}. Only the thread of the callback changes them, and any thread may ask.
 */
final class CallbackRequests {
    /** Limits the memory of a callback that makes requests in a loop. The newest futures stay. */
    private static final int MAX = 4_096;

    private final List<CompletableFuture<?>> futures = new ArrayList<>();
    private final List<CompletableFuture<?>> stages = new ArrayList<>();

    synchronized void add(CompletableFuture<?> future, boolean isStage) {
        if (futures.size() >= MAX) {
            clear();
        }
        futures.add(future);
        if (isStage) {
            stages.add(future);
        }
    }

    void clear() {
        if (!futures.isEmpty()) { // Most callbacks make no request, and need no lock.
            synchronized (this) {
                futures.clear();
                stages.clear();
            }
        }
    }

    /**
     * True if the thread waits for a future, and a foreign future depends on one of these. Each open stage explains one dependent,
     * so a callback that only attaches code to its requests, and then waits for something else, does not count.
     */
    synchronized boolean areAwaitedBy(Thread thread) {
        Object blocker = LockSupport.getBlocker(thread);
        if (blocker == null || blocker.getClass().getNestHost() != CompletableFuture.class) {
            return false;
        }
        long dependents = futures.stream()
                .mapToLong(CompletableFuture::getNumberOfDependents)
                .sum();
        return dependents > stages.stream().filter(stage -> !stage.isDone()).count();
    }
}
