package io.quorate.examples.kv.redis;

import io.quorate.api.NodeId;
import io.quorate.api.Outcome;
import io.quorate.examples.kv.Reply;
import java.util.function.UnaryOperator;

/** Turns the outcome of a command into a reply. */
final class OutcomeReplies {
    private OutcomeReplies() {}

    /**
     * Returns the reply to a client. Every error except UNKNOWN means that the command was not applied. UNKNOWN is no
     * error of Redis, so clients do not retry after it, as some do after TRYAGAIN or CLUSTERDOWN.
     *
     * @param outcome the outcome of the command
     * @param finish turns the result of the store into the reply
     * @return the reply of the store, or an error whose first word shows its kind
     */
    static Reply of(Outcome<Reply> outcome, UnaryOperator<Reply> finish) {
        if (outcome instanceof Outcome.Decided<Reply> decided) {
            return finish.apply(decided.result());
        } else if (outcome instanceof Outcome.NotLeader<Reply> notLeader) {
            return failure(
                    "READONLY",
                    "not applied: this node does not forward commands, ask "
                            + notLeader.leader().map(NodeId::text).orElse("another node"));
        } else if (outcome instanceof Outcome.Overloaded<Reply> overloaded) {
            return failure(
                    "TRYAGAIN",
                    "not applied: too many commands are waiting, " + overloaded.pendingBytes() + " of at most "
                            + overloaded.limitBytes() + " bytes");
        } else if (outcome instanceof Outcome.Dropped<Reply> dropped) {
            return failure("CLUSTERDOWN", "not applied: " + dropped.reason());
        }
        return unknown(((Outcome.Unknown<Reply>) outcome).reason());
    }

    /** Returns the reply if the replica gave an exception instead of an outcome. Only a read has surely changed nothing. */
    static Reply ofException(Throwable cause, boolean write) {
        return write ? unknown("internal error: " + cause) : Reply.error("internal error: " + cause);
    }

    private static Reply unknown(String reason) {
        return failure("UNKNOWN", "may have been applied: " + reason);
    }

    static Reply failure(String kind, String sentence) {
        return new Reply.Failure(kind + " " + sentence);
    }
}
