package io.quorate.system.sim.omnipaxos;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.omnipaxos.MakingRivalLeaders;
import io.quorate.system.Repository;
import io.quorate.system.sim.Level;
import io.quorate.testkit.mutant.Mutant;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Leaders that do not hear each other, and voters that open an epoch late. Run more seeds with
 * {@code -Dsimulator.seeds=1000}. Repeat one seed with {@code ./quorate test OmniPaxosRivalLeadersTest
 * -Dsimulator.seeds=1 -Dquorate.seed=17}.
 */
class OmniPaxosRivalLeadersTest {
    private static final int SEEDS = Level.seeds(1, 2, 10);
    private static final long FROM = Long.getLong("quorate.seed", 1);

    private static final Mutant LATE_VOTER = Mutant.of(
            "counts the configuration with which it opens an epoch as learned",
            "Acceptor.java",
            "learned = state.learned();",
            "learned = setup.opened() ? setup.configuration().id() : state.learned();");
    private static final Mutant ANY_STOP_SIGN = Mutant.of(
            "takes any stop-sign at the index of the decided one for it",
            "epoch/EpochTransition.java",
            "if (found.round(0) == told.seal().round()) {",
            "if (found.round(0) > 0) {");

    @Test
    void everySeedIsSafeAndAgreesInTheEnd() {
        LongConsumer leaders = new MakingRivalLeaders().get();
        for (long seed = FROM; seed < FROM + SEEDS; seed++) {
            leaders.accept(seed);
        }
    }

    @Test
    void everyMutantMatchesItsSource() {
        LATE_VOTER.check(Repository.sources("protocol-omnipaxos"), "io.quorate.omnipaxos");
        ANY_STOP_SIGN.check(Repository.sources("runtime"), "io.quorate.internal");
    }

    /** About one seed in 5 reveals this defect. */
    @Test
    @Tag("mutant")
    void aLateVoterThatTakesItsSnapshotForLearnedIsCaught() {
        isCaught(
                LATE_VOTER.load(Repository.sources("protocol-omnipaxos"), LongConsumer.class, MakingRivalLeaders.class),
                300);
    }

    /** About one seed in 5 reveals this defect. */
    @Test
    @Tag("mutant")
    void aRuntimeThatTakesAnyStopSignForTheDecidedOneIsCaught() {
        isCaught(load(ANY_STOP_SIGN), 60);
    }

    private static LongConsumer load(Mutant runtime) {
        return runtime.load(
                Repository.sources("runtime"),
                "io.quorate.internal",
                LongConsumer.class,
                MakingRivalLeaders.class,
                "io.quorate.testkit.sim",
                "io.quorate.testsupport.election");
    }

    private static void isCaught(LongConsumer wrong, int within) {
        for (long seed = 1; seed <= within; seed++) {
            try {
                wrong.accept(seed);
            } catch (AssertionError e) {
                System.out.println(
                        "seed " + seed + ": " + e.getMessage().lines().findFirst());
                return;
            }
        }
        assertThat(within).as("seeds, and none of them finds the mutant").isZero();
    }
}
