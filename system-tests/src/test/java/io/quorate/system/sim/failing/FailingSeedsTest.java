package io.quorate.system.sim.failing;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.spi.ProtocolFactory;
import io.quorate.system.sim.Level;
import io.quorate.system.sim.failing.FailingCommands.Report;
import io.quorate.testkit.internal.search.Seeds;
import io.quorate.testkit.sim.SimSetup;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Searches {@link FailingCommands}. Repeat one seed with {@code ./quorate test FailingSeedsTest -Dsimulator.seeds=1 -Dquorate.seed=17}. */
@Tag("slow")
class FailingSeedsTest {
    private static final int SEEDS = Level.seeds(10, 30, 1_000);
    private static final long FROM = Long.getLong("quorate.seed", 1);

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void noAnswerIsContradictedAndNoReplicaDiffersInSilence(String protocol) {
        ProtocolFactory factory = Quorate.with().protocol(protocol);
        Report all = Seeds.results(
                        seed -> SimSetup.swarm(factory, seed), FROM, SEEDS, setup -> new FailingCommands(setup).run())
                .stream()
                .reduce(Report::plus)
                .orElseThrow();
        System.out.println(protocol + ": " + SEEDS + " runs, " + all);
        assertThat(all.failed()).isGreaterThanOrEqualTo(SEEDS / 2);
        assertThat(all.underTrust()).isGreaterThanOrEqualTo(SEEDS / 5);
        assertThat(all.helps()).isGreaterThanOrEqualTo(SEEDS / 100);
        assertThat(all.disputed()).isGreaterThanOrEqualTo(SEEDS / 10);
    }

    @Test
    void aLeaderThatHangsInARewindDoesNotWaitForAVoterThatNeedsItsSnapshot() {
        Report run = new FailingCommands(SimSetup.swarm(Quorate.with().protocol("raft"), 695)).run();
        assertThat(run.failed()).isPositive();
    }
}
