package io.quorate.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.AfterLoad;
import io.quorate.api.Codec;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Query;
import io.quorate.api.Since;
import io.quorate.api.StateMachine;
import io.quorate.testkit.internal.check.MachineChecks;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * The mistakes that a replica neither prevents nor refuses at its start. For each, the check names the field and a remedy, and
 * passes the state that follows this remedy.
 */
class SnapshotMistakesTest {
    /** A state with two steps, which is wrong or corrected. */
    abstract static class Script {
        abstract void prepare(boolean isWrong);

        Object use() {
            return null;
        }
    }

    record Prepare(boolean isWrong) implements Command<Script, Void> {
        @Override
        public Void apply(Script script, Context context) {
            script.prepare(isWrong);
            return null;
        }
    }

    record Use() implements Command<Script, String> {
        @Override
        public String apply(Script script, Context context) {
            return String.valueOf(script.use());
        }
    }

    private static StateMachine<Script> machine(Supplier<Script> empty) {
        return StateMachine.of(empty).command(1, Prepare.class).command(2, Use.class);
    }

    /** Returns the warnings. */
    private static List<String> check(
            StateMachine<Script> machine, boolean isWrong, List<Function<? super Script, ?>> reads) {
        List<String> warnings = new ArrayList<>();
        MachineChecks.run(machine, List.of(new Prepare(isWrong), new Use()), reads, warnings::add);
        return warnings;
    }

    private static void fails(StateMachine<Script> machine, String... texts) {
        assertThatThrownBy(() -> check(machine, true, List.of()))
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll(texts);
    }

    private static void passes(StateMachine<Script> machine) {
        assertThat(check(machine, true, List.of())).isEmpty();
    }

    private static void failsUntilCorrected(StateMachine<Script> machine, String... texts) {
        fails(machine, texts);
        assertThat(check(machine, false, List.of())).isEmpty();
    }

    record Cart(List<String> items) {
        Cart() {
            this(new ArrayList<>());
        }
    }

    @Test
    void findsANestedComparator() {
        class Ranks extends Script {
            final ArrayList<TreeSet<Integer>> ranks = new ArrayList<>();

            @Override
            void prepare(boolean isWrong) {
                ranks.add(isWrong ? new TreeSet<>(Comparator.comparing(rank -> -rank)) : new TreeSet<>());
            }
        }
        failsUntilCorrected(machine(Ranks::new), "field ranks ", "Remove the comparator", "Prepare[");
    }

    interface Shape {}

    record Circle() implements Shape {}

    record Square() implements Shape {}

    @Test
    void findsAMissingNumber() {
        class Drawing extends Script {
            final ArrayList<Shape> shapes = new ArrayList<>();

            @Override
            void prepare(boolean isWrong) {
                shapes.add(new Square());
            }
        }
        StateMachine<Script> machine = machine(Drawing::new).value(3, Circle.class);

        fails(machine, "field shapes ", ".value(NUMBER, Square.class)");
        passes(machine.value(4, Square.class));
    }

    @Test
    void findsANestedSubclassWithMethods() {
        class Bounded extends LinkedHashMap<String, String> {
            @Override
            protected boolean removeEldestEntry(Map.Entry<String, String> eldest) {
                return size() > 100;
            }
        }
        class Caches extends Script {
            final ArrayList<LinkedHashMap<String, String>> caches = new ArrayList<>();

            @Override
            void prepare(boolean isWrong) {
                caches.add(isWrong ? new Bounded() : new LinkedHashMap<>());
            }
        }
        failsUntilCorrected(machine(Caches::new), "field caches ", "move that code into the commands");
    }

    /** Changes a cart that is in two fields. */
    static final class SharedCart extends Script {
        final TreeMap<String, Cart> byUser = new TreeMap<>();
        Cart latest;

        @Override
        void prepare(boolean isWrong) {
            latest = new Cart();
            byUser.put("ann", latest);
        }

        @Override
        Object use() {
            return latest.items.add("tea");
        }
    }

    @Test
    void findsAChangeInPlaceDespiteReplacingValues() {
        StateMachine<Script> machine = machine(SharedCart::new).value(3, Cart.class);

        fails(machine.replacingValues(), "in the field byUser or latest", "remove replacingValues()");
        passes(machine);
    }

