package io.quorate.raft;

import io.quorate.api.Configuration;
import io.quorate.api.NodeId;
import io.quorate.api.Role;
import io.quorate.raft.RaftMessage.Accepted;
import io.quorate.raft.RaftMessage.Append;
import io.quorate.raft.RaftMessage.Decide;
import io.quorate.raft.RaftMessage.Heartbeat;
import io.quorate.raft.RaftMessage.HeartbeatResponse;
import io.quorate.raft.RaftMessage.Held;
import io.quorate.raft.RaftMessage.PreVoteRequest;
import io.quorate.raft.RaftMessage.PreVoteResponse;
import io.quorate.raft.RaftMessage.Rejected;
import io.quorate.raft.RaftMessage.SuccessorRequest;
import io.quorate.raft.RaftMessage.TimeoutNow;
import io.quorate.raft.RaftMessage.VoteRequest;
import io.quorate.raft.RaftMessage.VoteResponse;
import io.quorate.spi.Admission;
import io.quorate.spi.Ballot;
import io.quorate.spi.EntryRange;

/**
 * The behaviour of a node in one role. Methods that may end the role return the next role, or {@code this}. Except for
 * pre-votes, messages have the term of the node. A role ignores messages for which it has no method.
 */
abstract class RaftRole {
    final Server server;

    RaftRole(Server server) {
        this.server = server;
    }

    abstract Role name();

    abstract RaftRole tick();

    /** Returns the time of the next tick in which this role may act without a message. Any earlier time is allowed. */
    long nextDue() {
        return server.now();
    }

    /** Continues after a write of this node has reached the disk. */
    RaftRole persisted() {
        return this;
    }

    /** Ends the role. */
    void end() {}

    /** Sends the remaining messages at the end of a turn. */
    void flush() {}

    void connected(NodeId peer) {}

    /** Continues after the log has dropped its first entries. */
    void compacted() {}

    Admission propose(EntryRange batch) {
        return Admission.NOT_LEADER;
    }

    Admission reconfigure(Configuration requested) {
        return Admission.NOT_LEADER;
    }

    Admission transfer(NodeId to) {
        return Admission.NOT_LEADER;
    }

    Admission readIndex(long request) {
        return Admission.NOT_LEADER;
    }

    Admission readIndex(long request, NodeId follower, Ballot round) {
        return Admission.NOT_LEADER;
    }

    void awaitedBy(NodeId follower) {}

    /** True if this node leads, and has heard from a quorum within the shortest election timeout. */
    boolean leadsWithQuorum() {
        return false;
    }

    final RaftRole on(NodeId from, PreVoteRequest request) {
        Votes.answer(server, leadsWithQuorum(), from, request);
        return this;
    }

    final RaftRole on(NodeId from, VoteRequest request) {
        Votes.answer(server, from, request);
        return this;
    }

    final RaftRole on(NodeId from, SuccessorRequest request) {
        Votes.answer(server, from, new VoteRequest(request.term(), request.election(), request.last()));
        return this;
    }

    RaftRole on(NodeId from, PreVoteResponse response) {
        return this;
    }

    RaftRole on(NodeId from, VoteResponse response) {
        return this;
    }

    RaftRole on(NodeId from, Append append) {
        return this;
    }

    RaftRole on(NodeId from, Accepted accepted) {
        return this;
    }

    RaftRole on(NodeId from, Rejected rejected) {
        return this;
    }

    RaftRole on(NodeId from, Heartbeat heartbeat) {
        return this;
    }

    RaftRole on(NodeId from, HeartbeatResponse response) {
        return this;
    }

    RaftRole on(NodeId from, Decide decide) {
        return this;
    }

    RaftRole on(NodeId from, Held held) {
        return this;
    }

    RaftRole on(NodeId from, TimeoutNow word) {
        return this;
    }
}
