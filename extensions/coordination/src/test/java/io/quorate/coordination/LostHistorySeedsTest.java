package io.quorate.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.coordination.LostHistoryTrial.Loss;
import io.quorate.spi.ProtocolFactory;
import io.quorate.testkit.sim.SimSetup;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Restores, recoveries, wiped clusters and old directories under living clients, in the simulator. */
@Tag("slow")
class LostHistorySeedsTest {
    private static final int SEEDS =
            Integer.getInteger("simulator.seeds", "deep".equals(System.getProperty("tests.level")) ? 300 : 8);
    private static final long FIRST = Long.getLong("quorate.seed", 1);
    /** So many seeds reach every kind of loss. */
    private static final int MANY = 100;

    @TempDir
    private Path directory;

    @Test
    void omnipaxos() {
        search("omnipaxos");
    }

    @Test
    void raft() {
        search("raft");
    }

    private void search(String protocol) {
        ProtocolFactory factory = Quorate.with().protocol(protocol);
        Map<Loss, Integer> reached = new EnumMap<>(Loss.class);
        for (long seed = FIRST; seed < FIRST + SEEDS; seed++) {
            try {
                LostHistoryTrial trial = new LostHistoryTrial(SimSetup.of(factory, seed), directory.resolve("backup"));
                trial.run();
                trial.story.forEach(loss -> reached.merge(loss, 1, Integer::sum));
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError(
                        "seed " + seed + ": " + e.getMessage()
                                + "\nreplay it with ./quorate test 'LostHistorySeedsTest#" + protocol
                                + "' -Dsimulator.seeds=1 -Dquorate.seed=" + seed,
                        e);
            }
        }
        System.out.println(protocol + ": " + SEEDS + " seeds, " + reached);
        assertThat(reached).hasSizeGreaterThanOrEqualTo(SEEDS >= MANY ? Loss.values().length : 1);
    }
}