    record Blob(byte[] data) {}

    @Test
    void findsAnIdentityThatReplacingValuesLoses() {
        class Blobs extends Script {
            final ArrayList<Blob> queue = new ArrayList<>();
            Blob latest;

            @Override
            void prepare(boolean isWrong) {
                latest = new Blob(new byte[1]);
                queue.add(latest);
            }

            @Override
            Object use() {
                return queue.remove(latest);
            }
        }
        StateMachine<Script> machine = machine(Blobs::new).value(3, Blob.class);

        fails(machine.replacingValues(), "in both field latest and field queue", "replacingValues()");
        passes(machine);
    }

    @Test
    void findsAKindOfListThatReplacingValuesLoses() {
        class Frozen extends Script {
            Cart cart;

            @Override
            void prepare(boolean isWrong) {
                cart = new Cart(isWrong ? List.of("tea") : new ArrayList<>(List.of("tea")));
            }

            @Override
            Object use() {
                return cart.items.contains(null);
            }
        }
        StateMachine<Script> machine = machine(Frozen::new).value(3, Cart.class).replacingValues();

        assertThatThrownBy(
                        () -> StateMachineCheck.run(machine, List.of(new Prepare(false), new Use(), new Prepare(true))))
                .hasMessageContainingAll("field cart ", "new ArrayList<>(list)");
        assertThat(check(machine, false, List.of())).isEmpty();
    }

    static final class Injected extends Script {
        final Cart cart;

        Injected(Cart cart) {
            this.cart = cart;
        }

        @Override
        void prepare(boolean isWrong) {
            if (cart.items.isEmpty()) {
                cart.items.add("tea");
            }
        }
    }

    @Test
    void findsAnInjectedObjectThatCommandsChangeAlsoInASecondRun() {
        Cart bean = new Cart();
        StateMachine<Script> machine = machine(() -> new Injected(bean)).value(3, Cart.class);

        fails(machine, "field cart ", "injected bean", "create its own object", "Prepare[");
        fails(machine, "field cart ", "injected bean");
        passes(machine(() -> new Injected(new Cart())).value(3, Cart.class));
    }

    @Test
    void findsADefaultThatCommandsChangeOnlyInAnotherOrder() {
        List<String> standard = new ArrayList<>();
        class Defaulted extends Script {
            Cart cart = new Cart(standard);
            boolean isUsed;

            @Override
            void prepare(boolean isWrong) {
                if (isUsed && cart.items.isEmpty()) {
                    cart.items.add("tea");
                }
            }

            @Override
            Object use() {
                return isUsed = true;
            }
        }
        fails(machine(Defaulted::new).value(3, Cart.class), "field cart ", "static default");
    }

    private static Script capturing(List<String> events) {
        return new Script() {
            @Override
            void prepare(boolean isWrong) {
                events.add("prepared");
            }
        };
    }

    @Test
    void findsAChangeOfACapturedListThatSeemedConstant() {
        fails(machine(() -> capturing(new ArrayList<>(List.of("created")))), "field val$events ", "as a field");
    }

    @Test
    void warnsOfAListThatAllStatesCaptureEvenIfTheReadsAgree() {
        List<String> events = new ArrayList<>();

        assertThat(check(machine(() -> capturing(events)), true, List.of(state -> 0)))
                .singleElement()
                .asString()
                .contains("field val$events", "in stored fields");
    }

    /** Has the field that Kotlin generates for {@code by}. Java cannot mark it as synthetic, so it is transient. */
    static final class Delegating extends Script {
        final transient List<String> $$delegate_0;

        Delegating(List<String> delegate) {
            $$delegate_0 = delegate;
        }

        @Override
        void prepare(boolean isWrong) {
            $$delegate_0.add("tea");
        }
    }

    @Test
    void findsAnInjectedDelegateThatCommandsChange() {
        List<String> bean = new ArrayList<>();

        fails(machine(() -> new Delegating(bean)), "field $$delegate_0", "Delegating", "in a property");
    }

