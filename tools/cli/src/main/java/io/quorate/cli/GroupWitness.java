package io.quorate.cli;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Tells which signals the whole process group has received, which Java does not reveal. It keeps an idle child in the group,
 * and notes the signals that end it. The child reads a pipe, so it never outlives this process. Used by one thread.
 */
final class GroupWitness implements AutoCloseable {
    private static final List<String> IDLE = List.of("/bin/sh", "-c", "ulimit -c 0; exec /bin/cat");
    /** A service manager signals one process after the other, and a new child needs time to start. */
    private static final long SAME_SIGNAL_NANOS = TimeUnit.SECONDS.toNanos(1);
    /** A child that does not answer for so long may have been stopped. */
    private static final long WAKE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final List<String> command;
    /** The last time for each number of a signal. */
    private final Map<Integer, Long> seen = new HashMap<>();

    private Optional<Process> child = Optional.empty();
    /** The child has no signal left to show from before this time. */
    private long knownUpTo;
    /** The time of the byte that the child has not echoed yet. */
    private Optional<Long> asked = Optional.empty();

    private long wakeAt;

    GroupWitness(JobStarter starter) {
        command = starter.withDefaultSignals(IDLE);
        start();
    }

    private void start() {
        knownUpTo = System.nanoTime();
        asked = Optional.empty();
        try {
            child = Optional.of(
                    new ProcessBuilder(command).redirectError(Redirect.DISCARD).start());
        } catch (IOException e) {
            child = Optional.empty(); // Each signal then counts as one for this process alone.
        }
    }

    /** Notes the echo of the child. If a signal has ended the child, notes that, and starts the next one. */
    void look(long now) {
        if (child.isEmpty()) {
            return;
        }
        if (child.get().isAlive()) {
            takeEcho(child.get());
        } else if (child.get().exitValue() > Signals.KILLED) {
            seen.put(child.get().exitValue() - Signals.KILLED, now);
            start();
        } else {
            child = Optional.empty(); // The program does not work on this machine.
        }
    }

    /**
     * Returns true once a time has passed, and {@link #look} will note no more signals from before it. A child that seems
     * alive proves nothing, because a busy machine can delay its end for any time. So the child must echo a byte, which it
     * cannot do after a signal. The echo counts from the next look on, so no signal overtakes an earlier one. Does not block.
     */
    boolean knowsAllUpTo(long time) {
        long now = System.nanoTime();
        if (now - time < 0) {
            return false;
        }
        if (knownUpTo - time < 0) {
            child.ifPresent(process -> ask(process, now));
        }
        return child.isEmpty() || knownUpTo - time >= 0;
    }

    private void ask(Process process, long now) {
        try {
            if (asked.isEmpty()) {
                asked = Optional.of(now);
                wakeAt = now + WAKE_NANOS;
                process.getOutputStream().write('\n');
                process.getOutputStream().flush();
            } else if (now - wakeAt >= 0) {
                wakeAt = now + WAKE_NANOS;
                ProcessTree.send("CONT", List.of(process.toHandle()));
            }
        } catch (IOException e) {
            // The child has ended, and the next look finds out why.
        }
    }

    private void takeEcho(Process process) {
        try {
            if (asked.isPresent() && process.getInputStream().available() > 0) {
                process.getInputStream().readNBytes(1);
                knownUpTo = asked.get();
                asked = Optional.empty();
            }
        } catch (IOException e) {
            // The child has ended, and the next look finds out why.
        }
    }

    boolean hasSeenAny() {
        return !seen.isEmpty();
    }

    boolean hasSeen(Signals.Caught signal) {
        Long time = seen.get(signal.number());
        return time != null && signal.time() - time < SAME_SIGNAL_NANOS;
    }

    @Override
    public void close() {
        child.ifPresent(process -> process.destroyForcibly().onExit().join());
    }
}
