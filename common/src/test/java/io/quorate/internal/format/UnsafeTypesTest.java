package io.quorate.internal.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.StateMachine;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Applications that compile, but would lose data, differ between replicas or stop all of them. */
class UnsafeTypesTest {
    /** A state without fields. */
    static final class Nothing {}

    private static <S> Application<S> restarted(StateMachine<S> machine, Application<S> application)
            throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        application.save(out);
        Application<S> next = new Application<>(machine);
        next.load(new ByteArrayInputStream(out.toByteArray()));
        return next;
    }

    private static void refused(Supplier<?> state, String... message) {
        assertThatThrownBy(() -> new Application<>(StateMachine.of(state)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll(message);
    }

    /** The fields of some of these classes are transient, so snapshots would be empty. */
    @Test
    void aClassOfTheJdkIsNoState() {
        class Jobs extends ArrayDeque<String> {}
        refused(TreeSet<String>::new, "java.util.TreeSet", "class of your own");
        refused(() -> new long[1], "long[]", "class of your own");
        refused(Jobs::new, "java.util.ArrayDeque", "class of your own");
    }

    /** Otherwise, no replica could load its snapshot. */
    @Test
    void aRecordWithSimpleComponentsIsNoState() {
        record Counter(TreeMap<String, Long> all, long sum) {}
        refused(() -> new Counter(new TreeMap<>(), 0), "field sum", "record");
    }

    record Key(int number) {}

    record Sort(SortedMap<Key, String> names) implements Command<Nothing, Void> {
        @Override
        public Void apply(Nothing state, Context context) {
            return null;
        }
    }

    record Positive(List<Integer> numbers) implements Command<Nothing, Void> {
        Positive {
            if (numbers.isEmpty()) {
                throw new IllegalArgumentException("no number");
            }
        }

        @Override
        public Void apply(Nothing state, Context context) {
            return null;
        }
    }

    /** Otherwise, the command would stop every replica, also after a restart. */
    @Test
    void aCommandThatNoReplicaCanDecodeIsNotProposed() {
        CommandFormat format = new Application<>(StateMachine.of(Nothing::new)
                        .command(1, Sort.class)
                        .command(2, Positive.class)
                        .value(3, Key.class))
                .commands();
        SortedMap<Key, String> names = new TreeMap<>(Comparator.comparing(Key::number));
        names.put(new Key(1), "one");
        assertThatThrownBy(() -> format.encode(new Sort(names))).isInstanceOf(IllegalArgumentException.class);
        List<Integer> numbers = new ArrayList<>(List.of(1));
        Positive changed = new Positive(numbers);
        numbers.clear();
        assertThatThrownBy(() -> format.encode(changed))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("no number");
    }

    /** A bad result must not stop every replica. */
    @Test
    void onlyTheClientSeesThatAResultCannotBeEncoded() {
        interface Reply {}
        record Known() implements Reply {}
        record Forgotten() implements Reply {}
        record Ask() implements Command<Nothing, Reply> {
            @Override
            public Reply apply(Nothing state, Context context) {
                return new Forgotten();
            }
        }
        CommandFormat format = new Application<>(
                        StateMachine.of(Nothing::new).command(1, Ask.class).value(2, Known.class))
                .commands();
        byte[] bytes = format.encodeResult(new Ask(), new Forgotten());
        assertThatThrownBy(() -> format.decodeResult(new Ask(), bytes))
                .hasMessageContaining("was applied", "cannot be encoded");
        assertThat(format.decodeResult(new Ask(), format.encodeResult(new Ask(), new Known())))
                .isEqualTo(new Known());
    }

    @Test
    void theAdviceForALostResultNamesTheLimitOfNesting() {
        record Version(Version previous) {}
        record History() implements Command<Nothing, Version> {
            @Override
            public Version apply(Nothing state, Context context) {
                return null;
            }
        }
        CommandFormat format = new Application<>(
                        StateMachine.of(Nothing::new).command(1, History.class).value(2, Version.class))
                .commands();
        Version deep = null;
        for (int i = 0; i < 600; i++) {
            deep = new Version(deep);
        }
        byte[] bytes = format.encodeResult(new History(), deep);
        assertThatThrownBy(() -> format.decodeResult(new History(), bytes))
                .hasMessageContainingAll("was applied", "more than 500 levels");
    }

    /** The first value decides the type after a restart. */
    @Test
    void aGroupInAFieldIsNeverReplaced() {
        class Replaced {
            Map<String, Long> all = new TreeMap<>();
        }
        refused(Replaced::new, "field all", "final");
    }

    @Test
    void theRefusalOfANestedSetNamesEachDeclarationToEdit() {
        record Grants(String user, List<Set<String>> roles) {}
        record Document(Grants grants) {}
        class Nested {
            final TreeMap<String, Document> documents = new TreeMap<>();
        }
        class Both {
            final TreeMap<String, Set<Grants>> documents = new TreeMap<>();
        }
        String component = "component roles of " + Grants.class.getName() + " in field documents";
        refused(Both::new, component, "- field documents of the state " + Both.class.getName() + " contains a");
        assertThatThrownBy(() -> new Application<>(
                        StateMachine.of(Nested::new).value(1, Grants.class).value(2, Document.class)))
                .hasMessageStartingWith(component)
                .hasMessageContaining("java.util.Set");
    }

    /** After a restart, a {@code Set} or {@code Map} would have another order than on the other replicas. */
    @Test
    void groupsWithinTheStateNameTheirOrder() throws IOException {
        class Unordered {
            final TreeMap<String, Set<String>> members = new TreeMap<>();
        }
        class Waiting {
            final TreeMap<String, Queue<String>> queues = new TreeMap<>();
        }
        class Ordered {
            final TreeMap<String, TreeSet<String>> members = new TreeMap<>();
        }
        refused(Unordered::new, "field members", "java.util.Set", "TreeSet");
        refused(Waiting::new, "field queues", "java.util.Queue");
        StateMachine<Ordered> machine = StateMachine.of(Ordered::new);
        Application<Ordered> application = new Application<>(machine);
        application.ask(state -> state.members.put("a", new TreeSet<>(List.of("bb", "c"))));
        assertThat(restarted(machine, application).<Object>ask(state -> state.members.get("a")))
                .isEqualTo(new TreeSet<>(List.of("bb", "c")));
        application.ask(state -> state.members.put("b", new TreeSet<>(Comparator.comparing(String::length))));
        assertThatThrownBy(() -> restarted(machine, application)).hasMessageContaining("comparator");
    }

    /** For instance, {@code substring} can cut a symbol of two characters. */
    @Test
    void everyTextSurvivesARestart() throws IOException {
        class Texts {
            final ArrayList<String> all = new ArrayList<>();
        }
        List<String> texts = List.of("", "?", "ß\uD83D\uDE00", "ab\uD83D", "\uDE00\uD83D", "\uFFFD\uD800?");
        StateMachine<Texts> machine = StateMachine.of(Texts::new);
        Application<Texts> application = new Application<>(machine);
        application.ask(state -> state.all.addAll(texts));
        assertThat(restarted(machine, application).<Object>ask(state -> state.all))
                .isEqualTo(texts);
    }

    /** Otherwise, each replica in this process would apply every command to the same object. */
    @Test
    void replicasDoNotShareAState() {
        class Sum {
            long sum;
        }
        record Names(TreeSet<String> all) {}
        Sum one = new Sum();
        TreeSet<String> names = new TreeSet<>();
        refused(() -> one, "new object");
        refused(() -> new Names(names), "field all", "new object");
    }

    /** A constant with a body has a class of its own. */
    @Test
    void anEnumMayHaveBodies() {
        CommandFormat format = new Application<>(StateMachine.of(Nothing::new).command(1, Step.class)).commands();
        assertThat(format.decode(ByteBuffer.wrap(format.encode(Step.UP)))).isSameAs(Step.UP);
        assertThat(format.decodeResult(Step.UP, format.encodeResult(Step.UP, Step.DOWN)))
                .isSameAs(Step.DOWN);
    }

    interface Move {}

    enum Step implements Command<Nothing, Move>, Move {
        UP {
            @Override
            public Move apply(Nothing state, Context context) {
                return DOWN;
            }
        },
        DOWN {
            @Override
            public Move apply(Nothing state, Context context) {
                return UP;
            }
        }
    }

    record Box(Box inner) {}

    /** Commands can build a value that is deeper than each of them. */
    @Test
    void aSnapshotHoldsDeeperValuesThanACommand() throws IOException {
        class Boxes {
            Box outer;
        }
        StateMachine<Boxes> machine = StateMachine.of(Boxes::new).value(1, Box.class);
        Application<Boxes> application = new Application<>(machine);
        for (int i = 0; i < 3 * ValueFormat.MAX_LEVELS; i++) {
            application.ask(state -> state.outer = new Box(state.outer));
        }
        assertThat(restarted(machine, application).<Box>ask(state -> state.outer))
                .isEqualTo(application.<Box>ask(state -> state.outer));
    }

    private static Box boxes(int levels) {
        return levels == 0 ? null : new Box(boxes(levels - 1));
    }

    @Test
    void aValueAboveFiveHundredLevelsFailsTheSnapshotWithItsFieldAndThatLimit() throws IOException {
        class Boxes {
            final TreeMap<String, Box> chains = new TreeMap<>();
            Box single;
        }
        StateMachine<Boxes> machine = StateMachine.of(Boxes::new).value(1, Box.class);
        Application<Boxes> application = new Application<>(machine);
        application.ask(state -> state.chains.put("a", boxes(500)));
        assertThat(Snapshots.restarted(application, machine).chains).hasSize(1);

        application.ask(state -> state.single = boxes(501));
        assertThatThrownBy(() -> Snapshots.of(application)).hasMessageContainingAll("field single", "500 levels");

        application.ask(state -> state.chains.put("a", boxes(501)));
        assertThatThrownBy(() -> application.freeze().orElseThrow().save(new ByteArrayOutputStream()))
                .hasMessageContainingAll("field chains", "500 levels")
                .hasMessageNotContaining("100");
    }

    @Test
    void theMessageForADeepCommandOrResultStatesBothLimits() {
        ValueFormat format = Formats.ofCommands(StateMachine.of(Object::new).value(1, Box.class), new TypeProblems())
                .of(GenericType.of(Box.class), "a test");
        assertThat(format.bytes(boxes(100), 0)).isNotEmpty();
        assertThatThrownBy(() -> format.bytes(boxes(101), 0))
                .hasMessageContainingAll("100 levels in a command", "500 in a result");
    }

    @Test
    void anyValueThatCannotBeSavedIsReportedWithItsField() {
        class Groups {
            final TreeMap<String, TreeSet<String>> members = new TreeMap<>();
        }
        Application<Groups> application = new Application<>(StateMachine.of(Groups::new));
        application.ask(state -> state.members.put("a", new TreeSet<>(Comparator.comparing(String::length))));
        assertThatThrownBy(() -> Snapshots.of(application))
                .hasMessageContainingAll("field members", "with a comparator");
    }

    @Test
    void aSuperclassMayHaveTypeParameters() throws IOException {
        class Store<T> {
            final TreeMap<String, T> all = new TreeMap<>();
        }
        class Numbers extends Store<Long> {}
        StateMachine<Numbers> machine = StateMachine.of(Numbers::new);
        Application<Numbers> application = new Application<>(machine);
        application.ask(state -> state.all.put("one", 1L));
        assertThat(restarted(machine, application).<Long>ask(state -> state.all.get("one")))
                .isEqualTo(1);
    }

    /** The message must not tell the developer to give {@code Object} a number. */
    @Test
    void aTypeParameterOfASealedTypeIsRefused() {
        class Answers {
            Answer<String> last;
        }
        assertThatThrownBy(() -> new Application<>(StateMachine.of(Answers::new).value(1, Found.class)))
                .hasMessageContainingAll(
                        "component value",
                        "the type T",
                        "type parameters",
                        "Reply<Long>",
                        "an interface does not pass");
    }

    sealed interface Answer<T> {}

    record Found<T>(T value) implements Answer<T> {}
}
