package io.quorate.examples.election;

import io.quorate.spi.Ballot;
import io.quorate.spi.Message;
import io.quorate.spi.wire.MessageCodec;

/**
 * The state of a node.
 *
 * @param answer false if the receiver must answer with its own state
 * @param own the ballot with which the sender would lead
 * @param leader the ballot that the sender follows
 * @param content true if the sender leads and reaches a quorum, or hears a leader that does
 */
record Pulse(boolean answer, Ballot own, Ballot leader, boolean content) implements Message {
    // @start region=codec
    static final MessageCodec CODEC = MessageCodec.of(
            Pulse.class,
            (it, out) -> out.flag(it.answer).ballot(it.own).ballot(it.leader).flag(it.content),
            in -> new Pulse(in.flag(), in.ballot(), in.ballot(), in.flag()));
    // @end region=codec
}
