package io.quorate.spi.support;

import io.quorate.spi.ReconfigurationPolicy;

/**
 * A policy that needs only {@link #plan}. The other methods return the defaults of the section {@code reconfiguration-policy},
 * whatever a configuration file says there.
 */
@FunctionalInterface
public interface SimplePolicy extends ReconfigurationPolicy {
    @Override
    default long lag() {
        return 1_000;
    }

    @Override
    default Donors donors() {
        return Donors.ALL;
    }

    @Override
    default boolean requireLearners() {
        return false;
    }
}
