package io.quorate.benchmarks.trial;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * Runs several loads on a cluster, one after the other, and checks the result.
 *
 * <p>If a command of a load fails, only that load is void. The whole trial is void if the replicas end in different
 * states or have lost an acknowledged command. The figures of void loads and trials are never reported.
 *
 * <p>A command without an answer costs a minute, so no further commands are sent after it. The loads before it still
 * count.
 */
public final class Trial {
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final int WARMUP_STEPS = 12;

    private final Cluster cluster;
    private final Driver driver;
    private final long warmupNanos;
    private final long nanos;
    private final long timeoutNanos;
    private final List<Measurement> measured = new ArrayList<>();
    private final Map<Load, String> voids = new LinkedHashMap<>();
    private Duration maxWarmup = Duration.ZERO;
    private double max;

    /**
     * The results of a trial.
     *
     * @param measured one measurement for each valid load
     * @param voids the void loads with their reasons
     * @param commands the number of all commands, including the warm-up
     */
    public record Results(List<Measurement> measured, Map<Load, String> voids, long commands) {}

    /**
     * Creates a trial for the calling thread.
     *
     * @param cluster a cluster with a leader
     * @param payload bytes per command
     * @param warmupNanos the warm-up time before the first load; every load has a warm-up of a twelfth of it
     * @param nanos the duration of each load
     */
    public Trial(Cluster cluster, int payload, long warmupNanos, long nanos) {
        this(cluster, new Driver(cluster.target(), payload), warmupNanos, nanos, TIMEOUT_NANOS);
    }

    Trial(Cluster cluster, Driver driver, long warmupNanos, long nanos, long timeoutNanos) {
        this.timeoutNanos = timeoutNanos;
        this.cluster = cluster;
        this.driver = driver;
        this.warmupNanos = warmupNanos;
        this.nanos = nanos;
    }

    /**
     * Extends the warm-up of each load until the JIT compilers are quiet. Every load needs its own, because another window or
     * a read takes other branches, for which the JVM discards compiled code.
     *
     * @param cap the longest extension for one load
     * @return this trial
     */
    public Trial untilWarm(Duration cap) {
        maxWarmup = cap;
        return this;
    }

    /**
     * Returns the time in which a trial sends commands.
     *
     * @param warmup the warm-up time before the first load
     * @param each the duration of each load
     * @param loads the number of loads
     * @return the time of all loads and warm-ups
     */
    public static Duration duration(Duration warmup, Duration each, int loads) {
        return warmup.plus(each.plus(warmup.dividedBy(WARMUP_STEPS)).multipliedBy(loads));
    }

    /**
     * Runs all loads. Open loops must come last, because their rate depends on the maximum of the closed loops.
     *
     * @param loads the loads; reads are skipped if the target does not support them
     * @param progress called with a short text after each load; the figures in it are not checked yet
     * @return the results
     * @throws IllegalStateException if the whole trial is void; the message is the reason
     */
    public Results run(List<Load> loads, Consumer<String> progress) {
        return run(loads, progress, step -> {});
    }

    /**
     * Runs all loads like {@link #run(List, Consumer)}, and announces each step.
     *
     * @param loads the loads
     * @param progress called with a short text after each load
     * @param steps called before each step, with words such as {@code warming up}
     * @return the results
     */
    public Results run(List<Load> loads, Consumer<String> progress, Consumer<String> steps) {
        steps.accept("warming up");
        warmUp(loads);
        for (Load load : possible(loads)) {
            steps.accept("measuring " + load.label());
            progress.accept(measure(load));
        }
        steps.accept("comparing the states of the replicas");
        check();
        return new Results(measured, voids, driver.sent());
    }

    /** Alternates between all windows. Otherwise the compiler would begin again when the window changes. */
    private void warmUp(List<Load> loads) {
        List<Load> closed =
                loads.stream().filter(load -> load.kind() == Load.Kind.CLOSED).toList();
        for (int i = 0; i < WARMUP_STEPS; i++) {
            run(closed.isEmpty() ? Load.closed(1) : closed.get(i % closed.size()), warmupNanos / WARMUP_STEPS);
            if (driver.unanswered()) {
                throw new IllegalStateException("while warming up, commands got no answer for a minute");
            }
        }
    }

    private List<Load> possible(List<Load> loads) {
        boolean reads = cluster.target().answersReads();
        return loads.stream()
                .filter(load -> reads || load.kind() != Load.Kind.READS)
                .toList();
    }

    private String measure(Load load) {
        if (driver.unanswered()) {
            return discard(load, "not run, because an earlier load got no answer");
        }
        if (load.kind() == Load.Kind.OPEN && max == 0) {
            return discard(load, "the rate is unknown, because no closed loop was valid");
        }
        long sent = driver.sent();
        long failed = driver.failed();
        driver.takeFailure();
        driver.aimAt(cluster.target());
        long begin = driver.now();
        run(load, warmupNanos / WARMUP_STEPS);
        Optional<Measurement> result = new WarmUp(maxWarmup, driver::now, cluster::compileMillis)
                .measure(
                        () -> run(load, WarmUp.STEP.toNanos()),
                        () -> measureOnce(load, driver.now() - begin),
                        () -> driver.failed() > failed);
        if (result.isEmpty()) {
            return discard(load, reason(driver.failed() - failed, driver.sent() - sent));
        }
        Measurement measurement = result.get();
        double perSecond = measurement.figure(Measurement.OPS);
        max = load.kind() == Load.Kind.CLOSED ? Math.max(max, perSecond) : max;
        measured.add(measurement);
        return String.format(
                Locale.ROOT,
                "%s %,.0f/s (%s)",
                load.label(),
                perSecond,
                WarmUp.label(measurement.figure(Measurement.JIT)));
    }

    private Measurement measureOnce(Load load, long warmedNanos) {
        Map<Counter, Long> before = cluster.counts();
        long compiled = cluster.compileMillis();
        Driver.Outcome outcome = run(load, nanos);
        double jit = WarmUp.percent(cluster.compileMillis() - compiled, outcome.nanos());
        return Measurement.of(load, outcome, Meters.between(before, cluster.counts()))
                .withJit(jit, warmedNanos);
    }

    private String discard(Load load, String reason) {
        voids.put(load, reason);
        return load.label() + " void";
    }

    private String reason(long failed, long sent) {
        String first = driver.takeFailure();
        String what =
                sent == 0 ? failed + " reads got no answer" : failed + " of " + sent + " commands were not decided";
        return first.isEmpty() ? what : what + ", the first one: " + first;
    }

    private Driver.Outcome run(Load load, long length) {
        return switch (load.kind()) {
            case CLOSED -> driver.closed(load.amount(), length);
            case OPEN -> driver.open(Math.max(1, max * load.amount() / 100), length);
            case READS -> driver.reads(load.amount(), length);
        };
    }

    /**
     * Waits until all replicas have the same state. They must have applied every acknowledged command. A failed command
     * may be applied or not.
     */
    private void check() {
        List<Node.State> states = cluster.states();
        long end = System.nanoTime() + timeoutNanos;
        while (!agree(states) && System.nanoTime() - end < 0) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
            states = cluster.states();
        }
        if (!agree(states)) {
            throw new IllegalStateException("after " + driver.sent() + " commands, of which " + driver.failed()
                    + " failed, the replicas still have different or incomplete states: " + states);
        }
    }

    private boolean agree(List<Node.State> states) {
        long applied = states.get(0).applied();
        return states.stream().distinct().count() == 1
                && applied <= driver.sent()
                && applied >= driver.sent() - driver.failed();
    }
}
