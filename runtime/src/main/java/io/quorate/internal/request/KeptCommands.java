package io.quorate.internal.request;

import io.quorate.api.Outcome;
import io.quorate.internal.lanes.Backpressure;
import io.quorate.spi.support.Ticks;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Keeps the commands of this replica's own callers until {@link Backpressure} lets them go. They have no sequence yet, so renewals and
 * the commands of remote clients pass them. Owned by the loop.
 */
final class KeptCommands {
    private static final int SECOND_TICKS = Ticks.ofMillis(1_000);

    final Backpressure pressure = Backpressure.ofCommands();
    private final OpenCommands open;
    private final int deadlineTicks;
    private final BooleanSupplier hasLeases;
    private final Deque<Pending> kept = new ArrayDeque<>();
    /** The recent commands of each class that have found the window full. The numbers halve each second. */
    private final Map<Class<?>, Integer> counts = new HashMap<>();

    /** The commands that were let go, until all before them have an outcome, too. */
    private final Queue<Pending> underWay = new ArrayDeque<>();

    /**
     * The commands that have missed their deadline in the log. They still count against the window. Otherwise each would let another
     * one go just before its deadline, and all the excess would enter the log.
     */
    private final Queue<Pending> late = new ArrayDeque<>();

    /** The time of the last answer, in microseconds. */
    private int answeredAt;

    KeptCommands(OpenCommands open, int deadlineTicks, BooleanSupplier hasLeases) {
        this.open = open;
        this.deadlineTicks = deadlineTicks;
        this.hasLeases = hasLeases;
    }

    /** Any thread may call this, and gets a recent number. */
    int size() {
        return kept.size();
    }

    void add(Pending command) {
        if (kept.isEmpty() && hasRoom()) {
            letGo(command, command.began);
            return;
        }
        counts.merge(command.kind, 1, Integer::sum);
        if (pressure.refuses(kept.size()) && isHeavy(command)) {
            open.end(command, 0, overloaded());
        } else {
            kept.add(command);
        }
    }

    /** Callers of one replica differ only in the classes of their commands. A rare class keeps its place, and so does a session. */
    private boolean isHeavy(Pending command) {
        return !command.isOfSession()
                && counts.values().stream().allMatch(count -> count <= counts.getOrDefault(command.kind, 0));
    }

    /** Lets go as many commands as the window has room for. */
    void release(long now) {
        noteLateResults();
        long first = underWay.isEmpty() ? 0 : open.first();
        if (kept.isEmpty() && !hasEndedBefore(first)) {
            return;
        }
        int micros = open.counters().micros();
        int before = underWay.size();
        while (hasEndedBefore(first)) {
            Pending ended = underWay.remove();
            if (ended.exposed && ended.deadline > now) {
                long took = Integer.toUnsignedLong(micros - ended.released);
                long sinceLast = Integer.toUnsignedLong(micros - answeredAt);
                answered(took, ended.hasFailed ? Math.min(took, sinceLast) : ended.workMicros, before);
                answeredAt = micros;
            }
        }
        while (!kept.isEmpty() && hasRoom()) {
            letGo(kept.remove(), micros);
        }
    }

    private void answered(long micros, long workMicros, int together) {
        pressure.besideLeases(hasLeases.getAsBoolean());
        pressure.answered(micros, workMicros, together);
    }

    private boolean hasRoom() {
        return underWay.size() + late.size() < pressure.window();
    }

    private void noteLateResults() {
        if (late.isEmpty()) {
            return;
        }
        long reached = open.reached();
        while (!late.isEmpty() && late.peek().sequence <= reached) {
            Pending applied = removeLate();
            long took = Integer.toUnsignedLong(open.counters().micros() - applied.released);
            answered(took, applied.workMicros, underWay.size() + late.size() + 1);
        }
    }

    private Pending removeLate() {
        open.unwatch(late.peek());
        return late.remove();
    }

    /** Frees the places of the commands that have missed their deadline, because they may be lost. Nobody sends them again. */
    void forgetLate() {
        while (!late.isEmpty()) {
            removeLate();
        }
    }

    private boolean hasEndedBefore(long firstOpen) {
        return !underWay.isEmpty() && underWay.peek().sequence < firstOpen;
    }

    private void letGo(Pending command, int micros) {
        command.released = micros;
        open.add(command);
        underWay.add(command);
    }

    /** Lets all commands go, because they are about to end. */
    void releaseAll() {
        while (!kept.isEmpty()) {
            open.add(kept.remove());
        }
    }

    /**
     * Ends the commands that have waited too long.
     *
     * @param sent the last sequence that the present leader may have in its log
     */
    void tick(long now, long sent, Function<Pending, Outcome<Object>> expired) {
        pressure.tick(kept.size());
        if (now % SECOND_TICKS == 0) {
            counts.replaceAll((kind, count) -> count / 2);
        }
        while (!kept.isEmpty() && kept.peek().deadline <= now) {
            open.end(kept.peek(), 0, expired.apply(kept.remove()));
        }
        if (!kept.isEmpty()) {
            shed(now);
        }
        expireUnderWay(now, sent, expired);
    }

    /** Commands with later deadlines may have passed these. */
    private void expireUnderWay(long now, long sent, Function<Pending, Outcome<Object>> expired) {
        while (!underWay.isEmpty() && underWay.peek().deadline <= now) {
            Pending command = underWay.remove();
            if (command.sequence <= sent && open.get(command.sequence) != null) {
                open.watch(command);
                late.add(command);
            }
            open.settle(command.sequence, expired.apply(command));
        }
        // The window must open again even if a command was lost unnoticed.
        while (!late.isEmpty() && late.peek().deadline + deadlineTicks <= now) {
            removeLate();
        }
    }

    private void shed(long now) {
        Deque<Pending> spared = new ArrayDeque<>();
        while (!kept.isEmpty() && pressure.sheds(kept.peek().deadline - now, deadlineTicks)) {
            if (isHeavy(kept.peek())) {
                open.end(kept.remove(), 0, overloaded());
            } else {
                spared.push(kept.remove());
            }
        }
        spared.forEach(kept::push);
    }

    private Outcome<Object> overloaded() {
        long bytes = open.bytes().now();
        return new Outcome.Overloaded<>(bytes, bytes);
    }
}
