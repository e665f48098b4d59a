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
import java.util.List;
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

    /** Registers the meters. They replace those of an earlier binding with the same tags, such as that of a closed replica. */
    @Override
    public void bindTo(MeterRegistry registry) {
        Binding binding = Binding.replacing(registry, tags);
        for (Metric metric : Metric.values()) {
            switch (metric.kind()) {
                case COUNTER -> counters(registry, binding, metric);
                case GAUGE -> gauges(registry, binding, metric);
                case HISTOGRAM -> timer(registry, binding, metric);
            }
        }
    }

    private static String name(Metric metric) {
        return metric.baseName().replace('_', '.');
    }

    private Tags tags(Metric metric, String value) {
        return metric.label().isEmpty() ? tags : tags.and(metric.label(), value);
    }

    private void counters(MeterRegistry registry, Binding binding, Metric metric) {
        // A value without a label may still be missing.
        Set<String> values =
                metric.label().isEmpty() ? Set.of("") : metrics.values(metric).keySet();
        values.forEach(value ->
                binding.add(FunctionCounter.builder(name(metric), metrics, all -> all.value(metric, value))
                        .description(metric.help())
                        .tags(tags(metric, value))
                        .register(registry)));
    }

    private void gauges(MeterRegistry registry, Binding binding, Metric metric) {
        if (metric.label().isEmpty()) {
            binding.add(Gauge.builder(name(metric), binding, kept -> metrics.value(metric))
                    .strongReference(true)
                    .description(metric.help())
                    .baseUnit(unit(metric))
                    .tags(tags)
                    .register(registry));
            return;
        }
        MultiGauge gauges = MultiGauge.builder(name(metric))
                .description(metric.help())
                .baseUnit(unit(metric))
                .tags(tags)
                .register(registry);
        binding.show(gauges, rows(metric));
        replica.onChange(status -> binding.show(gauges, rows(metric))); // The members may have changed.
    }

    /** Returns null for a number without a unit, as Micrometer expects. */
    private static String unit(Metric metric) {
        return metric.unit().isEmpty() ? null : metric.unit();
    }

    private List<MultiGauge.Row<?>> rows(Metric metric) {
        return metrics.values(metric).keySet().stream()
                .<MultiGauge.Row<?>>map(
                        value -> MultiGauge.Row.of(Tags.of(metric.label(), value), () -> metrics.value(metric, value)))
                .toList();
    }

    private void timer(MeterRegistry registry, Binding binding, Metric metric) {
        Timer timer = Timer.builder(name(metric))
                .description(metric.help())
                .tags(tags)
                .serviceLevelObjectives(DurationHistogram.BOUNDS.toArray(Duration[]::new))
                .register(registry);
        binding.add(timer);
        metrics.histogram(metric).listen(nanos -> timer.record(nanos, TimeUnit.NANOSECONDS));
    }
}
