package io.quorate.testkit.internal.search;

import io.quorate.spi.support.Randomness;
import io.quorate.testkit.sim.Fault;
import java.util.ArrayList;
import java.util.List;

/**
 * The requests of clients, as data from a seed. They come at any time to any node, alone or in bursts. Some always
 * come near the beginning and the end of each fault, so that it interrupts unfinished work.
 */
final class Workload {
    /** Stands for the node that the last fault affected. */
    static final String VICTIM = "victim";

    /** One request to a node, or to {@link #VICTIM} or {@link Fault#LEADER}. */
    record Step(long atMillis, String node, boolean isRead, int padding) {}

    private static final int READS_PER_HUNDRED = 25;

    private static final long AROUND_MILLIS = 4;
    private static final long AFTERMATH_MILLIS = 700;

    private final Randomness random;
    private final List<String> nodes;
    private final List<Step> steps = new ArrayList<>();
    private int proposed;

    private Workload(long seed, List<String> nodes) {
        random = Randomness.of(seed, "workload");
        this.nodes = nodes;
    }

    /** Returns at least the given number of proposals, and some reads, before the horizon. */
    static List<Step> of(long seed, List<String> nodes, List<Fault> faults, long horizonMillis, int proposals) {
        Workload work = new Workload(seed, nodes);
        for (Fault fault : faults) {
            work.burst(fault.atMillis(), Fault.LEADER);
            work.burst(fault.atMillis() + work.random.below(AFTERMATH_MILLIS), VICTIM);
            work.burst(fault.atMillis() + fault.forMillis(), work.anyone());
        }
        while (work.proposed < proposals) {
            work.burst(work.random.between(100, horizonMillis - 1), work.anyone());
        }
        return work.steps;
    }

    private String anyone() {
        return random.any(nodes);
    }

    private void burst(long around, String node) {
        long length = random.chance(0.2) ? random.between(2, 12) : random.between(1, 2);
        for (int i = 0; i < length; i++) {
            boolean isRead = random.below(100) < READS_PER_HUNDRED;
            int padding = random.chance(0.05) ? (int) random.below(3000) : (int) random.below(30);
            long at = Math.max(1, around + random.between(-AROUND_MILLIS, AROUND_MILLIS));
            steps.add(new Step(at, node, isRead, padding));
            proposed += isRead ? 0 : 1;
        }
    }
}
