package io.quorate.benchmarks.ideal;

import io.quorate.benchmarks.trial.Candidate;
import io.quorate.benchmarks.trial.Node;
import io.quorate.benchmarks.trial.NodeSpec;
import java.io.IOException;
import java.util.Optional;

/** The {@code ideal} candidate, with which all others are compared. Node 1 always leads. */
public final class Ideal implements Candidate {
    /** The name in options and reports. */
    public static final String NAME = "ideal";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Optional<String> failoverObstacle() {
        return Optional.of("it has no election");
    }

    @Override
    public Node start(NodeSpec spec) throws IOException {
        return spec.number() == 1 ? new IdealLeader(spec) : new IdealFollower(spec);
    }
}
