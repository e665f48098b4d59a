package io.quorate.internal.change;

import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.internal.peers.ConnectedNodes;
import io.quorate.internal.wire.RuntimeMessage.Standing;
import io.quorate.spi.Admission;
import io.quorate.spi.logging.GuardedLogger;
import io.quorate.spi.support.Ticks;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.ToLongFunction;

/**
 * Transfers leadership to another voter if this replica should not lead, because it cannot serve clients or is about to
 * close. Owned by the loop.
 */
public final class LeadershipRelease {
    private static final GuardedLogger LOG = new GuardedLogger(LeadershipRelease.class);

    /** The time after which the next voter is asked. A voter that does not lead by then may hang. */
    private static final long AGAIN_TICKS = Ticks.ofMillis(150);
    /** The number of attempts after which the time between them no longer grows. It is more than a minute then. */
    private static final int MOST_DOUBLINGS = 9;
    /** The longest time for which a closing replica waits for another leader. */
    private static final long CLOSING_TICKS = Ticks.ofMillis(500);

    private final ChangeContext replica;
    private final ConnectedNodes connected;
    private final List<CompletableFuture<Void>> leaving = new ArrayList<>();
    private Optional<Reason> reason = Optional.empty();
    /** True if the reason lasts until the process ends. */
    private boolean lasts;

    private ToLongFunction<Member> rank = voter -> 0;
    private long now;
    private long closeAt = Long.MAX_VALUE;
    private long askAt;
    private int asked;
    /** The number of transfers that the protocol has begun since another replica last led. */
    private int begun;

    private record Reason(String text, long needed) {}

    /**
     * Creates a release that is not needed yet.
     *
     * @param replica the replica
     * @param connected the nodes that this one can ask to lead
     */
    public LeadershipRelease(ChangeContext replica, ConnectedNodes connected) {
        this.replica = replica;
        this.connected = connected;
    }

    /**
     * Notes a reason that lasts until the process ends.
     *
     * @param text continues the sentence "because this replica"
     * @param needed the index that a better leader has applied; 0 if any other voter is better
     */
    public void because(String text, long needed) {
        reason = Optional.of(new Reason(text, needed));
        lasts = true;
    }

    /**
     * Notes that the state machine does not return. This is a reason until it {@linkplain #responds responds}.
     *
     * @param index the first index that it has not applied; a better leader has applied it
     */
    public void hangsBefore(long index) {
        if (!lasts) {
            reason = Optional.of(new Reason("waits for its state machine", index));
        }
    }

    /** Notes that the state machine does not hang. */
    public void responds() {
        if (!lasts && reason.isPresent()) {
            reason = Optional.empty();
            begun = 0;
            askAt = now;
        }
    }

    /**
     * Transfers leadership before the replica closes.
     *
     * @param left completes as soon as another replica leads or none can, and after half a second at the latest
     */
    public void leave(CompletableFuture<Void> left) {
        leave(left, voter -> 0);
    }

    /** Does the same, and first asks the voters with the lowest rank. */
    void leave(CompletableFuture<Void> left, ToLongFunction<Member> ofVoter) {
        rank = ofVoter;
        leaving.add(left);
        askAt = now;
        closeAt = now + CLOSING_TICKS;
        tick();
    }

    /** Advances time by one tick. */
    public void tick() {
        now++;
        if (isIdle()) {
            return;
        }
        Optional<NodeId> leader = replica.leader();
        boolean leads = leader.filter(replica.self()::equals).isPresent();
        List<NodeId> heirs = leads ? heirs() : List.of();
        if (!leads) {
            askAt = now + pause();
        }
        if (!heirs.isEmpty() && now >= askAt) {
            ask(heirs.get(asked++ % heirs.size()));
        } else if ((heirs.isEmpty() && leader.isPresent()) || now >= closeAt) {
            end();
        }
    }

    private void ask(NodeId heir) {
        LOG.info(
                "{} asks {} to lead, because this replica {}",
                replica.self(),
                heir,
                leaving.isEmpty() ? reason.orElseThrow().text : "is about to close");
        begun += replica.core().get().transferLeadership(heir) == Admission.ACCEPTED ? 1 : 0;
        askAt = now + pause();
    }

    /**
     * Returns the time until the next attempt. Each transfer interrupts the service, and perhaps no other voter can win an
     * election, because only this replica reaches a quorum. So a replica that stays up waits longer after each attempt.
     */
    private long pause() {
        return leaving.isEmpty() ? AGAIN_TICKS << Math.min(Math.max(0, begun - 1), MOST_DOUBLINGS) : AGAIN_TICKS;
    }

    /** Completes all waiting requests to close. */
    public void end() {
        asked = 0;
        begun = 0;
        closeAt = Long.MAX_VALUE;
        leaving.forEach(left -> left.complete(null));
        leaving.clear();
    }

    /** Returns the other voters that can be reached, the one with the highest applied index first. */
    private List<NodeId> heirs() {
        long needed = leaving.isEmpty() ? reason.orElseThrow().needed : 0;
        return replica.newest().voters().stream()
                .filter(voter -> !voter.id().equals(replica.self())
                        && connected.at(voter.id()).isPresent())
                .filter(voter -> applied(voter) >= needed)
                .sorted(Comparator.comparingLong(rank).thenComparingLong(voter -> -applied(voter)))
                .map(Member::id)
                .toList();
    }

    private long applied(Member voter) {
        return replica.peerReports().standing(voter).map(Standing::applied).orElse(-1L);
    }

    boolean isIdle() {
        return leaving.isEmpty() && reason.isEmpty();
    }
}
