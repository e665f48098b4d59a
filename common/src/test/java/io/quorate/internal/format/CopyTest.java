package io.quorate.internal.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import io.quorate.api.StateMachine;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The copies that local callers get. */
class CopyTest {
    record Flat(long id) {}

    record Cart(List<String> items) {
        @Override
        public List<String> items() {
            return List.copyOf(items);
        }
    }

    static final class Counter {
        int value;
    }

    /** Its mapping fails for a negative value. */
    static final class Mapped {
        int value;

        Mapped(int value) {
            this.value = value;
        }
    }

    record Loop(List<Loop> next) {}

    /** Declares the types of the copied values. */
    record Types(
            Flat flat,
            List<Flat> flats,
            Cart cart,
            List<Counter> counters,
            List<Mapped> mapped,
            Map<String, List<String>> lists,
            Set<String> names,
            NavigableSet<Counter> sorted,
            Optional<int[]> numbers,
            BitSet[] bits,
            ByteBuffer buffer,
            Map<String, Flat> index,
            ImmutableList<Flat> library,
            ImmutableList<Counter> libraryOfCounters,
            Loop loop) {}

    private static final StateMachine<Object> MACHINE = StateMachine.of(Object::new)
            .value(1, Flat.class)
            .value(2, Cart.class)
            .value(3, Counter.class)
            .value(4, Mapped.class, Integer.class, it -> Objects.checkIndex(it.value, 9), Mapped::new)
            .value(5, Loop.class)
            .value(6, ImmutableList.class, Integer.class, List::size, size -> ImmutableList.of());

    private final List<String> failures = new ArrayList<>();

    @SuppressWarnings("unchecked") // A copy has the declared type.
    private <T> T copy(String component, T value) {
        GenericType type = Arrays.stream(Types.class.getRecordComponents())
                .filter(one -> one.getName().equals(component))
                .map(one -> GenericType.of(one.getGenericType()))
                .findFirst()
                .orElseThrow();
        return (T) new Copier(failures::add)
                .copy(Formats.ofCommands(MACHINE, new TypeProblems()).of(type, component), value);
    }

    @Test
    void anImmutableValueIsItsOwnCopy() {
        Flat flat = new Flat(1);
        List<Flat> frozen = List.of(flat);
        List<Flat> live = new ArrayList<>(frozen);

        assertThat(copy("flat", flat)).isSameAs(flat);
        assertThat(copy("flats", frozen)).isSameAs(frozen);
        assertThat(copy("flats", live)).isNotSameAs(live).singleElement().isSameAs(flat);
    }

    @Test
    void aLibrarysImmutableCollectionIsCopiedOnlyIfItsItemsCanChange() {
        Map<String, Flat> index = ImmutableSortedMap.of("a", new Flat(1));
        List<Flat> flats = ImmutableList.of(new Flat(1));
        List<Counter> counters = ImmutableList.of(new Counter());

        assertThat(copy("index", index)).isSameAs(index);
        assertThat(copy("library", flats)).isSameAs(flats);
        assertThat(copy("libraryOfCounters", counters)).isNotSameAs(counters);
    }

    @Test
    void aViewAndALibrarysListDoNotFollowTheState() {
        List<Flat> live = new kotlin.collections.ArrayDeque<>();
        List<Flat> ofView = copy("flats", Collections.unmodifiableList(live));
        List<Flat> ofLibrary = copy("flats", live);

        live.add(new Flat(1));

        assertThat(ofLibrary).isEmpty();
        assertThat(ofView).isEmpty();
        assertThatThrownBy(() -> ofView.add(new Flat(2))).isInstanceOf(UnsupportedOperationException.class);
    }

    @Test
    void aRecordIsCopiedEvenIfItsAccessorReturnsAnImmutableList() {
        List<String> live = new ArrayList<>(List.of("a"));
        Cart copy = copy("cart", new Cart(live));

        live.clear();

        assertThat(copy.items()).containsExactly("a");
    }

    @Test
    void aSharedObjectIsCopiedOnce() {
        Counter live = new Counter();
        live.value = 3;

        List<Counter> copy = copy("counters", ImmutableList.of(live, live));

        assertThat(copy.get(0)).isNotSameAs(live).isSameAs(copy.get(1));
        assertThat(copy.get(0).value).isEqualTo(3);
    }

    @Test
    void aLongListThatManyEntriesShareIsCopiedOnce() {
        List<String> shared = new ArrayList<>(Collections.nCopies(1000, "x"));

        Map<String, List<String>> copy = copy("lists", Map.of("a", shared, "b", shared));

        assertThat(copy.get("a")).isNotSameAs(shared).isSameAs(copy.get("b"));
    }

    @Test
    void aValueThatCannotBeCopiedLeavesNothingElseLive() {
        List<Mapped> live = new ArrayList<>(List.of(new Mapped(-1), new Mapped(1)));

        List<Mapped> copy = copy("mapped", live);

        assertThat(copy).isNotSameAs(live);
        assertThat(copy.get(0)).isSameAs(live.get(0));
        assertThat(copy.get(1)).isNotSameAs(live.get(1)).hasFieldOrPropertyWithValue("value", 1);
        assertThat(failures).containsExactly(IndexOutOfBoundsException.class.getName());
    }

    @Test
    void aSetOrAMapKeepsItsOrderAndItsLookups() {
        Map<String, List<String>> lists = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        lists.put("a", new ArrayList<>(List.of("x")));

        assertThat(copy("lists", lists).get("A")).containsExactly("x").isNotSameAs(lists.get("a"));
        assertThat(copy("names", new LinkedHashSet<>(List.of("b", "c", "a")))).containsExactly("b", "c", "a");
        assertThat(copy("names", new TreeSet<>(Set.of("b", "a")))).isInstanceOf(SortedSet.class);
    }

    @Test
    void aComparatorThatKnowsOnlyTheOriginalsLosesNoItem() {
        List<Counter> ranking = List.of(new Counter(), new Counter());
        NavigableSet<Counter> live = new TreeSet<>(Comparator.comparingInt(ranking::indexOf));
        live.addAll(ranking);

        assertThat(copy("sorted", live)).isNotSameAs(live).containsExactlyElementsOf(ranking);
    }

    @Test
    void arraysAndBuffersShareNoContent() {
        int[] numbers = {1};
        BitSet[] bits = {new BitSet()};
        ByteBuffer buffer = ByteBuffer.allocate(4)
                .order(ByteOrder.LITTLE_ENDIAN)
                .position(1)
                .limit(3);
        Optional<int[]> ofNumbers = copy("numbers", Optional.of(numbers));
        BitSet[] ofBits = copy("bits", bits);
        ByteBuffer ofBuffer = copy("buffer", buffer);

        numbers[0]++;
        bits[0].set(1);
        buffer.put(1, (byte) 1);

        assertThat(ofNumbers.orElseThrow()).containsExactly(1);
        assertThat(ofBits[0].isEmpty()).isTrue();
        assertThat(List.of(ofBuffer.position(), ofBuffer.limit(), ofBuffer.order(), ofBuffer.get(1)))
                .containsExactly(1, 3, ByteOrder.LITTLE_ENDIAN, (byte) 0);
    }

    @Test
    void aCycleEnds() {
        Loop loop = new Loop(new ArrayList<>());
        loop.next.addAll(List.of(loop, loop));

        assertThat(copy("loop", loop).next != loop.next).isTrue();
        assertThat(failures).containsOnly("it contains itself");
    }
}
