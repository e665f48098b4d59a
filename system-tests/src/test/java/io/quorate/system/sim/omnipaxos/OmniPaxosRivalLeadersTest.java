package io.quorate.system.sim.omnipaxos;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.omnipaxos.MakingRivalLeaders;
import io.quorate.system.Repository;
import io.quorate.testkit.mutant.Mutant;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Leaders that do not hear each other, and voters that open an epoch late. Run more seeds with
 * {@code -Dsimulator.seeds=1000}. Repeat one seed with {@code ./quorate test OmniPaxosRivalLeadersTest
 * -Dsimulator.seeds=1 -Dquorate.seed=17}. Mutants that need many seeds run only with {@code -Dsimulator.slow=true}.
 */
class OmniPaxosRivalLeadersTest {
    private static final int SEEDS = Integer.getInteger("simulator.seeds", 2);
    private static final long FROM = Long.getLong("quorate.seed", 1);

    @Test
    void everySeedIsSafeAndAgreesInTheEnd() {
        LongConsumer leaders = new MakingRivalLeaders().get();
        for (long seed = FROM; seed < FROM + SEEDS; seed++) {
            leaders.accept(seed);
        }
    }

    /** About one seed in 80 reveals this defect. */
    @Test
    @EnabledIfSystemProperty(named = "simulator.slow", matches = "true")
    void aLateVoterThatTakesItsSnapshotForLearnedIsCaught() {
        Mutant late = Mutant.of(
                "counts the configuration with which it opens an epoch as learned",
                "Acceptor.java",
                "learned = state.learned();",
                "learned = setup.opened() ? setup.configuration().id() : state.learned();");
        isCaught(
                late.load(Repository.sources("protocol-omnipaxos"), LongConsumer.class, MakingRivalLeaders.class), 300);
    }

    /** About one seed in 10 reveals this defect. */
    @Test
    void aRuntimeThatTakesAnyStopSignForTheDecidedOneIsCaught() {
        Mutant any = Mutant.of(
                "takes any stop-sign at the index of the decided one for it",
                "replica/EpochTransition.java",
                "if (found.round(0) == told.seal().round()) {",
                "if (found.round(0) > 0) {");
        isCaught(load(any), 60);
    }

    /** About one seed in 40 reveals this defect. */
    @Test
    @EnabledIfSystemProperty(named = "simulator.slow", matches = "true")
    void aRuntimeThatAttachesBytesAfterTheDiskHasAnsweredIsCaught() {
        Mutant late = Mutant.of(
                "attaches bytes when the disk has answered",
                "replica/ReadyExecutor.java",
                "attached.ifPresentOrElse(hot::add, () -> cold.add(outgoing));",
                "hot.add(outgoing);");
        isCaught(load(late), 100);
    }

    private static LongConsumer load(Mutant runtime) {
        return runtime.load(
                Repository.sources("runtime"),
                "io.quorate.internal",
                LongConsumer.class,
                MakingRivalLeaders.class,
                "io.quorate.testkit.sim");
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
