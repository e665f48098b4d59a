package io.quorate.internal.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Retired;
import io.quorate.api.Since;
import io.quorate.api.SnapshotFormat.Frozen;
import io.quorate.api.StateMachine;
import io.quorate.api.StoredAs;
import io.quorate.internal.shape.ShapeEdits;
import io.quorate.spi.MalformedException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Classes that are stored field by field. */
class PlainClassTest {
    static final class Link {
        long id;
        Link previous;
        Link next;
        final List<Link> children = new ArrayList<>();
    }

    static final class Chain {
        Link head = new Link();
    }

    private static final StateMachine<Chain> CHAIN = StateMachine.of(Chain::new).value(1, Link.class);

    /** A state for any registered classes. */
    interface Any {}

    static final class Holder {
        final ArrayList<Any> all = new ArrayList<>();
    }

    static class Account implements Any {
        int rank;

        Account(int rank) {
            this.rank = rank;
        }
    }

    static final class Savings extends Account {
        final String owner;

        Savings(int rank, String owner) {
            super(rank);
            this.owner = owner;
        }
    }

    private static StateMachine<Holder> machine(Class<?>... types) {
        StateMachine<Holder> machine = StateMachine.of(Holder::new);
        for (int i = 0; i < types.length; i++) {
            machine = machine.value(i + 1, types[i]);
        }
        return machine;
    }

    private static <T extends Any> T restarted(T value, Class<?>... types) {
        StateMachine<Holder> machine = machine(types);
        @SuppressWarnings("unchecked") // The snapshot keeps the class.
        T loaded = (T) Snapshots.restarted(Snapshots.with(machine, s -> s.all.add(value)), machine)
                .all
                .get(0);
        return loaded;
    }

    @Test
    void aRingOfAMillionLinksNeedsNoRecursion() {
        Application<Chain> application = Snapshots.with(CHAIN, s -> {
            Link last = s.head;
            for (int i = 1; i < 1_000_000; i++) {
                last.next = new Link();
                last.next.id = i;
                last.next.previous = last;
                last = last.next;
            }
            last.next = s.head;
        });

        Link head = Snapshots.restarted(application, CHAIN).head;

        int count = 1;
        for (Link link = head; link.next != head && link.next.previous == link && link.next.id == count; count++) {
            link = link.next;
        }
        assertThat(count).isEqualTo(1_000_000);
    }

    @Test
    void aDeepTreeNeedsNoRecursion() {
        Application<Chain> application = Snapshots.with(CHAIN, s -> {
            Link last = s.head;
            for (int i = 0; i < 50_000; i++) {
                last.children.add(new Link());
                last = last.children.get(0);
            }
        });

        assertThat(Stream.iterate(
                                Snapshots.restarted(application, CHAIN).head,
                                link -> !link.children.isEmpty(),
                                link -> link.children.get(0))
                        .count())
                .isEqualTo(50_000);
    }

    @Test
    void aViewIgnoresLaterChangesDespiteThePromiseToReplaceValues() throws IOException {
        Application<Chain> application = Snapshots.with(CHAIN.replacingValues(), s -> s.head.id = 1);
        byte[] before = Snapshots.of(application);
        ByteArrayOutputStream out = new ByteArrayOutputStream();

        try (Frozen view = application.freeze().orElseThrow()) {
            Snapshots.state(application).head.id = 2;
            view.save(out);
        }

        assertThat(out.toByteArray()).isEqualTo(before);
    }

    @Test
    void aSubclassKeepsItsOwnAndItsInheritedFields() {
        record Owner(Account account) implements Any {}

        Owner loaded = restarted(new Owner(new Savings(3, "anna")), Owner.class, Account.class, Savings.class);

        assertThat(loaded.account())
                .usingRecursiveComparison()
                .withStrictTypeChecking()
                .isEqualTo(new Savings(3, "anna"));
        assertThatThrownBy(() -> restarted(new Owner(new Savings(3, "anna")), Owner.class, Account.class))
                .hasMessageContainingAll("field all", "add .value(NUMBER, Savings.class)");
    }

    static final class Bid implements Comparable<Bid> {
        Account account;

        Bid(int rank) {
            account = new Account(rank);
        }

        @Override
        public int compareTo(Bid other) {
            return Integer.compare(account.rank, other.account.rank);
        }
    }

    static final class Auction implements Any {
        final TreeSet<Bid> bids = new TreeSet<>(Comparator.reverseOrder());
    }

