package io.quorate.internal.shape;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Retired;
import io.quorate.api.Since;
import io.quorate.api.StateMachine;
import io.quorate.api.StoredAs;
import io.quorate.internal.format.Application;
import io.quorate.spi.MalformedException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.Stack;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Edits between two releases. Local classes stand for the classes of each release. */
@Tag("slow")
class ShapeEditsTest {
    interface Any {}

    /** A state that stores each class with a number. */
    static final class Holder {
        Any value;
    }

    interface Returning<R> extends Command<Holder, R>, Any {
        @Override
        default R apply(Holder state, Context context) {
            return null;
        }
    }

    record Account(long balance, long limit) implements Any {}

    enum Kind implements Any {
        ASSET,
        LIABILITY
    }

    /** Returns a release of version 2 whose classes have the numbers 1, 2 and so on. */
    private static StateMachine<Holder> machine(Class<?>... types) {
        StateMachine<Holder> machine = StateMachine.of(Holder::new);
        for (int i = 0; i < types.length; i++) {
            machine = machine.value(i + 1, types[i]);
        }
        return machine.version(2);
    }

    private static Shape shape(StateMachine<?> machine) {
        return new Application<>(machine).shape();
    }

    private static Shape shape(Class<?>... types) {
        return shape(machine(types));
    }

    private static Shape state(Supplier<?> empty) {
        return shape(StateMachine.of(empty));
    }

    /** Returns what a directory remembers after it has run releases, each of which it must accept. */
    private static Shape directory(Shape... releases) {
        Shape stored = Shape.NONE;
        for (Shape release : releases) {
            ShapeEdits edits = ShapeEdits.ofDirectory(stored, release);
            assertThat(edits.isEmpty()).as(edits::text).isTrue();
            stored = Shape.parse(stored.running(release).text());
        }
        return stored;
    }

    /** Checks an upgrade, a rollback, and members with both releases. */
    private static void allowed(Shape before, Shape after) {
        directory(before, after, before, after);
        assertThat(ShapeEdits.ofMember(before, after).isEmpty()).isTrue();
        assertThat(ShapeEdits.ofMember(directory(before, after), before).isEmpty())
                .isTrue();
    }

    private static void refused(Shape stored, Shape release, String... message) {
        assertThat(ShapeEdits.ofDirectory(stored, release).text()).contains(message);
    }

    private static void conflicts(Shape before, Shape after, String... message) {
        refused(directory(before), after, message);
        assertThat(ShapeEdits.ofMember(before, after).text()).contains(message);
        assertThat(ShapeEdits.ofMember(after, before).isEmpty()).isFalse();
    }

    @Test
    void failingAloneMayBeDroppedButNotAddedInAVersionThatIsInUse() {
        Shape with = shape(machine(Account.class).failingAlone());
        Shape without = shape(machine(Account.class));

        assertThat(directory(with, without, with, without).failsAloneFrom()).hasValue(2);
        assertThat(ShapeEdits.ofMember(directory(with), without).isEmpty()).isTrue();
        refused(directory(without), with, "failingAlone() of version 2", "added");
        assertThat(ShapeEdits.ofMember(directory(without), with).text()).contains("added");
    }

    @Test
    void aReleaseInheritsFailingAloneOnlyForItsOwnVersions() {
        Shape with = directory(shape(machine(Account.class).failingAlone()));

        Shape inherited = shape(machine(Account.class)).inheriting(with);
        assertThat(inherited.sharedText().lines())
                .containsExactlyInAnyOrderElementsOf(with.sharedText().lines().toList());
        assertThat(shape(StateMachine.of(Holder::new).value(1, Account.class))
                        .inheriting(with)
                        .failsAloneFrom())
                .isEmpty();
    }

    @Test
    void namesMayChange() {
        record Wallet(long amount, long overdraft) implements Any {}
        enum Side implements Any {
            DEBIT,
            CREDIT
        }
        Shape before = shape(Account.class, Kind.class);
        Shape after = shape(Wallet.class, Side.class);
        allowed(before, after);
        assertThat(ShapeDoubts.of(before, after))
                .hasSize(6)
                .contains(
                        "Wallet (number 1): component amount reads the data of balance, which is right only for a rename");
    }

    @Test
    void componentsAndConstantsMayBeAppended() {
        record Account(long balance, long limit, @Since(2) String note) implements Any {}
        enum Kind implements Any {
            ASSET,
            LIABILITY,
            EXPENSE
        }
        Shape before = shape(StateMachine.of(Holder::new)
                .value(1, ShapeEditsTest.Account.class)
                .value(2, ShapeEditsTest.Kind.class));
        allowed(before, shape(Account.class, Kind.class));
        assertThat(ShapeDoubts.of(before, shape(Account.class, Kind.class)))
                .singleElement()
                .asString()
                .contains(
                        "constant EXPENSE has no @Since",
                        "nodes with the previous release",
                        "clients with that release");
    }