    @Test
    void findsAViewOfAList() {
        class Pages extends Script {
            final ArrayList<Integer> all = new ArrayList<>(List.of(0, 0));
            final TreeMap<String, List<Integer>> pages = new TreeMap<>();

            @Override
            void prepare(boolean isWrong) {
                pages.put("first", isWrong ? all.subList(0, 1) : new ArrayList<>(all.subList(0, 1)));
            }

            @Override
            Object use() {
                return all.set(0, all.get(0) + 1);
            }
        }
        failsUntilCorrected(machine(Pages::new), "field pages ", "SubList", "new ArrayList<>(list)");
    }

    @Test
    void findsAnUnmodifiableView() {
        class Shown extends Script {
            final ArrayList<String> all = new ArrayList<>();
            final TreeMap<String, List<String>> shown = new TreeMap<>();

            @Override
            void prepare(boolean isWrong) {
                shown.put("all", isWrong ? Collections.unmodifiableList(all) : new ArrayList<>(all));
            }

            @Override
            Object use() {
                return all.add("tea");
            }
        }
        failsUntilCorrected(machine(Shown::new), "field shown ", "A view is loaded as a copy");
    }

    @Test
    void findsAViewOfAMap() {
        class Ranges extends Script {
            final TreeMap<Integer, Integer> all = new TreeMap<>();
            final TreeMap<String, NavigableMap<Integer, Integer>> ranges = new TreeMap<>();

            @Override
            void prepare(boolean isWrong) {
                ranges.put("low", isWrong ? all.headMap(5, true) : new TreeMap<>(all.headMap(5, true)));
            }

            @Override
            Object use() {
                return all.merge(1, 1, Integer::sum);
            }
        }
        failsUntilCorrected(machine(Ranges::new), "field ranges ", "A view is loaded as a copy");
    }

    record Copying(List<String> items) {
        Copying {
            items = new ArrayList<>(items);
        }
    }

    @Test
    void findsASharedListThatAConstructorCopies() {
        class Copies extends Script {
            final TreeMap<String, List<String>> lists = new TreeMap<>();
            Copying owner;

            @Override
            void prepare(boolean isWrong) {
                owner = new Copying(List.of());
                lists.put("ann", isWrong ? owner.items : new ArrayList<>(owner.items));
            }

            @Override
            Object use() {
                return owner.items.add("tea");
            }
        }
        failsUntilCorrected(machine(Copies::new).value(3, Copying.class), "field lists", "field owner", "own copy");
    }

    static final class Bag {
        final List<String> items;

        Bag(List<String> items) {
            this.items = items;
        }
    }

    static class Bags extends Script {
        final ArrayList<Bag> bags = new ArrayList<>();

        @Override
        void prepare(boolean isWrong) {
            Bag first = new Bag(new ArrayList<>());
            bags.clear();
            bags.addAll(List.of(first, new Bag(isWrong ? first.items : new ArrayList<>())));
        }

        @Override
        Object use() {
            return bags.get(0).items.add("tea");
        }
    }

    private static StateMachine<Script> mappedBags(Supplier<Script> empty) {
        return machine(empty)
                .value(3, Cart.class)
                .value(4, Bag.class, Cart.class, bag -> new Cart(bag.items), cart -> new Bag(cart.items));
    }

    @Test
    void findsSharingWithinAMapping() {
        failsUntilCorrected(mappedBags(Bags::new), "twice in field bags", "a mapping", "own copy");
    }

    @Test
    void findsSharingWithinACodec() {
        Codec<Bag> codec = new Codec<>() {
            @Override
            public byte[] encode(Bag bag) {
                return new byte[bag.items.size()];
            }

            @Override
            public Bag decode(ByteBuffer bytes) {
                return new Bag(new ArrayList<>(Collections.nCopies(bytes.remaining(), "tea")));
            }
        };
        failsUntilCorrected(machine(Bags::new).value(3, Bag.class, codec), "twice in field bags", "a codec");
    }

    @Test
    void warnsOfLostSharingThatHasNoEffectYet() {
        class Repaired extends Bags {
            @Override
            Object use() {
                bags.stream().filter(bag -> bag.items.isEmpty()).forEach(bag -> bag.items.add("tea"));
                return null;
            }
        }
        assertThat(check(mappedBags(Repaired::new), true, List.of()))
                .singleElement()
                .asString()
                .contains("twice in field bags", "own copy");
        assertThat(check(mappedBags(Repaired::new), false, List.of())).isEmpty();
    }

