package io.quorate.spi;

import io.quorate.spi.wire.MessageCodec;
import java.util.function.Function;

/**
 * Creates leader elections of one kind. Thread-safe and stateless.
 *
 * <p>This factory is for an election with one kind of message. {@code PulseElection} implements {@link LeaderElection}:
 *
 * <pre>{@code
 * record Pulse(Ballot leader) implements Message {}
 *
 * MessageCodec codec =
 *         MessageCodec.of(Pulse.class, (pulse, out) -> out.ballot(pulse.leader()), in -> new Pulse(in.ballot()));
 * ElectionFactory factory = ElectionFactory.of(codec, PulseElection::new);
 * }</pre>
 */
public interface ElectionFactory {
    /**
     * Creates an election.
     *
     * @param setup the node, its configuration and its state on disk
     * @return an election for a process that has just started
     */
    LeaderElection create(ElectionSetup setup);

    /**
     * Returns the codec for the messages of the election.
     *
     * @return the codec
     */
    MessageCodec codec();

    /**
     * Tells if the runtime may replace a silent leader before the timeouts of its elections have passed. It then lets the ticks run faster
     * once a quorum has had no answer for about 0.4 s, as it does after a crash.
     *
     * @return false if the user has chosen the timeouts
     */
    default boolean hasAutomaticTimeouts() {
        return false;
    }

    /**
     * Creates a factory.
     *
     * @param codec the codec for the messages of the elections
     * @param creator creates an election, see {@link #create}
     * @return a factory that is thread-safe if {@code creator} is
     */
    static ElectionFactory of(MessageCodec codec, Function<ElectionSetup, LeaderElection> creator) {
        return new ElectionFactory() {
            @Override
            public LeaderElection create(ElectionSetup setup) {
                return creator.apply(setup);
            }

            @Override
            public MessageCodec codec() {
                return codec;
            }
        };
    }
}
