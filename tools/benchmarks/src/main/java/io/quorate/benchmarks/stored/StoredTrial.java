package io.quorate.benchmarks.stored;

import com.google.errorprone.annotations.FormatMethod;
import io.quorate.api.Change;
import io.quorate.api.Client;
import io.quorate.api.Configuration;
import io.quorate.api.NodeId;
import io.quorate.api.Session;
import io.quorate.benchmarks.stats.Statistics;
import io.quorate.benchmarks.stored.StoredNode.Request;
import io.quorate.benchmarks.trial.WarmUp;
import io.quorate.internal.admin.StateCheck;
import io.quorate.internal.change.ChangeRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;

/** Measures one cluster with one database of one size. Prints its progress, and returns each result as a line of text. */
public final class StoredTrial implements AutoCloseable {
    /** The filling waits for all replicas after this size, which bounds the open transaction of a slow one. */
    private static final int FILL_MEGABYTES = 50;

    private static final long PROGRESS_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Settings settings;
    private final StoredCluster cluster;
    private long lastProgress = System.nanoTime();

    /**
     * The parameters of a trial.
     *
     * @param round the duration of one measurement of the throughput
     * @param rate the commands per second in all steps that do not measure the throughput
     * @param limit the longest time for one operation
     * @param minAlone the least number of commands that each database applies alone in a round
     * @param maxWarmUp the longest time for which the replicas repeat a round that is not warm
     */
    public record Settings(
            Database database,
            int megabytes,
            String protocol,
            int rounds,
            Duration round,
            int rate,
            Duration limit,
            int minAlone,
            Duration maxWarmUp) {
        /**
         * Returns the number of commands for each database alone. A short run would leave its compactions to the replicas. The
         * number is also the seed of the rows, so it differs between the rounds, or a round would find its rows in the cache.
         */
        long commandsAlone(double replicatedPerSecond, int number) {
            return Math.max(minAlone, Math.round(replicatedPerSecond * round.toMillis() / 1000)) + number;
        }

        long rows() {
            return (long) megabytes * Rows.PER_MEGABYTE;
        }
    }

    /** The measurements. They must run in this order, because a new member changes the cluster. */
    public enum Step {
        THROUGHPUT,
        RESTART,
        ROLLING,
        CHECK,
        JOIN,
        /** An {@link AgingTrial} for each database. */
        AGING,
        AGING_IN_MEMORY;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** Prepares a cluster in an empty directory. */
    public StoredTrial(Settings settings, Path directory) throws IOException {
        this.settings = settings;
        this.cluster = new StoredCluster(settings, directory);
    }

    StoredCluster cluster() {
        return cluster;
    }

    /** Starts the replicas, and fills their databases. */
    public String fill() throws IOException, InterruptedException {
        long begin = System.nanoTime();
        for (NodeHandle node : cluster.members()) {
            node.launch();
        }
        cluster.askAll(Request.OPEN, 0);
        try (Client<Table> client = cluster.connect();
                Session<Table> session = client.session().get(settings.limit().toSeconds(), TimeUnit.SECONDS)) {
            for (int done = 1; done <= settings.megabytes(); done++) {
                session.propose(new Rows.Fill(done - 1))
                        .get(settings.limit().toSeconds(), TimeUnit.SECONDS)
                        .orThrow();
                if (done % FILL_MEGABYTES == 0 || done == settings.megabytes()) {
                    cluster.askAll(Request.READ, 0);
                    progress(text("%,d MB", done));
                }
            }
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException("the cluster does not apply commands (" + e + "): " + cluster.statuses(), e);
        }
        return text("%,d rows in %.1f s", settings.rows(), secondsSince(begin));
    }

    /**
     * Runs a step.
     *
     * @throws IOException if the step does not end in time, or if the cluster breaks a promise
     */
    public String measure(Step step) throws IOException, InterruptedException {
        return switch (step) {
            case THROUGHPUT -> throughput();
            case RESTART -> underLoad(this::restarts);
            case ROLLING -> underLoad(this::rollingRestart);
            case CHECK -> underLoad(load -> check());
            case AGING, AGING_IN_MEMORY -> throw new IllegalArgumentException(step + " needs an AgingTrial");
            case JOIN -> {
                cutLogs();
                yield underLoad(load -> join())
                        + text(
                                "; a synced copy of a file of this size takes %.1f s",
                                FileCopy.seconds(cluster.newcomer().directory(), settings.megabytes()));
            }
        };
    }