    @Test
    void findsTheOrderOfARebuiltHashSet() {
        class Indexed extends Script {
            final LinkedHashSet<Integer> ids = new LinkedHashSet<>();
            final transient Set<Integer> index;

            Indexed(Set<Integer> index) {
                this.index = index;
            }

            @AfterLoad
            void rebuild() {
                index.addAll(ids);
            }

            @Override
            void prepare(boolean isWrong) {
                ids.addAll(List.of(2, 17));
                IntStream.range(0, 100).forEach(index::add);
                index.retainAll(ids);
            }

            @Override
            Object use() {
                return index.iterator().next();
            }
        }
        fails(machine(() -> new Indexed(new HashSet<>())), "field index ", "use a TreeMap");
        passes(machine(() -> new Indexed(new TreeSet<>())));
    }

    record Ticket(long id) {}

    @Test
    void findsAComparisonOfImmutableValuesByIdentity() {
        class Tickets extends Script {
            final ArrayList<Ticket> queue = new ArrayList<>();
            Ticket latest;
            boolean usesIdentity;

            @Override
            void prepare(boolean isWrong) {
                usesIdentity = isWrong;
                latest = new Ticket(1);
                queue.add(latest);
            }

            @Override
            Object use() {
                return queue.removeIf(one -> usesIdentity ? one == latest : one.equals(latest));
            }
        }
        failsUntilCorrected(
                machine(Tickets::new).value(3, Ticket.class), "in both field latest and field queue", "with equals");
    }

    @Test
    void findsTransientData() {
        class Counters extends Script {
            transient long lost;
            long kept;

            @Override
            void prepare(boolean isWrong) {
                lost += isWrong ? 1 : 0;
                kept += isWrong ? 0 : 1;
            }

            @Override
            Object use() {
                return lost + kept;
            }
        }
        failsUntilCorrected(machine(Counters::new), "field lost ", "Remove transient");
    }

    static final class Statics extends Script {
        static final Set<String> NAMES = new TreeSet<>();
        final TreeSet<String> names = new TreeSet<>();

        @Override
        void prepare(boolean isWrong) {
            (isWrong ? NAMES : names).add("ann");
        }

        @Override
        Object use() {
            return NAMES.size() + names.size();
        }
    }

    @Test
    void findsStaticData() {
        assertThat(check(machine(Statics::new), false, List.of())).isEmpty();
        fails(machine(Statics::new), "static field NAMES", "Remove static");
    }

    static final class Recent extends Script {
        final LinkedHashMap<String, Integer> top = new LinkedHashMap<>(4, 0.75f, true);
        final TreeMap<String, LinkedHashMap<String, Integer>> nested = new TreeMap<>();

        @Override
        void prepare(boolean isWrong) {
            List.of("a", "b").forEach(key -> top.put(key, 1));
            nested.put("ann", new LinkedHashMap<>(4, 0.75f, true));
            nested.get("ann").putAll(top);
        }
    }

    private static void readFails(Function<Recent, ?> read, String... texts) {
        assertThatThrownBy(() -> check(machine(Recent::new), true, List.of(state -> read.apply((Recent) state))))
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll(texts);
    }

    @Test
    void findsAReadThatChangesTheState() {
        readFails(state -> state.nested.remove("ann") != null, "read 1 changes", "field nested", "Use a command");
    }

    @Test
    void findsAReadThatReordersAMap() {
        readFails(state -> state.top.get("a"), "read 1 ", "field top", "command");
        readFails(state -> state.nested.get("ann").get("a"), "read 1 ", "field nested", "access order");
        assertThat(check(machine(Recent::new), true, List.of(state -> ((Recent) state).top.containsKey("a"))))
                .isEmpty();
    }

    @Test
    void findsAReadThatReturnsACollectionOfTheState() {
        readFails(state -> state.nested.get("ann"), "read 1 ", "field nested", "Return a copy");
    }

    static final class Seeded extends Script {
        UUID seed;

        Seeded(UUID seed) {
            this.seed = seed;
        }

        @Override
        void prepare(boolean isWrong) {}
    }

    @Test
    void findsARandomInitialValue() {
        fails(machine(() -> new Seeded(UUID.randomUUID())), "field seed ", "a constant");
        passes(machine(() -> new Seeded(new UUID(0, 0))));
    }

