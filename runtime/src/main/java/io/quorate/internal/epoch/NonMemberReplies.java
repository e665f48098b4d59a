package io.quorate.internal.epoch;

import io.quorate.spi.support.Ticks;
import java.util.HashSet;
import java.util.Set;

/**
 * Limits replies to nodes that are not members to one per node and period. Otherwise, two nodes that do not count each
 * other as members would answer each other forever. Duplicated frames would even multiply the answers. Owned by the
 * loop.
 *
 * @param <N> identifies a node
 */
final class NonMemberReplies<N> {
    static final int PAUSE_TICKS = Ticks.ofMillis(250);

    private final Set<N> answered = new HashSet<>();
    private int ticks;

    /** True if the node may receive an answer now. Notes the answer. */
    boolean answer(N stranger) {
        return answered.add(stranger);
    }

    void tick() {
        ticks++;
        if (ticks == PAUSE_TICKS) {
            ticks = 0;
            answered.clear();
        }
    }
}
