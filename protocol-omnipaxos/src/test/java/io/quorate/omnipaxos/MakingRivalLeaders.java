package io.quorate.omnipaxos;

import io.quorate.testsupport.election.RivalLeaders;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/** Runs seeds of {@link RivalLeaders} on the classes that it is loaded with: right ones or mutated ones. */
public final class MakingRivalLeaders implements Supplier<LongConsumer> {
    @Override
    public LongConsumer get() {
        return seed ->
                new RivalLeaders(elections -> ModelledPaxos.factory(OmniPaxosSettings.DEFAULTS, elections), seed).run();
    }
}
