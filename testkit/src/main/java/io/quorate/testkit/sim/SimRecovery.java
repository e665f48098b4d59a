package io.quorate.testkit.sim;

import io.quorate.internal.recovery.SurvivingDirectory;
import io.quorate.spi.support.Invariant;
import io.quorate.spi.support.Randomness;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Recovers a simulated cluster from its surviving directories, as an operator does with {@code ./quorate recover}. From
 * then on, the oracles expect all decisions that the chosen directory has.
 *
 * @param node the name of the node from which the cluster goes on
 * @param last the last index of its log
 * @param decided the index up to which the survivors knew the log to be decided
 * @param kept the last decided index that the cluster still has
 * @param lost the number of acknowledged commands and reads that the cluster has lost
 */
public record SimRecovery(String node, long last, long decided, long kept, int lost) {
    /**
     * Recovers a cluster. All its nodes must be down. The chosen node starts; the others stay down.
     *
     * @param cluster the cluster; its storages are in memory
     * @param survivors the names of the nodes whose directories still exist
     * @return the result
     */
    public static SimRecovery of(SimCluster cluster, List<String> survivors) {
        Randomness random = Randomness.of(cluster.world.setup.seed(), "recovery " + cluster.nowMillis());
        List<SurvivingDirectory> directories = new ArrayList<>();
        survivors.forEach(name ->
                directories.add(SurvivingDirectory.open(cluster.node(name).directory(random))));
        SurvivingDirectory chosen = SurvivingDirectory.newest(directories);
        long decided = directories.stream()
                .mapToLong(SurvivingDirectory::decided)
                .max()
                .orElseThrow();
        SimNode node = cluster.node(chosen.node().text());
        try {
            if (!chosen.isAlone()) {
                chosen.recover();
            }
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
        long kept = cluster.world.safety.agreesWith(node.disk);
        Invariant.check(
                kept >= decided,
                () -> "the survivors knew that " + decided + " was decided, but " + chosen.node() + " has only " + kept
                        + " of the decided entries");
        cluster.world.recovered(kept, node.disk);
        int before = cluster.operations.size();
        cluster.operations.removeIf(operation -> operation.index() > kept);
        cluster.directories()
                .restore(
                        chosen.node().text(),
                        cluster.directories().image(chosen.node().text()));
        return new SimRecovery(chosen.node().text(), chosen.last(), decided, kept, before - cluster.operations.size());
    }
}
