package io.quorate.internal.request;

import io.quorate.api.Role;
import io.quorate.internal.flow.ByteLimit;
import io.quorate.spi.Status;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Counts the bytes of this node's commands until they are decided, or a follower has them on its disk. That time includes the links and the disks, but not the state
 * machine, so slow commands do not look like a slow link. Owned by the loop.
 */
final class UndecidedBytes {
    /** Links pass on whole frames, so a window in one frame would use only one link at a time. */
    private static final double MOST_IN_TURN = 0.25;

    /** The commands of one turn. */
    private static final class Flight {
        private long bytes;
        private long together;
        private long lastSequence;
        private int sentAt;
        /** The least index of its last command. The leader does not tell the true one. */
        private long index;
    }

    private final ByteLimit limit;
    private final OpenCommands open;
    private final Queue<Flight> sent = new ArrayDeque<>();
    private final Queue<Flight> inLog = new ArrayDeque<>();
    /** Null while no command has gone in this turn. */
    private Flight newest;

    private long lastIndex;
    /** The last sequence whose time may include an election. */
    private long rerouted;

    UndecidedBytes(ByteLimit limit, OpenCommands open) {
        this.limit = limit;
        this.open = open;
    }

    void reroute() {
        limit.reroute();
        rerouted = open.last();
    }

    boolean hasRoomInTurn() {
        return newest == null || limit.isFast() || limit.cost(newest.bytes) < MOST_IN_TURN;
    }

    void add(Pending commands) {
        if (newest == null) {
            newest = new Flight();
            newest.sentAt = open.counters().micros();
            newest.index = lastIndex;
            sent.add(newest);
        }
        newest.bytes += commands.bytes();
        newest.together = limit.sent(commands.bytes());
        newest.lastSequence = commands.lastSequence();
        newest.index += commands.count();
    }

    /** Notes the log of this node, and the last sequence that the leader has taken. */
    void turn(Status status, long taken) {
        newest = null;
        lastIndex = status.last();
        if (sent.isEmpty() && inLog.isEmpty()) {
            return;
        }
        long ended = open.first() - 1;
        while (!sent.isEmpty() && sent.peek().lastSequence <= Math.max(taken, ended)) {
            sent.peek().index = Math.max(sent.peek().index, lastIndex);
            inLog.add(sent.remove());
        }
        // The news of a decision queues behind later entries. A follower that waited for it would send in bursts, and
        // leave the link idle.
        land(Math.max(status.decided(), status.role() == Role.LEADER ? 0 : status.durable()), taken, ended);
    }

    private void land(long stored, long taken, long ended) {
        while (!inLog.isEmpty() && (inLog.peek().index <= stored || inLog.peek().lastSequence <= ended)) {
            Flight done = inLog.remove();
            limit.ended(done.bytes);
            if (done.lastSequence > rerouted && done.lastSequence <= taken) {
                limit.measured(
                        done.together, Integer.toUnsignedLong(open.counters().micros() - done.sentAt));
            }
        }
    }
}
