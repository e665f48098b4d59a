package io.quorate.testkit.sim;

import io.quorate.spi.support.Randomness;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Puts some remote clients of a {@link Life} behind a load balancer, and gives some a maximum connection age. */
final class LifeProxies {
    private static final long RECONNECT_MILLIS = 500;

    private final Life life;
    private final Randomness random;
    private boolean hasLostHistory;

    LifeProxies(Life life) {
        this.life = life;
        this.random = Randomness.of(life.setup().seed(), "proxies");
    }

    /** The balancer follows the membership. Most of its clients cannot reach the members themselves. */
    Optional<SimBalancer> drawBalancer() {
        if (!random.chance(0.25)) {
            return Optional.empty();
        }
        life.reach.count("balancer");
        return Optional.of(new SimBalancer(
                () -> life.members().stream().map(member -> member.place).toList(), random.chance(0.75)));
    }

    void drawConnectionAge(SimClient<?> process, BooleanSupplier isServed) {
        if (random.chance(0.25)) {
            closeEvery(random.between(3_000, 15_000), process, isServed);
        }
    }

    /** From now on, a client may rightly wait for every address, to see whether its old cluster is gone. */
    void historyLost() {
        hasLostHistory = true;
    }

    private void closeEvery(long millis, SimClient<?> process, BooleanSupplier isServed) {
        life.cluster.at(life.cluster.nowMillis() + millis, () -> {
            if (isServed.getAsBoolean()) {
                life.reach.count("connection aged");
                process.breakConnection();
                life.cluster.at(life.cluster.nowMillis() + RECONNECT_MILLIS, () -> checkReconnect(process));
            }
            closeEvery(millis, process, isServed);
        });
    }

    private void checkReconnect(SimClient<?> process) {
        if (process.dialsInVain() && !hasLostHistory) {
            life.cluster.world.failed(
                    process.name + " waits for a member that it has never reached, instead of its balancer", null);
        }
    }
}
