package io.quorate.internal.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.StateMachine;
import io.quorate.internal.Texts;
import io.quorate.spi.MalformedException;
import io.quorate.spi.support.Randomness;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The formats that are generated from the classes of an application. */
class ApplicationTest {
    enum Color {
        RED,
        GREEN
    }

    sealed interface Shape {}

    record Circle(double radius) implements Shape {}

    record Group(String name, List<Shape> shapes) implements Shape {}

    /** A command with a component of every kind. */
    record Everything(
            boolean flag,
            byte small,
            short medium,
            int number,
            long large,
            float part,
            double exact,
            char letter,
            String text,
            byte[] bytes,
            Long boxed,
            Color color,
            UUID id,
            Instant when,
            Duration lease,
            Optional<Color> maybe,
            Set<String> set,
            Map<String, Integer> map,
            SortedMap<Integer, List<Long>> sorted,
            Shape shape)
            implements Command<State, Optional<Shape>> {
        @Override
        public Optional<Shape> apply(State state, Context context) {
            state.log.add(text);
            state.shapes.put(text, shape);
            state.last = when;
            return Optional.ofNullable(shape);
        }
    }

    static final class State {
        private final ArrayList<String> log = new ArrayList<>();
        private final TreeMap<String, Shape> shapes = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        private Instant last;
        private transient int calls;
    }

    private static final StateMachine<State> MACHINE = StateMachine.of(State::new)
            .command(1, Everything.class)
            .value(200, Color.class)
            .value(3, Circle.class)
            .value(4, Group.class);

    private static final Shape SHAPE = new Group("g", List.of(new Circle(1.5), new Group("", List.of())));

    private static Everything everything(String text) {
        return new Everything(
                true,
                (byte) -128,
                (short) 300,
                Integer.MIN_VALUE,
                Long.MAX_VALUE,
                -0.5f,
                Math.PI,
                'ß',
                text,
                new byte[] {1, 2},
                null,
                Color.GREEN,
                new UUID(1, -2),
                Instant.MIN,
                Duration.ofMillis(-1),
                Optional.of(Color.RED),
                Set.of("a", "b", "c"),
                Map.of("x", 1, "y", 2),
                new TreeMap<>(Map.of(2, List.of(3L))),
                SHAPE);
    }

    private final Application<State> application = new Application<>(MACHINE);

    private Command<?, ?> again(Command<?, ?> command) {
        return application
                .commands()
                .decode(ByteBuffer.wrap(application.commands().encode(command)));
    }

