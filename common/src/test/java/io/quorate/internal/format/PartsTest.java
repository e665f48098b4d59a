package io.quorate.internal.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Since;
import io.quorate.api.SnapshotFormat;
import io.quorate.api.StateMachine;
import io.quorate.internal.Texts;
import io.quorate.internal.Texts.Text;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** State machines that share a log. */
class PartsTest {
    static final class Sum {
        private long sum;
    }

    record Add(long amount) implements Command<Sum, Long> {
        @Override
        public Long apply(Sum state, Context context) {
            return state.sum += amount;
        }
    }

    static final class Names {
        private final ArrayList<String> all = new ArrayList<>();
    }

    record Name(String text) implements Command<Names, Integer> {
        @Override
        public Integer apply(Names state, Context context) {
            state.all.add(text);
            return state.all.size();
        }
    }

    private static final StateMachine<Sum> SUM = StateMachine.of(Sum::new).command(1, Add.class);
    static final StateMachine<Names> NAMES =
            StateMachine.of(Names::new).command(1, Name.class).with(2, SUM);

    /** A format that reads to the end of its stream. */
    private static final class Greedy implements SnapshotFormat<Texts> {
        @Override
        public void save(Texts state, OutputStream out) throws IOException {
            out.write(String.join(",", state.all).getBytes(StandardCharsets.UTF_8));
        }

        @Override
        public Texts load(InputStream in) throws IOException {
            Texts texts = new Texts();
            texts.all.addAll(List.of(new String(in.readAllBytes(), StandardCharsets.UTF_8).split(",")));
            return texts;
        }
    }

    private static final StateMachine<Texts> MACHINE =
            StateMachine.of(Texts::new).command(1, Text.class).snapshots(new Greedy());

    private final Application<Texts> whole = new Application<>(MACHINE.with(300, NAMES));

    private Object apply(Command<?, ?> command) {
        return whole.apply(
                whole.commands().decode(ByteBuffer.wrap(whole.commands().encode(command))), Texts.at(1));
    }

