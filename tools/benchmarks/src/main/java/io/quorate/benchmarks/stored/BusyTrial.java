package io.quorate.benchmarks.stored;

import io.quorate.api.Client;
import io.quorate.api.Outcome;
import io.quorate.api.ReplicaStatus;
import io.quorate.api.Role;
import io.quorate.benchmarks.stored.Flow.Period;
import io.quorate.benchmarks.stored.StoredNode.Request;
import io.quorate.coordination.Coordination;
import io.quorate.coordination.Lease;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/** Measures what long reports and an overload cost a light client, which sends a few commands and holds a lease. */
public final class BusyTrial {
    private static final Duration LEASE = Duration.ofSeconds(10);
    private static final Duration USUAL_DEADLINE = Duration.ofSeconds(5);
    private static final long PROBE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final int OPEN_COMMANDS = 64;
    private static final int OPEN_REPORTS = 3;
    private static final int RATE_BESIDE_OVERLOAD = 10;
    private static final int RETRYING_CLIENTS = 16;
    private static final Rows.Stall RETRIED_COMMAND = new Rows.Stall(10);
    /** Uses 0.7 of the capacity. */
    private static final int RATE_OF_RETRYING_CLIENTS = 70;

    private final StoredCluster cluster;
    private final StoredTrial.Settings settings;
    private final Duration round;

    private BusyTrial(StoredCluster cluster, StoredTrial.Settings settings) {
        this.cluster = cluster;
        this.settings = settings;
        this.round = settings.round();
    }

    /** Runs all steps on SQLite in an empty directory, and passes on a line of text for each. */
    public static void run(StoredTrial.Settings settings, Path directory, Consumer<String> results)
            throws IOException, InterruptedException {
        try (StoredTrial stored = new StoredTrial(settings, directory)) {
            stored.fill();
            BusyTrial trial = new BusyTrial(stored.cluster(), settings);
            results.accept("overlapping reports: " + trial.overlappingReports()); // Also warms up the JIT compiler.
            results.accept("one long report: " + trial.longReport());
            double capacity = trial.capacity(trial::slowTouch);
            results.accept(text("capacity: %,.0f slow commands per second", capacity));
            results.accept("2 times the capacity: " + trial.overload(trial::slowTouch, capacity, 2));
            results.accept("10 times the capacity: " + trial.overload(trial::slowTouch, capacity, 10));
            trial.queries(results);
            // This step is the last, because a cluster that does not recover would distort the next one.
            results.accept("retries after a stall: " + trial.retriesAfterStall());
        }
    }

    /** A request of the heavy client. */
    private interface Call extends Function<Client<Table>, CompletableFuture<Outcome<Long>>> {}

    /** One step, with a heavy and a light client of the leader. */
    private final class Step implements AutoCloseable {
        final NodeHandle leader = cluster.leader();
        final Client<Table> heavy;
        final Client<Table> light;
        final Coordination coordination;
        final Lease lease;
        final Set<String> lost = new TreeSet<>();

        Step(Duration deadline) throws IOException, InterruptedException {
            heavy = cluster.connect(leader, deadline);
            light = cluster.connect(leader, USUAL_DEADLINE);
            coordination = Coordination.of(light);
            lease = coordination
                    .lock("light")
                    .tryAcquire(LEASE, settings.limit())
                    .orElseThrow(() -> new IOException("the light client gets no lock: " + light.health()));
        }

        /** Probes the nodes for some time. Returns the largest size of the leader's write-ahead log in MiB. */
        long watch(Duration duration) throws IOException, InterruptedException {
            long end = System.nanoTime() + duration.toNanos();
            long bytes = 0;
            do {
                TimeUnit.NANOSECONDS.sleep(Math.min(PROBE_NANOS, end - System.nanoTime()));
                for (NodeHandle node : cluster.members()) {
                    ReplicaStatus status = node.admin().status().status();
                    expect(status.canServe(), "readiness");
                    expect(!node.equals(leader) || status.role() == Role.LEADER, "leadership");
                }
                expect(lease.held(), "lease");
                Path log = leader.directory().resolve("state").resolve("state.db-wal");
                bytes = Math.max(bytes, log.toFile().length());
            } while (System.nanoTime() < end);
            return bytes >> 20;
        }

