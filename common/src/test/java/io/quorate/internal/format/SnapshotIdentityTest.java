package io.quorate.internal.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Retired;
import io.quorate.api.Since;
import io.quorate.api.StateMachine;
import io.quorate.api.StoredAs;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.Stack;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.Vector;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Each case changes a state, loads its snapshot, and expects the next use to give the same answer as without the load. */
class SnapshotIdentityTest {
    static final class Order {
        int left;

        Order(int left) {
            this.left = left;
        }
    }

    static final class Level {
        final ArrayDeque<Order> queue = new ArrayDeque<>();
    }

    record LevelData(List<Order> orders) {}

    /** Its mapping returns a constant for an empty list, and an unmodifiable copy otherwise. */
    static final class Bag {
        List<String> items = new ArrayList<>();
    }

    record BagData(List<String> items) {}

    /** Immutable, but only its identity tells it from another one. */
    static final class Token {
        final int number;

        Token(int number) {
            this.number = number;
        }
    }

    record Cart(List<String> items) {}

    record Guarded(List<String> items) {
        @Override
        public List<String> items() {
            return Collections.unmodifiableList(items);
        }

        boolean add(String item) {
            return items.add(item);
        }
    }

    record Copying(List<String> items) {
        Copying {
            items = new ArrayList<>(items);
        }
    }

    record Sorting(List<String> items) {
        Sorting {
            Collections.sort(items);
            items = List.copyOf(items);
        }
    }

    /** Its constructor accepts none of the values that it keeps. */
    record Sealing(SortedMap<String, List<List<String>>> rows, Optional<List<String>> names, ByteBuffer data) {
        Sealing {
            rows.values().forEach(row -> row.forEach(Collections::sort));
            rows.replaceAll((key, row) -> row.stream().map(List::copyOf).toList());
            rows = Collections.unmodifiableSortedMap(rows);
            names.ifPresent(Collections::sort);
            names = names.map(List::copyOf);
            data = ByteBuffer.wrap(data.array().clone()).asReadOnlyBuffer();
        }
    }

    record Filled(List<String> items) {
        Filled {
            Objects.checkIndex(0, items.size());
        }
    }

    record Blob(long id, byte[] data) {}

    record Shelf(List<List<String>> rows) {}

