package io.quorate.system.sim.searches;

import io.quorate.spi.ProtocolFactory;
import io.quorate.testkit.sim.LifeSearch;
import io.quorate.testkit.sim.SimFailure;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Lets remote clients use a cluster during faults of the nodes and of their own connections, changes of the members, and
 * upgrades. This is the preset {@code clients} of {@link LifeSearch}.
 */
public final class ClientSimulation {
    private ClientSimulation() {}

    /**
     * Runs consecutive seeds on all processors, and stops after the first failure.
     *
     * @param protocols the first protocol of the cluster, and others to which it may switch; used by several threads
     * @param from the first seed
     * @param count the number of seeds
     * @param replay the command that repeats a seed, without the seed at its end
     * @return how often each kind of outcome and each situation occurred
     * @throws SimFailure of the lowest seed that failed, with its short story
     */
    public static Map<String, Integer> run(List<ProtocolFactory> protocols, long from, int count, String replay) {
        Map<String, Integer> totals = new TreeMap<>(Map.of("seeds", count));
        totals.putAll(LifeSearch.of(protocols.get(0), protocols.stream().skip(1).toArray(ProtocolFactory[]::new))
                .preset("clients")
                .repeatedBy((seed, items) -> replay + seed)
                .run(from, count)
                .situations());
        return totals;
    }
}