    private interface LoadedStep {
        String run(SteadyLoad load) throws IOException, InterruptedException;
    }

    private String underLoad(LoadedStep step) throws IOException, InterruptedException {
        try (SteadyLoad load = new SteadyLoad(cluster.connect(), settings).start()) {
            load.runForASecond();
            return step.run(load) + "; " + load.finish();
        }
    }

    /** Uses the same processes and files with and without replicas, in turns. Round 0 is for the JIT compiler. */
    private String throughput() throws IOException {
        double[] replicated = new double[settings.rounds() + 1];
        double[] alone = new double[replicated.length];
        double[] ratios = new double[replicated.length];
        double[] jit = new double[replicated.length];
        for (int round = 0; round < ratios.length; round++) {
            Rate together = untilWarm(
                    () -> withJit(() -> propose(settings.round())),
                    round == 0 ? Duration.ZERO : settings.maxWarmUp(),
                    System::nanoTime);
            cluster.askAll(Request.CLOSE, 0);
            long commands = settings.commandsAlone(together.perSecond, round);
            Rate apart = withJit(() -> applyAlone(commands));
            replicated[round] = together.perSecond;
            alone[round] = apart.perSecond;
            jit[round] = Math.max(together.jitPercent, apart.jitPercent);
            ratios[round] = replicated[round] / alone[round];
            System.out.println(text(
                    "    %s: %,.0f replicated, %,.0f alone, ratio %.2f (replicated: %s; alone: %s)",
                    round == 0 ? "warm-up" : "round " + round,
                    replicated[round],
                    alone[round],
                    ratios[round],
                    WarmUp.label(together.jitPercent),
                    WarmUp.label(apart.jitPercent)));
            cluster.askAll(Request.OPEN, 0);
        }
        cluster.askAll(Request.READ, 0);
        return text(
                "%.2f of three databases alone (%,.0f and %,.0f commands per second; medians); worst round: %s",
                medianAfterWarmUp(ratios),
                medianAfterWarmUp(replicated),
                medianAfterWarmUp(alone),
                WarmUp.label(Arrays.stream(jit).skip(1).max().orElseThrow()));
    }

    record Rate(double perSecond, double jitPercent) {}

    interface Round {
        Rate measure() throws IOException;
    }

    /** Repeats a round until it is warm or the time is up. Each opening of the replicas makes the JIT compiler work again. */
    static Rate untilWarm(Round round, Duration cap, LongSupplier clock) throws IOException {
        long end = clock.getAsLong() + cap.toNanos();
        Rate rate = round.measure();
        while (!WarmUp.isWarm(rate.jitPercent) && clock.getAsLong() - end < 0) {
            System.out.println(text("    again: %,.0f replicated (%s)", rate.perSecond, WarmUp.label(rate.jitPercent)));
            rate = round.measure();
        }
        return rate;
    }

    private interface Throughput {
        double measure() throws IOException;
    }

    private Rate withJit(Throughput throughput) throws IOException {
        long compiled = sum(Request.COMPILE_MILLIS);
        long begin = System.nanoTime();
        double perSecond = throughput.measure();
        return new Rate(perSecond, WarmUp.percent(sum(Request.COMPILE_MILLIS) - compiled, System.nanoTime() - begin));
    }

    private double applyAlone(long commands) throws IOException {
        return cluster.askAll(Request.APPLY_ALONE, commands).stream()
                .mapToLong(Long::longValue)
                .average()
                .orElseThrow();
    }

    private static double medianAfterWarmUp(double[] values) {
        return Statistics.median(Arrays.copyOfRange(values, 1, values.length));
    }

    /** Returns the commands per second that all replicas apply, so the time for a follower to catch up counts, too. */
    private double propose(Duration duration) throws IOException {
        NodeHandle leader = cluster.leader();
        long begin = System.nanoTime();
        leader.send(Request.PROPOSE, duration.toMillis());
        double commands = leader.answer(Request.PROPOSE) * secondsSince(begin);
        cluster.askAll(Request.READ, 0);
        return commands / secondsSince(begin);
    }

