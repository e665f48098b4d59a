package io.quorate.system.sim.autopilot;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.spi.ProtocolFactory;
import io.quorate.system.sim.Level;
import io.quorate.testkit.internal.search.Seeds;
import io.quorate.testkit.sim.SimSetup;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Judges the autopilot among {@link HalfAliveNodes}, and in {@link RestartsInMemory}. Repeat one seed with {@code ./quorate test HalfAliveSeedsTest
 * -Dsimulator.seeds=1 -Dquorate.seed=17}.
 */
@Tag("slow")
class HalfAliveSeedsTest {
    private static final int SEEDS = Level.seeds(3, 20, 300);
    private static final long FROM = Long.getLong("quorate.seed", 1);
    private static final int MAX_STORIES = 20;

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void theAutopilotReachesTheBestToleranceAndTheMetricIsTrue(String protocol) {
        search(protocol, SEEDS, setup -> new HalfAliveRun(setup).run());
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void restartsWithLogsInMemoryLeaveExactlyOneCluster(String protocol) {
        search(protocol, Level.seeds(2, 5, 300), setup -> new RestartsInMemory(setup).run());
    }

    private static void search(String protocol, int seeds, Function<SimSetup, String> run) {
        ProtocolFactory factory = Quorate.with().protocol(protocol);
        List<String> results = Seeds.results(seed -> SimSetup.of(factory, seed), FROM, seeds, run);
        assertThat(results).hasSize(seeds);
        List<String> findings = results.stream().filter(text -> !text.isEmpty()).toList();
        assertThat(findings.size())
                .as(() -> "failed seeds of " + protocol + "\n"
                        + findings.stream().limit(MAX_STORIES).collect(Collectors.joining("\n")) + "\n")
                .isZero();
    }
}
