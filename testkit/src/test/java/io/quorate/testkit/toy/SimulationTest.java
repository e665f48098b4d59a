package io.quorate.testkit.toy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.NodeId;
import io.quorate.spi.Admission;
import io.quorate.spi.Message;
import io.quorate.spi.ProtocolSetup;
import io.quorate.spi.ReadPermit;
import io.quorate.testkit.internal.search.Seeds;
import io.quorate.testkit.internal.search.SimReport;
import io.quorate.testkit.internal.search.Simulation;
import io.quorate.testkit.internal.verdict.Verdicts;
import io.quorate.testkit.sim.Fault;
import io.quorate.testkit.sim.Fault.Kind;
import io.quorate.testkit.sim.FaultPlan;
import io.quorate.testkit.sim.SimFailure;
import io.quorate.testkit.sim.SimSetup;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests the simulator: the contents of a seed, equal runs in different JVMs, and that each oracle finds a mistake.
 */
@Tag("slow")
class SimulationTest {
    @Test
    void aSeedIsLongAndBadEnough() {
        SimReport report = new Simulation(SimSetup.swarm(new ToyFactory(), 1)).run();
        assertThat(report.virtualMillis()).isGreaterThanOrEqualTo(60 * Simulation.ELECTION_TIMEOUT_MILLIS);
        assertThat(report.proposals()).isGreaterThanOrEqualTo(200);
        assertThat(report.faults()).containsKey(Kind.CRASH).hasSizeGreaterThanOrEqualTo(2);
    }

    @Test
    void everyPlanHasThreeFaultsOfTwoKindsAndOneIsACrash() {
        assertThat(LongStream.range(0, 1000)
                        .mapToObj(seed -> FaultPlan.of(seed, List.of("n1", "n2", "n3"), 45_000, false)))
                .allSatisfy(plan -> {
                    assertThat(plan).hasSizeGreaterThanOrEqualTo(3);
                    assertThat(plan).anyMatch(fault -> fault.kind() == Kind.CRASH);
                    assertThat(plan.stream().map(fault -> fault.kind()).distinct())
                            .hasSizeGreaterThanOrEqualTo(2);
                    assertThat(plan).allMatch(fault -> fault.atMillis() + fault.forMillis() <= 45_000);
                });
    }

    @Test
    void someCrashesOfASearchAreDeadMachines() {
        List<List<Kind>> plans = LongStream.rangeClosed(1, 20)
                .mapToObj(seed -> new Simulation(SimSetup.swarm(new ToyFactory(), seed)))
                .map(search ->
                        search.faults().values().stream().map(Fault::kind).toList())
                .toList();

        assertThat(plans).allMatch(kinds -> kinds.contains(Kind.CRASH));
        assertThat(plans).filteredOn(kinds -> kinds.contains(Kind.DEAD_MACHINE)).hasSizeGreaterThan(5);
    }

    @Test
    void seedsOfARightProtocolPass() {
        int seeds = Integer.getInteger("simulator.seeds", 20);
        SimReport report = Seeds.run(new ToyFactory(), 1, seeds);
        assertThat(report.seeds()).isEqualTo(seeds);
        assertThat(report.decided()).isGreaterThan(seeds * 150L);
    }

    @Test
    void aFailureTellsHowToSeeItAgain() {
        assertThatThrownBy(() -> Seeds.run(new ToyFactory(Hasty::new), 7, 3))
                .isInstanceOf(SimFailure.class)
                .hasMessageContainingAll("replay it with ", "io.quorate.testkit.Simulator --protocol ", " --seed ")
                .hasMessageContaining("faults:")
                .hasMessageContaining("last events:")
                .hasMessageContaining("Ack[");
    }

    private static void isFound(Function<ProtocolSetup, ToyProtocol> wrong, String finding) {
        Optional<SimFailure> failure = Seeds.firstFailure(new ToyFactory(wrong::apply), 1, 60);
        assertThat(failure).isPresent();
        assertThat(failure.get().finding()).contains(finding);
        Verdicts.assertShort("the simulator", failure.get());
    }

    /** Acknowledges entries before they are on its disk. */
    static final class Hasty extends ToyProtocol {
        Hasty(ProtocolSetup setup) {
            super(setup);
        }

        @Override
        void onAppend(NodeId from, Append append) {
            super.onAppend(from, append);
            send.addAll(sendWhenDurable);
            sendWhenDurable.clear();
        }
    }

    @Test
    void findsWhatIsDecidedBeforeItIsDurable() {
        isFound(Hasty::new, "before it is durable on an accept quorum");
    }

    @Test
    void findsTwoLeadersOfARound() {
        isFound(
                setup -> new ToyProtocol(setup) {
                    @Override
                    boolean leads() {
                        return now > 50;
                    }
                },
                "has led");
    }

    @Test
    void findsAForgottenPromise() {
        isFound(
                setup -> new ToyProtocol(setup) {
                    @Override
                    void enter(long higher) {
                        round = higher;
                        log.state(new byte[Long.BYTES]);
                    }
                },
                "and remembers");
    }

    @Test
    void findsADecisionThatGoesBack() {
        isFound(
                setup -> new ToyProtocol(setup) {
                    @Override
                    public void tick() {
                        super.tick();
                        decided = now == 300 ? decided - 1 : decided;
                    }
                },
                "decided went back");
    }

    @Test
    void findsAStaleRead() {
        isFound(
                setup -> new ToyProtocol(setup) {
                    @Override
                    public Admission readIndex(long request) {
                        permits.add(new ReadPermit(request, Math.max(0, decided - 5)));
                        return Admission.ACCEPTED;
                    }
                },
                "not linearizable");
    }

    @Test
    void findsAReplicaThatHaltsItself() {
        isFound(
                setup -> new ToyProtocol(setup) {
                    @Override
                    public void receive(NodeId from, Message message) {
                        super.receive(from, message);
                        if (decided > 20) {
                            throw new IllegalStateException("a bug");
                        }
                    }
                },
                "halted: a bug");
    }

    @Test
    void findsAClusterThatDoesNotRecover() {
        isFound(
                setup -> new ToyProtocol(setup) {
                    @Override
                    boolean leads() {
                        return super.leads() && round < 2;
                    }
                },
                "progress and agreement after the end of all faults");
    }
}