    @Test
    void aNewComponentMayTakeTheNameOfARenamedOne() {
        record Account(
                long balance, long oldLimit, @Since(2) String limit) implements Any {}
        allowed(shape(ShapeEditsTest.Account.class), shape(Account.class));
    }

    @Test
    void swappedComponentsConflict() {
        record Account(long limit, long balance) implements Any {}
        conflicts(
                shape(ShapeEditsTest.Account.class),
                shape(Account.class),
                "Account (number 1): component limit has moved from position 2 to 1",
                "restore the order");
    }

    @Test
    void anInsertedConstantConflicts() {
        enum Kind implements Any {
            ASSET,
            @Since(2)
            EXPENSE,
            LIABILITY
        }
        conflicts(shape(ShapeEditsTest.Kind.class), shape(Kind.class), "LIABILITY has moved from position 2 to 3");
    }

    @Test
    void aNewComponentInThePlaceOfARemovedOneConflicts() {
        record Account(long balance, @Since(2) long fees) implements Any {}
        conflicts(shape(ShapeEditsTest.Account.class), shape(Account.class), "fees of version 2 has replaced limit");
    }

    @Test
    void anotherTypeConflicts() {
        record Doubles(double balance, long limit) implements Any {}
        record Listed(List<Account> all) implements Any {}
        record Unique(Set<Account> all) implements Returning<Void> {}
        record Kinds(List<Kind> all) implements Any {}
        record Bytes(byte[] all) implements Any {}
        record Shorts(short[] all) implements Any {}
        conflicts(shape(Account.class), shape(Doubles.class), "component balance has changed from long to double");
        conflicts(shape(Account.class), shape(Kind.class), "from record to enum");
        conflicts(shape(Bytes.class), shape(Shorts.class), "from bytes to short[]");
        conflicts(
                shape(Listed.class, Account.class, Kind.class),
                shape(Kinds.class, Account.class, Kind.class),
                "from List<Account> to List<Kind>");
        conflicts(
                shape(Listed.class, Account.class),
                shape(StateMachine.of(Object::new).value(1, Unique.class).value(2, Account.class)),
                "from List<Account> to Set<Account>");
    }

    @Test
    void aWholeNumberMayGrowButNotShrink() {
        record Small(int balance, int limit) implements Any {}
        allowed(shape(Small.class), shape(Account.class));
        refused(directory(shape(Account.class)), shape(Small.class), "from long to int");
    }

    @Test
    void onlyAResultThatWasVoidMayChange() {
        record Silent() implements Returning<Void> {}
        record Counting() implements Returning<Long> {}
        record Naming() implements Returning<String> {}
        allowed(shape(Silent.class), shape(Counting.class));
        conflicts(shape(Counting.class), shape(Naming.class), "its result has changed from Long to String");
    }

    @Test
    void exchangedNumbersConflict() {
        record Deposit(long amount) implements Any {}
        record Withdraw(long amount) implements Any {}
        conflicts(
                shape(Deposit.class, Withdraw.class),
                shape(Withdraw.class, Deposit.class),
                "Withdraw (number 1): it had number 2",
                "Deposit (number 2): it had number 1");
    }

    @Test
    void aNumberKeepsItsMeaningAfterItsClassIsGone() {
        record Note(String text) implements Any {}
        Shape stored = directory(shape(Kind.class, Account.class), shape(Kind.class));
        refused(stored, shape(Kind.class, Note.class), "Note (number 2)", "from long to String");
    }

    @Test
    void onlyAnEarlierReleaseMayLackAComponent() {
        record Shorter(long balance) implements Any {}
        record Longer(long balance, long limit, @Since(2) long fees) implements Any {}
        Shape stored = directory(shape(Longer.class));
        refused(stored, shape(Account.class), "component fees was removed");
        Shape ofVersion1 = shape(StateMachine.of(Holder::new).value(1, Account.class));
        assertThat(ShapeEdits.ofSuccessor(stored, ofVersion1).isEmpty()).isFalse();
        refused(
                directory(shape(Longer.class), ofVersion1),
                shape(StateMachine.of(Holder::new).value(1, Shorter.class)),
                "component limit was removed");
    }

    @Test
    void aWildcardHidesNoClass() {
        record Kinds(List<? extends Kind> all) implements Returning<Void> {}
        assertThat(shape(StateMachine.of(Object::new).value(1, Kinds.class).value(2, Kind.class))
                        .text())
                .contains("constant 2.2 LIABILITY");
    }

