package io.quorate.testkit.sim;

import io.quorate.api.NodeId;
import io.quorate.spi.support.Randomness;
import io.quorate.testkit.internal.engine.SimScheduler;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Random speeds of the machines. The log, the snapshots and the state machine of each node are slow at different
 * times. This finds defects that need one of them to be late. Each seed selects the lanes that can be slow, and some
 * seeds select none.
 *
 * @hidden
 */
public final class LaneSpeeds {
    private static final long SHORTEST_MICROS = 100_000;
    private static final long LONGEST_MICROS = 5_000_000;

    /**
     * The lanes of a node beside its loop. Each has the largest factor by which it can be slow, as a power of two.
     *
     * @hidden
     */
    public enum Lane {
        LOG(6),
        SNAPSHOTS(8),
        APPLIER(10);

        private final int slowest;

        Lane(int slowest) {
            this.slowest = slowest;
        }
    }

    private record Phase(long until, int slowness) {}

    private final SimScheduler scheduler;
    private final StatusOracle claims;
    private final Randomness random;
    private final Set<Lane> selection = EnumSet.noneOf(Lane.class);
    private final Map<String, Phase> phases = new TreeMap<>();
    private boolean uneven;

    /** Creates lanes with normal speed. */
    LaneSpeeds(SimScheduler scheduler, StatusOracle claims, long seed) {
        this.scheduler = scheduler;
        this.claims = claims;
        this.random = Randomness.of(seed, "speeds");
        boolean any = random.chance(0.6);
        for (Lane lane : Lane.values()) {
            if (any && random.chance(0.6)) {
                selection.add(lane);
            }
        }
    }

    /** Selects random speeds, or normal speed again. */
    public void uneven(boolean now) {
        uneven = now;
        phases.clear();
    }

    /** Slows one lane of one node for a while. */
    public void slow(NodeId node, Lane lane, int factor, long millis) {
        phases.put(node + "/" + lane, new Phase(scheduler.now() + millis * 1_000, factor));
    }

    /**
     * Tells the oracle that answers may be late. A replica cannot know that it will be slow, so it may promise them
     * in time.
     */
    private void excuse(Phase phase) {
        if (phase.slowness > 1) {
            claims.stormBegins();
            scheduler.at(phase.until, claims::stormEnds);
        }
    }

    /** Returns the factor by which a lane is currently slow. */
    int slowness(NodeId node, Lane lane) {
        String key = node + "/" + lane;
        Phase phase = phases.get(key);
        if (phase == null || phase.until <= scheduler.now()) {
            if (!uneven || !selection.contains(lane)) {
                return 1;
            }
            int slowness = random.chance(0.6) ? 1 : 1 << random.between(1, lane.slowest);
            phase = new Phase(scheduler.now() + random.between(SHORTEST_MICROS, LONGEST_MICROS), slowness);
            phases.put(key, phase);
            excuse(phase);
        }
        return phase.slowness;
    }
}