    private static byte[] saved(Application<?> application) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        application.save(out);
        return out.toByteArray();
    }

    private long sum(Application<Texts> application) {
        return application.part(NAMES).part(SUM).<Long>ask(state -> state.sum);
    }

    record Receipt(long sum, @Since(2) String remark) {}

    record Pay(long amount, @Since(2) String payer) implements Command<Sum, Receipt> {
        @Override
        public Receipt apply(Sum state, Context context) {
            return new Receipt(state.sum += amount, payer);
        }
    }

    @Test
    void aNewComponentOfAPartNeedsTheVersionOfTheApplicationAndThatOfAResultNeedsNone() {
        StateMachine<Sum> part =
                SUM.command(2, Pay.class).value(3, Receipt.class).version(2);
        StateMachine<Texts> machine =
                MACHINE.with(300, part, 1).version(2).version(3).with(300, part, 2);
        assertThat(new Application<>(machine).commands().marked())
                .containsOnly(entry("component payer of " + Pay.class.getName(), 3));
    }

    /** All three commands have the number 1 in their own state machine. */
    @Test
    void equalNumbersDoNotConflict() {
        assertThat(apply(new Text("a"))).isEqualTo("a");
        assertThat(apply(new Name("b"))).isEqualTo(1);
        assertThat(apply(new Add(3))).isEqualTo(3L);
        assertThat(whole.<List<String>>ask(state -> state.all)).containsExactly("1a");
        assertThat(sum(whole)).isEqualTo(3);
        assertThat(whole.commands().encode(new Add(1))).isEqualTo(new byte[] {(byte) 0xAC, 2, 2, 1, 2, 2});
        assertThat(whole.commands().decodeResult(new Add(1), whole.commands().encodeResult(new Add(1), 9L)))
                .isEqualTo(9L);
    }

    @Test
    void aSnapshotContainsAllParts() throws IOException {
        apply(new Text("x"));
        apply(new Add(7));
        for (int i = 0; i < 20_000; i++) {
            apply(new Name("name " + i));
        }
        byte[] before = saved(whole);
        Application<Texts> restored = new Application<>(MACHINE.with(300, NAMES));
        restored.load(new ByteArrayInputStream(before));
        assertThat(saved(restored)).isEqualTo(before);
        assertThat(sum(restored)).isEqualTo(7);
        assertThat(whole.freeze()).as("one of the states has no view").isEmpty();
    }

    @Test
    void aFrozenViewContainsAllParts() throws IOException {
        Application<Names> names = new Application<>(NAMES);
        names.apply(new Add(7), Texts.at(1));
        byte[] before = saved(names);
        var view = names.freeze().orElseThrow();
        names.apply(new Add(1), Texts.at(1));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        view.save(out);
        assertThat(out.toByteArray()).isEqualTo(before);
    }

    @Test
    void aPartMayBeAddedLaterButNotRemoved() throws IOException {
        Application<Texts> first = new Application<>(MACHINE);
        first.apply(new Text("x"), Texts.at(1));
        apply(new Add(5));
        byte[] newer = saved(whole);
        whole.load(new ByteArrayInputStream(saved(first)));
        assertThat(sum(whole)).as("the older snapshot has no such part").isZero();
        assertThatThrownBy(() -> first.load(new ByteArrayInputStream(newer)))
                .hasMessageContaining("part 300", ".with(300, PART)");
        assertThatThrownBy(() ->
                        first.commands().decode(ByteBuffer.wrap(whole.commands().encode(new Add(1)))))
                .hasMessageContaining("no command or part", "300");
    }

    /** During an upgrade, the other members do not know the part yet. */
    @Test
    void aPartNeedsTheVersionThatAddsIt() throws IOException {
        Application<Texts> former = new Application<>(MACHINE);
        Application<Texts> next = new Application<>(MACHINE.version(2).with(300, NAMES));
        assertThat(next.commands().version(new Text("x"))).isEqualTo(1);
        assertThat(next.commands().version(new Name("x"))).isEqualTo(2);
        assertThat(next.commands().version(new Add(1))).isEqualTo(2);
        next.apply(new Text("x"), Texts.at(1));
        former.load(new ByteArrayInputStream(saved(next)));
        assertThat(saved(former)).isEqualTo(saved(next));
        next.apply(new Name("y"), Texts.at(2));
        assertThat(saved(next)).isNotEqualTo(saved(former));
    }

    record Rename(String text) implements Command<Names, Integer> {
        @Override
        public Integer apply(Names state, Context context) {
            return context.version();
        }
    }

    private static Context inVersion(int version) {
        return (Context) Proxy.newProxyInstance(
                Context.class.getClassLoader(), new Class<?>[] {Context.class}, (proxy, method, arguments) -> version);
    }

    /** Otherwise, it would differ from a later release of its library, which has more versions. */
    @Test
    void aPartWithOneVersionDoesNotSeeThatOfTheApplication() {
        StateMachine<Names> part = StateMachine.of(Names::new).command(1, Rename.class);
        assertThat(new Application<>(MACHINE.with(300, part).version(5)).apply(new Rename("x"), inVersion(5)))
                .isEqualTo(1);
    }

    /** The library with the part is upgraded first. The application uses its new commands with a later release. */
    @Test
    void aPartHasVersionsOfItsOwn() {
        StateMachine<Names> newer = NAMES.version(2).command(3, Rename.class);
        CommandFormat before = new Application<>(MACHINE.with(300, newer)).commands();
        assertThat(before.version(new Name("x"))).isEqualTo(1);
        assertThatThrownBy(() -> before.version(new Rename("x"))).hasMessageContaining(".with(300, PART, 2)");

        StateMachine<Texts> both =
                MACHINE.with(300, newer).version(2).version(3).with(300, newer, 2);
        Application<Texts> after = new Application<>(both);
        assertThat(after.commands().version(new Name("x"))).isEqualTo(1);
        assertThat(after.commands().version(new Rename("x"))).isEqualTo(3);
        assertThat(after.apply(new Rename("x"), inVersion(2))).isEqualTo(1);
        assertThat(after.apply(new Rename("x"), inVersion(3))).isEqualTo(2);
        assertThatThrownBy(() -> both.with(300, newer, 3)).hasMessageContaining("version 3 of part 300");
    }

    @Test
    void mistakesAreExplained() {
        assertThatThrownBy(() -> MACHINE.with(1, NAMES)).hasMessageContaining("number 1", Text.class.getName());
        assertThatThrownBy(() -> MACHINE.with(2, NAMES).command(2, Text.class))
                .hasMessageContaining("number 2", "another part");
        assertThatThrownBy(() -> new Application<>(MACHINE.with(2, NAMES).with(3, SUM)))
                .hasMessageContaining(Add.class.getName(), "one state");
        assertThatThrownBy(() -> new Application<>(MACHINE).part(SUM))
                .hasMessageContaining(Sum.class.getName(), "StateMachine.with");
    }
}
