package io.quorate.omnipaxos;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * {@link RandomFaults} for many seeds. Repeat one run with
 * {@code ./quorate test RandomFaultsTest -Dsimulator.seeds=1 -Dquorate.seed=N}.
 */
@Tag("slow")
class RandomFaultsTest {
    private static final int SEEDS = Integer.getInteger("simulator.seeds", 60);

    @Test
    @DisplayName("nodes are safe during faults and decide new entries after them")
    void safeAndAlive() {
        Long replayed = Long.getLong("quorate.seed");
        long first = replayed == null ? 1 : replayed;
        long last = first + SEEDS - 1;
        long entries = 0;
        long reads = 0;
        long installed = 0;
        for (long seed = first; seed <= last; seed++) {
            RandomFaults run = new RandomFaults(seed);
            try {
                run.run();
                if (seed % 4 == 0) {
                    new RandomFaults(seed).runWithFollowerRequests();
                }
            } catch (AssertionError e) {
                throw new AssertionError(
                        "seed " + seed + ", replay with -Dsimulator.seeds=1 -Dquorate.seed=" + seed, e);
            }
            entries += run.decided();
            reads += run.reads();
            installed += run.installed();
        }
        System.out.println(entries + " entries, " + reads + " reads and " + installed + " installed snapshots in "
                + (last - first + 1) + " seeds");
        assertThat(entries).isGreaterThan(100 * (last - first + 1));
        assertThat(reads).isGreaterThan(last - first + 1);
        assertThat(installed).isGreaterThan(replayed == null ? SEEDS : -1);
    }
}
