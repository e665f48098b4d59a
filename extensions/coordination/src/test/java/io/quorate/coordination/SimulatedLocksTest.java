package io.quorate.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.spi.ProtocolFactory;
import io.quorate.testkit.sim.SimSetup;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Locks on whole replicas in the simulator. */
@Tag("slow")
class SimulatedLocksTest {
    private static final long SEEDS = Long.getLong("simulator.seeds", 5);
    private static final long FIRST = Long.getLong("quorate.seed", 1);

    private static ProtocolFactory factory(String protocol) {
        return Quorate.with().protocol(protocol);
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void withoutFaultsNoLeaseIsLost(String protocol) {
        LockTrial trial = new LockTrial(SimSetup.of(factory(protocol), FIRST));
        int grants = trial.runInPeace();
        assertThat(trial.losses).isZero();
        assertThat(grants).isGreaterThan(5);
    }

    /** Partitions, crashes, pauses, wrong clocks, short logs. Repeat one seed with -Dquorate.seed=N -Dsimulator.seeds=1. */
    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void oneHolderRisingNumbersAndNoStarvation(String protocol) {
        ProtocolFactory factory = factory(protocol);
        LongStream.range(FIRST, FIRST + SEEDS).forEach(seed -> {
            try {
                LockTrial trial = new LockTrial(SimSetup.swarm(factory, seed));
                trial.runWithFaults(seed);
                trial.cluster.checkHistory();
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("seed " + seed + " under " + protocol + ": " + e.getMessage(), e);
            }
        });
    }
}
