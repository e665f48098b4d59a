package io.quorate.micrometer;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.quorate.api.Replica;
import java.util.Map;

/**
 * Binds the metrics of all replicas of a Spring Boot application. Spring Boot finds this class in
 * {@code META-INF/spring}, and passes the beans to its only constructor. So this module does not depend on Spring.
 */
public final class ReplicaBeanMeters implements MeterBinder {
    private final Map<String, Replica<?>> replicas;

    /**
     * Creates a binder.
     *
     * @param replicas the replicas by the names of their beans, which become the tag {@code name}
     */
    public ReplicaBeanMeters(Map<String, Replica<?>> replicas) {
        this.replicas = Map.copyOf(replicas);
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        replicas.forEach((name, replica) -> new ReplicaMeters(replica, Tag.of("name", name)).bindTo(registry));
    }
}
