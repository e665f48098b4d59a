package io.quorate.benchmarks.cluster;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.quorate.api.Replica;
import io.quorate.benchmarks.trial.Candidate;
import io.quorate.benchmarks.trial.Node;
import io.quorate.benchmarks.trial.NodeSpec;
import io.quorate.micrometer.ReplicaMeters;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Quorate with one of its protocols. Each replica passes its metrics to Micrometer, where they are read every second.
 *
 * @param protocol the protocol's name
 */
public record MonitoredQuorates(String protocol) implements Candidate {
    @Override
    public String name() {
        return protocol + "-metrics";
    }

    @Override
    public Node start(NodeSpec spec) {
        PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        QuorateNode node = new QuorateNode(new Quorates(protocol), spec);
        new ReplicaMeters(node.replica()).bindTo(registry);
        scrape(node.replica(), registry);
        return node;
    }

    private static void scrape(Replica<?> replica, PrometheusMeterRegistry registry) {
        if (replica.status().isAlive()) {
            registry.scrape();
            CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS, Runnable::run)
                    .execute(() -> scrape(replica, registry));
        }
    }
}