        private void expect(boolean isKept, String what) {
            if (!isKept) {
                lost.add(what);
            }
        }

        String losses() {
            return lost.isEmpty() ? "lease, readiness and leadership kept" : "LOST: " + String.join(", ", lost);
        }

        @Override
        public void close() {
            lease.close();
            coordination.close();
            light.close();
            heavy.close();
        }
    }

    private String longReport() throws IOException, InterruptedException {
        try (Step step = new Step(round.plus(settings.limit()));
                Flow commands = Flow.atRate(settings.rate(), () -> touch(step.light))) {
            step.watch(round.dividedBy(5));
            commands.cut();
            step.watch(round);
            Period usual = commands.cut();
            CompletableFuture<Outcome<Long>> report =
                    step.heavy.query(new Rows.Scan(settings.rows(), round.toMillis()));
            step.watch(round);
            Period beside = commands.finish();
            return text(
                    "p99 of commands %,.1f ms, usually %,.1f ms, ratio %.2f; %,d of %,d failed; the report is %s; %s",
                    beside.p99Millis(),
                    usual.p99Millis(),
                    beside.p99Millis() / usual.p99Millis(),
                    beside.failed(),
                    beside.ended(),
                    report.join().getClass().getSimpleName(),
                    step.losses());
        }
    }

    /** A log without a bound would be twice as large in the second half. */
    private String overlappingReports() throws IOException, InterruptedException {
        Duration each = round.dividedBy(10);
        Rows.Scan scan = new Rows.Scan(settings.rows(), each.toMillis());
        try (Step step = new Step(round.plus(settings.limit()));
                Flow commands =
                        new Flow(0, OPEN_COMMANDS / 4, () -> step.light.propose(new Rows.Scatter(settings.rows())));
                Flow reports = new Flow(each.toNanos() / 2, OPEN_REPORTS, () -> step.heavy.query(scan))) {
            long first = step.watch(round.multipliedBy(3).dividedBy(4));
            long second = step.watch(round.multipliedBy(3).dividedBy(4));
            Period written = commands.finish();
            Period read = reports.finish();
            return text(
                    "write-ahead log at most %,d MiB in the first half and %,d MiB in the second;"
                            + " %,d of %,d reports and %,d of %,d commands failed; %s",
                    first, second, read.failed(), read.ended(), written.failed(), written.ended(), step.losses());
        }
    }

    private double capacity(Call call) throws IOException, InterruptedException {
        try (Step step = new Step(USUAL_DEADLINE);
                Flow calls = new Flow(0, OPEN_COMMANDS, () -> call.apply(step.heavy))) {
            step.watch(round.dividedBy(10));
            calls.cut();
            step.watch(round.dividedBy(2));
            Period period = calls.finish();
            if (period.ended() == 0 || period.failed() > 0) {
                throw new IOException("the capacity cannot be measured; the outcomes: " + period.outcomes());
            }
            return period.rate(Outcome.Decided.class);
        }
    }

    private String overload(Call call, double capacity, int times) throws IOException, InterruptedException {
        try (Step step = new Step(USUAL_DEADLINE);
                Flow few = Flow.atRate(RATE_BESIDE_OVERLOAD, () -> touch(step.light));
                Flow many = Flow.atRate(times * capacity, () -> call.apply(step.heavy))) {
            step.watch(round.dividedBy(2));
            many.cut();
            step.watch(round);
            Period heavy = many.cut();
            many.finish();
            Period light = few.finish();
            return text(
                    "per second %,.0f Decided (%.2f of the capacity), %,.0f Overloaded, %,.0f Dropped, %,.0f Unknown"
                            + " (%.1f %% of all); %s; %s",
                    heavy.rate(Outcome.Decided.class),
                    heavy.rate(Outcome.Decided.class) / capacity,
                    heavy.rate(Outcome.Overloaded.class),
                    heavy.rate(Outcome.Dropped.class),
                    heavy.rate(Outcome.Unknown.class),
                    100.0 * heavy.count(Outcome.Unknown.class) / Math.max(1, heavy.ended()),
                    lightClient(light),
                    step.losses());
        }
    }

