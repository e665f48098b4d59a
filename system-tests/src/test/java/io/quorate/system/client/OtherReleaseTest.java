package io.quorate.system.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Client;
import io.quorate.api.Outcome;
import io.quorate.api.Session;
import io.quorate.api.SessionToken;
import io.quorate.api.StateMachine;
import io.quorate.system.client.EditedRelease.Source;
import io.quorate.testkit.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Each edit that docs/reference/types.md allows, between a remote client and its nodes, in both directions. */
@Tag("slow")
class OtherReleaseTest {
    /** An edit. If it {@code fillsComponent}, earlier nodes refuse the requests of the later release. */
    private record Edit(String name, Source before, Source after, boolean fillsComponent) {
        Edit(String name, Source before, Source after) {
            this(name, before, after, after.declarations().matches("(?s).*record V.*@Since.*"));
        }
    }

    private static final String UNREADABLE = "null";
    private static final String NEXT = ".version(2)";

    private static final Source PLAIN = Source.of("record V(long id) {}", "new V(7)", "new V(7)");
    private static final Source NOTED =
            Source.of("record V(long id, @Since(2) String note) {}", "new V(7, \"new\")", "new V(7, null)");

    private static final String CASH = "sealed interface V {} record Cash(long cents) implements V {}";
    private static final String CARD = CASH + " record Card(String number) implements V {}";

    private static final List<Edit> COMPONENTS = List.of(
            new Edit("add a component", PLAIN, NOTED.and(NEXT)),
            new Edit(
                    "add a component that has its default",
                    PLAIN,
                    Source.of(NOTED.declarations(), "new V(7, null)", "new V(7, null)")
                            .and(NEXT),
                    false),
            new Edit(
                    "add the first component",
                    Source.of("record V() {}", "new V()", "new V()"),
                    Source.of("record V(@Since(2) double rate) {}", "new V(0.5)", "new V(0)")
                            .and(NEXT)),
            new Edit(
                    "add components in two versions",
                    PLAIN,
                    Source.of(
                                    "record V(long id, @Since(2) List<V> more, @Since(3) boolean isLast) {}",
                                    "new V(7, List.of(new V(8, List.of(), true)), true)",
                                    "new V(7, List.of(), false)")
                            .and(".version(2).version(3)")),
            new Edit(
                    "add a component with every kind of new type",
                    PLAIN,
                    Source.of("""
                            record V(long id, @Since(2) All all) {}
                            enum Size { SMALL, LARGE }
                            interface Tag {}
                            record Period() implements Tag {}
                            record Pair<A, B>(B second, A[] first) {}
                            record All(float a, Double b, char c, Boolean d, byte[] e, java.nio.ByteBuffer f, int[][] g,
                                    BigDecimal h, UUID i, BitSet j, ZonedDateTime k, Month l, DayOfWeek m, Size n, List<? extends Tag> o,
                                    TreeMap<Size, Set<String>> p, Currency q, Locale r, Pair<String, Optional<Size>> s, Void t) {}
                            static class Locales implements Codec<Locale> {
                                public byte[] encode(Locale locale) { return new byte[] {9, 9, 9}; }
                                public Locale decode(java.nio.ByteBuffer bytes) { return Locale.ROOT; }
                            }
                            """, """
                            new V(7, new All(1.5f, 2.5, 'c', true, new byte[] {1}, java.nio.ByteBuffer.allocate(2), new int[][] {{-1}, null},
                                    BigDecimal.TEN, new UUID(1, 2), BitSet.valueOf(new long[] {5}), Instant.EPOCH.atZone(ZoneOffset.UTC),
                                    Month.MAY, DayOfWeek.SUNDAY, Size.LARGE, List.of(new Period()), new TreeMap<>(Map.of(Size.SMALL, Set.of("a"))),
                                    Currency.getInstance("EUR"), Locale.ROOT, new Pair<>(Optional.of(Size.SMALL), new String[] {"x"}), null))
                            """, "new V(7, null)").and("""
                            .version(2).value(21, All.class).value(22, Size.class).value(23, Period.class).value(24, Pair.class)
                            .value(25, Currency.class, String.class, Currency::getCurrencyCode, Currency::getInstance)
                            .value(26, Locale.class, new Locales())
                            """)),
            new Edit(
                    "add a component whose type is a parameter",
                    Source.of("record V<T>(T first) {}", "new V<>(\"a\")", "new V<>(\"a\")")
                            .typed("V<String>", ".value(20, V.class)"),
                    Source.of(
                                    "record V<T>(T first, @Since(2) List<T> rest) {}",
                                    "new V<>(\"a\", List.of(\"b\"))",
                                    "new V<>(\"a\", List.of())")
                            .typed("V<String>", ".value(20, V.class).version(2)")),
            new Edit(
                    "add a component to the record of a mapping",
                    Source.of(PLAIN.declarations(), "Locale.ROOT", "Locale.ROOT")
                            .typed("Locale", mapping("new V(7)")),
                    Source.of(NOTED.declarations(), "Locale.ROOT", "Locale.ROOT")
                            .typed("Locale", mapping("new V(7, \"new\")") + NEXT)),
            new Edit(
                    "add a component in a part",
                    PLAIN.within("StateMachine.of(Whole::new).value(20, Whole.class).with(100, shop)"),
                    NOTED.and(NEXT)
                            .within("StateMachine.of(Whole::new).value(20, Whole.class).with(100, shop)"
                                    + ".version(2).with(100, shop, 2)")),
            new Edit(
                    "add a component beside a built-in type under an interface",
                    Source.of("record V(CharSequence text) {}", "new V(\"a\")", "new V(\"a\")")
                            .and(".value(21, String.class)"),
                    Source.of("record V(CharSequence text, @Since(2) int n) {}", "new V(\"a\", 1)", "new V(\"a\", 0)")
                            .and(".value(21, String.class).version(2)")),
            keys("add a component to keys that stay different", "new V(8, \"b\")", "Map.of(new V(7), 1, new V(8), 2)"),
            keys("add a component that alone tells keys apart", "new V(7, \"b\")", UNREADABLE));

