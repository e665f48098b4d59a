package io.quorate.spring;

import java.util.function.Supplier;
import org.springframework.boot.availability.ApplicationAvailabilityBean;
import org.springframework.boot.availability.AvailabilityState;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.availability.ReadinessState;

/**
 * The source of Spring Boot's probes. The application is ready or alive if both its own events and its replicas say so.
 * Publishing events instead would overwrite those of the application, for instance during its shutdown.
 */
final class ReplicaAvailability extends ApplicationAvailabilityBean {
    private final Supplier<ReplicaHealth> health;

    ReplicaAvailability(Supplier<ReplicaHealth> health) {
        this.health = health;
    }

    @Override
    public <S extends AvailabilityState> S getState(Class<S> type) {
        S state = super.getState(type);
        if (state == ReadinessState.ACCEPTING_TRAFFIC && !health.get().isReady()) {
            return type.cast(ReadinessState.REFUSING_TRAFFIC);
        }
        if (state == LivenessState.CORRECT && !health.get().isAlive()) {
            return type.cast(LivenessState.BROKEN);
        }
        return state;
    }
}
