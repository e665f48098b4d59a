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
