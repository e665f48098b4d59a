package io.quorate.browser.live;

import io.quorate.api.Change;
import io.quorate.api.Change.Progress.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleSupplier;
import java.util.stream.Stream;

/** Records the phases that a replica reports for one change. Most of them are too short to watch. Thread-safe. */
final class ChangePhases {
    private static final Map<Step, String> NAMES = Map.of(
            Step.PLANNING, "planning",
            Step.CATCHING_UP, "catching up",
            Step.JOINT, "joint consensus",
            Step.SEALING, "stop-sign",
            Step.OPENING, "new epoch");

    private final DoubleSupplier clock;
    private final List<View.Phase> ended = new ArrayList<>();
    private Step current = Step.PLANNING;
    private double since;

    ChangePhases(DoubleSupplier clock) {
        this.clock = clock;
        this.since = clock.getAsDouble();
    }

    void reached(Change.Progress progress) {
        enter(progress.step());
    }

    void end() {
        enter(Step.ENDED);
    }

    private synchronized void enter(Step next) {
        if (next != current && current != Step.ENDED) {
            ended.add(phase(true));
            current = next;
            since = clock.getAsDouble();
        }
    }

    private View.Phase phase(boolean hasEnded) {
        return new View.Phase(NAMES.get(current), Math.round(clock.getAsDouble() - since), hasEnded);
    }

    synchronized List<View.Phase> view() {
        return current == Step.ENDED
                ? List.copyOf(ended)
                : Stream.concat(ended.stream(), Stream.of(phase(false))).toList();
    }
}