    static final class Lru extends LinkedHashMap<String, Long> {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Long> eldest) {
            return size() > 1;
        }
    }

    record Cache(LinkedHashMap<String, Long> entries) {}

    record OwnCache(LinkedHashMap<String, Long> entries) {
        OwnCache {
            Lru own = new Lru();
            own.putAll(entries);
            entries = own;
        }
    }

    private static final List<String> NO_ITEMS = new ArrayList<>();

    static final class State {
        final TreeMap<Long, Order> byId = new TreeMap<>();
        final TreeMap<Long, ArrayDeque<Order>> queues = new TreeMap<>();
        final ArrayList<Level> levels = new ArrayList<>();
        final ArrayList<Bag> bags = new ArrayList<>();
        final ArrayList<Token> tokens = new ArrayList<>();
        final ArrayList<Record> records = new ArrayList<>();
        final ArrayList<List<String>> lists = new ArrayList<>();
        final ArrayList<Deque<String>> deques = new ArrayList<>();
        final ArrayList<NavigableMap<Integer, String>> maps = new ArrayList<>();
        final ArrayList<NavigableSet<Integer>> sets = new ArrayList<>();
        final ArrayList<int[]> ints = new ArrayList<>();
        final ArrayList<BitSet> bits = new ArrayList<>();
        final ArrayList<ByteBuffer> buffers = new ArrayList<>();
        final ArrayList<String> top = new ArrayList<>();
        final Shelf shelf = new Shelf(new ArrayList<>(List.of(new ArrayList<>())));
        Cart active = new Cart(new ArrayList<>());

        <T> T record(int index, Class<T> type) {
            return type.cast(records.get(index));
        }
    }

    private static final StateMachine<State> MACHINE = StateMachine.of(State::new)
            .value(1, Order.class, Integer.class, order -> order.left, Order::new)
            .value(2, LevelData.class)
            .value(3, Level.class, LevelData.class, level -> new LevelData(List.copyOf(level.queue)), data -> {
                Level level = new Level();
                level.queue.addAll(data.orders());
                return level;
            })
            .value(4, BagData.class)
            .value(5, Bag.class, BagData.class, SnapshotIdentityTest::store, data -> {
                Bag bag = new Bag();
                bag.items = data.items();
                return bag;
            })
            .value(6, Token.class, Integer.class, token -> token.number, Token::new)
            .value(7, Cart.class)
            .value(8, Guarded.class)
            .value(9, Copying.class)
            .value(10, Sorting.class)
            .value(11, Filled.class)
            .value(12, Blob.class)
            .value(13, Shelf.class)
            .value(14, Cache.class)
            .value(15, OwnCache.class)
            .value(16, Sealing.class);

    private static BagData store(Bag bag) {
        return new BagData(bag.items.isEmpty() ? NO_ITEMS : List.copyOf(bag.items));
    }

    private static DynamicTest same(String name, Consumer<State> change, Function<State, Object> use) {
        return dynamicTest(name, () -> {
            Application<State> running = Snapshots.with(MACHINE, change);
            Application<State> loaded = new Application<>(MACHINE);
            Snapshots.load(loaded, Snapshots.of(running));
            Snapshots.load(loaded, Snapshots.ofView(loaded));

            assertThat(answer(use, Snapshots.state(loaded))).isEqualTo(answer(use, Snapshots.state(running)));
            assertThat(Snapshots.compared(loaded)).isEqualTo(Snapshots.compared(running));
        });
    }

    private static <T> String answer(Function<T, Object> use, T target) {
        try {
            return String.valueOf(use.apply(target));
        } catch (RuntimeException e) {
            return e.getClass().getName();
        }
    }

    private static <T> void twice(List<? super T> list, T value) {
        list.add(value);
        list.add(value);
    }

    @TestFactory
    Stream<DynamicTest> aSharedValueStaysOneObject() {
        return Stream.of(
                same(
                        "a mapped object",
                        s -> {
                            s.byId.put(1L, new Order(5));
                            s.queues.put(9L, new ArrayDeque<>(s.byId.values()));
                        },
                        s -> s.byId.get(1L).left = 0),
                same(
                        "a mapped object within a mapping",
                        s -> {
                            s.byId.put(1L, new Order(5));
                            s.levels.add(new Level());
                            s.levels.get(0).queue.add(s.byId.get(1L));
                        },
                        s -> s.levels.get(0).queue.remove(s.byId.get(1L))),
                same(
                        "an object without equals",
                        s -> twice(s.tokens, new Token(1)),
                        s -> Set.copyOf(s.tokens).size()),
                same(
                        "a list",
                        s -> twice(s.lists, new ArrayList<String>()),
                        s -> s.lists.get(0).add("x")),
                same("a field's list", s -> s.lists.add(s.top), s -> s.top.add("x")),
                same(
                        "an initial value",
                        s -> s.records.add(s.active),
                        s -> s.active.items().add("x")),
                same(
                        "a part of a final field",
                        s -> s.lists.add(s.shelf.rows().get(0)),
                        s -> s.lists.get(0).add("x")),
                same("an array", s -> twice(s.ints, new int[1]), s -> s.ints.get(0)[0]++),
                same("a bit set", s -> twice(s.bits, new BitSet(0)), s -> flip(s.bits.get(0))),
                same(
                        "a buffer",
                        s -> twice(s.buffers, ByteBuffer.allocate(1)),
                        s -> s.buffers.get(0).get()),
                same(
                        "a record with an array",
                        s -> twice(s.records, new Blob(1, new byte[2])),
                        s -> Set.copyOf(s.records).size()),
                same(
                        "a copying record",
                        s -> twice(s.records, new Copying(List.of())),
                        s -> s.record(0, Copying.class).items().add("x")),
                same(
                        "an omitted component",
                        s -> {
                            s.lists.add(new ArrayList<>());
                            s.records.add(new Cart(s.lists.get(0)));
                        },
                        s -> s.lists.get(0).add("x")));
    }

    private static Object flip(BitSet bits) {
        bits.flip(1);
        return bits;
    }

    private static final List<Function<List<String>, Object>> LIST_USES = List.of(
            list -> list.add("x"),
            list -> list.add(null),
            list -> list.contains(null),
            list -> list.set(0, "x"),
            list -> list.remove("z"),
            list -> list instanceof Deque,
            list -> list instanceof Stack,
            kotlin.jvm.internal.TypeIntrinsics::isMutableList,
            list -> done(list::clear),
            list -> done(() -> list.sort(null)),
            list -> done(() -> list.forEach(list::remove)));

    private static Object done(Runnable use) {
        use.run();
        return "done";
    }

    @TestFactory
    Stream<DynamicTest> aListKeepsItsFlavour() {
        return Stream.<Supplier<List<String>>>of(
                        List::of,
                        () -> List.of("a"),
                        () -> List.of("c", "b", "a"),
                        () -> Stream.of("b", "a").toList(),
                        () -> Stream.of("a", null).toList(),
                        Collections::emptyList,
                        () -> Collections.singletonList("a"),
                        () -> Arrays.asList("b", "a"),
                        () -> Collections.unmodifiableList(new ArrayList<>(List.of("b", "a"))),
                        () -> new CopyOnWriteArrayList<>(List.of("a", "b", "c")),
                        () -> new LinkedList<>(List.of("a", "b", "c")),
                        () -> new Vector<>(List.of("a", "b", "c")),
                        Stack::new,
                        () -> ImmutableList.of("b", "a"),
                        kotlin.collections.CollectionsKt::emptyList)
                .flatMap(list -> IntStream.range(0, LIST_USES.size())
                        .mapToObj(use -> same(
                                list.get().getClass().getName() + ", use " + use,
                                s -> s.lists.add(list.get()),
                                s -> LIST_USES.get(use).apply(s.lists.get(0)))));
    }

    @TestFactory
    Stream<DynamicTest> otherValuesKeepTheirFlavours() {
        return Stream.of(
                same(
                        "a replaced initial value",
                        s -> s.active = new Cart(List.of()),
                        s -> s.active.items().add("x")),
                same(
                        "a part of a final field",
                        s -> s.shelf.rows().set(0, List.of()),
                        s -> s.shelf.rows().get(0).add("x")),
                same(
                        "an unmodifiable map",
                        s -> s.maps.add(Collections.emptyNavigableMap()),
                        s -> s.maps.get(0).put(1, "x")),
                same(
                        "an unmodifiable set",
                        s -> s.sets.add(Collections.emptyNavigableSet()),
                        s -> s.sets.get(0).add(1)),
                same(
                        "a concurrent map",
                        s -> s.maps.add(new ConcurrentSkipListMap<>()),
                        s -> s.maps.get(0).put(1, null)),
                same(
                        "a concurrent set",
                        s -> s.sets.add(new ConcurrentSkipListSet<>()),
                        s -> s.sets.get(0).getClass()),
                same(
                        "a concurrent deque",
                        s -> s.deques.add(new ConcurrentLinkedDeque<>()),
                        s -> s.deques.get(0).getClass()),
                same(
                        "a linked deque",
                        s -> s.deques.add(new LinkedList<>()),
                        s -> s.deques.get(0).add(null)),
                same(
                        "a read-only buffer",
                        s -> s.buffers.add(ByteBuffer.allocate(1).asReadOnlyBuffer()),
                        s -> s.buffers.get(0).isReadOnly()),
                same(
                        "a list that Kotlin has built",
                        s -> s.lists.add(kotlin.collections.CollectionsKt.build(
                                kotlin.collections.CollectionsKt.createListBuilder())),
                        s -> s.lists.get(0).add("x")));
    }

    @TestFactory
    Stream<DynamicTest> aCorrectProgramIsNotHarmed() {
        return Stream.of(
                same(
                        "an accessor returns a view",
                        s -> s.records.add(new Guarded(new ArrayList<>(List.of("a")))),
                        s -> s.record(0, Guarded.class).add("x")),
                same(
                        "a mapping returns a copy",
                        s -> {
                            s.bags.add(new Bag());
                            s.bags.get(0).items.add("a");
                        },
                        s -> s.bags.get(0).items.add("x")),
                same(
                        "a mapping returns a constant",
                        s -> s.bags.addAll(List.of(new Bag(), new Bag())),
                        s -> s.bags.get(0).items.add("x")),
                same(
                        "equal lists",
                        s -> s.lists.addAll(List.of(new ArrayList<>(), new ArrayList<>())),
                        s -> s.lists.get(0).add("x")),
                same(
                        "a constructor sorts its argument",
                        s -> s.records.add(new Sorting(Arrays.asList("b", "a"))),
                        s -> s.records),
                same(
                        "a constructor changes what is nested in its arguments",
                        s -> s.records.add(new Sealing(
                                new TreeMap<>(Map.of("k", List.of(Arrays.asList("b", "a")))),
                                Optional.of(Arrays.asList("d", "c")),
                                ByteBuffer.wrap(new byte[] {1, 2}))),
                        s -> s.records),
                same(
                        "a constructor checks a later field's list",
                        s -> {
                            s.top.add("a");
                            s.records.add(new Filled(s.top));
                        },
                        s -> s.top.add("x")),
                same(
                        "a constructor creates a subclass",
                        s -> s.records.add(new OwnCache(new Lru())),
                        s -> s.record(0, OwnCache.class).entries().getClass()),
                same(
                        "a subclass only fills its list",
                        s -> s.lists.add(filledLinkedList()),
                        s -> s.lists.get(0) instanceof Deque),
                same(
                        "Kotlin's deque",
                        s -> s.lists.add(new kotlin.collections.ArrayDeque<>()),
                        s -> s.lists.get(0).add("x")));
    }

    private static List<String> filledLinkedList() {
        class Initialized extends LinkedList<String> {
            Initialized() {
                List.of("a", "b").forEach(item -> add(item));
            }
        }
        return new Initialized();
    }

    @Test
    void aSubclassWithItsOwnMembersFailsTheSnapshotEvenIfItIsEmpty() {
        class Counting extends ArrayList<String> {
            int count;
        }
        for (Consumer<State> change : List.<Consumer<State>>of(
                s -> s.records.add(new Cache(new Lru())),
                s -> s.lists.add(new Counting()),
                s -> s.active = new Cart(new Counting()),
                s -> s.shelf.rows().set(0, new Counting()))) {
            Application<State> application = Snapshots.with(MACHINE, change);

            assertThat(application.freeze()).isEmpty();
            assertThatThrownBy(() -> Snapshots.of(application))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContainingAll("of the state", "SnapshotIdentityTest$", "use the JDK's class");
        }
    }

    @Test
    void aSubclassFailsTheSnapshotDespiteThePromiseToReplaceValues() {
        class Caches {
            final ArrayList<Cache> all = new ArrayList<>();
        }
        Application<Caches> application = Snapshots.with(
                StateMachine.of(Caches::new).value(1, Cache.class).replacingValues(),
                s -> s.all.add(new Cache(new Lru())));

        assertThatThrownBy(() -> Snapshots.ofView(application)).hasMessageContainingAll("field all", "Lru");
    }

    @Test
    void aSubclassInAPartBesideADatabaseOnlyGetsOneWarning() {
        class Caches {
            final ArrayList<Cache> all = new ArrayList<>();
        }
        record Add() implements Command<Caches, Boolean> {
            @Override
            public Boolean apply(Caches state, Context context) {
                return state.all.add(new Cache(new Lru()));
            }
        }
        Application<Object> application = new Application<>(StateMachine.stored(directory -> null)
                .with(100, StateMachine.of(Caches::new).command(1, Add.class).value(2, Cache.class)));
        application.apply(new Add(), null);

        assertThat(LogLines.of(() -> assertThat(Snapshots.of(application)).isEqualTo(Snapshots.of(application))))
                .singleElement()
                .asString()
                .contains("Lru", "replicas can differ after a restart");
    }

    @Test
    void aListThatOnlyTheEmptyStateSharesStaysSeparate() {
        class Sharing {
            final ArrayList<String> top = new ArrayList<>();
            final Shelf shelf = new Shelf(new ArrayList<>(List.of(top)));
        }
        StateMachine<Sharing> machine = StateMachine.of(Sharing::new).value(1, Shelf.class);

        Sharing unchanged = Snapshots.restarted(new Application<>(machine), machine);
        Sharing separated =
                Snapshots.restarted(Snapshots.with(machine, s -> s.shelf.rows().set(0, new ArrayList<>())), machine);

        assertThat(unchanged.shelf.rows().get(0)).isSameAs(unchanged.top);
        assertThat(separated.shelf.rows().get(0)).isNotSameAs(separated.top);
    }

    @Test
    void theAdviceForALibrarysSortedSetIsToCopyIt() {
        assertThatThrownBy(() -> Snapshots.of(Snapshots.with(MACHINE, s -> s.sets.add(ImmutableSortedSet.of(1)))))
                .hasMessageContaining("copy it into a JDK collection")
                .hasMessageNotContaining("Remove the comparator");
        assertThatThrownBy(() ->
                        Snapshots.of(Snapshots.with(MACHINE, s -> s.sets.add(new TreeSet<>(Integer::compare)))))
                .hasMessageContaining("Remove the comparator");
    }

    @Test
    void anUnchangedFinalFieldKeepsItsInitialObject() {
        class Initial {
            final Cache cache = new Cache(new Lru());
        }
        StateMachine<Initial> machine = StateMachine.of(Initial::new).value(1, Cache.class);

        assertThat(Snapshots.restarted(new Application<>(machine), machine)
                        .cache
                        .entries())
                .isInstanceOf(Lru.class);
    }

    @Test
    void aSnapshotWithoutNotesLoadsEachPlaceAsAModifiableCopy() {
        Application<State> running = Snapshots.with(MACHINE, s -> {
            twice(s.lists, new ArrayList<String>());
            s.lists.add(List.of("a"));
        });
        Application<State> loaded = new Application<>(MACHINE);

        Snapshots.load(loaded, Snapshots.compared(running));

        Snapshots.state(loaded).lists.forEach(list -> list.add("x"));
        assertThat(Snapshots.state(loaded).lists).containsExactly(List.of("x"), List.of("x"), List.of("a", "x"));
    }

    @Test
    void aConstructorThatSortsStillGetsTheClassOfAMapping() {
        record Mixed(List<String> sorted, ImmutableList<String> mapped) {
            Mixed {
                Collections.sort(sorted);
                sorted = List.copyOf(sorted);
            }
        }
        class Single {
            Mixed mixed;
        }
        StateMachine<Single> machine = StateMachine.of(Single::new)
                .value(1, Mixed.class)
                .value(2, ImmutableList.class, String.class, list -> (String) list.get(0), ImmutableList::of);
        Mixed mixed = new Mixed(Arrays.asList("b", "a"), ImmutableList.of("c"));

        assertThat(Snapshots.restarted(Snapshots.with(machine, s -> s.mixed = mixed), machine).mixed)
                .isEqualTo(mixed);
    }

    @Test
    void anImmutableValueWithEqualsNeedsNoNotes() {
        record Price(long cents) {}
        class Prices {
            final ArrayList<Price> all = new ArrayList<>();
        }
        Application<Prices> application = Snapshots.with(
                StateMachine.of(Prices::new).value(1, Price.class, Long.class, Price::cents, Price::new),
                s -> twice(s.all, new Price(1)));

        assertThat(Snapshots.of(application)).isEqualTo(Snapshots.compared(application));
    }

    @Test
    void notesSurviveNewRetiredAndRenamedFieldsAndNewComponents() {
        record Before(List<String> items) {}
        record After(List<String> items, @Since(2) List<String> more) {}
        class First {
            final ArrayList<List<String>> a = new ArrayList<>();
            final ArrayList<Before> b = new ArrayList<>();
            final ArrayList<List<String>> c = new ArrayList<>();
        }
        @Retired("a")
        class Second {
            final ArrayList<List<String>> added = new ArrayList<>();
            final ArrayList<After> b = new ArrayList<>();

            @StoredAs("c")
            final ArrayList<List<String>> renamed = new ArrayList<>();
        }
        Application<First> first = Snapshots.with(StateMachine.of(First::new).value(1, Before.class), s -> {
            s.a.add(new ArrayList<>(List.of("x")));
            s.b.addAll(List.of(new Before(List.of()), new Before(s.a.get(0))));
            s.c.add(s.a.get(0));
        });

        Second second = Snapshots.restarted(
                first, StateMachine.of(Second::new).value(1, After.class).version(2));

        assertThat(second.renamed.get(0))
                .containsExactly("x")
                .isSameAs(second.b.get(1).items());
        assertThat(second.b.get(0).items()).isSameAs(List.of());
        assertThat(second.b.get(0).more()).isInstanceOf(ArrayList.class);
    }
}
