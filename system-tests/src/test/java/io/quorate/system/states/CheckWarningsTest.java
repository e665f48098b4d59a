package io.quorate.system.states;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.StateMachine;
import io.quorate.testkit.TestCluster;
import io.quorate.testkit.internal.check.MachineChecks;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** States that pass the check, with a warning if more data could make replicas differ. */
class CheckWarningsTest {
    private static <S> List<String> warnings(StateMachine<S> machine, List<? extends Command<S, ?>> commands) {
        List<String> warnings = new ArrayList<>();
        MachineChecks.run(machine, commands, List.of(), warnings::add);
        return warnings;
    }

    record Guests(TreeSet<String> names) {}

    static final class Hall {
        final TreeMap<String, Guests> byEvent = new TreeMap<>();
        final ArrayList<Guests> atTheDoor = new ArrayList<>();
    }

    record Invite(String name) implements Command<Hall, Void> {
        @Override
        public Void apply(Hall hall, Context context) {
            hall.byEvent.values().forEach(guests -> guests.names.add(name));
            hall.atTheDoor.forEach(guests -> guests.names.add(name));
            return null;
        }
    }

    record Open(String event) implements Command<Hall, Void> {
        @Override
        public Void apply(Hall hall, Context context) {
            hall.byEvent.put(event, new Guests(new TreeSet<>()));
            hall.atTheDoor.add(hall.byEvent.get(event));
            return null;
        }
    }

    private static final StateMachine<Hall> HALL = StateMachine.of(Hall::new)
            .command(1, Invite.class)
            .command(2, Open.class)
            .value(3, Guests.class);

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSharedObjectThatCommandsChangeGetsNoWarning(boolean opensFirst) {
        List<Command<Hall, ?>> commands = new ArrayList<>(List.of(new Invite("ann")));
        commands.add(opensFirst ? 0 : 1, new Open("ball"));

        assertThat(warnings(HALL, commands)).isEmpty();
    }

    record Zone(String name) {}

    enum Hashed {
        SET_FROM_MAP(() -> Collections.newSetFromMap(new HashMap<>())),
        SET(HashSet::new),
        CONCURRENT(ConcurrentHashMap::newKeySet);

        private final Supplier<Set<String>> empty;

        Hashed(Supplier<Set<String>> empty) {
            this.empty = empty;
        }
    }

    static final class Host {
        final Set<String> labels;
        final Map<Zone, Long> zones;

        Host(Set<String> labels, Map<Zone, Long> zones) {
            this.labels = labels;
            this.zones = zones;
        }
    }

    record Saved(List<String> labels, List<String> zones) {}

    static final class Fleet {
        final TreeMap<String, Host> hosts = new TreeMap<>();
        final transient Supplier<Host> newHost;

        Fleet(Supplier<Host> newHost) {
            this.newHost = newHost;
        }
    }

    record Label(String text) implements Command<Fleet, Void> {
        @Override
        public Void apply(Fleet fleet, Context context) {
            Host host = fleet.hosts.computeIfAbsent("web", any -> fleet.newHost.get());
            host.labels.add(text);
            host.zones.put(new Zone(text), 1L);
            return null;
        }
    }

    record Clear() implements Command<Fleet, Void> {
        @Override
        public Void apply(Fleet fleet, Context context) {
            fleet.hosts.clear();
            return null;
        }
    }

    private static List<String> fleetWarnings(Supplier<Host> newHost, boolean sorts) {
        var machine = StateMachine.of(() -> new Fleet(newHost))
                .command(1, Label.class)
                .command(2, Clear.class)
                .value(3, Saved.class)
                .value(4, Host.class, Saved.class, host -> store(host, sorts), CheckWarningsTest::restore);
        return warnings(machine, List.of(new Label("zone"), new Clear()));
    }

    private static Saved store(Host host, boolean sorts) {
        List<String> zones = host.zones.keySet().stream().map(Zone::name).toList();
        return sorts
                ? new Saved(List.copyOf(new TreeSet<>(host.labels)), List.copyOf(new TreeSet<>(zones)))
                : new Saved(List.copyOf(host.labels), zones);
    }