    @Test
    void aComparatorMayFollowReferences() {
        class Auctions {
            final ArrayList<Auction> all = new ArrayList<>(List.of(new Auction()));
            final TreeSet<Bid> bids = new TreeSet<>(Comparator.comparingInt(bid -> bid.account.rank % 3));
        }
        StateMachine<Auctions> machine = StateMachine.of(Auctions::new)
                .value(1, Account.class)
                .value(2, Bid.class)
                .value(3, Auction.class);
        Application<Auctions> application = Snapshots.with(machine, s -> {
            s.bids.addAll(List.of(new Bid(2), new Bid(1), new Bid(3)));
            s.all.get(0).bids.addAll(s.bids);
        });

        Auctions loaded = Snapshots.restarted(application, machine);

        assertThat(loaded.bids.stream().map(bid -> bid.account.rank)).containsExactly(3, 1, 2);
        assertThat(loaded.all.get(0).bids.stream().map(bid -> bid.account.rank)).containsExactly(3, 2, 1);
        assertThat(loaded.bids.first()).isSameAs(loaded.all.get(0).bids.first());
    }

    /** Its hash code depends on a container of objects. */
    static final class Team implements Any {
        final List<Account> members = new ArrayList<>(List.of(new Account(1)));
        League league;

        @Override
        public int hashCode() {
            return members == null ? 0 : members.size();
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Team team && Objects.equals(members, team.members);
        }
    }

    record Captain(Team team) {
        Captain {
            Objects.checkIndex(0, team.members.size());
        }
    }

    static final class League {
        final LinkedHashSet<Team> teams = new LinkedHashSet<>();
        Captain captain;
    }

    /** The teams precede their league, so a load meets the league's containers while theirs are missing. */
    @Test
    void setsAndConstructorsMayReadTheContainersOfOtherObjects() {
        record Pair(Team first, Team second) implements Any {}
        Pair pair = new Pair(new Team(), new Team());
        pair.first.league = new League();
        pair.first.league.teams.addAll(List.of(pair.first, pair.second));
        pair.first.league.captain = new Captain(pair.first);
        Class<?>[] types = {Pair.class, Team.class, League.class, Captain.class, Account.class};

        Pair loaded = restarted(pair, types);

        assertThat(List.copyOf(loaded.first.league.teams)).containsExactly(loaded.first, loaded.second);
        assertThat(loaded.first.league.teams.contains(loaded.second)).isTrue();
        assertThat(loaded.first.league.captain.team).isSameAs(loaded.first);
    }

    static final class Money implements Any {
        static final Money ZERO = new Money(0);
        final long cents;

        Money(long cents) {
            this.cents = cents;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Money money && money.cents == cents;
        }

        @Override
        public int hashCode() {
            return Long.hashCode(cents);
        }
    }

    @Test
    void anImmutableConstantGivesTheSameBytesOnALoadedReplica() {
        Application<Holder> running = Snapshots.with(machine(Money.class), s -> s.all.add(Money.ZERO));
        Application<Holder> loaded = new Application<>(machine(Money.class));
        Snapshots.load(loaded, Snapshots.of(running));

        List.of(running, loaded).forEach(one -> Snapshots.state(one).all.add(Money.ZERO));

        assertThat(Snapshots.state(loaded).all).containsExactly(Money.ZERO, Money.ZERO);
        assertThat(Snapshots.compared(loaded)).isEqualTo(Snapshots.compared(running));
    }

    @Test
    void anItemThatIsEncodedTwiceKeepsTheNumbersOfItsObjects() throws IOException {
        StateFields fields = new StateFields(CHAIN, new TypeProblems());
        fields.rememberInitialValues();
        StateFormat<Chain> format = new StateFormat<>(CHAIN, fields, 0);
        Chain chain = new Chain();
        IntStream.range(0, 100_000).forEach(i -> chain.head.children.add(i % 2 == 0 ? new Link() : chain.head));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(new byte[Integer.BYTES]); // No parts.
        format.save(chain, out);
        Application<Chain> loaded = new Application<>(CHAIN);

        Snapshots.load(loaded, out.toByteArray());

        Link head = Snapshots.state(loaded).head;
        assertThat(Set.copyOf(head.children).size()).isEqualTo(50_001);
        assertThat(head.children.get(99_999)).isSameAs(head);
    }

    // Releases

    interface First {
        final class Item implements Any {
            long id = 4;
            String name = "n";
        }
    }

    interface Second {
        final class Item implements Any {
            @Since(2)
            List<Account> accounts = new ArrayList<>();

