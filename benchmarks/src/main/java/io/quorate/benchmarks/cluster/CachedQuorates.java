package io.quorate.benchmarks.cluster;

import com.typesafe.config.ConfigFactory;
import io.quorate.benchmarks.trial.Candidate;
import io.quorate.benchmarks.trial.Node;
import io.quorate.benchmarks.trial.NodeSpec;

/**
 * Quorate with one of its protocols, and without direct writes: the log uses the cache of the operating system.
 *
 * @param protocol the protocol's name
 */
public record CachedQuorates(String protocol) implements Candidate {
    @Override
    public String name() {
        return protocol + "-cached";
    }

    @Override
    public Node start(NodeSpec spec) {
        return new Quorates(protocol, ConfigFactory.parseString("quorate.storage-file.direct-writes = false"))
                .start(spec);
    }
}
