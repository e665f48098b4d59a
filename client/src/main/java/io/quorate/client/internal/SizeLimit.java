package io.quorate.client.internal;

import io.quorate.internal.messages.RemoteAnswer.Cause;
import io.quorate.internal.messages.RemoteAnswer.Failure;
import io.quorate.internal.messages.RemoteLimits;
import io.quorate.spi.support.Ticks;
import java.util.OptionalInt;

/**
 * Refuses the requests that are too large for the present node, without sending them. During a rolling upgrade, another node may take
 * them, so the client first tries the other members.
 */
final class SizeLimit {
    /** The time after a search in vain for which the client stays with its node. */
    private static final int REST_TICKS = Ticks.ofMillis(10_000);

    /** A round of dials may have begun before the search, so it takes two to reach each member. */
    private static final int ROUNDS = 2;

    private final NodeChoice choice;
    private int movesLeft;
    private long restEnds;

    SizeLimit(NodeChoice choice) {
        this.choice = choice;
    }

    private static String tooLarge(int bytes, NodeLink link) {
        String size = "the request is too large: it has " + bytes + " bytes, but " + link.address() + " takes at most ";
        OptionalInt largest = link.largest;
        return largest.isPresent()
                ? size + largest.getAsInt()
                        + " bytes (limits.command-bytes); split it, or raise that setting on all nodes"
                : size + RemoteLimits.CONTENT_BYTES
                        + " bytes, because it runs a release before 0.6.0; upgrade the nodes, or split it";
    }

    /** Returns the reason why a new request must end at once; null if it may wait for its turn. */
    String refusal(int bytes, NodeLink serving, long now) {
        boolean isFinal = serving != null && !serving.takes(bytes) && !maySearch(serving, now);
        return isFinal ? tooLarge(bytes, serving) : null;
    }

    private boolean maySearch(NodeLink link, long now) {
        return link.largest.isEmpty() && choice.hasSeveral() && (movesLeft > 0 || now >= restEnds);
    }

    /** Answers a request that a node does not take, in place of that node. */
    Failure answer(long id, int bytes, NodeLink link, long now) {
        if (!maySearch(link, now)) {
            return new Failure(id, Cause.REFUSED, tooLarge(bytes, link));
        }
        movesLeft = (now >= restEnds ? ROUNDS * choice.size() : movesLeft) - 1;
        restEnds = now + REST_TICKS;
        return new Failure(id, Cause.NOT_LEADER, tooLarge(bytes, link));
    }
}
