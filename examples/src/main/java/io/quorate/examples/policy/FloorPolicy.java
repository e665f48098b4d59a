package io.quorate.examples.policy;

import io.quorate.api.Configuration;
import io.quorate.spi.ReconfigurationPolicy;
import java.util.Objects;

/**
 * Refuses changes that leave too few voters, so that the cluster still survives the loss of a node. Another policy
 * decides about all other changes. A smaller cluster may keep its size or grow.
 *
 * @param fewest the lowest number of voters after a change, at least 1
 * @param rest decides about the changes that this policy does not refuse
 */
public record FloorPolicy(int fewest, ReconfigurationPolicy rest) implements ReconfigurationPolicy {
    /** Refuses a missing policy. */
    public FloorPolicy {
        Objects.requireNonNull(rest, "rest");
    }

    @Override
    public Plan plan(Configuration current, Configuration next, Capabilities capabilities) {
        int before = current.voters().size();
        int after = next.voters().size();
        return after < fewest && after < before
                ? new Plan.Refuse("policy floor: of " + before + " voters, only " + next.voterIds()
                        + " would remain; name at least " + fewest)
                : rest.plan(current, next, capabilities);
    }

    @Override
    public long lag() {
        return rest.lag();
    }

    @Override
    public Donors donors() {
        return rest.donors();
    }

    @Override
    public int retentionMillis() {
        return rest.retentionMillis();
    }

    @Override
    public boolean requireLearners() {
        return rest.requireLearners();
    }
}
