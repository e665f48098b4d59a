package io.quorate.testkit.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Quorums;
import io.quorate.spi.Ballot;
import io.quorate.spi.ElectionFactory;
import io.quorate.spi.support.Randomness;
import io.quorate.testkit.election.ElectionCluster;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.Extension;

/** The common part of election tests: clusters with a leader, broken links, and the state of the working leader. */
@ExtendWith(ClauseFailure.class)
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
abstract class ElectionCase implements Extension {
    private static final int CLUSTERS = Integer.getInteger("contract.seeds", 60);

    private record Shape(int size, Quorums quorums) {}

    private static final List<Shape> SHAPES = List.of(
            new Shape(3, Quorums.majority(3)),
            new Shape(4, Quorums.majority(4)),
            new Shape(5, Quorums.majority(5)),
            new Shape(5, new Quorums(4, 2)),
            new Shape(5, new Quorums(2, 4)));

    /**
     * Returns the factory of the elections.
     *
     * @return a factory with its usual settings
     */
    protected abstract ElectionFactory factory();

    /**
     * The maximum duration of an election, once a node is quorum-connected.
     *
     * @return the number of ticks
     */
    protected abstract int patienceTicks();

    /**
     * Returns a factory whose elections have a higher priority than those of {@link #factory}.
     *
     * @return empty by default, for an election without priorities; then the contract skips their clause
     */
    protected Optional<ElectionFactory> preferred() {
        return Optional.empty();
    }

    /** Returns a cluster with majority quorums and a working leader. */
    final ElectionCluster settled(int size) {
        return settled(size, Quorums.majority(size), 1);
    }

    final ElectionCluster settled(int size, Quorums quorums, long seed) {
        ElectionCluster cluster = new ElectionCluster(index -> factory(), quorums, size, seed);
        cluster.run(patienceTicks());
        leader(cluster);
        return cluster;
    }

    /**
     * Runs a test in clusters of several sizes and quorums. Each cluster has a leader that all nodes follow. In some of
     * them, each message arrives three times.
     */
    final void inManyClusters(BiConsumer<ElectionCluster, Randomness> test) {
        for (Shape shape : SHAPES) {
            for (int seed = 0; seed < CLUSTERS; seed++) {
                ElectionCluster cluster = settled(shape.size(), shape.quorums(), seed);
                cluster.copies(seed % 4 == 0 ? 3 : 1);
                cluster.takeOver(seed % shape.size());
                cluster.run(patienceTicks());
                test.accept(cluster, new Randomness(seed));
            }
        }
    }

    /** Restores all links, then cuts some. Half of the cuts affect one direction only. */
    static void cut(ElectionCluster cluster, int cuts, Randomness random) {
        int size = cluster.elected().size();
        cluster.links(-1);
        for (int i = 0; i < cuts; i++) {
            int from = (int) random.below(size);
            int to = (from + (int) random.between(1, size - 1)) % size;
            cluster.link(from, to, false);
            cluster.link(to, from, random.chance(0.5));
        }
    }

    /** Returns the ballot of the working leader. */
    static Ballot leader(ElectionCluster cluster) {
        assertThat(cluster.working())
                .as("a working leader, because enough nodes hear each other.\n%s", cluster)
                .isPresent();
        return cluster.working().get();
    }

    static void assertLeads(ElectionCluster cluster, Ballot ballot) {
        assertThat(cluster.working())
                .as("the working leader. %s has a quorum and must stay.\n%s", ballot, cluster)
                .contains(ballot);
        assertThat(cluster.elected(cluster.owner(ballot)))
                .as("the ballot that the working leader itself regards as elected.\n%s", cluster)
                .isEqualTo(ballot);
    }

    /** Runs the cluster, and checks after each tick that the leader works. */
    static void assertStays(ElectionCluster cluster, Ballot ballot, int ticks) {
        for (int i = 0; i < ticks; i++) {
            cluster.run(1);
            assertLeads(cluster, ballot);
        }
    }
}
