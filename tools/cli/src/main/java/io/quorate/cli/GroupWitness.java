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

    private final List<String> command;
    /** The last time for each number of a signal. */
    private final Map<Integer, Long> seen = new HashMap<>();

    private Optional<Process> child = Optional.empty();

    GroupWitness(JobStarter starter) {
        command = starter.withDefaultSignals(IDLE);
        start();
    }

    private void start() {
        try {
            child = Optional.of(new ProcessBuilder(command)
                    .redirectOutput(Redirect.DISCARD)
                    .redirectError(Redirect.DISCARD)
                    .start());
        } catch (IOException e) {
            child = Optional.empty(); // Each signal then counts as one for this process alone.
        }
    }

    /** Notes the signal that has ended the child, and starts the next one. */
    void look(long now) {
        if (child.isPresent() && !child.get().isAlive() && child.get().exitValue() > Signals.KILLED) {
            seen.put(child.get().exitValue() - Signals.KILLED, now);
            start();
        }
    }

    /**
     * Tells the child to exit, and returns true once it has exited without a signal. A child that merely seems alive proves
     * nothing, because a busy machine can delay its end for any time. Does not block.
     */
    boolean endsWithoutSignal() {
        if (child.isEmpty()) {
            return true;
        }
        Process process = child.get();
        try {
            process.getOutputStream().close();
        } catch (IOException e) {
            // The pipe is closed all the same.
        }
        return !process.isAlive() && process.exitValue() <= Signals.KILLED;
    }

    boolean hasSeenAny() {
        return !seen.isEmpty();
    }

    boolean hasSeen(Signals.Caught signal) {
        Long time = seen.get(signal.number());
        return time != null && signal.time() - time < SAME_SIGNAL_NANOS;
    }

    Optional<ProcessHandle> process() {
        return child.map(Process::toHandle);
    }

    @Override
    public void close() {
        child.ifPresent(process -> process.destroyForcibly().onExit().join());
    }
}