    private static byte[] saved(Application<?> application) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        application.save(out);
        return out.toByteArray();
    }

    @Test
    void aCommandSurvivesTheLog() {
        Everything command = everything("text");
        assertThat(again(command)).usingRecursiveComparison().isEqualTo(command);
    }

    record Small(long amount, String name) implements Command<State, Void> {
        @Override
        public Void apply(State state, Context context) {
            return null;
        }
    }

    /** The next release of {@link Small}. */
    record Larger(long amount, String name, int added, Optional<String> note, ArrayDeque<String> tags)
            implements Command<State, Void> {
        @Override
        public Void apply(State state, Context context) {
            return null;
        }
    }

    /** Released bytes never change. */
    @Test
    void theBytesOfACommandAreItsNumberAndItsComponents() {
        CommandFormat format = new Application<>(MACHINE.command(150, Small.class)).commands();
        byte[] bytes = {(byte) 0x96, 1, 3, (byte) 0x80, 1, 3, 'a', 'b'};
        assertThat(format.encode(new Small(64, "ab"))).isEqualTo(bytes);
        assertThat(format.decode(ByteBuffer.wrap(bytes))).isEqualTo(new Small(64, "ab"));
    }

    @Test
    void newComponentsAreEmptyInOldCommands() {
        CommandFormat present = new Application<>(MACHINE.command(9, Small.class)).commands();
        CommandFormat next = new Application<>(MACHINE.command(9, Larger.class)).commands();
        assertThat(next.decode(ByteBuffer.wrap(present.encode(new Small(1, "a")))))
                .usingRecursiveComparison()
                .isEqualTo(new Larger(1, "a", 0, Optional.empty(), new ArrayDeque<>()));
        assertThat(next.encode(new Larger(1, "a", 0, Optional.empty(), new ArrayDeque<>())))
                .as("the other nodes may still have the older release")
                .isEqualTo(present.encode(new Small(1, "a")));
        byte[] newer = next.encode(new Larger(1, "a", 2, Optional.empty(), new ArrayDeque<>()));
        assertThatThrownBy(() -> present.decode(ByteBuffer.wrap(newer)))
                .isInstanceOf(MalformedException.class)
                .hasMessageContaining("Small has 3 components, but this release knows 2 only");
    }

    /** Sets and maps of the JDK have another order in each process. */
    @Test
    void equalResultsHaveEqualBytes() {
        record Answer(Set<String> set, Map<String, Long> map) {}
        record Ask() implements Command<State, Answer> {
            @Override
            public Answer apply(State state, Context context) {
                return null;
            }
        }
        CommandFormat format = new Application<>(MACHINE.command(9, Ask.class).value(10, Answer.class)).commands();
        Answer one = new Answer(Set.of("a", "b", "c"), new LinkedHashMap<>(Map.of("x", 1L)));
        one.map.put("a", 2L);
        Answer other = new Answer(new LinkedHashSet<>(List.of("c", "a", "b")), new TreeMap<>(one.map));
        byte[] bytes = format.encodeResult(new Ask(), one);
        assertThat(format.encodeResult(new Ask(), other)).isEqualTo(bytes);
        assertThat(format.decodeResult(new Ask(), bytes)).isEqualTo(one);
    }

    @Test
    void aSnapshotHoldsTheWholeState() throws IOException {
        for (int i = 0; i < 5_000; i++) {
            application.apply(everything("text " + i), Texts.at(1));
        }
        byte[] snapshot = saved(application);
        assertThat(snapshot.length).as("more than one block").isGreaterThan(2 << 16);
        Application<State> restored = new Application<>(MACHINE);
        restored.apply(everything("must disappear"), Texts.at(1));
        restored.load(new ByteArrayInputStream(snapshot));
        assertThat(saved(restored)).isEqualTo(snapshot);
        assertThat(restored.<Integer>ask(state -> state.log.size())).isEqualTo(5_000);
        assertThat(restored.<Shape>ask(state -> state.shapes.get("TEXT 7")))
                .as("the map has its own order")
                .isEqualTo(SHAPE);
        assertThat(restored.<Instant>ask(state -> state.last)).isEqualTo(Instant.MIN);
    }

    @Test
    void aFrozenViewDoesNotChange() throws IOException {
        Application<State> frozen = new Application<>(MACHINE.replacingValues());
        frozen.apply(everything("before"), Texts.at(1));
        byte[] before = saved(frozen);
        var view = frozen.freeze().orElseThrow();
        frozen.apply(everything("after"), Texts.at(2));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        view.save(out);
        assertThat(out.toByteArray()).isEqualTo(before);
        assertThat(saved(frozen)).isNotEqualTo(before);
    }

    /** Otherwise, a command could change a value while a snapshot is being written. */
    @Test
    void onlyAStateOfValuesThatNeverChangeHasAFrozenViewAtAnySize() {
        record Fixed(Optional<String> name, Color color) {}
        class Plain {
            final TreeMap<String, Fixed> all = new TreeMap<>();
        }
        class Nested {
            final TreeMap<String, ArrayDeque<Long>> queues = new TreeMap<>();
        }
        StateMachine<Plain> plain =
                StateMachine.of(Plain::new).value(1, Fixed.class).value(2, Color.class);
        assertThat(new Application<>(plain).freeze()).isPresent();
        application.ask(state -> state.shapes.put("x".repeat(MutableFields.MAX_BYTES), SHAPE));
        assertThat(application.freeze()).as("shapes contain lists").isEmpty();
        Application<Nested> nested =
                new Application<>(StateMachine.of(Nested::new).replacingValues());
        nested.ask(state -> state.queues.put("x".repeat(MutableFields.MAX_BYTES), new ArrayDeque<>()));
        assertThat(nested.freeze()).isEmpty();
    }

    @Test
    void whatAStateBeginsWithDoesNotReturnAfterARestart() throws IOException {
        class Prefilled {
            final TreeMap<String, Long> map = new TreeMap<>(Map.of("first", 1L));
        }
        Application<Prefilled> before = new Application<>(StateMachine.of(Prefilled::new));
        assertThat(before.<Long>ask(state -> state.map.remove("first"))).isEqualTo(1);
        Application<Prefilled> restarted = new Application<>(StateMachine.of(Prefilled::new));
        restarted.load(new ByteArrayInputStream(saved(before)));
        assertThat(restarted.<Boolean>ask(state -> state.map.isEmpty())).isTrue();
    }

    @Test
    void everyClassOfASealedTypeNeedsANumber() {
        StateMachine<State> machine =
                StateMachine.of(State::new).value(1, Circle.class).value(2, Color.class);
        assertThatThrownBy(() -> new Application<>(machine)).hasMessageContaining(".value(NUMBER, Group.class)");
    }

    /** Until a command of a newer version changes it, the older release can come back. */
    @Test
    void aFieldThatOnlyANewerReleaseHasIsRefusedOnceItIsUsed() throws IOException {
        class Present {
            long count;
        }
        class Next {
            long count = 7;
            long added = 8;
        }
        Application<Next> newer = new Application<>(StateMachine.of(Next::new));
        newer.<Long>ask(state -> state.count = 9);
        Application<Present> older = new Application<>(StateMachine.of(Present::new));
        older.load(new ByteArrayInputStream(saved(newer)));
        assertThat(older.<Long>ask(state -> state.count)).isEqualTo(9);
        assertThat(saved(older)).as("the replicas compare their snapshots").isEqualTo(saved(newer));
        newer.<Long>ask(state -> state.added = 0);
        byte[] next = saved(newer);
        assertThatThrownBy(() -> new Application<>(StateMachine.of(Present::new)).load(new ByteArrayInputStream(next)))
                .hasMessageContaining("the field added");
        Application<Next> upgraded = new Application<>(StateMachine.of(Next::new));
        upgraded.load(new ByteArrayInputStream(saved(older)));
        assertThat(upgraded.<Long>ask(state -> state.count)).isEqualTo(9);
        assertThat(upgraded.<Long>ask(state -> state.added)).isEqualTo(8);
    }

    @Test
    void typesWithoutAFormatAreRefusedAtTheStart() {
        class Unordered {
            final Map<String, Long> map = new HashMap<>();
        }
        class Missing {
            List<String> list;
        }
        record Unknown(Thread thread) {}
        class Foreign {
            Unknown unknown;
        }
        assertThatThrownBy(() -> new Application<>(StateMachine.of(Unordered::new)))
                .hasMessageContaining("field map", "java.util.HashMap", "TreeMap");
        assertThatThrownBy(() -> new Application<>(StateMachine.of(Missing::new)))
                .hasMessageContaining("null");
        assertThatThrownBy(() -> new Application<>(StateMachine.of(Foreign::new)))
                .hasMessageContaining("field unknown", "has no number", ".value(NUMBER, Unknown.class)");
        assertThatThrownBy(() -> new Application<>(StateMachine.of(Foreign::new).value(1, Unknown.class)))
                .hasMessageContaining("component thread", "java.lang.Thread");
        assertThatThrownBy(
                        () -> StateMachine.of(State::new).value(1, Circle.class).command(1, Small.class))
                .hasMessageContaining("number 1", "Small", "Circle");
    }

    static final class Plain implements Command<State, Void> {
        @Override
        public Void apply(State state, Context context) {
            return null;
        }
    }

    @Test
    void aCommandThatIsNotARecordGetsAdviceForACommand() {
        assertThatThrownBy(() -> new Application<>(StateMachine.of(State::new).command(1, Plain.class)))
                .hasMessageContainingAll("Plain is not a record. Make it one", ".command(NUMBER, Plain.class, CODEC)")
                .hasMessageNotContaining(".value(NUMBER, Plain.class");
    }

    /** Damaged bytes end in one kind of exception, and cost no more memory than a small multiple of their size. */
    @Test
    void damagedCommandsAreRefused() {
        Randomness random = new Randomness(42);
        byte[] whole = application.commands().encode(everything("text"));
        int refused = 0;
        for (int i = 0; i < 20_000; i++) {
            byte[] damaged = Arrays.copyOf(whole, random.chance(0.3) ? (int) random.below(whole.length) : whole.length);
            for (long flips = random.below(4); flips > 0 && damaged.length > 0; flips--) {
                damaged[(int) random.below(damaged.length)] = (byte) random.below(256);
            }
            try {
                application.commands().decode(ByteBuffer.wrap(damaged));
            } catch (MalformedException e) {
                refused++;
            }
        }
        assertThat(refused).isGreaterThan(5_000);
    }

    private static final class Orders {
        private static final StateMachine<Orders> MACHINE =
                StateMachine.of(Orders::new).command(1, Open.class);

        private boolean open;

        record Open() implements Command<Orders, Void> {
            @Override
            public Void apply(Orders state, Context context) {
                state.open = true;
                return null;
            }
        }
    }

    @Test
    void theMessageAboutDamagedDataNamesThePlace() throws IOException {
        record Line(boolean urgent) {}
        record Order(long number, List<Line> lines) implements Command<State, Void> {
            @Override
            public Void apply(State state, Context context) {
                return null;
            }
        }
        CommandFormat format = new Application<>(MACHINE.value(8, Line.class).command(9, Order.class)).commands();
        byte[] order = format.encode(new Order(7, List.of(new Line(true))));
        order[order.length - 1] = 4;
        assertThatThrownBy(() -> format.decode(ByteBuffer.wrap(order)))
                .hasMessage("invalid boolean: 4, in component urgent of Line, in component lines of Order");
        Application<?> orders = new Application<>(Orders.MACHINE);
        orders.apply(new Orders.Open(), null);
        byte[] state = saved(orders);
        state[new String(state, StandardCharsets.ISO_8859_1).indexOf("open") + 4] = 4;
        assertThatThrownBy(() -> new Application<>(Orders.MACHINE).load(new ByteArrayInputStream(state)))
                .hasMessageContaining("invalid boolean: 4, in field open of the state");
    }

    @Test
    void aCommandThatContainsItselfIsRefused() {
        Shape deep = new Circle(1);
        for (int i = 0; i < 200; i++) {
            deep = new Group("", List.of(deep));
        }
        Shape nested = deep;
        record Draw(Shape shape) implements Command<State, Void> {
            @Override
            public Void apply(State state, Context context) {
                return null;
            }
        }
        CommandFormat format = new Application<>(MACHINE.command(9, Draw.class)).commands();
        assertThatThrownBy(() -> format.encode(new Draw(nested)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("nested");
    }
}
