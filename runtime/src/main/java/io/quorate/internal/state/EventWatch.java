package io.quorate.internal.state;

import io.quorate.api.Outcome;
import io.quorate.internal.data.LeaderRound;
import io.quorate.internal.format.EventFeed;
import io.quorate.internal.format.EventFormat.Request;
import io.quorate.internal.read.PendingRead;
import io.quorate.internal.read.Reads;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * One consumer's wait for events. Runs on the applier's lane.
 *
 * <p>A position that is ahead of the feed is valid if this replica lags. Otherwise, waiting for it would skip events. A linearizable read
 * tells the two cases apart, and is repeated after each change of the state until it succeeds.
 */
public final class EventWatch {
    private final ReplicatedState state;
    private final EventFeed feed;
    private final Reads reads;
    private final Executor loop;
    private final Request request;
    private volatile boolean isReading;

    public EventWatch(ReplicatedState state, EventFeed feed, Reads reads, Executor loop, Request request) {
        this.state = state;
        this.feed = feed;
        this.reads = reads;
        this.loop = loop;
        this.request = request;
    }

    /**
     * Returns the answer; empty if the consumer has to wait.
     *
     * @param maxBytes the largest event that the consumer can receive
     * @param later gets the answer if the position turns out not to exist
     */
    public Optional<byte[]> ask(long maxBytes, Consumer<byte[]> later) {
        if (!feed.isBehind(request)) {
            return feed.read(request, maxBytes);
        }
        if (!isReading && reads.admit()) {
            isReading = true;
            PendingRead<Void> read = new PendingRead<>(EventWatch.class, () -> {
                if (state.failure().isEmpty() && feed.isBehind(request) && !isGapComing()) {
                    later.accept(feed.refuseAhead(request));
                }
                return new Outcome.Decided<>(0, null);
            });
            CompletionStage<?> end = read.outcome();
            end.whenComplete((outcome, failure) -> isReading = false);
            loop.execute(() -> reads.add(read));
        }
        return Optional.empty();
    }

    /** A restore or a recovery begins an epoch. Its first stamp will open the gap that shows the last common event. */
    private boolean isGapComing() {
        LeaderRound stamped = state.time().begin().round();
        return feed.retained().isUsed() && !stamped.equals(LeaderRound.NONE) && stamped.epoch() < state.origins.epoch();
    }
}
