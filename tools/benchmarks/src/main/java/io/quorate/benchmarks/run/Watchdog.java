package io.quorate.benchmarks.run;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Kills the process of a trial and all its descendants when the trial misses its deadline, runs out of memory, or is
 * about to fill the disk. It also kills them when this JVM ends, because a stopped process does not react to Ctrl-C.
 *
 * <p>A lack of memory shows on standard error, which the replicas' processes share with the trial. An exit code would not
 * be enough: the JVM exits only for a full heap, not for direct memory, and candidates catch and log these errors.
 */
final class Watchdog {
    private static final Pattern OUT_OF_MEMORY = Pattern.compile("\\bOutOf(Direct)?MemoryError(: .*|$)");
    private static final Duration POLL = Duration.ofMillis(250);
    /** The time for killed processes to end, and for their last output. */
    private static final Duration LAST_OUTPUT = Duration.ofSeconds(10);

    private final Process process;
    private final Limits limits;
    private final Set<ProcessHandle> descendants = ConcurrentHashMap.newKeySet();
    private final CountDownLatch over = new CountDownLatch(1);
    private final AtomicReference<Stop> stop = new AtomicReference<>();

    /**
     * The limits of a trial.
     *
     * @param time the longest time from start to end
     * @param freeBytes the space that must stay free on the disk
     * @param clock the time in nanoseconds
     */
    record Limits(Duration time, long freeBytes, LongSupplier clock) {}

    /** The cause for which a trial was killed. */
    record Stop(String reason, boolean outOfMemory) {}

    Watchdog(Process process, Limits limits) {
        this.process = process;
        this.limits = limits;
    }

    /** Remembers a descendant. It could not be found any more after its parent has died. */
    void adopt(long pid) {
        ProcessHandle.of(pid).ifPresent(descendants::add);
    }

    /**
     * Waits until the process ends or exceeds a limit, and kills what is left.
     *
     * @param log the file to which standard error is appended; its disk is watched
     * @param output called with each line of standard output, on another thread
     * @return the exceeded limit; empty if the process ended by itself
     */
    Optional<Stop> watch(Path log, Consumer<String> output) throws IOException {
        long begin = limits.clock.getAsLong();
        Thread hook = new Thread(this::kill, "trial-end");
        try (PrintStream errors = new PrintStream(
                Files.newOutputStream(log, StandardOpenOption.CREATE, StandardOpenOption.APPEND),
                true,
                StandardCharsets.UTF_8)) {
            Runtime.getRuntime().addShutdownHook(hook);
            Thread out = read(process.inputReader(StandardCharsets.UTF_8), output);
            Thread err = read(process.errorReader(StandardCharsets.UTF_8), line -> {
                errors.println(line);
                checkMemory(line);
            });
            FileStore disk = Files.getFileStore(log);
            while (!Uninterruptibles.awaitUninterruptibly(over, POLL) && process.isAlive()) {
                checkLimits(begin, disk);
            }
            kill();
            Uninterruptibles.joinUninterruptibly(out, LAST_OUTPUT);
            kill(); // The last lines may have named further descendants.
            Uninterruptibles.joinUninterruptibly(err, LAST_OUTPUT);
        } finally {
            kill();
            release(hook);
        }
        return Optional.ofNullable(stop.get());
    }

    /** Blocks if the JVM is ending, so that the run neither reports the killed trial nor starts another one. */
    private static void release(Thread hook) {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException ending) {
            Uninterruptibles.awaitUninterruptibly(new CountDownLatch(1));
        }
    }

    private static Thread read(BufferedReader stream, Consumer<String> lines) {
        Thread thread = new Thread(() -> stream.lines().forEach(lines), "trial-output");
        thread.setDaemon(true);
        thread.start();
        return thread;
    }

    private void checkMemory(String line) {
        Matcher error = OUT_OF_MEMORY.matcher(line);
        if (error.find()) {
            stop(new Stop("a JVM ran out of memory (" + error.group() + ")", true));
        }
    }

    private void checkLimits(long begin, FileStore disk) throws IOException {
        if (limits.clock.getAsLong() - begin > limits.time.toNanos()) {
            stop(new Stop("the trial missed its deadline of " + limits.time.toSeconds() + " s", false));
        } else if (disk.getUsableSpace() < limits.freeBytes) {
            stop(new Stop(
                    "less than " + (limits.freeBytes >> 20)
                            + " MiB were free on the disk (shorten the trial, or choose another --directory)",
                    false));
        }
    }

    private void stop(Stop cause) {
        stop.compareAndSet(null, cause);
        over.countDown();
    }

    /** Uses the handle, because {@link Process#destroyForcibly} would discard output that is not read yet. */
    private void kill() {
        if (process.isAlive()) {
            process.descendants().forEach(descendants::add);
        }
        process.toHandle().destroyForcibly();
        descendants.forEach(ProcessHandle::destroyForcibly);
    }
}
