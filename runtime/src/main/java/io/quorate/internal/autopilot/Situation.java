package io.quorate.internal.autopilot;

import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Quorums;
import java.util.List;
import java.util.Optional;

/**
 * All that the {@link Rules} know.
 *
 * @param configuration the configuration in force
 * @param wanted the least number of voters
 * @param voters its voters
 * @param standbys its learners
 * @param waiting the nodes with the autopilot that are no members
 */
record Situation(
        Configuration configuration,
        NodeId leader,
        int wanted,
        List<Node> voters,
        List<Node> standbys,
        List<Node> waiting) {
    /** How a node does, from bad to good. */
    enum Condition {
        /** It has been silent for {@code replace-after}. */
        DEAD,
        /** It is heard, at least now and then, but has been of no use for {@code replace-after}. */
        USELESS,
        /** The same, but only because of its state machine, so it still votes. */
        STUCK,
        /** It is silent, lags, lacks a link to a voter, or runs without the autopilot. */
        UNFIT,
        FIT,
        /** It has been fit for ten seconds, but has failed often or was too slow as the leader. So it is not preferred to a member that works. */
        SHAKY,
        /** It has been fit for ten seconds. */
        STEADY
    }

    /**
     * A node that has told no profile has no zone and the priority 0.
     *
     * @param movedTo the address from which the member has spoken for a while, if that is not the one in the configuration
     */
    record Node(Member member, String zone, int priority, Condition condition, Optional<String> movedTo) {
        Node(Member member, String zone, int priority, Condition condition) {
            this(member, zone, priority, condition, Optional.empty());
        }

        /** True if it has not served for {@code replace-after}. */
        boolean isLost() {
            return condition.compareTo(Condition.STUCK) <= 0;
        }

        NodeId id() {
            return member.id();
        }

        boolean is(Condition other) {
            return condition == other;
        }

        boolean mayVote(Condition min) {
            return priority > 0 && condition.compareTo(min) >= 0;
        }

        /** True if a configuration cannot have both nodes. */
        boolean collidesWith(Node other) {
            return id().equals(other.id()) || member.address().equals(other.member.address());
        }
    }

    /** False if an operator has chosen the quorums. Another set of voters would need another choice. */
    boolean hasMajorities() {
        return configuration.quorums().equals(Quorums.majority(voters.size()));
    }

    /** True if the voters are too few, and one more would raise the tolerance. */
    boolean lacksOneVoter() {
        return voters.size() < wanted && voters.size() % 2 == 0;
    }

    /** Returns the situation after a member has got worse. */
    Situation with(Node member, Condition worse) {
        return new Situation(
                configuration, leader, wanted, with(voters, member, worse), with(standbys, member, worse), waiting);
    }

    private static List<Node> with(List<Node> nodes, Node member, Condition worse) {
        return nodes.stream()
                .map(node -> node.equals(member)
                        ? new Node(node.member, node.zone, node.priority, worse, node.movedTo)
                        : node)
                .toList();
    }
}
