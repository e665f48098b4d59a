package io.quorate.internal.state;

import java.util.ArrayList;
import java.util.List;

/** Keeps what a trial would show to other threads, until the trial is confirmed. Runs on the applier's lane. */
final class Withheld {
    private final List<Runnable> effects = new ArrayList<>();
    private boolean isOn;

    /** True during a trial. */
    boolean isOn() {
        return isOn;
    }

    void begin() {
        isOn = true;
    }

    /** Runs an effect now, or after the trial. */
    void show(Runnable effect) {
        if (isOn) {
            effects.add(effect);
        } else {
            effect.run();
        }
    }

    void confirm() {
        isOn = false;
        effects.forEach(Runnable::run);
        effects.clear();
    }

    void discard() {
        isOn = false;
        effects.clear();
    }
}
