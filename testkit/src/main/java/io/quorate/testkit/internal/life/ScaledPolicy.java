package io.quorate.testkit.internal.life;

import io.quorate.api.Configuration;
import io.quorate.internal.change.ScaledDefaultLag;
import io.quorate.spi.ReconfigurationPolicy;
import io.quorate.spi.support.BuiltInPolicy;

/** A policy with a thousandth of the default lag. To a membership change, 20 commands a second then look like 20,000. */
record ScaledPolicy(ReconfigurationPolicy unscaled) implements ReconfigurationPolicy, ScaledDefaultLag {
    private static final long DEFAULT_LAG = new BuiltInPolicy(BuiltInPolicy.Voters.AUTOMATIC).lag();

    /** Scales a policy, unless a user has chosen its lag. */
    static ReconfigurationPolicy of(ReconfigurationPolicy policy) {
        return policy.lag() == DEFAULT_LAG ? new ScaledPolicy(policy) : policy;
    }

    @Override
    public long lag() {
        return DEFAULT_LAG / 1_000;
    }

    @Override
    public Plan plan(Configuration current, Configuration next, Capabilities capabilities) {
        return unscaled.plan(current, next, capabilities);
    }

    @Override
    public Donors donors() {
        return unscaled.donors();
    }

    @Override
    public int retentionMillis() {
        return unscaled.retentionMillis();
    }

    @Override
    public boolean requireLearners() {
        return unscaled.requireLearners();
    }
}
