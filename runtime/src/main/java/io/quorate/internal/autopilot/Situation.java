package io.quorate.internal.autopilot;

import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Quorums;
import java.util.List;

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
        /** It is silent, lags, lacks a link to a voter, or runs without the autopilot. */
        UNFIT,
        FIT,
        /** It has been fit for ten seconds. */
        STEADY
    }

    /** A node that has told no profile has no zone and the priority 0. */
    record Node(Member member, String zone, int priority, Condition condition) {
        NodeId id() {
            return member.id();
        }

        boolean is(Condition other) {
            return condition == other;
        }

        boolean mayVote(Condition least) {
            return priority > 0 && condition.compareTo(least) >= 0;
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

    /** Returns the situation after a member has stayed silent. */
    Situation withDead(Node dead) {
        return new Situation(configuration, leader, wanted, withDead(voters, dead), withDead(standbys, dead), waiting);
    }

    private static List<Node> withDead(List<Node> nodes, Node dead) {
        return nodes.stream()
                .map(node -> node.equals(dead) ? new Node(node.member, node.zone, node.priority, Condition.DEAD) : node)
                .toList();
    }
}
