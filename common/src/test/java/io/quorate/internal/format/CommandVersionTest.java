package io.quorate.internal.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Since;
import io.quorate.api.StateMachine;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The version of the application that a command needs on all members. */
class CommandVersionTest {
    enum Color {
        RED,
        @Since(3)
        BLUE
    }

    interface Shape {}

    record Circle(double radius) implements Shape {}

    record Square(double side) implements Shape {}

    record Draw(
            Shape shape,
            Map<String, List<Color>> colors,
            @Since(2) String note) implements Command<State, Void> {
        @Override
        public Void apply(State state, Context context) {
            return null;
        }
    }

    record Clear() implements Command<State, Void> {
        @Override
        public Void apply(State state, Context context) {
            return null;
        }
    }

    static final class State {}

    private static final StateMachine<State> FIRST = StateMachine.of(State::new)
            .command(1, Draw.class)
            .value(2, Circle.class)
            .value(3, Color.class);

    private final CommandFormat format =
            new Application<>(FIRST.version(2).value(4, Square.class).version(3).command(5, Clear.class)).commands();

    private int version(Shape shape, Color color, String note) {
        return format.version(new Draw(shape, Map.of("a", color == null ? List.of() : List.of(color)), note));
    }

    @Test
    void aCommandNeedsTheVersionOfEverythingInIt() {
        assertThat(version(new Circle(1), Color.RED, null)).isEqualTo(1);
        assertThat(version(null, null, null)).isEqualTo(1);
        assertThat(version(new Square(1), Color.RED, null)).isEqualTo(2);
        assertThat(version(new Circle(1), Color.RED, "new")).isEqualTo(2);
        assertThat(version(new Square(1), Color.BLUE, "new")).isEqualTo(3);
        assertThat(format.version(new Clear())).isEqualTo(3);
    }

    interface NoEffect extends Command<State, Void> {
        @Override
        default Void apply(State state, Context context) {
            return null;
        }
    }

    record Note(String text, @Since(2) int size) {}

    record Box<T>(T content) {}

    /** Is stored as a note. */
    static final class Label {}

    record Plain(List<Circle> circles, Square square) implements NoEffect {}

    record Shapes(Optional<List<Shape>> shapes) implements NoEffect {}

    record Colors(Map<Color, String> names) implements NoEffect {}

    record Notes(Box<Note[]> notes) implements NoEffect {}

    record Labels(List<Label> labels) implements NoEffect {}

    /** Each command has one way to need a version, so that the other ways cannot hide it. */
    @Test
    void onlyACommandThatCanContainSomethingNewIsSearched() {
        CommandFormat commands = new Application<>(StateMachine.of(State::new)
                        .command(1, Shapes.class)
                        .command(2, Colors.class)
                        .command(3, Notes.class)
                        .command(4, Labels.class)
                        .value(10, Circle.class)
                        .value(11, Color.class)
                        .value(12, Note.class)
                        .value(13, Box.class)
                        .value(14, Label.class, Note.class, label -> new Note("", 1), note -> new Label())
                        .version(2)
                        .value(15, Square.class)
                        .command(5, Plain.class)
                        .version(3))
                .commands();

        assertThat(commands.version(new Shapes(Optional.of(List.of(new Circle(1), new Square(1))))))
                .isEqualTo(2);
        assertThat(commands.version(new Colors(Map.of(Color.BLUE, "")))).isEqualTo(3);
        assertThat(commands.version(new Notes(new Box<>(new Note[] {new Note("", 1)}))))
                .isEqualTo(2);
        assertThat(commands.version(new Labels(List.of(new Label())))).isEqualTo(2);
        Plain plain = new Plain(List.of(new Circle(1)), new Square(1));
        assertThat(commands.version(plain)).isEqualTo(2);
        assertThat(commands.hasVersionedComponents(plain)).isFalse();
    }

    @Test
    void aMarkWithoutItsVersionIsRefusedAtTheStart() {
        assertThatThrownBy(() -> new Application<>(FIRST.version(2)))
                .hasMessageContaining("constant BLUE")
                .hasMessageContaining("needs version 3, but the state machine has version 2: add .version(3)");
    }

    @Test
    void versionsOnlyRise() {
        assertThat(new ArrayList<>(FIRST.version(4).types())).allMatch(type -> type.version() == 1);
        assertThatThrownBy(() -> FIRST.version(1)).hasMessageContaining("version 1 must follow version 1");
        assertThatThrownBy(() -> FIRST.version(3).version(2)).hasMessageContaining("version 2 must follow version 3");
    }
}