    private void queries(Consumer<String> results) throws IOException, InterruptedException {
        Call query = client -> client.query(new Rows.SlowGet(0));
        double capacity = capacity(query);
        results.accept(text("capacity: %,.0f slow queries per second", capacity));
        for (int times : new int[] {2, 6}) {
            results.accept(
                    text("remote queries at %d times the capacity: %s", times, overload(query, capacity, times)));
            results.accept(text("local queries at %d times the capacity: %s", times, localQueries(capacity, times)));
        }
    }

    private String localQueries(double capacity, int times) throws IOException, InterruptedException {
        try (Step step = new Step(USUAL_DEADLINE);
                Flow few = Flow.atRate(RATE_BESIDE_OVERLOAD, () -> touch(step.light))) {
            step.leader.ask(Request.BEGIN_QUERIES, Math.round(times * capacity));
            step.watch(round.dividedBy(2));
            step.leader.ask(Request.ANSWERED_QUERIES);
            step.watch(round);
            long answered = step.leader.ask(Request.ANSWERED_QUERIES);
            step.leader.ask(Request.END_QUERIES);
            return text(
                    "per second %,d Decided (%.2f of the capacity); %s; %s",
                    answered, answered / capacity, lightClient(few.finish()), step.losses());
        }
    }

    /** The clients have recovered if no attempt fails in the last round. There is no lease, because the stall could end it. */
    private String retriesAfterStall() throws IOException, InterruptedException {
        NodeHandle leader = cluster.leader();
        Duration stall = round.multipliedBy(4).dividedBy(5);
        Duration timeout = round.multipliedBy(3);
        try (Client<Table> heavy = cluster.connect(leader, round.plus(settings.limit()));
                var clients = new RetryingClients(RETRYING_CLIENTS, () -> cluster.connect(leader, USUAL_DEADLINE));
                Flow requests = Flow.atRate(RATE_OF_RETRYING_CLIENTS, () -> clients.propose(RETRIED_COMMAND))) {
            Thread.sleep(round.dividedBy(2).toMillis());
            long endOfStall = System.nanoTime() + stall.toNanos();
            var stalled = heavy.propose(new Rows.Stall(stall.toMillis()));
            Thread.sleep(stall.plus(timeout).toMillis());
            requests.cut();
            Thread.sleep(round.toMillis());
            Period last = requests.cut();
            double seconds = clients.secondsOfFailuresSince(endOfStall);
            return text(
                    "%s %.1f s after the stall; in the last %.1f s, %,d of %,d requests failed, p99 %,.0f ms; the stall is %s",
                    seconds * 1e3 < timeout.toMillis() ? "all are answered again" : "NO RECOVERY",
                    seconds,
                    last.seconds(),
                    last.failed(),
                    last.ended(),
                    last.p99Millis(),
                    stalled.join().getClass().getSimpleName());
        }
    }

    private static String lightClient(Period period) {
        return text(
                "light client: %,d of %,d failed, p99 %,.0f ms", period.failed(), period.ended(), period.p99Millis());
    }

    private CompletableFuture<Outcome<Long>> touch(Client<Table> client) {
        return client.propose(new Rows.Touch(ThreadLocalRandom.current().nextLong(settings.rows())));
    }

    private CompletableFuture<Outcome<Long>> slowTouch(Client<Table> client) {
        return client.propose(new Rows.SlowTouch(ThreadLocalRandom.current().nextLong(settings.rows())));
    }

    private static String text(String format, Object... values) {
        return String.format(Locale.ROOT, format, values);
    }
}
