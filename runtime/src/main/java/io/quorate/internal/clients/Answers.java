package io.quorate.internal.clients;

import io.quorate.api.NodeId;
import io.quorate.api.Outcome;
import io.quorate.internal.command.OpenCommands;
import io.quorate.internal.lanes.Guard;
import io.quorate.internal.messages.FailedAnswers;
import io.quorate.internal.messages.RemoteAnswer;
import io.quorate.internal.messages.RemoteAnswer.Cause;
import io.quorate.internal.messages.RemoteAnswer.Failure;
import io.quorate.internal.messages.RemoteAnswer.Overloaded;
import io.quorate.internal.messages.RemoteLimits;
import io.quorate.internal.messages.Retries;
import io.quorate.internal.session.SessionVerdict;

/** Tells a remote client why a request has no value. */
final class Answers {
    private Answers() {}

    /** Translates an outcome that is not decided. */
    static RemoteAnswer undecided(long id, Outcome<?> outcome, boolean isFinal) {
        if (outcome instanceof Outcome.Overloaded<?> full) {
            return new Overloaded(id, full.pendingBytes(), full.limitBytes());
        } else if (outcome instanceof Outcome.Dropped<?> dropped) {
            return new Failure(
                    id,
                    isFinal ? Cause.REFUSED : Cause.DROPPED,
                    isFinal ? dropped.reason() : Retries.unmarked(dropped.reason()));
        } else if (outcome instanceof Outcome.NotLeader<?> other) {
            return new Failure(
                    id,
                    Cause.NOT_LEADER,
                    "it does not forward requests; the leader is "
                            + other.leader().map(NodeId::text).orElse("unknown"));
        }
        return new Failure(id, Cause.UNCERTAIN, ((Outcome.Unknown<?>) outcome).reason());
    }

    /** Translates a verdict on a command, which has no result that can be sent. */
    static RemoteAnswer withoutResult(long id, SessionVerdict verdict) {
        if (verdict instanceof SessionVerdict.Answered answered) {
            return new Failure(
                    id, Cause.FAILED, "the command was applied at index " + answered.index() + tooLarge("its result"));
        } else if (verdict instanceof SessionVerdict.Failed failed) {
            return FailedAnswers.of(id, failed.exception());
        }
        Cause cause = switch ((SessionVerdict.Refusal) verdict) {
            case UNKNOWN -> Cause.FORGOTTEN;
            case AHEAD -> Cause.AHEAD;
            case SETTLED -> Cause.SETTLED;
            case ANOTHER -> Cause.TAKEN;
            case DROPPED -> Cause.REFUSED; // A client repeats a command after Cause.DROPPED.
        };
        return new Failure(id, cause, cause == Cause.REFUSED ? OpenCommands.DROPPED.reason() : "");
    }

    static String tooLarge(String value) {
        return ", but " + value + " has more than " + RemoteLimits.VALUE_BYTES
                + " bytes, which is the limit for a remote client; ask for smaller parts";
    }

    /** Refuses a request for whatever its check has thrown. */
    static RemoteAnswer refused(long id, NodeId node, Throwable thrown) {
        String reason = thrown instanceof RequestGuard.Refusal
                ? thrown.getMessage()
                : node + " cannot read the request: " + Guard.reason(thrown);
        return new Failure(id, Cause.REFUSED, reason);
    }
}
