package io.quorate.benchmarks.cluster;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.api.Role;
import io.quorate.api.StateMachine;
import io.quorate.benchmarks.stats.Statistics;
import io.quorate.benchmarks.trial.Cluster;
import io.quorate.benchmarks.trial.NodeSpec;
import io.quorate.internal.admin.AdminClient;
import io.quorate.internal.admin.StateCheck;
import io.quorate.transport.tcp.TcpDialer;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.function.UnaryOperator;

/** Measures how long commands wait while the leader takes a snapshot, and while three replicas in this process compare their states. */
public final class SnapshotWaits implements Closeable {
    private static final int RECORDS_PER_COMMAND = 1_000;
    private static final int LEASES = 100;
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    private final List<Replica<Table>> replicas = new ArrayList<>();
    private final AdminClient admin;

    /** The kinds of states. */
    public enum Layout {
        /** Records of numbers, strings and a date. */
        FLAT_RECORDS("flat records"),
        /** The same records, and 100 others that contain a set. */
        FLAT_BESIDE_SETS("flat records beside 100 sets"),
        /** Records with a list of three other records. */
        LISTS("records with lists"),
        /** The same, with the promise that commands replace them. */
        REPLACED_LISTS("records with lists, replacingValues()"),
        /** Mutable objects of a plain class, each in a map and in a queue. */
        SHARED_OBJECTS("plain objects in two places");

        private final String title;

        Layout(String title) {
            this.title = title;
        }

        /** Returns the name in a report. */
        public String title() {
            return title;
        }
    }

    /**
     * The medians of all rounds, in milliseconds.
     *
     * @param saving the duration of a snapshot
     * @param snapshotWait the highest latency of a command during the snapshot
     * @param checking the duration of a check
     * @param checkWait the highest latency of a command during the check
     */
    public record Result(double saving, double snapshotWait, double checking, double checkWait) {}

    private record Step(double millis, double longestWait) {}

    record User(long id, String name, String email, Instant created) {}

    record Lease(long timer, TreeSet<Long> users) {}

    record Line(String article, int count, long cents) {}

    record Order(long id, String customer, List<Line> lines, Instant placed) {}

    /** A state that can add or replace a record. */
    interface Table {
        void put(long id);
    }

    /** Each layout has its own class, because even an empty field affects how a state is saved. */
    static class Users implements Table {
        private final TreeMap<Long, User> users = new TreeMap<>();

        @Override
        public void put(long id) {
            users.put(id, new User(id, "Customer " + id, "c" + id + "@example.org", Instant.ofEpochSecond(id)));
        }
    }

    static final class LeasedUsers extends Users {
        private final TreeMap<Long, Lease> leases = new TreeMap<>();

        @Override
        public void put(long id) {
            super.put(id);
            if (id < LEASES) {
                leases.put(id, new Lease(id, new TreeSet<>(List.of(id, id + 1, id + 2))));
            }
        }
    }

    static final class Orders implements Table {
        private final TreeMap<Long, Order> orders = new TreeMap<>();

        @Override
        public void put(long id) {
            List<Line> lines = new ArrayList<>(3);
            for (int count = 1; count <= 3; count++) {
                lines.add(new Line("article-" + id % (331L * count), count, 1_999));
            }
            orders.put(id, new Order(id, "Customer " + id, lines, Instant.ofEpochSecond(id)));
        }
    }

    static final class Bid {
        long id;
        long price;
        String owner;
    }

    static final class Book implements Table {
        private final TreeMap<Long, Bid> byId = new TreeMap<>();
        private final ArrayDeque<Bid> queue = new ArrayDeque<>();

        @Override
        public void put(long id) {
            Bid bid = byId.get(id);
            if (bid == null) {
                bid = new Bid();
                byId.put(id, bid);
                queue.add(bid);
            }
            bid.id = id;
            bid.price = 1_999;
            bid.owner = "Customer " + id;
        }
    }