    private static final List<Edit> OTHERS = List.of(
            new Edit(
                    "rename a class and a component",
                    PLAIN,
                    Source.of("record W(long number) {}", "new W(7)", "new W(7)")
                            .typed("W", ".value(20, W.class)")),
            new Edit(
                    "rename a component, and give its name to a new one",
                    PLAIN,
                    Source.of("record V(long oldId, @Since(2) String id) {}", "new V(7, \"x\")", "new V(7, null)")
                            .and(NEXT)),
            new Edit(
                    "rename a constant",
                    Source.of("enum V { A, B }", "V.B", "V.B"),
                    Source.of("enum V { A, C }", "V.C", "V.C")),
            new Edit(
                    "add a constant that is not used",
                    Source.of("enum V { A, B }", "V.B", "V.A"),
                    Source.of("enum V { A, B, @Since(2) C }", "V.A", "V.B").and(NEXT)),
            new Edit(
                    "add a constant",
                    Source.of("enum V { A, B }", "V.B", UNREADABLE),
                    Source.of("enum V { A, B, @Since(2) C }", "V.C", "V.B").and(NEXT)),
            new Edit(
                    "add a value to an interface",
                    Source.of(CASH, "new Cash(5)", UNREADABLE).typed("V", ".value(20, Cash.class)"),
                    Source.of(CARD, "new Card(\"1\")", "new Cash(5)")
                            .typed("V", ".value(20, Cash.class).version(2).value(21, Card.class)")),
            new Edit(
                    "remove a value",
                    Source.of(CARD, "new Card(\"1\")", "new Cash(5)")
                            .typed("V", ".value(20, Cash.class).value(21, Card.class)"),
                    Source.of(CASH, "new Cash(5)", UNREADABLE).typed("V", ".value(20, Cash.class)")),
            new Edit(
                    "add a part",
                    PLAIN,
                    PLAIN.within("shop.version(2).with(100, io.quorate.coordination.Coordination.MACHINE)")),
            new Edit("widen a number", Source.of("record V(int id) {}", "new V(7)", "new V(7)"), PLAIN),
            new Edit(
                    "widen a number, and use its range",
                    Source.of("record V(int id) {}", "new V(7)", UNREADABLE),
                    Source.of("record V(long id) {}", "new V(1L << 40)", "new V(7)")),
            new Edit(
                    "replace a collection, and widen its items",
                    Source.of("", "List.of(2, 1)", "List.of(4, 3)").typed("List<Integer>", ""),
                    Source.of("", "new ArrayDeque<>(List.of(4L, 3L))", "new ArrayDeque<>(List.of(2L, 1L))")
                            .typed("ArrayDeque<Long>", "")));

    private static String mapping(String stored) {
        return ".value(20, V.class).value(21, Locale.class, V.class, any -> " + stored + ", any -> Locale.ROOT)";
    }

    private static Edit keys(String name, String secondKey, String seen) {
        String sorted =
                "static TreeMap<V, Integer> sorted(Map<V, Integer> map) { return map == null ? null : new TreeMap<>(map); }";
        String order =
                " implements Comparable<V> { public int compareTo(V v) { return toString().compareTo(v.toString()); } }";
        return new Edit(
                name,
                Source.of(sorted + "record V(long id)" + order, "sorted(Map.of(new V(7), 1))", "sorted(" + seen + ")")
                        .typed("TreeMap<V, Integer>", ".value(20, V.class)"),
                Source.of(
                                sorted + "record V(long id, @Since(2) String note)" + order,
                                "sorted(Map.of(new V(7, \"a\"), 1, " + secondKey + ", 2))",
                                "sorted(Map.of(new V(7, null), 1))")
                        .typed("TreeMap<V, Integer>", ".value(20, V.class).version(2)"));
    }

