package io.quorate.omnipaxos;

import io.quorate.spi.Ballot;
import io.quorate.spi.Message;

/**
 * From the leader to a synchronized follower: only its disk is missing for a decision. Needs no answer, and may be lost.
 *
 * @param ballot the leader's ballot
 * @param index the leader has accepted its log durably up to here, and it and the follower are an accept quorum
 */
record Held(Ballot ballot, long index) implements Message {}
