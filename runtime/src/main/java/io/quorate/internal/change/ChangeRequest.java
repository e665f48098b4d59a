package io.quorate.internal.change;

import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.NodeId;

/** A change that a client requests; see {@link io.quorate.api.Replica} for the effects. */
public sealed interface ChangeRequest {
    /**
     * Changes the configuration.
     *
     * @param next the requested configuration, derived from the newest one
     */
    record Reconfigure(Configuration next) implements ChangeRequest {
        /** Returns the parts that an operator chooses, because a log line is short. */
        @Override
        public String toString() {
            return "reconfigure to " + next.protocol() + ", voters " + next.voterIds() + ", learners "
                    + next.learners().stream().map(Member::id).toList()
                    + next.leader().map(leader -> ", led by " + leader).orElse("");
        }
    }

    /**
     * Makes a waiting node a learner.
     *
     * @param node the name of the node
     * @param waitUntilCaughtUp true if the change ends only when the node has the log of the others
     */
    record AddLearner(NodeId node, boolean waitUntilCaughtUp) implements ChangeRequest {}

    /**
     * Removes a learner from the configuration.
     *
     * @param node the name of the learner
     */
    record RemoveLearner(NodeId node) implements ChangeRequest {}

    /**
     * Changes the address of a member.
     *
     * @param node the name of the member
     * @param address its new address, as {@code host:port}
     */
    record UpdateAddress(NodeId node, String address) implements ChangeRequest {}

    /**
     * Transfers leadership to another voter.
     *
     * @param to the name of the new leader
     */
    record TransferLeadership(NodeId to) implements ChangeRequest {}
}