    record Put(int from, int count) implements Command<Table, Void> {
        @Override
        public Void apply(Table table, Context context) {
            for (long id = from; id < (long) from + count; id++) {
                table.put(id);
            }
            return null;
        }
    }

    /** Starts three replicas in an empty directory. */
    public SnapshotWaits(Layout layout, String protocol, Path directory) throws IOException {
        List<NodeSpec> specs = NodeSpec.all(3, directory, true);
        Quorates quorates = new Quorates(protocol).with("limits.deadline", TIMEOUT.toSeconds() + "s");
        StateMachine<Table> machine = machine(layout);
        for (NodeSpec spec : specs) {
            replicas.add(quorates.start(spec, UnaryOperator.identity(), UnaryOperator.identity(), machine));
        }
        admin = new AdminClient(new TcpDialer(), specs.get(0).address(1), TIMEOUT);
    }

    private static StateMachine<Table> machine(Layout layout) {
        Supplier<Table> empty = switch (layout) {
            case FLAT_RECORDS -> Users::new;
            case FLAT_BESIDE_SETS -> LeasedUsers::new;
            case LISTS, REPLACED_LISTS -> Orders::new;
            case SHARED_OBJECTS -> Book::new;
        };
        StateMachine<Table> machine = StateMachine.of(empty)
                .command(1, Put.class)
                .value(2, User.class)
                .value(3, Lease.class)
                .value(4, Line.class)
                .value(5, Order.class)
                .value(6, Bid.class);
        return layout == Layout.REPLACED_LISTS ? machine.replacingValues() : machine;
    }

    /** Fills the state, and takes a snapshot and runs a check in each round. An additional first round is not counted. */
    public Result measure(int records, int rounds) {
        for (int from = 0; from < records; from += RECORDS_PER_COMMAND) {
            write(leader(), new Put(from, Math.min(RECORDS_PER_COMMAND, records - from)));
        }
        System.gc(); // Otherwise, the first collections would still move the new state.
        List<Step> snapshots = new ArrayList<>();
        List<Step> checks = new ArrayList<>();
        for (int round = 0; round <= rounds; round++) {
            snapshots.add(during(() -> leader().snapshot()));
            checks.add(during(() -> CompletableFuture.runAsync(this::check)));
        }
        return new Result(
                median(snapshots, Step::millis),
                median(snapshots, Step::longestWait),
                median(checks, Step::millis),
                median(checks, Step::longestWait));
    }

    private static double median(List<Step> steps, ToDoubleFunction<Step> figure) {
        return Statistics.median(steps.stream().skip(1).mapToDouble(figure).toArray());
    }

    private void check() {
        try {
            StateCheck check = admin.check();
            if (!check.isComplete() || !check.isEqual()) {
                throw new IOException("the states differ, or a digest is missing: " + check);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Proposes one command after the other until an operation ends. */
    private Step during(Supplier<CompletableFuture<?>> operation) {
        Replica<Table> leader = leader();
        write(leader, new Put(0, 1)); // A replica repeats no snapshot at the same index.
        long begin = System.nanoTime();
        CompletableFuture<Long> end = operation.get().thenApply(any -> System.nanoTime());
        long longest = 0;
        do {
            long proposed = System.nanoTime();
            write(leader, new Put(0, 1));
            longest = Math.max(longest, System.nanoTime() - proposed);
        } while (!end.isDone());
        return new Step((end.join() - begin) / 1e6, longest / 1e6);
    }

    /** Retries the idempotent command, because a long garbage collection can cause a leader change. */
    private static void write(Replica<Table> replica, Put command) {
        Outcome<Void> outcome = replica.propose(command).join();
        while (outcome instanceof Outcome.Unknown) {
            outcome = replica.propose(command).join();
        }
        outcome.orThrow();
    }

    private Replica<Table> leader() {
        return Cluster.awaitLeader(() -> replicas.stream()
                .filter(replica -> replica.status().role() == Role.LEADER)
                .findFirst());
    }

    @Override
    public void close() {
        replicas.forEach(Replica::close);
    }
}