    private String restarts(SteadyLoad load) throws IOException, InterruptedException {
        double[] seconds = new double[settings.rounds()];
        for (int round = 0; round < seconds.length; round++) {
            seconds[round] =
                    restart(cluster.members().get(round % cluster.members().size()));
            load.runForASecond();
        }
        return text(
                "a killed node serves after %.2f s (median; at most %.2f s)",
                Statistics.median(seconds), Arrays.stream(seconds).max().orElseThrow());
    }

    /** Returns the seconds from the start of the new JVM until its first linearizable read. */
    private static double restart(NodeHandle node) throws IOException {
        node.kill();
        long begin = System.nanoTime();
        node.launch();
        node.ask(Request.OPEN);
        double opened = secondsSince(begin);
        node.ask(Request.READ);
        double served = secondsSince(begin);
        System.out.println(
                text("    %s has started after %.2f s, and serves after %.2f s", node.name(), opened, served));
        return served;
    }

    private String rollingRestart(SteadyLoad load) throws IOException, InterruptedException {
        long snapshots = -views();
        for (NodeHandle node : cluster.members()) {
            node.ask(Request.CLOSE);
            snapshots += node.ask(Request.VIEWS);
            load.runForASecond();
            restart(node);
        }
        snapshots += views();
        if (snapshots > 0) {
            throw new IOException(
                    "the rolling restart has taken " + snapshots + " full snapshots, but should need none");
        }
        return "0 full snapshots";
    }

    private long views() throws IOException {
        return sum(Request.VIEWS);
    }

    private long sum(Request request) throws IOException {
        return cluster.askAll(request, 0).stream().mapToLong(Long::longValue).sum();
    }

    private String check() throws IOException {
        long begin = System.nanoTime();
        StateCheck check = cluster.members().get(0).admin().check();
        if (!check.isComplete() || !check.isEqual()) {
            throw new IOException("the states differ, or a digest is missing: " + check);
        }
        return text("equal after %.1f s", secondsSince(begin));
    }

    /** While a log is complete, a new member would repeat the filling instead of fetching a snapshot. */
    private void cutLogs() throws IOException {
        long begin = System.nanoTime();
        while (cluster.statuses().stream().anyMatch(status -> status.base() == 0)) {
            if (secondsSince(begin) > settings.limit().toSeconds()) {
                throw new IOException("the replicas do not truncate their logs: " + cluster.statuses());
            }
            propose(Duration.ofSeconds(1));
        }
    }

    private String join() throws IOException {
        NodeHandle node = cluster.newcomer();
        long viewsBefore = views();
        long begin = System.nanoTime();
        node.launch();
        node.ask(Request.OPEN);
        NodeHandle leader = cluster.leaderThatKnowsNewcomer();
        Configuration withLearner = change(leader, new ChangeRequest.AddLearner(NodeId.of(node.name()), true));
        node.ask(Request.READ);
        double served = secondsSince(begin);
        change(leader, new ChangeRequest.Reconfigure(withLearner.withVoters("n1", "n2", "n3", node.name())));
        node.ask(Request.READ);
        return text(
                "a new member serves after %.1f s, and votes after %.1f s; exports: %d",
                served, secondsSince(begin), views() - viewsBefore);
    }

    private Configuration change(NodeHandle leader, ChangeRequest request) throws IOException {
        Change.Result result = leader.admin().change(request, step -> progress(step.detail()));
        if (result instanceof Change.Result.Done done) {
            return done.configuration();
        }
        throw new IOException(request + " has failed: " + result);
    }

    private void progress(String line) {
        if (System.nanoTime() - lastProgress >= PROGRESS_NANOS) {
            lastProgress = System.nanoTime();
            System.out.println("    " + line);
        }
    }

    private static double secondsSince(long begin) {
        return (System.nanoTime() - begin) / 1e9;
    }

    @FormatMethod
    private static String text(String format, Object... values) {
        return String.format(Locale.ROOT, format, values);
    }

    @Override
    public void close() {
        cluster.close();
    }
}
