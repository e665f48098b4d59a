package io.quorate.internal.apply;

import io.quorate.api.NodeId;
import io.quorate.internal.epoch.CurrentEpoch;
import io.quorate.internal.request.ClusterClock;
import io.quorate.spi.support.Ticks;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Writes time stamps while this replica leads and no commands bring them. Only the time in the log survives a restart of all
 * nodes. Without timers, each stamp needs an event: a new leader, or the end of a voter. Owned by the loop.
 */
public final class IdleStamps {
    /** The time after which a new leader writes its first stamp. Its time counts for the next leader only after that. */
    private static final long FIRST_MILLIS = 200;
    /** The time between two stamps while timers wait: the most that a crash of all nodes can delay them. */
    private static final long PERIOD_MILLIS = 10_000;
    /** Less time is not worth a stamp when a node ends. */
    private static final long ENDING_MILLIS = 1_000;
    /** The longest time for which a closing leader waits for the decision of its stamp. */
    private static final int CLOSING_TICKS = Ticks.ofMillis(200);

    private final CurrentEpoch epoch;
    private final ClusterClock clock;
    /** Completes when a closing leader no longer waits for the stamp at {@code awaited}. */
    private CompletableFuture<Void> kept = CompletableFuture.completedFuture(null);

    private long awaited;
    private int ticksLeft;

    public IdleStamps(CurrentEpoch epoch, ClusterClock clock) {
        this.epoch = epoch;
        this.clock = clock;
    }

    /** Advances time by one tick. {@code timersWait} is true if a timer waits for the time with a leader. */
    void tick(boolean timersWait) {
        boolean isDue = clock.hasWritten()
                ? timersWait && clock.unwritten() >= PERIOD_MILLIS
                : clock.unwritten() >= FIRST_MILLIS;
        // A timer of the first migration waits before any stamp.
        if (isDue && (clock.continuesTime() || (timersWait && clock.now().isPresent()))) {
            write();
        }
        if (!kept.isDone() && (--ticksLeft <= 0 || isHeld())) {
            end();
        }
    }

    private boolean isHeld() {
        return epoch.running().filter(now -> now.held() >= awaited).isPresent();
    }

    /** Saves the time when a voter is gone. If all nodes are being stopped, the next one takes the quorum with it. */
    public void disconnected(NodeId peer, boolean hears) {
        if (hears
                && epoch.active()
                        .filter(now -> now.configuration().isVoter(peer))
                        .isPresent()
                && isWorthSaving()) {
            write();
        }
    }

    /** Saves the time before this replica closes. Completes when it may close. */
    public CompletionStage<Void> leave() {
        if (kept.isDone() && isWorthSaving()) {
            write().ifPresent(index -> {
                kept = new CompletableFuture<>();
                awaited = index;
                ticksLeft = CLOSING_TICKS;
            });
        }
        return kept;
    }

    private boolean isWorthSaving() {
        return clock.continuesTime() && (!clock.hasWritten() || clock.unwritten() >= ENDING_MILLIS);
    }

    /** Adds a stamp to the log. Returns its index; empty if this replica cannot do so. */
    public OptionalLong write() {
        return epoch.active().map(now -> now.requests().fire(List.of())).orElse(OptionalLong.empty());
    }

    /** Lets a closing replica go on. */
    void end() {
        kept.complete(null);
    }
}