    @Test
    void findsTheDateInTheFirstMigration() {
        class Dated extends Script {
            Instant created;

            @Override
            void prepare(boolean isWrong) {}
        }
        StateMachine<Script> machine = machine(Dated::new);

        fails(
                machine.migration((state, context) -> ((Dated) state).created = context.date()),
                "date()",
                "Instant.EPOCH");
        passes(machine.migration((state, context) -> ((Dated) state).created = Instant.EPOCH));
        passes(machine.version(2).migration((state, context) -> ((Dated) state).created = context.date()));
    }

    static final class Loan {
        long id = 1;

        @Since(2)
        int limit;

        @Since(2)
        List<String> notes = new ArrayList<>();
    }

    abstract static class Loans extends Script {
        final ArrayList<Loan> loans = new ArrayList<>();

        abstract void spoil(Loan loan);

        @Override
        void prepare(boolean isWrong) {
            loans.add(new Loan());
            if (isWrong) {
                spoil(loans.get(0));
            }
        }
    }

    @Test
    void findsANewFieldThatLeavesItsDefaultBeforeItsVersion() {
        class WithLimit extends Loans {
            @Override
            void spoil(Loan loan) {
                loan.limit = 5;
            }
        }
        class WithoutNotes extends Loans {
            @Override
            void spoil(Loan loan) {
                loan.notes = null;
            }
        }
        failsUntilCorrected(
                machine(WithLimit::new).value(20, Loan.class).version(2), "field limit ", "version 2", "Prepare[");
        failsUntilCorrected(
                machine(WithoutNotes::new).value(20, Loan.class).version(2), "field notes ", "empty collection");
    }

    record Raise() implements Command<Script, Void> {
        @Override
        public Void apply(Script script, Context context) {
            if (context.version() >= 2) {
                ((Loans) script).loans.forEach(loan -> loan.limit++);
            }
            return null;
        }
    }

    @Test
    void passesANewFieldThatIsSetInItsVersion() {
        class Correct extends Loans {
            @Override
            void spoil(Loan loan) {}
        }
        StateMachine<Script> machine = machine(Correct::new)
                .command(3, Raise.class)
                .value(20, Loan.class)
                .version(2);
        List<String> warnings = new ArrayList<>();
        MachineChecks.run(machine, List.of(new Prepare(false), new Raise()), List.of(), warnings::add);
        assertThat(warnings).isEmpty();
    }

    static final class Shelf extends Script {
        final ArrayList<String> titles = new ArrayList<>();
        final LinkedHashMap<String, Integer> recent = new LinkedHashMap<>(16, 0.75f, true);

        @Override
        void prepare(boolean isWrong) {
            titles.addAll(List.of("b", "a"));
            titles.forEach(title -> recent.put(title, 1));
        }
    }

    record Sorted() implements Query<Script, String> {
        @Override
        public String ask(Script script) {
            Collections.sort(((Shelf) script).titles);
            return "";
        }
    }

    record Lookup() implements Query<Script, Integer> {
        @Override
        public Integer ask(Script script) {
            return ((Shelf) script).recent.get("b");
        }
    }

    record Missing() implements Query<Script, String> {
        @Override
        public String ask(Script script) {
            return ((Shelf) script).titles.get(99);
        }
    }

    @Test
    void findsAQueryThatChangesTheState() {
        fails(machine(Shelf::new).query(10, Sorted.class), "The query Sorted[] changes the state", "titles");
        fails(machine(Shelf::new).query(10, Lookup.class), "The query Lookup[] throws", "field recent ");
        passes(machine(Shelf::new).query(10, Missing.class));
    }

    @Test
    void namesThePlainClassThatHasAComparator() {
        class Ranked extends Script {
            final ArrayList<Ranking> rankings = new ArrayList<>();

            @Override
            void prepare(boolean isWrong) {
                rankings.add(new Ranking());
                rankings.get(0).ranks = isWrong ? new TreeSet<>(Comparator.comparing(rank -> -rank)) : new TreeSet<>();
            }
        }
        failsUntilCorrected(machine(Ranked::new).value(20, Ranking.class), "Ranking", "Remove the comparator");
    }

    static final class Ranking {
        TreeSet<Integer> ranks = new TreeSet<>();
    }
}