    private static Host restore(Saved saved) {
        Host host = new Host(new LinkedHashSet<>(saved.labels), new LinkedHashMap<>());
        saved.zones.forEach(name -> host.zones.put(new Zone(name), 1L));
        return host;
    }

    @ParameterizedTest
    @EnumSource
    void aHashSetInABeanGetsAWarningUnlessItsMappingSorts(Hashed kind) {
        Supplier<Host> host = () -> new Host(kind.empty.get(), new LinkedHashMap<>());

        assertThat(fleetWarnings(host, false)).singleElement().asString().contains("field hosts ", "fixed order");
        assertThat(fleetWarnings(host, true)).isEmpty();
    }

    @Test
    void aHashMapInABeanGetsAWarningUnlessItsMappingSorts() {
        Supplier<Host> host = () -> new Host(new TreeSet<>(), new HashMap<>());

        assertThat(fleetWarnings(host, false)).singleElement().asString().contains("field hosts ", "HashMap");
        assertThat(fleetWarnings(host, true)).isEmpty();
    }

    @Test
    void orderedCollectionsInABeanGetNoWarning() {
        assertThat(fleetWarnings(() -> new Host(new LinkedHashSet<>(), new LinkedHashMap<>()), false))
                .isEmpty();
    }

    static final class Table {
        final Set<String> words;

        Table(Set<String> words) {
            this.words = words;
        }
    }

    static final class Speller {
        final Table table;

        Speller(Table table) {
            this.table = table;
        }
    }

    record Spell(String word) implements Command<Speller, Boolean> {
        @Override
        public Boolean apply(Speller speller, Context context) {
            return speller.table.words.contains(word);
        }
    }

    @Test
    void theCheckLeavesAConstantHashSetAsItIs() {
        Table constant = new Table(new HashSet<>(List.of("zone", "rack", "disk", "arch", "os")));
        List<String> order = List.copyOf(constant.words);
        var machine = StateMachine.of(() -> new Speller(constant))
                .command(1, Spell.class)
                .value(
                        2,
                        Table.class,
                        String[].class,
                        table -> table.words.toArray(String[]::new),
                        words -> new Table(new HashSet<>(List.of(words))));

        assertThat(warnings(machine, List.of(new Spell("os")))).isEmpty();
        assertThat(List.copyOf(constant.words)).isEqualTo(order);
    }

    /** Merges its buffer when it is stored, as the quantile sketches of libraries do. */
    static final class Summary {
        final List<Long> buffered = new ArrayList<>();
        final List<Long> maxima = new ArrayList<>();

        long[] merge() {
            buffered.stream().max(Long::compare).ifPresent(maxima::add);
            buffered.clear();
            return maxima.stream().mapToLong(one -> one).toArray();
        }

        static Summary of(long[] maxima) {
            Summary summary = new Summary();
            Arrays.stream(maxima).forEach(summary.maxima::add);
            return summary;
        }
    }

    static final class Prices {
        final Summary summary = new Summary();
    }

    record Trade(long price) implements Command<Prices, Boolean> {
        @Override
        public Boolean apply(Prices prices, Context context) {
            return prices.summary.buffered.add(price);
        }
    }

    @Test
    void aValueThatMergesWhenItIsStoredPassesTheCheckAndStaysEqualOnAllNodes() {
        var machine = StateMachine.of(Prices::new)
                .command(1, Trade.class)
                .value(2, Summary.class, long[].class, Summary::merge, Summary::of);
        assertThat(warnings(machine, List.of(new Trade(1), new Trade(2)))).isEmpty();

        var cluster = TestCluster.of(3, machine);
        IntStream.range(0, 5)
                .forEach(i -> cluster.replica("n1").propose(new Trade(i)).join().orThrow());
        cluster.advance(Duration.ofSeconds(2));

        for (String node : List.of("n1", "n2", "n3")) {
            var buffered = cluster.replica(node).read(prices -> prices.summary.buffered.size());
            assertThat(buffered.join().orThrow()).isEqualTo(5);
        }
    }
}