            @StoredAs("name")
            String label;

            long id;
        }
    }

    interface Unmarked {
        final class Item implements Any {
            long id;
            String title;
        }
    }

    interface Inserted {
        final class Item implements Any {
            long age;
            long id;
            String name;
        }
    }

    private static final StateMachine<Holder> FIRST = machine(First.Item.class);
    private static final StateMachine<Holder> SECOND =
            machine(Second.Item.class).version(2).value(2, Account.class);

    @Test
    void aNewAndARenamedFieldKeepTheBytesUntilTheyAreUsed() {
        Application<Holder> first = Snapshots.with(FIRST, s -> s.all.add(new First.Item()));
        Application<Holder> second = new Application<>(SECOND);

        Snapshots.load(second, Snapshots.of(first));

        Second.Item item = (Second.Item) Snapshots.state(second).all.get(0);
        assertThat(List.of(item.id, item.label, item.accounts)).containsExactly(4L, "n", List.of());
        assertThat(Snapshots.compared(second)).isEqualTo(Snapshots.compared(first));
        assertThat(ShapeEdits.ofSuccessor(first.shape(), second.shape()).line()).isEmpty();
        assertThat(Snapshots.restarted(second, FIRST).all).hasSize(1);
        item.accounts.add(new Account(1));
        assertThatThrownBy(() -> Snapshots.restarted(second, FIRST)).isInstanceOf(MalformedException.class);
    }

    @Test
    void theShapeRefusesAFieldThatWasRenamedOrAddedWithoutAMark() {
        for (Class<?> edited : List.of(Unmarked.Item.class, Inserted.Item.class)) {
            assertThat(ShapeEdits.ofDirectory(
                                    new Application<>(FIRST).shape(), new Application<>(machine(edited)).shape())
                            .line())
                    .contains("Item", "mark a new field with @Since and a renamed one with @StoredAs");
        }
    }

    static final class Extended {
        final ArrayList<Any> all = new ArrayList<>();
        final Link fixed = new Link();
        Link head = new Link();
    }

    private static final StateMachine<Extended> EXTENDED =
            StateMachine.of(Extended::new).value(1, First.Item.class).version(2).value(2, Link.class);

    @Test
    void aNewFieldsInitialObjectIsOmittedUntilItChanges() {
        Application<Holder> first = Snapshots.with(FIRST, s -> s.all.add(new First.Item()));
        Application<Extended> second = Snapshots.with(EXTENDED, s -> s.all.add(new First.Item()));

        assertThat(Snapshots.compared(second)).isEqualTo(Snapshots.compared(first));
        assertThat(Snapshots.restarted(second, FIRST).all).hasSize(1);
        Snapshots.state(second).fixed.children.add(new Link());
        assertThat(Snapshots.restarted(second, EXTENDED).fixed.children).hasSize(1);
    }

    @Test
    void anOmittedObjectKeepsItsIdentity() {
        class Fixed {
            final Link first = new Link();
            final ArrayList<Link> all = new ArrayList<>();
        }
        StateMachine<Fixed> machine = StateMachine.of(Fixed::new).value(1, Link.class);

        Fixed loaded = Snapshots.restarted(Snapshots.with(machine, s -> s.all.add(s.first)), machine);

        assertThat(loaded.all.get(0)).isSameAs(loaded.first);
    }

    @Test
    void aClassMayGoWithItsRetiredFields() {
        @Retired({"fixed", "head"})
        class Reduced {
            final ArrayList<Any> all = new ArrayList<>();
        }
        Application<Extended> before = Snapshots.with(EXTENDED, s -> {
            s.all.add(new First.Item());
            s.head.next = s.fixed;
        });

        assertThat(Snapshots.restarted(before, StateMachine.of(Reduced::new).value(1, First.Item.class)).all)
                .singleElement()
                .hasFieldOrPropertyWithValue("name", "n");
    }

    // Commands and results

    record Open(Account account) implements Command<Holder, List<Account>> {
        @Override
        public List<Account> apply(Holder state, Context context) {
            return List.of(account);
        }
    }

    private static final StateMachine<Holder> OPENING =
            machine(Account.class).command(3, Open.class).version(2).value(2, Savings.class);

