package io.quorate.omnipaxos;

import io.quorate.api.NodeId;
import io.quorate.omnipaxos.PaxosMessage.Accepted;
import io.quorate.omnipaxos.PaxosMessage.Promise;
import io.quorate.spi.support.Window;
import java.util.Optional;

/**
 * The state of one follower, as the leader of a ballot knows it.
 *
 * <p>Invariant: {@code match < next}.
 */
final class Peer {
    /** The kind of message that the leader sends to the follower. */
    enum Stage {
        /** Prepare, because no promise has arrived. */
        PREPARING,
        /** AcceptSync, because the follower has promised. */
        SYNCING,
        /** Accept, because the follower has accepted the ballot. */
        REPLICATING
    }

    private final NodeId id;
    private Stage stage = Stage.PREPARING;
    private Optional<Promise> promise = Optional.empty();
    /** The last index that the follower has accepted durably in this ballot. */
    private long match;
    /** The index of the first entry to send. */
    private long next = 1;
    /** True if only one message may be in flight, because messages were lost or may be shortened. */
    private boolean careful;
    /** True once the follower has accepted this ballot. A Promise that arrives later is a late duplicate. */
    private boolean accepted;

    private final Window inFlight = new Window();
    /** The decided index that was last sent. -1 if messages may be lost, so that the leader needs an answer. */
    private long told = -1;
    /** The decided index that the follower has on disk. */
    private long decided;
    /** The number of ticks for which an expected answer has been missing. */
    private int quiet;

    Peer(NodeId id) {
        this.id = id;
    }

    NodeId id() {
        return id;
    }

    Stage stage() {
        return stage;
    }

    Promise promise() {
        return promise.orElseThrow();
    }

    long match() {
        return match;
    }

    long next() {
        return next;
    }

    boolean accepted() {
        return accepted;
    }

    void promised(Promise made) {
        stage = Stage.SYNCING;
        promise = Optional.of(made);
        quiet = 0;
    }

    /**
     * Sends the follower only Prepare until it promises again. Its promise is useless, or it has promised a higher
     * ballot.
     */
    void lost() {
        stage = Stage.PREPARING;
    }

    /** Notes that the follower still works on earlier messages. */
    void alive() {
        quiet = 0;
    }

    void accepted(Accepted answer) {
        boolean further = answer.last() > match;
        if (further || answer.decided() > decided) {
            quiet = 0;
        }
        match = Math.max(match, answer.last());
        decided = Math.max(decided, answer.decided());
        next = Math.max(next, match + 1);
        accepted = true;
        inFlight.release(match);
        if (stage != Stage.REPLICATING) {
            stage = Stage.REPLICATING;
            rewind();
            careful = false;
            told = 0;
        } else if (!careful && (answer.gap() || inFlight.splits(match))) {
            rewind();
        } else if (careful && further) {
            careful = match < next - 1;
            if (careful) {
                rewind();
            }
        }
    }

    /** Sends again from the last acknowledged entry, one message at a time until no entry is missing. */
    private void rewind() {
        next = match + 1;
        careful = true;
        told = -1;
        inFlight.clear();
    }

    /** Assumes that all messages in flight are lost. */
    void reconnected() {
        if (stage == Stage.REPLICATING) {
            rewind();
        }
    }

    boolean hasRoom(OmniPaxosSettings settings) {
        return careful
                ? inFlight.isEmpty()
                : inFlight.bytes() < settings.maxInFlightBytes() && inFlight.count() < settings.maxInFlightMessages();
    }

    /**
     * Notes sent entries. Their size is unknown if they are older than the last restart. Then the message may be
     * shortened, so only one is sent at a time.
     */
    void sent(long last, long bytes, long decidedMark) {
        inFlight.add(next, last, bytes);
        careful |= bytes == 0;
        next = last + 1;
        told = Math.min(decidedMark, last);
    }

    boolean isUnsure() {
        return told < 0;
    }

    /** True if the follower holds decided entries and has not been told. Its clients may wait for them. */
    boolean shouldHear(long decidedMark) {
        return Math.min(decidedMark, match) > told;
    }

    void told(long decidedMark) {
        told = Math.min(decidedMark, next - 1);
    }

    /**
     * True if the leader must send again, because no answer has arrived for a retransmit interval. If many messages are
     * in flight, it does not repeat their entries: a slow disk would have to write them all twice. Instead, it asks the
     * follower, and the answer reports a gap.
     */
    boolean overdue(OmniPaxosSettings settings, long decidedMark) {
        quiet = owesAnswer(decidedMark) ? quiet + 1 : 0;
        if (quiet < settings.retransmitTicks()) {
            return false;
        }
        quiet = 0;
        if (careful && match < next - 1) {
            rewind();
        }
        told = -1;
        return true;
    }

    /** Returns the number of ticks before the one in which the peer is {@link #overdue}. */
    int idleTicks(OmniPaxosSettings settings, long decidedMark) {
        return owesAnswer(decidedMark) ? settings.retransmitTicks() - quiet - 1 : Integer.MAX_VALUE;
    }

    private boolean owesAnswer(long decidedMark) {
        return stage != Stage.REPLICATING || match < next - 1 || decided < decidedMark;
    }
}
