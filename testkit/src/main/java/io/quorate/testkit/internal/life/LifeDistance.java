package io.quorate.testkit.internal.life;

import io.quorate.internal.state.SnapshotPolicy;
import io.quorate.spi.support.Randomness;
import io.quorate.testkit.sim.Ingredient;
import io.quorate.testkit.sim.SimNode;
import io.quorate.testkit.sim.SimSetup;

/**
 * Makes the links of a {@link Life} unequal in a quarter of all seeds: one of the first machines is distant, whichever role it gets, and so
 * is every third later one.
 *
 * @param millis the round trip to such a machine; 0 if all are near
 */
public record LifeDistance(long millis) {
    public static final LifeDistance NONE = new LifeDistance(0);

    private static final int MIN_MESSAGE_BYTES = 4 << 10;
    private static final long MIN_ENTRIES_PER_SNAPSHOT = 20;
    /** The users write about this many entries while a distant node downloads a snapshot. */
    private static final long ENTRIES_PER_DOWNLOAD = 200;

    public static LifeDistance of(long seed, LifePlan plan) {
        Randomness random = Randomness.of(seed, "distances of a life");
        // With longer links, an overload costs other callers their deadlines, as docs/reference/limits.md says.
        boolean isLimited = plan.has(Ingredient.OVERLOAD) && plan.has(Ingredient.FAILING_COMMANDS);
        return random.chance(0.25) ? new LifeDistance(random.between(10, isLimited ? 80 : 200)) : NONE;
    }

    boolean isLong() {
        return millis > 0;
    }

    /** True if steady writes keep more entries in flight than the lag of a {@link ScaledPolicy}. */
    boolean imitatesHighLoad() {
        return millis >= 120;
    }

    /**
     * Raises the tiniest limits of a swarm, with which a long link could not carry the load. A node that catches up gets one message per
     * round trip, a verdict covers no entry after the next snapshot, and a download must end before the log has moved on.
     */
    SimSetup fit(SimSetup swarm) {
        if (!isLong()) {
            return swarm;
        }
        SnapshotPolicy tiny = swarm.snapshots();
        SnapshotPolicy policy = new SnapshotPolicy(
                Math.max(tiny.entries(), MIN_ENTRIES_PER_SNAPSHOT),
                Math.max(tiny.bytes(), MIN_MESSAGE_BYTES),
                tiny.step(),
                tiny.margin(),
                tiny.marginBytes(),
                tiny.maxEntries() + ENTRIES_PER_DOWNLOAD,
                tiny.maxBytes());
        return swarm.withSnapshots(policy, swarm.transfers())
                .withMessages(Math.max(swarm.limits().messageBytes(), MIN_MESSAGE_BYTES));
    }

    void moveMachines(Life life) {
        if (isLong()) {
            Randomness random = Randomness.of(life.setup().seed(), "the distant machine");
            move(life, random.any(life.machines.all()));
            life.cluster.world.atSetUp = life.cluster.world.atSetUp.andThen(machine -> {
                if (random.below(3) == 0) {
                    move(life, machine);
                }
            });
        }
    }

    private void move(Life life, SimNode machine) {
        life.tell("the round trip to " + machine.place + " takes " + millis + " ms");
        life.cluster.world.network.roundTrip(machine.place, millis);
    }
}
