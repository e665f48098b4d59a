package io.quorate.benchmarks.cluster;

import io.quorate.api.Client;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Event;
import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.api.Role;
import io.quorate.api.StateMachine;
import io.quorate.benchmarks.trial.Cluster;
import io.quorate.client.Clients;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAccumulator;

/** Writes as fast as possible to two clusters in this process: one without events, and one whose events remote clients consume. */
public final class ManyConsumers implements Closeable {
    private static final int IN_FLIGHT = 1_024;
    private static final double NANOS_PER_SECOND = 1e9;

    private final StateMachine<Market> machine;
    private final List<Replica<Market>> plain;
    private final List<Replica<Market>> emitting;
    private final List<Client<Market>> clients = new ArrayList<>();
    private long position;

    /** The state. */
    static final class Market {
        private long volume;
    }

    /** The event. A quantity of 0 ends a measurement. */
    record Trade(long buyer, long seller, long price, int quantity) {}

    record Buy(int quantity, boolean emits) implements Command<Market, Void> {
        @Override
        public Void apply(Market market, Context context) {
            market.volume += quantity;
            if (emits) {
                context.emit(new Trade(context.index(), market.volume, 10_000, quantity));
            }
            return null;
        }
    }

    /** The writer's commands per second, and the greatest age of an event when a consumer received it. */
    public record Result(double commands, long lagMillis) {}

    /** Starts both clusters in an empty directory. */
    public ManyConsumers(String protocol, Path directory, long retainedBytes) throws IOException {
        StateMachine<Market> base = StateMachine.of(Market::new).command(1, Buy.class);
        machine = base.value(2, Trade.class).event(Trade.class, retainedBytes);
        Quorates nodes = new Quorates(protocol).with("clients.allow.anonymous", List.of("Trade"));
        plain = nodes.startThree(directory.resolve("plain"), base);
        emitting = nodes.startThree(directory.resolve("emitting"), machine);
    }

    /** Returns the commands per second of the application that declares no events. */
    public double withoutEvents(double seconds) {
        return write(plain, 0, seconds);
    }

    /** Measures with consumers that are spread over the nodes. Commands emit one event each, up to a rate per second. */
    public Result withEvents(int consumers, double rate, double seconds) {
        var voters = leader(emitting).status().configuration().orElseThrow().voters().stream()
                .toList();
        while (clients.size() < Math.max(1, consumers)) {
            String address = voters.get(clients.size() % voters.size()).address();
            clients.add(Clients.to(address).connect(machine));
        }
        LongAccumulator lag = new LongAccumulator(Math::max, 0);
        List<CompletableFuture<Long>> ends = clients.stream()
                .limit(consumers)
                .map(client -> CompletableFuture.supplyAsync(
                        () -> consume(client, lag), task -> new Thread(task, "consumer").start()))
                .toList();
        double commands = write(emitting, rate, seconds);
        leader(emitting).propose(new Buy(0, true)).join().orThrow();
        ends.forEach(CompletableFuture::join);
        position = ends.isEmpty() ? consume(clients.get(0), lag) : ends.get(0).join();
        return new Result(commands, lag.get());
    }

    private long consume(Client<Market> client, LongAccumulator lag) {
        for (long after = position; ; ) {
            List<Event<Trade>> trades = client.events(Trade.class, after).join();
            lag.accumulate(System.currentTimeMillis() - trades.get(0).date().toEpochMilli());
            Event<Trade> last = trades.get(trades.size() - 1);
            after = last.position();
            if (last.value().quantity() == 0) {
                return after;
            }
        }
    }

    private static double write(List<Replica<Market>> replicas, double rate, double seconds) {
        Replica<Market> leader = leader(replicas);
        Queue<CompletableFuture<Outcome<Void>>> inFlight = new ArrayDeque<>();
        long began = System.nanoTime();
        long commands = 0;
        long events = 0;
        for (double now = 0; now < seconds; now = (System.nanoTime() - began) / NANOS_PER_SECOND) {
            boolean emits = events < rate * now;
            events += emits ? 1 : 0;
            inFlight.add(leader.propose(new Buy(1, emits)));
            if (++commands >= IN_FLIGHT) {
                inFlight.remove().join().orThrow();
            }
        }
        inFlight.forEach(outcome -> outcome.join().orThrow());
        return commands * NANOS_PER_SECOND / (System.nanoTime() - began);
    }

    private static Replica<Market> leader(List<Replica<Market>> replicas) {
        return Cluster.awaitLeader(() -> replicas.stream()
                .filter(replica -> replica.status().role() == Role.LEADER)
                .findFirst());
    }

    @Override
    public void close() {
        clients.forEach(Client::close);
        plain.forEach(Replica::close);
        emitting.forEach(Replica::close);
    }
}
