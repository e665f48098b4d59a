package io.quorate.testkit.sim;

import io.quorate.api.NodeId;
import io.quorate.api.Outcome;
import java.util.Optional;

/** An operation of a client, with its outcome and times. */
public final class Operation {
    private final NodeId node;
    private final Optional<String> command;
    private final long begin;
    private long end = Long.MAX_VALUE;
    private Optional<Outcome<Ledger.View>> outcome = Optional.empty();

    /**
     * Begins a command, or a read if there is no command.
     *
     * @hidden
     */
    public Operation(NodeId node, Optional<String> command, long begin) {
        this.node = node;
        this.command = command;
        this.begin = begin;
    }

    /**
     * Records the outcome, and the time at which the client got it.
     *
     * @hidden
     */
    public void complete(long time, Outcome<Ledger.View> told) {
        end = time;
        outcome = Optional.of(told);
    }

    /**
     * Returns the node that the client used.
     *
     * @return the name of the node
     */
    public NodeId node() {
        return node;
    }

    /**
     * Returns the proposed command.
     *
     * @return a unique command; empty for a read
     */
    public Optional<String> command() {
        return command;
    }

    /**
     * Returns the time of the request.
     *
     * @return microseconds of virtual time
     */
    public long begin() {
        return begin;
    }

    /**
     * Returns the time of the outcome.
     *
     * @return microseconds of virtual time; {@link Long#MAX_VALUE} without an outcome
     */
    public long end() {
        return end;
    }

    /**
     * Returns the outcome.
     *
     * @return empty if the node crashed before, or the operation is still open
     */
    public Optional<Outcome<Ledger.View>> outcome() {
        return outcome;
    }

    /**
     * True if the proposal was decided or the read was answered.
     *
     * @return true for {@link Outcome.Decided}
     */
    public boolean isDecided() {
        return index() > 0 || (command.isEmpty() && index() == 0);
    }

    /**
     * True if the replica loaded a snapshot that contains the command, but not its result.
     *
     * @hidden
     */
    public boolean isResultLost() {
        return outcome.filter(told -> told instanceof Outcome.Unknown<Ledger.View> unknown
                        && unknown.reason().contains("loaded a snapshot"))
                .isPresent();
    }

    /**
     * Returns the index of the operation in the log, or -1.
     *
     * @hidden
     */
    public long index() {
        return outcome.filter(told -> told instanceof Outcome.Decided)
                .map(told -> ((Outcome.Decided<Ledger.View>) told).index())
                .orElse(-1L);
    }

    /** Returns the result of the state machine. Only for a decided operation. */
    Ledger.View view() {
        return ((Outcome.Decided<Ledger.View>) outcome.orElseThrow()).result();
    }

    @Override
    public String toString() {
        return command.map(text -> "proposal " + text.substring(0, Math.min(text.length(), 12)))
                        .orElse("read") + " at " + node + " from " + begin + " to "
                + (end == Long.MAX_VALUE ? "the end" : end) + " us: "
                + outcome.map(Object::toString).orElse("no answer");
    }
}
