package io.quorate.system.sim.overload;

import io.quorate.api.Client;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Outcome;
import io.quorate.api.Query;
import io.quorate.api.StateMachine;
import io.quorate.spi.support.Randomness;
import io.quorate.system.sim.failing.Shop;
import io.quorate.system.sim.overload.BusyCluster.Work;
import io.quorate.testkit.internal.engine.SlowTask;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.IntFunction;

/** The classes of requests that a {@link Crowd} sends, with their costs and frequencies. */
final class RequestMix {
    /**
     * One class of requests.
     *
     * @param micros the time for which one request occupies the bottleneck
     */
    record Request(
            String name,
            long micros,
            boolean isQuery,
            Function<Client<Shop>, CompletableFuture<Outcome<Integer>>> call) {}

    /** Takes some time, like {@link Work}. */
    interface Timed extends Command<Shop, Integer> {
        int micros();

        @Override
        default Integer apply(Shop shop, Context context) {
            SlowTask.spend(micros());
            return 0;
        }
    }

    record Order(int micros) implements Timed {}

    record Ship(int micros) implements Timed {}

    record Invoice(int micros) implements Timed {}

    record Upload(int micros, byte[] document) implements Timed {}

    record Duplicate(int micros) implements Command<Shop, Integer> {
        @Override
        public Integer apply(Shop shop, Context context) {
            SlowTask.spend(micros);
            throw new IllegalStateException("the row exists");
        }
    }

    record Find(int micros) implements Query<Shop, Integer> {
        @Override
        public Integer ask(Shop shop) {
            SlowTask.spend(micros);
            return 0;
        }
    }

    private static final List<IntFunction<Command<Shop, Integer>>> COMMANDS =
            List.of(Work::new, Order::new, Ship::new, Invoice::new);

    /** The time for which the simulated disks write a verdict. */
    private static final int VERDICT_MILLIS = 2;

    private final Randomness random;
    /** A frequent class stands here several times. */
    private final List<Request> lots = new ArrayList<>();

    private final List<String> story = new ArrayList<>();

    RequestMix(Randomness random) {
        this.random = random;
    }

    static StateMachine<Shop> register(StateMachine<Shop> machine) {
        return machine.command(20, Order.class)
                .command(21, Ship.class)
                .command(22, Invoice.class)
                .command(23, Upload.class)
                .command(24, Duplicate.class)
                .query(25, Find.class);
    }

    /** Adds one to four classes of commands, of which the first one is costly. */
    RequestMix commands() {
        for (int i = (int) random.below(COMMANDS.size()); i >= 0; i--) {
            int micros = random.any(
                    i == 0 ? List.of(10_000, 20_000, 40_000, 80_000) : List.of(0, 2_000, 10_000, 20_000, 40_000));
            add(COMMANDS.get(i).apply(micros), micros, random.between(1, 3));
        }
        return this;
    }

    /** Adds linearizable or local queries. */
    RequestMix queries(double linearizableChance) {
        Find find = new Find(random.any(List.of(5_000, 10_000, 20_000, 40_000)));
        Request request = random.chance(linearizableChance)
                ? new Request("Find", find.micros, true, client -> client.query(find))
                : new Request("local Find", find.micros, true, client -> client.query(find, 0));
        return add(request, random.between(1, 6));
    }

    /** Adds large commands. The leader sends each of them to two followers. */
    RequestMix uploads(long bytesPerSecond) {
        int bytes = random.any(List.of(8_000, 32_000, 60_000));
        story.add(bytes + " bytes at " + bytesPerSecond / 125_000 + " Mbit/s");
        return add(new Upload(0, new byte[bytes]), 2 * bytes * 1_000_000L / bytesPerSecond, 1);
    }

    /** Adds small commands that cost the state machine nothing, and of which a caller sends 2,000 in a second. */
    RequestMix rows() {
        return add(new Order(0), 500, 1);
    }

    /** Adds commands that throw, among good ones that cost nothing, also when the leader applies them again. */
    RequestMix failures(int roundTripMillis) {
        int micros = random.any(List.of(10_000, 20_000, 40_000));
        add(new Order(0), 0, random.between(0, 9));
        return add(new Duplicate(micros), micros + 1_000L * (roundTripMillis + VERDICT_MILLIS), 1);
    }

    private RequestMix add(Command<Shop, Integer> command, long micros, long weight) {
        String name = command.getClass().getSimpleName();
        return add(new Request(name, micros, false, client -> client.propose(command)), weight);
    }

    private RequestMix add(Request request, long weight) {
        story.add(weight + " x " + request.name + " of " + request.micros / 1_000 + " ms");
        for (int i = 0; i < weight; i++) {
            lots.add(request);
        }
        return this;
    }

    Request draw() {
        return random.any(lots);
    }

    /** Replaces the commands that throw by good ones. */
    void correct() {
        lots.replaceAll(request -> request.name.equals(Duplicate.class.getSimpleName())
                ? new Request("corrected", request.micros, false, client -> client.propose(new Ship(5_000)))
                : request);
    }

    @Override
    public String toString() {
        return story.toString();
    }
}
