package io.quorate.browser.live;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;

/** Plays one run for one open page, at the speed that the page has chosen. The thread of the page's connection does so. */
final class Playback {
    /** Real time, in percent. */
    private static final int NORMAL = 100;

    private static final int FASTEST = 2_000;
    private static final int ROUNDS_PER_VIEW = 2;
    private static final List<String> PARAMETERS = List.of("seed", "nodes", "autopilot", "do", "at", "scene", "story");

    private final Script script;
    private final Protocols protocols;
    private final boolean real;
    /** The simulator hurries to this time, whatever the speed is. */
    private final long skipTo;

    private final Queue<Action> actions = new ConcurrentLinkedQueue<>();
    /** The number of actions in the address and from the page. */
    private int accepted;

    private volatile int speed;

    /** Receives the views. Fails when the page is closed. */
    interface Page {
        void show(View view) throws IOException;
    }

    Playback(Query query, Protocols protocols, boolean real) {
        query.allowOnly(PARAMETERS);
        this.script = Script.of(Scene.complete(query));
        this.protocols = protocols;
        this.real = real;
        long at = query.number("at", 0, 0, Script.MAX_MILLIS);
        this.skipTo = real ? 0 : at;
        this.speed = query.has("at") && !real ? 0 : NORMAL;
        this.accepted = script.actions().size();
    }

    /** Returns the inputs with which the run begins. */
    View.Inputs inputs() {
        return View.Inputs.of(script);
    }

    /** Takes a speed or an action from the page. Any thread may call this. */
    synchronized void control(Query query) {
        speed = real ? NORMAL : (int) query.number("speed", speed, 0, FASTEST);
        if (!query.text("action").isEmpty()) {
            Action action = Action.parse(query.text("action"));
            Script.checkLength(accepted + 1);
            accepted++;
            actions.add(action);
        }
    }

    /** Plays the run until its end. A machine that is too slow plays more slowly, and skips no step. */
    void play(Page page) throws IOException {
        try (Run run = new Run(script, protocols, real)) {
            int due = 0; // In percent of a step. A round takes the real time of one step.
            for (long round = 0; run.millis() < Script.MAX_MILLIS; round++) {
                long next = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(Run.STEP_MILLIS);
                for (Action action = actions.poll(); action != null; action = actions.poll()) {
                    run.perform(action);
                }
                for (due += speedAt(run.millis()); due >= NORMAL && run.millis() < Script.MAX_MILLIS; due -= NORMAL) {
                    run.step();
                }
                if (round % ROUNDS_PER_VIEW == 0) {
                    page.show(run.view());
                }
                Uninterruptibles.sleepUninterruptibly(Duration.ofNanos(next - System.nanoTime()));
            }
            page.show(run.view());
        }
    }

    private int speedAt(long millis) {
        long stepsToSkip = (skipTo - millis) / Run.STEP_MILLIS;
        return stepsToSkip > 0 ? (int) Math.min(FASTEST, stepsToSkip * NORMAL) : speed;
    }
}