    @Test
    void aCommandCarriesASubclassAndNeedsItsVersion() {
        Application<Holder> application = new Application<>(OPENING);
        CommandFormat format = application.commands();
        Open open = new Open(new Savings(3, "anna"));
        ByteBuffer bytes = ByteBuffer.wrap(format.encode(open));

        assertThat(format.decode(bytes.duplicate()))
                .usingRecursiveComparison()
                .withStrictTypeChecking()
                .isEqualTo(open);
        assertThat(format.version(open)).isEqualTo(2);
        assertThat(format.version(new Open(new Account(3)))).isEqualTo(1);
        assertThat(CommandValues.of(application.shape(), bytes).values())
                .contains(Map.of("account", Map.of("owner", "anna", "rank", 3)));
    }

    abstract static class Base<T> {
        T key;

        @Since(2)
        int limit;
    }

    static final class Named extends Base<String> implements Any {}

    interface Retyped {
        final class Named extends Base<UUID> implements Any {}
    }

    record Put(Named named) implements Command<Holder, Void> {
        @Override
        public Void apply(Holder state, Context context) {
            return null;
        }
    }

    private static final StateMachine<Holder> PUTTING =
            machine(Named.class).command(2, Put.class).version(2);

    @Test
    void anInheritedFieldNeedsItsVersion() {
        CommandFormat format = new Application<>(PUTTING).commands();
        Put put = new Put(new Named());

        assertThat(format.version(put)).isEqualTo(1);
        put.named.limit = 1;
        assertThat(format.version(put)).isEqualTo(2);
    }

    @Test
    void theShapeHasTheTypeThatASubclassGivesToAnInheritedField() {
        Application<Holder> application = new Application<>(PUTTING);
        Put put = new Put(new Named());
        put.named.key = "k";
        put.named.limit = 1;

        assertThat(ShapeEdits.ofDirectory(
                                new Application<>(machine(Named.class).version(2)).shape(),
                                new Application<>(machine(Retyped.Named.class).version(2)).shape())
                        .line())
                .contains("key", "String", "UUID");
        assertThat(CommandValues.of(
                                application.shape(),
                                ByteBuffer.wrap(application.commands().encode(put)))
                        .values())
                .contains(Map.of("named", Map.of("key", "k", "limit", 1)));
    }

    @Test
    void theCheckForNullCoversOnlyPlainClasses() {
        Open open = new Open(new Savings(3, null));

        assertThat(Nulls.find(open, Set.of(Savings.class)))
                .contains("field owner of Savings in component account of Open");
        assertThat(Nulls.find(open, Set.of())).as("a class with a codec").isEmpty();
        assertThat(Nulls.find(new Second.Item(), Set.of(Second.Item.class))).contains("field label of Item");
    }

    // Refusals

    static final class Cached implements Any {
        transient int cache;
    }

    static final class Generic<T> implements Any {}

    static final class Unordered implements Any {
        Set<String> names;
    }

    static final class Hiding extends Account {
        int rank;

        Hiding() {
            super(0);
        }
    }

    final class Inner implements Any {
        Object outer() {
            return PlainClassTest.this;
        }
    }

    record GetLink() implements Command<Chain, Link> {
        @Override
        public Link apply(Chain state, Context context) {
            return state.head;
        }
    }

    private static void refuses(StateMachine<?> machine, String... parts) {
        assertThatThrownBy(() -> new Application<>(machine))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll(parts);
    }

    static final class Root {
        long count;
        final ArrayList<Leaf> leaves = new ArrayList<>();
    }

    static final class Leaf {
        Root owner;
    }

    @Test
    void noObjectMayReferToTheStateItself() {
        refuses(
                StateMachine.of(Root::new).value(1, Leaf.class).value(2, Root.class),
                "Root is also a plain class",
                "pass the state");
    }

    @Test
    void theStartRefusesWhatASnapshotWouldLose() {
        Link constant = new Link();
        class Static {
            Link head = constant;
        }
        refuses(machine(Cached.class), "field cache", "transient");
        refuses(machine(Generic.class), "Generic has type parameters");
        refuses(machine(Unordered.class), "field names", "declare a TreeSet");
        refuses(machine(Hiding.class), "field rank", "same stored name");
        refuses(machine(Inner.class), "Inner has the hidden field", "static");
        refuses(CHAIN.command(2, GetLink.class), "field children", "can lead back to its class");
        refuses(StateMachine.of(Static::new).value(1, Link.class), "field head", "new object in each state");
        refuses(StateMachine.of(Chain::new), "field head", "add .value(NUMBER, Link.class) to store it field by field");
        refuses(
                machine(Account.class)
                        .value(2, Money.class, Account.class, money -> new Account(0), account -> Money.ZERO),
                "the mapping of",
                "register Money without a mapping");
    }
}
