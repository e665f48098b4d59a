package io.quorate.micrometer;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;

/**
 * The meters of one replica in one registry. Micrometer keeps the first registration of a meter, so a new binding with the same tags
 * must remove them. Thread-safe.
 */
final class Binding {
    /** Keeps no registry alive. The registry's gauges keep their binding. */
    private static final Map<MeterRegistry, Map<Tags, WeakReference<Binding>>> NEWEST = new WeakHashMap<>();

    private final MeterRegistry registry;
    private final List<Meter> meters = new ArrayList<>();
    private final Set<MultiGauge> labelled = new HashSet<>();
    private boolean isReplaced;

    private Binding(MeterRegistry registry) {
        this.registry = registry;
    }

    /** Returns an empty binding, after removing the meters of the previous one. */
    static Binding replacing(MeterRegistry registry, Tags tags) {
        Binding binding = new Binding(registry);
        WeakReference<Binding> reference;
        synchronized (NEWEST) {
            reference =
                    NEWEST.computeIfAbsent(registry, any -> new HashMap<>()).put(tags, new WeakReference<>(binding));
        }
        Binding previous = reference == null ? null : reference.get();
        if (previous != null) {
            previous.remove();
        }
        return binding;
    }

    synchronized void add(Meter meter) {
        meters.add(meter);
    }

    /** Sets the rows of a gauge with a label. A replica may still report changes after its binding was replaced. */
    synchronized void show(MultiGauge gauges, List<MultiGauge.Row<?>> rows) {
        if (!isReplaced) {
            labelled.add(gauges);
            gauges.register(rows);
        }
    }

    private synchronized void remove() {
        isReplaced = true;
        meters.forEach(registry::remove);
        labelled.forEach(gauges -> gauges.register(List.of()));
    }
}