    @Test
    void classesWithOneSimpleNameAreToldApart() {
        record Account(long balance, long limit) implements Any {}
        conflicts(
                shape(Account.class, ShapeEditsTest.Account.class),
                shape(ShapeEditsTest.Account.class, Account.class),
                "it had number 2");
    }

    static class Fees {
        long fees;
    }

    @Test
    void aFieldKeepsItsStoredNameOrIsRetired() {
        class Renamed {
            long total;
        }
        class Marked {
            @StoredAs("fees")
            long total;
        }
        @Retired("fees")
        class Without {}
        class Reused {
            String fees;
        }
        class More extends Fees {
            long taxes;
        }
        conflicts(
                state(Fees::new), state(Renamed::new), "field fees of the state: it is missing", "@StoredAs(\"fees\")");
        refused(directory(state(Fees::new)), state(Object::new), "@Retired(\"fees\")");
        allowed(state(Fees::new), state(Marked::new));
        allowed(state(Fees::new), state(Without::new));
        allowed(state(Fees::new), state(More::new));
        refused(directory(state(Fees::new), state(Without::new)), state(Reused::new), "from long to String");
    }

    @Test
    void exchangedStoredNamesConflict() {
        class Both extends Fees {
            long taxes;
        }
        class Crossed {
            @StoredAs("taxes")
            long fees;

            @StoredAs("fees")
            long taxes;
        }
        class Replaced {
            @StoredAs("fees")
            long oldFees;

            @StoredAs("exactFees")
            String fees;
        }
        conflicts(state(Both::new), state(Crossed::new), "would go to fees, which was stored as fees");
        allowed(state(Fees::new), state(Replaced::new));
    }

    @Test
    void aRetiredFieldAndANewOneWithoutAVersionAreDoubtfulOnce() {
        @Retired("fees")
        class Renamed {
            long total;
        }
        Shape before = state(Fees::new);
        Shape after = state(Renamed::new);
        assertThat(ShapeDoubts.of(directory(before), after).toString())
                .contains(
                        "field fees of the state is retired", "field total of the state is new without a new version");
        assertThat(ShapeDoubts.of(
                        directory(before, after),
                        shape(StateMachine.of(Renamed::new).version(2))))
                .isEmpty();
    }

    @Test
    void theInitialValueOfAFieldStaysUnlessItIsAConstant() {
        class Higher {
            long fees = 5;
        }
        class Labelled {
            final String label;

            Labelled(String label) {
                this.label = label;
            }
        }
        class Fixed {
            final long fees = 5;
        }
        conflicts(state(Fees::new), state(Higher::new), "field fees of the state: its initial value has changed");
        conflicts(state(Fees::new), state(Fixed::new), "its initial value has changed");
        allowed(state(() -> new Labelled("n1")), state(() -> new Labelled("n2")));
    }

    static final class Limited {
        long limit;

        Limited(long limit) {
            this.limit = limit;
        }
    }

    @Test
    void anInitialValueFromAnotherClassStays() {
        class First implements Supplier<Limited> {
            @Override
            public Limited get() {
                return new Limited(100);
            }
        }
        class Second implements Supplier<Limited> {
            @Override
            public Limited get() {
                return new Limited(250);
            }
        }
        conflicts(state(new First()), state(new Second()), "field limit of the state: its initial value has changed");
    }

    @Test
    void theOrderOfInitialItemsStaysUnlessItIsAccepted() {
        class Desks {
            final List<String> all = new ArrayList<>(List.of("north", "south"));
        }
        class Queued {
            final ArrayDeque<String> all = new ArrayDeque<>(List.of("north", "south"));
        }
        class Turned {
            final List<String> all = new ArrayList<>(List.of("south", "north"));
        }
        Shape before = state(Desks::new);
        allowed(before, state(Queued::new));
        conflicts(before, state(Turned::new), "field all of the state: the order of its initial items has changed");
        directory(before, accepting(before, StateMachine.of(Turned::new)), state(Turned::new));
    }

    @Test
    void aConstantFieldMayGoUnlessCommandsCouldOnceChangeIt() {
        class Fixed {
            final long fees = 0;
        }
        class Other {
            long taxes;
        }
        class Filled {
            final long[] fees = {0};
        }
        allowed(state(Fixed::new), state(Object::new));
        allowed(state(Fixed::new), state(Other::new));
        assertThat(ShapeEdits.ofMember(state(Other::new), state(Fixed::new)).isEmpty())
                .isTrue();
        assertThat(ShapeDoubts.of(state(Object::new), state(Fixed::new))).isEmpty();
        refused(directory(state(Filled::new)), state(Object::new), "it is missing");
        refused(directory(state(Fees::new), state(Fixed::new), state(Fixed::new)), state(Object::new), "it is missing");
        refused(directory(state(Fixed::new), state(Fees::new)), state(Object::new), "it is missing");
    }

