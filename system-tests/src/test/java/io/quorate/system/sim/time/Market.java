package io.quorate.system.sim.time;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Client;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Metric;
import io.quorate.api.NodeId;
import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaStatus;
import io.quorate.api.StateMachine;
import io.quorate.coordination.Coordination;
import io.quorate.coordination.Lease;
import io.quorate.system.sim.Protocols;
import io.quorate.testkit.internal.engine.SlowTask;
import io.quorate.testkit.internal.life.UserProcess;
import io.quorate.testkit.sim.SimClient;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import io.quorate.testkit.sim.SimWorld;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** A simulated cluster whose commands report if they have overtaken a due timer. */
final class Market implements AutoCloseable {
    static final StateMachine<Book> MACHINE = StateMachine.of(Book::new)
            .command(1, Plan.class)
            .command(2, Expire.class)
            .command(3, Trade.class)
            .value(4, Seen.class)
            .with(100, Coordination.MACHINE);

    static final class Book {
        /** The number of pending timers for each date. */
        final TreeMap<Long, Integer> open = new TreeMap<>();

        long trades;

        void set(long date, Expire expire, Context context) {
            open.merge(date, 1, Integer::sum);
            context.at(Instant.ofEpochMilli(date), expire);
        }
    }

    /** Sets timers that begin to be due in a second. Each works for some microseconds, and repeats after a period above 0. */
    record Plan(boolean isDated, int timers, int spreadMillis, int micros, int period) implements Command<Book, Void> {
        static Plan wave(int timers, int micros) {
            return new Plan(true, timers, 0, micros, 0);
        }

        @Override
        public Void apply(Book book, Context context) {
            for (long i = 0; i < timers; i++) {
                long delay = 1_000 + i * spreadMillis / timers;
                long date = context.date().toEpochMilli() + delay;
                if (isDated) {
                    book.set(date, new Expire(date, micros, period), context);
                } else {
                    context.after(Duration.ofMillis(delay), new Expire(0, micros, 0));
                }
            }
            return null;
        }
    }

    /** Throws if its work is negative. */
    record Expire(long date, int micros, int period) implements Command<Book, Void> {
        @Override
        public Void apply(Book book, Context context) {
            if (micros < 0) {
                throw new IllegalStateException("a faulty timer");
            } else if (micros > 0) {
                SlowTask.spend(micros);
            }
            book.open.computeIfPresent(date, (key, count) -> count == 1 ? null : count - 1);
            if (period > 0) {
                long next = context.date().toEpochMilli() + period;
                book.set(next, new Expire(next, micros, period), context);
            }
            return null;
        }
    }

    record Seen(long number, long date, boolean overtakes) {}

    record Trade() implements Command<Book, Seen> {
        @Override
        public Seen apply(Book book, Context context) {
            long date = context.date().toEpochMilli();
            return new Seen(++book.trades, date, book.open.floorKey(date) != null);
        }
    }

    /** The number of commands that have overtaken a timer, and the longest time until an answer. */
    record Trading(int overtaking, long slowestMillis) {}

    final SimWorld world;
    final SimCluster sim;
    private final StateMachine<Book> machine;
    private long processes;

    Market(Protocols protocol) {
        this(protocol, MACHINE, 0);
    }

    Market(Protocols protocol, StateMachine<Book> machine, int roundTripMillis) {
        this.machine = machine;
        world = SimWorld.of(
                SimSetup.of(protocol.factory(), SimSetup.SEED_WITHOUT_SUBSCRIBERS)
                        .withNodes(3)
                        .withDeadline(500),
                machine);
        world.hasSlowTasks = true;
        sim = new SimCluster(world);
        sim.names().forEach(node -> sim.time().setCalendar(node, 0));
        sim.names().forEach(node -> world.network.roundTrip(NodeId.of(node), roundTripMillis));
        sim.await(() -> "all nodes serve", () -> sim.names().stream().allMatch(this::serves), 30_000);
        sim.runFor(1_000);
    }

    private boolean serves(String node) {
        return sim.replicaStatus(node).filter(ReplicaStatus::canServe).isPresent();
    }

    String leader() {
        return sim.leader().orElseThrow();
    }

    String follower() {
        return sim.others(leader()).get(0);
    }

    Replica<Book> replica(String node) {
        return sim.replica(node).orElseThrow().part(machine);
    }

    double metric(String node, Metric metric) {
        return replica(node).metrics().value(metric);
    }

    /** Returns the replicas of the running nodes. */
    List<Client<Book>> replicas() {
        return sim.names().stream()
                .filter(sim::isUp)
                .<Client<Book>>map(this::replica)
                .toList();
    }

    /** Returns these replicas, and a new remote client of each. */
    List<Client<Book>> clients() {
        List<Client<Book>> all = new ArrayList<>(replicas());
        for (String node : sim.names()) {
            SimClient<Book> remote = new SimClient<>(sim, machine, List.of(node), 500);
            sim.await(() -> "a connection", () -> remote.node().isPresent(), 5_000);
            all.add(remote.client());
        }
        return all;
    }

    void plan(Plan plan) {
        await(replica(leader()).propose(plan)).orThrow();
    }

    CompletableFuture<Lease> lock(String node, int millis) {
        Coordination locks = Coordination.of(UserProcess.offeredBy(replica(node), sim, () -> ++processes, () -> true));
        return locks.lock("job " + processes).request(Duration.ofMillis(millis));
    }

    /** Sends a command every 10 ms, through each client in turn. Each must be applied once, in order, and under a fresh date. */
    Trading trade(List<Client<Book>> clients, int millis) {
        List<CompletableFuture<Outcome<Seen>>> outcomes = new ArrayList<>();
        List<Long> dates = new ArrayList<>();
        long[] slowest = {0};
        for (int i = 0; i < millis / 10; i++) {
            long sent = sim.nowMillis();
            dates.add(sim.time().today());
            outcomes.add(clients.get(i % clients.size())
                    .propose(new Trade())
                    .whenComplete((any, none) -> slowest[0] = Math.max(slowest[0], sim.nowMillis() - sent)));
            sim.runFor(10);
        }
        List<Seen> seen = outcomes.stream().map(one -> await(one).orThrow()).toList();
        for (int i = 0; i < seen.size(); i++) {
            assertThat(dates.get(i) - seen.get(i).date)
                    .as("the age of the date")
                    .isLessThan(150);
            assertThat(seen.get(i).number).isGreaterThan(i < clients.size() ? 0 : seen.get(i - clients.size()).number);
        }
        var numbers = seen.stream().mapToLong(Seen::number).summaryStatistics();
        assertThat(numbers.getMax() - numbers.getMin() + 1)
                .as("applied commands")
                .isEqualTo(seen.size());
        return new Trading((int) seen.stream().filter(Seen::overtakes).count(), slowest[0]);
    }

    /** Keeps 200 commands open for some time, and returns the number of answers per second. */
    long throughput(Client<Book> client, int millis) {
        List<CompletableFuture<Outcome<Seen>>> open = new ArrayList<>();
        long answers = 0;
        for (int i = 0; i < millis; i += 5) {
            while (open.size() < 200) {
                open.add(client.propose(new Trade()));
            }
            sim.runFor(5);
            open.removeIf(one -> one.isDone() && one.join().orThrow() != null);
            answers += 200 - open.size();
        }
        return answers * 1_000 / millis;
    }

    <T> T await(CompletableFuture<T> future) {
        sim.await(() -> "an answer", future::isDone, 60_000);
        return future.join();
    }

    /** Releases the threads of the tasks that are under way. */
    @Override
    public void close() {
        sim.names().forEach(sim::crash);
    }
}
