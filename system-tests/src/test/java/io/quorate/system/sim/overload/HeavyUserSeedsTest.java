package io.quorate.system.sim.overload;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.spi.ProtocolFactory;
import io.quorate.system.sim.Level;
import io.quorate.testkit.internal.search.Seeds;
import io.quorate.testkit.sim.SimSetup;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Searches {@link HeavyUser}, and its opposite, {@link OrdinaryDay}. Repeat one seed with {@code ./quorate test HeavyUserSeedsTest -Dsimulator.seeds=1 -Dquorate.seed=17}. */
@Tag("slow")
class HeavyUserSeedsTest {
    private static final int SEEDS = Level.seeds(3, 8, 120);
    private static final long FROM = Long.getLong("quorate.seed", 1);

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aLightClientKeepsItsDeadlinesAndItsLeaseBesideAHeavyUser(String protocol) {
        ProtocolFactory factory = Quorate.with().protocol(protocol);
        List<String> findings =
                Seeds.results(seed -> SimSetup.of(factory, seed), FROM, SEEDS, setup -> new HeavyUser(setup).run());
        assertThat(findings).hasSize(SEEDS);
        assertThat(String.join(
                        "\n", findings.stream().filter(text -> !text.isEmpty()).toList()))
                .as(protocol)
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void flowControlCostsNothingOnADayThatPassesWithoutIt(String protocol) {
        ProtocolFactory factory = Quorate.with().protocol(protocol);
        List<OrdinaryDay.Verdict> verdicts =
                Seeds.results(seed -> SimSetup.of(factory, seed), FROM, SEEDS, OrdinaryDay::judge);
        assertThat(verdicts).hasSize(SEEDS);
        assertThat(verdicts.stream()
                        .filter(OrdinaryDay.Verdict::isFalseAlarm)
                        .map(OrdinaryDay.Verdict::story)
                        .collect(joining("\n")))
                .as(protocol)
                .isEmpty();
        assertThat(verdicts.stream().filter(OrdinaryDay.Verdict::isExcused).count())
                .as("days that are too hard for the control run, too")
                .isLessThanOrEqualTo(1 + SEEDS / 3);
    }

    @ParameterizedTest(name = "{2}")
    @CsvSource({
        "raft, 305, the window is not filled again with rows that have become slow",
        "raft, 499, a heavy class gives way to a light one only during an overload",
        "omnipaxos, 611, the backlogs of clients do not prolong the overload of their node"
    })
    void aRareCaseKeepsTheProperties(String protocol, long seed, String subject) {
        assertThat(new HeavyUser(SimSetup.of(Quorate.with().protocol(protocol), seed)).run())
                .as(subject)
                .isEmpty();
    }
}