    /** Clocks, settings and the order of {@code Set.of} differ between the processes of one release. */
    @Test
    void anUnchangedReleaseStartsWithOtherInitialValues() {
        class Started {
            long time;
            final Set<String> names;

            Started(long time, String... names) {
                this.time = time;
                this.names = new LinkedHashSet<>(List.of(names));
            }
        }
        Shape first = state(() -> new Started(1, "a", "b"));
        Shape second = state(() -> new Started(2, "b", "a"));
        allowed(first, second);
        assertThat(ShapeDoubts.of(directory(first), second))
                .singleElement()
                .asString()
                .contains("field time");
        refused(first.withoutCode(), second.withoutCode(), "field time");
    }

    @Test
    void theFirstObjectOfAFieldDecidesItsOrder() {
        class Listed {
            final List<String> all = new ArrayList<>();
        }
        class Queued {
            final ArrayDeque<String> all = new ArrayDeque<>();
        }
        class Mapped {
            final Map<String, Long> all;

            Mapped(Map<String, Long> all) {
                this.all = all;
            }
        }
        class Stacked {
            final List<String> all = new Stack<>();
        }
        allowed(state(Listed::new), state(Queued::new));
        conflicts(state(Stacked::new), state(Queued::new), "from Stack<String> to ArrayDeque<String>");
        conflicts(
                state(() -> new Mapped(new LinkedHashMap<>())),
                state(() -> new Mapped(new LinkedHashMap<>(1, 1, true))),
                "in the order of access");
        Shape sorted = state(() -> new Mapped(new TreeMap<>()));
        conflicts(
                sorted, state(() -> new Mapped(new LinkedHashMap<>())), "from TreeMap<String, Long> to LinkedHashMap");
        conflicts(sorted, state(() -> new Mapped(new TreeMap<>(String.CASE_INSENSITIVE_ORDER))), "with a comparator");
    }

    @Test
    void aPartIsComparedAndStays() {
        StateMachine<Fees> whole = StateMachine.of(Fees::new);
        Shape before = shape(whole.with(100, machine(Account.class)));
        conflicts(before, shape(whole.with(100, machine(Kind.class))), "Kind (number 1 of part 100)");
        refused(directory(before), shape(whole), "part 100: it was removed");
    }

    /** Returns a release that accepts the edit for which it is refused. */
    private static Shape accepting(Shape stored, StateMachine<?> release) {
        String refusal = ShapeEdits.ofDirectory(stored, shape(release)).line();
        return shape(release.accepting(refusal.replaceFirst(".*\\(code (.*)\\)", "$1")));
    }

    @Test
    void aCodeAcceptsOneEditOfOneType() {
        record Swapped(long limit, long balance) implements Any {}
        record Retyped(String limit, long balance) implements Any {}
        record Longer(long limit, long balance, @Since(2) long fees) implements Any {}
        Shape before = shape(Account.class);
        Shape accepting = accepting(before, machine(Swapped.class));
        Shape stored = directory(before, accepting).with(before, accepting);
        refused(stored, before, "has moved");
        refused(directory(shape(Retyped.class)), accepting, "from String to long");
        assertThat(ShapeEdits.ofDirectory(stored, shape(Swapped.class)).isEmpty())
                .isTrue();
        assertThat(ShapeEdits.ofMember(stored, before).areAcceptedByWriter()).isTrue();
        assertThat(directory(before, accepting, shape(Longer.class), accepting).text())
                .contains("fees");
    }

    @Test
    void anEarlierMemberKnowsThatARenamedFieldWasAccepted() {
        class Renamed {
            long total;
        }
        Shape before = state(Fees::new);
        Shape stored = directory(before, accepting(before, StateMachine.of(Renamed::new)));
        assertThat(ShapeEdits.ofMember(stored, before).areAcceptedByWriter()).isTrue();
        assertThat(ShapeEdits.ofMember(state(Renamed::new), before).areAcceptedByWriter())
                .isFalse();
    }

    @Test
    void aShapeOfANewerFormatIsRefused() {
        assertThatThrownBy(() -> Shape.parse("quorate types 2\n"))
                .isInstanceOf(MalformedException.class)
                .hasMessageContainingAll("quorate types 2", "quorate types 1");
    }
}
