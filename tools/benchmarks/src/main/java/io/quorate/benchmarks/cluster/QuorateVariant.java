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
import java.util.function.Function;

/**
 * Quorate with one of its protocols, and with one difference from the defaults.
 *
 * @param name the protocol's name with a suffix for the difference
 * @param starter starts one replica
 */
public record QuorateVariant(String name, Function<NodeSpec, Node> starter) implements Candidate {
    /** Returns the variant without TLS. */
    public static QuorateVariant plaintext(Quorates plain) {
        return new QuorateVariant(
                plain.name() + PLAINTEXT, spec -> plain.withoutTls().start(spec));
    }

    /** Returns the variant without direct writes: the log uses the cache of the operating system. */
    public static QuorateVariant cached(Quorates plain) {
        return new QuorateVariant(plain.name() + "-cached", plain.with("storage-file.direct-writes", false)::start);
    }

    /** Returns the variant that gets its commands and reads at a follower, which forwards them to the leader. */
    public static QuorateVariant atFollower(Quorates plain) {
        return new QuorateVariant(plain.name() + FOLLOWER, plain::start);
    }

    /** Returns the variant that passes its metrics to Micrometer, where they are read every second. */
    public static QuorateVariant monitored(Quorates plain) {
        return new QuorateVariant(plain.name() + "-metrics", spec -> {
            PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
            QuorateNode node = new QuorateNode(plain, spec);
            new ReplicaMeters(node.replica()).bindTo(registry);
            scrape(node.replica(), registry);
            return node;
        });
    }

    @Override
    public Node start(NodeSpec spec) {
        return starter.apply(spec);
    }

    private static void scrape(Replica<?> replica, PrometheusMeterRegistry registry) {
        if (replica.status().isAlive()) {
            registry.scrape();
            CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS, Runnable::run)
                    .execute(() -> scrape(replica, registry));
        }
    }
}
