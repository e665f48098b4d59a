package io.quorate.pulse;

import io.quorate.spi.wire.MessageCodec;

/** The encoding of a {@link Pulse}. */
final class PulseCodec {
    static final MessageCodec CODEC = MessageCodec.of(
            Pulse.class,
            (it, out) ->
                    out.flag(it.answer()).ballot(it.own()).ballot(it.leader()).flag(it.content()),
            in -> new Pulse(in.flag(), in.ballot(), in.ballot(), in.flag()));

    private PulseCodec() {}
}
