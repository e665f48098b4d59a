package io.quorate.internal.health;

import io.quorate.api.NodeId;
import io.quorate.spi.support.Ticks;

/**
 * Measures how much leading itself slows down the state machine, for instance because the application runs a job on the leader. A
 * node's <em>slowness</em> is its time per entry divided by that of the fastest voter, so it does not depend on the commands. The cost is
 * the factor by which this node's slowness rises when it takes over. Owned by the loop.
 */
final class LeadingCost {
    /** The time after which a measurement expires, so a wrong conclusion does not last. */
    static final int MEMORY_TICKS = Ticks.ofMillis(600_000);

    /** A node that slows down later than this after taking over is slow for another reason. */
    private static final int ONSET_TICKS = Ticks.ofMillis(10_000);

    /** A smaller factor is noise, and counts as 1. */
    private static final double MIN_COST = 1.25;

    /** The number of consecutive samples that disprove a cost. The pace needs fewer to follow a change of the role. */
    private static final int DISPROVING_SAMPLES = 30;

    private NodeId leader;
    private double ofLeader = 1;
    private double ofPreviousLeader = 1;
    private double ofEarlierLeader = 1;

    private double asLeader = 1;
    private double asFollower = 1;
    private long followedAt = -ONSET_TICKS;

    private double cost = 1;
    private long expiry;
    private int doubts;

    /** Notes the slowness of the present leader, which may be this node. */
    void sampleLeader(NodeId node, double slowness) {
        if (!node.equals(leader)) {
            leader = node;
            ofEarlierLeader = ofPreviousLeader;
            ofPreviousLeader = ofLeader;
        }
        ofLeader = slowness;
    }

    /** Notes the slowness of this node. */
    void sampleOwn(boolean leads, double slowness, long now) {
        if (leads) {
            asLeader = slowness;
        } else {
            asFollower = slowness;
            followedAt = now;
        }
        doubts = asLeader < MIN_COST * asFollower ? doubts + 1 : 0;
        if (leads && now - followedAt < ONSET_TICKS) {
            cost = asLeader / asFollower;
            expiry = now + MEMORY_TICKS;
        } else if (doubts > DISPROVING_SAMPLES) {
            cost = 1;
        }
    }

    /** Returns the cost for this node; 1 if none is known. */
    double own(long now) {
        return now < expiry && cost >= MIN_COST ? cost : 1;
    }

    /**
     * Returns the cost that this leader expects for a successor; 1 if none is known. Only this node may be too weak for the extra
     * work, so the cost counts only as far as the last two leaders were slow, too.
     */
    double common(long now) {
        double min = Math.min(own(now), Math.min(ofPreviousLeader, ofEarlierLeader));
        return min >= MIN_COST ? min : 1;
    }
}
