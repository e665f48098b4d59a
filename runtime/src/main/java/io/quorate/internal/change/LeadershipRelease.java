package io.quorate.internal.change;

import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.internal.peers.ConnectedNodes;
import io.quorate.spi.Admission;
import io.quorate.spi.logging.GuardedLogger;
import io.quorate.spi.support.Ticks;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * Transfers leadership to another voter if this replica should not lead, because it lags or is about to
 * close. Owned by the loop.
 */
public final class LeadershipRelease {
    private static final GuardedLogger LOG = new GuardedLogger(LeadershipRelease.class);

    /** The time after which the next voter is asked. A voter that does not lead by then may hang. */
    private static final long RETRY_TICKS = Ticks.ofMillis(150);
    /** A replica that still serves gives each voter eight times as long, because a slow transfer is better than a broken one. */
    private static final int CALM_DOUBLINGS = 3;

    /** The number of attempts after which the time between them no longer grows. It is more than a minute then. */
    private static final int MAX_DOUBLINGS = 9;
    /** The longest time for which a closing replica waits for another leader. */
    private static final long CLOSING_TICKS = Ticks.ofMillis(500);

    private final ChangeContext replica;
    private final ConnectedNodes connected;
    private final List<CompletableFuture<Void>> leaving = new ArrayList<>();
    private ToLongFunction<Member> rank = voter -> 0;
    private long now;
    private long closeAt = Long.MAX_VALUE;
    private long askAt;
    private int asked;
    /** The number of transfers that the protocol has begun for the present reason. */
    private int begun;

    /** {@code connected} has the nodes that this one can ask to lead. */
    public LeadershipRelease(ChangeContext replica, ConnectedNodes connected) {
        this.replica = replica;
        this.connected = connected;
    }

    /** Lets the voters with the lowest rank be asked first. */
    public void rankBy(ToLongFunction<Member> ofVoter) {
        rank = ofVoter;
    }

    /**
     * Asks one of some {@link #successors} to lead, unless it is too early for another attempt. The leader calls this in each tick.
     *
     * @param reason continues the sentence "because this replica"
     */
    public void handOver(List<Member> successors, String reason, boolean isUrgent) {
        if (leaving.isEmpty() && now >= askAt) {
            begun = Math.max(begun, isUrgent ? 0 : CALM_DOUBLINGS);
            ask(successors, reason);
        }
    }

    /** Notes that there is no reason to hand over, so the next one starts afresh. */
    public void stay() {
        if (leaving.isEmpty() && now >= askAt) {
            asked = 0;
            begun = 0;
        }
    }

    /** Transfers leadership before the replica closes. Completes {@code left} once another replica leads or none can, within half a second. */
    public void leave(CompletableFuture<Void> left) {
        asked = 0;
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
        if (!leads) {
            askAt = now + pause();
        }
        if ((!leads && leader.isPresent()) || now >= closeAt) {
            end();
        } else if (leads && !leaving.isEmpty()) {
            askBeforeClosing();
        }
    }

    private void askBeforeClosing() {
        List<Member> successors = successors(any -> true);
        if (successors.isEmpty()) {
            end();
        } else if (now >= askAt) {
            ask(successors, "is about to close");
        }
    }

    private void ask(List<Member> successors, String reason) {
        NodeId successor = successors.get(asked++ % successors.size()).id();
        LOG.info("{} asks {} to lead, because this replica {}", replica.self(), successor, reason);
        begun += replica.core().get().transferLeadership(successor) == Admission.ACCEPTED ? 1 : 0;
        askAt = now + pause();
    }

    /**
     * Returns the time until the next attempt. Each transfer interrupts the service, and perhaps no other voter can win an
     * election, because only this replica reaches a quorum. So a replica that stays up waits longer after each attempt.
     */
    private long pause() {
        return leaving.isEmpty() ? RETRY_TICKS << Math.min(Math.max(0, begun - 1), MAX_DOUBLINGS) : RETRY_TICKS;
    }

    /** Completes all waiting requests to close. */
    public void end() {
        asked = 0;
        begun = 0;
        askAt = now + RETRY_TICKS;
        closeAt = Long.MAX_VALUE;
        leaving.forEach(left -> left.complete(null));
        leaving.clear();
    }

    /** Returns the other voters that can be reached and meet a condition: by their rank, and then the highest applied index first. */
    public List<Member> successors(Predicate<Member> isFit) {
        return replica.newest().voters().stream()
                .filter(voter -> !voter.id().equals(replica.self())
                        && connected.at(voter.id()).isPresent())
                .filter(isFit)
                .sorted(Comparator.comparingLong(rank)
                        .thenComparingLong(voter -> -replica.peerReports().applied(voter)))
                .toList();
    }

    boolean isIdle() {
        return leaving.isEmpty() && asked == 0;
    }
}
