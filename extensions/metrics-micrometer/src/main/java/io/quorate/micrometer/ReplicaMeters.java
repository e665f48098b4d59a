package io.quorate.micrometer;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.quorate.api.DurationHistogram;
import io.quorate.api.Metric;
import io.quorate.api.Metrics;
import io.quorate.api.Replica;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Binds the {@linkplain Metric metrics} of a replica to a registry of Micrometer. In Prometheus, the metrics have
 * the same names as without Micrometer. Spring Boot needs no code for this: see {@link ReplicaBeanMeters}.
 */
public final class ReplicaMeters implements MeterBinder {
    private final Replica<?> replica;
    private final Metrics metrics;
    private final Tags tags;

    /**
     * Creates a binder.
     *
     * @param replica the replica
     * @param tags added to each meter; necessary if one process has several replicas
     */
    public ReplicaMeters(Replica<?> replica, Tag... tags) {
        this.replica = replica;
        this.metrics = replica.metrics();
        this.tags = Tags.of(tags);
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        for (Metric metric : Metric.values()) {
            switch (metric.kind()) {
                case COUNTER -> counters(registry, metric);
                case GAUGE -> gauges(registry, metric);
                case HISTOGRAM -> timer(registry, metric);
            }
        }
    }

    private static String name(Metric metric) {
        return metric.baseName().replace('_', '.');
    }

    private Tags tags(Metric metric, String value) {
        return metric.label().isEmpty() ? tags : tags.and(metric.label(), value);
    }

    private void counters(MeterRegistry registry, Metric metric) {
        // A value without a label may still be missing.
        Set<String> values =
                metric.label().isEmpty() ? Set.of("") : metrics.values(metric).keySet();
        values.forEach(value -> FunctionCounter.builder(name(metric), metrics, all -> all.value(metric, value))
                .description(metric.help())
                .tags(tags(metric, value))
                .register(registry));
    }

    private void gauges(MeterRegistry registry, Metric metric) {
        if (metric.label().isEmpty()) {
            Gauge.builder(name(metric), () -> metrics.value(metric))
                    .description(metric.help())
                    .baseUnit(unit(metric))
                    .tags(tags)
                    .register(registry);
            return;
        }
        MultiGauge gauges = MultiGauge.builder(name(metric))
                .description(metric.help())
                .baseUnit(unit(metric))
                .tags(tags)
                .register(registry);
        register(gauges, metric);
        replica.onChange(status -> register(gauges, metric)); // The members may have changed.
    }

    /** Returns null for a number without a unit, as Micrometer expects. */
    private static String unit(Metric metric) {
        return metric.unit().isEmpty() ? null : metric.unit();
    }

    private void register(MultiGauge gauges, Metric metric) {
        gauges.register(metrics.values(metric).keySet().stream()
                .<MultiGauge.Row<?>>map(
                        value -> MultiGauge.Row.of(Tags.of(metric.label(), value), () -> metrics.value(metric, value)))
                .toList());
    }

    private void timer(MeterRegistry registry, Metric metric) {
        Timer timer = Timer.builder(name(metric))
                .description(metric.help())
                .tags(tags)
                .serviceLevelObjectives(DurationHistogram.BOUNDS.toArray(Duration[]::new))
                .register(registry);
        metrics.histogram(metric).listen(nanos -> timer.record(nanos, TimeUnit.NANOSECONDS));
    }
}
