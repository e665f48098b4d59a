package io.quorate.pulse;

import io.quorate.spi.Ballot;
import io.quorate.spi.Message;

/**
 * The state of a node.
 *
 * @param answer false if the receiver must answer with its own state
 * @param own the ballot with which the sender would lead
 * @param leader the ballot that the sender follows
 * @param content true if the sender leads and reaches a quorum, or hears a leader that does
 */
record Pulse(boolean answer, Ballot own, Ballot leader, boolean content) implements Message {}
