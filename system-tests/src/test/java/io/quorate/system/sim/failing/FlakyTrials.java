package io.quorate.system.sim.failing;

import io.quorate.spi.support.Randomness;
import java.util.HashSet;
import java.util.Set;

/**
 * Lets the commands and migrations of a {@link Shop} throw at random, in two of five runs, so that the trials of one entry disagree.
 * They throw only within a trial: every replica can follow either verdict, and none may be degraded by it.
 */
final class FlakyTrials {
    private static final double CHANCE = 0.25;
    private static final double CHANCE_AFTER_SUCCESS = 0.8;

    private final Randomness random;
    private final Set<String> worked = new HashSet<>();
    private final Set<String> thrown = new HashSet<>();
    private boolean isOn;

    FlakyTrials(long seed) {
        random = Randomness.of(seed, "flaky trials");
        isOn = seed % 5 < 2;
    }

    boolean isOn() {
        return isOn;
    }

    void attempt(String name) {
        if (isOn && random.chance(worked.contains(name) ? CHANCE_AFTER_SUCCESS : CHANCE)) {
            thrown.add(name);
            throw new ArithmeticException("this trial cannot handle " + name);
        }
        worked.add(name);
    }

    void end() {
        isOn = false;
    }

    /** Counts the commands and migrations that have worked in one trial, and thrown in another. */
    int disputed() {
        return (int) thrown.stream().filter(worked::contains).count();
    }
}
