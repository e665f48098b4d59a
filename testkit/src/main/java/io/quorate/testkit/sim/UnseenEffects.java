package io.quorate.testkit.sim;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Keeps the commands of one process from the oracles until somebody can see their effects. A leader tries commands before they
 * are decided, and may undo them, so a call of {@code apply} alone is no part of the history.
 */
final class UnseenEffects {
    private record Effect(long index, Runnable report) {}

    private final Deque<Effect> unseen = new ArrayDeque<>();

    void add(long index, Runnable report) {
        unseen.add(new Effect(index, report));
    }

    /** Reports the effects up to an index, which the replica calls applied. */
    void showUpTo(long index) {
        while (!unseen.isEmpty() && unseen.peek().index <= index) {
            unseen.remove().report.run();
        }
    }

    /** Reports all effects, because a query, a snapshot or a commit reads the state. */
    void showAll() {
        showUpTo(Long.MAX_VALUE);
    }

    /** Forgets the effects, because the replica has replaced its state. */
    void undo() {
        unseen.clear();
    }
}
