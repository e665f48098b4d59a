package io.quorate.internal.autopilot;

import io.quorate.spi.support.Ticks;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Pauses each step that has failed: for a second, and then twice as long each time, up to 32 s. Owned by the loop. */
final class Pauses {
    private static final long FIRST_PAUSE_TICKS = Ticks.ofMillis(1_000);
    private static final long LONGEST_PAUSE_TICKS = Ticks.ofMillis(32_000);

    record Refusal(String reason, long pause, long until) {}

    private final Map<String, Refusal> byAction = new HashMap<>();

    void note(Step step, String reason, long now) {
        long pause = of(step).map(last -> Math.min(2 * last.pause, LONGEST_PAUSE_TICKS))
                .orElse(FIRST_PAUSE_TICKS);
        byAction.put(step.action(), new Refusal(reason, pause, now + pause));
    }

    Optional<Refusal> of(Step step) {
        return Optional.ofNullable(byAction.get(step.action()));
    }

    /** Returns the first step that is not paused. Forgets the refusals that nothing has repeated. */
    Optional<Step> firstDue(List<Step> steps, long now) {
        byAction.values().removeIf(refusal -> now - refusal.until > LONGEST_PAUSE_TICKS);
        return steps.stream()
                .filter(step -> of(step).filter(refusal -> now < refusal.until).isEmpty())
                .findFirst();
    }
}