    @TestFactory
    List<DynamicTest> anEditWorksOrFailsWithAClearOutcome(@TempDir Path directory)
            throws IOException, ReflectiveOperationException {
        List<Edit> edits = Stream.concat(COMPONENTS.stream(), OTHERS.stream()).toList();
        List<EditedRelease> releases = EditedRelease.compile(
                edits.stream()
                        .flatMap(edit -> Stream.of(edit.before, edit.after))
                        .toList(),
                directory);
        List<DynamicTest> tests = new ArrayList<>();
        for (int i = 0; i < edits.size(); i++) {
            EditedRelease before = releases.get(2 * i);
            EditedRelease after = releases.get(2 * i + 1);
            Edit edit = edits.get(i);
            Optional<String> taken = before.seen().filter(any -> !edit.fillsComponent);
            tests.add(DynamicTest.dynamicTest(edit.name + ": older client", () -> meet(before, after, after.seen())));
            tests.add(DynamicTest.dynamicTest(edit.name + ": newer client", () -> meet(after, before, taken)));
        }
        tests.add(DynamicTest.dynamicTest(
                "a running client follows a rolling upgrade", () -> upgrade(releases.get(0), releases.get(1))));
        return tests;
    }

    private static void upgrade(EditedRelease before, EditedRelease after) {
        TestCluster<Object> cluster = TestCluster.of(3, before.machine());
        Client<Object> client = cluster.client();
        for (String node : List.of("n1", "n2", "n3")) {
            cluster.restart(node, after.machine());
            assertThat(client.query(before.ask()).join().orThrow())
                    .hasToString(before.seen().orElseThrow());
        }
    }

    @Test
    void aRequestThatTheNodesLackIsDropped() {
        Client<Bank> client = TestCluster.of(1, StateMachine.of(Bank::new).command(1, Bank.Deposit.class))
                .client(Bank.MACHINE);
        assertThat(List.<Outcome<?>>of(
                        client.propose(new Bank.Clear()).join(),
                        client.query(new Bank.Balance("a")).join()))
                .allMatch(outcome -> outcome instanceof Outcome.Dropped<?> dropped
                        && dropped.reason().contains("upgrade the older side"));
        assertThat(client.propose(new Bank.Deposit("a", 1)).join().orThrow()).isEqualTo(1);
    }

    /** {@code taken} is the worker's value as the nodes read it in a request; empty if they refuse it. */
    private static void meet(EditedRelease worker, EditedRelease nodes, Optional<String> taken) {
        TestCluster<Object> cluster = TestCluster.of(1, nodes.machine());
        cluster.advance(Duration.ofSeconds(1)); // The newest version is in force.
        Client<Object> client = cluster.client(worker.machine());

        sends(client, worker, taken);
        long applied = client.query(worker.count()).join().orThrow();
        assertThat(applied).isEqualTo(taken.isPresent() ? 1 : 0);

        receives(client.propose(worker.give()).thenApply(Outcome::orThrow), worker, "Give was applied at index");
        receives(client.query(worker.ask()).thenApply(Outcome::orThrow), worker, "the answer of Ask");
        receives(client.watch(worker.await()), worker, "the answer of Await");

        Session<Object> first = cluster.client().session().join();
        SessionToken token = first.token();
        first.propose(nodes.give()).join().orThrow();
        cluster.restartFromSnapshot("n1");
        receives(
                client.session(token).propose(worker.give()).thenApply(Session.Answer::orThrow),
                worker,
                "Give was applied at index");
        assertThat(cluster.client().session(token).propose(nodes.give()).join().orThrow())
                .isNotNull();
        assertThat(client.query(worker.count()).join().orThrow()).isEqualTo(applied + 2);
    }

    private static void sends(Client<Object> client, EditedRelease worker, Optional<String> taken) {
        for (Outcome<String> outcome : List.of(
                client.propose(worker.take()).join(),
                client.query(worker.tell()).join())) {
            if (taken.isPresent()) {
                assertThat(outcome.orThrow()).isEqualTo(taken.get());
            } else {
                assertThat(outcome)
                        .isInstanceOf(Outcome.Dropped.class)
                        .asString()
                        .contains("upgrade the older side");
            }
        }
    }

    private static void receives(CompletableFuture<Object> value, EditedRelease worker, String failure) {
        if (worker.seen().isPresent()) {
            assertThat(value.join()).hasToString(worker.seen().get());
        } else {
            assertThatThrownBy(value::join)
                    .hasCauseInstanceOf(IllegalStateException.class)
                    .hasMessageContainingAll(failure, "Run the client with the release");
        }
    }
}
