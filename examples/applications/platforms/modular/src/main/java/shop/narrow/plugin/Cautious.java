package shop.narrow.plugin;

import io.quorate.api.Configuration;
import io.quorate.api.NodeId;
import io.quorate.spi.ReconfigurationPolicy;
import jakarta.inject.Inject;

/** A part with an injected field, in a package that is open only to Guice. */
public final class Cautious implements ReconfigurationPolicy {
    @Inject
    private NodeId node;

    @Override
    public Plan plan(Configuration current, Configuration next, Capabilities capabilities) {
        return new Plan.Refuse(node + " allows no change");
    }

    @Override
    public long lag() {
        return 0;
    }

    @Override
    public Donors donors() {
        return Donors.ALL;
    }

    @Override
    public boolean requireLearners() {
        return true;
    }
}
