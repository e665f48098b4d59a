package io.quorate.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Since;
import io.quorate.api.StateMachine;
import io.quorate.api.StoredAs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("slow")
class TypeHistoryTest {
    private Path file;

    static class First {
        long fees;
    }

    static final class Second extends First {
        long taxes;
    }

    @BeforeEach
    void theFirstRunCreatesTheFileAndFails(@TempDir Path directory) {
        file = directory.resolve("resources/types.txt");
        assertThatThrownBy(() -> StateMachineCheck.types(StateMachine.of(First::new), file))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("Commit it");
    }

    @Test
    void anAdditionIsRememberedAndAWrongEditIsNot() throws IOException {
        StateMachineCheck.types(StateMachine.of(Second::new).version(2), file);
        String remembered = Files.readString(file);
        assertThatThrownBy(() -> StateMachineCheck.types(StateMachine.of(First::new), file))
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll("field taxes", "@Retired(\"taxes\")", "types.txt");
        assertThat(file).hasContent(remembered);
    }

    @Test
    void aRuleCannotBeAddedToAReleasedVersion() {
        StateMachine<First> released = StateMachine.of(First::new);
        assertRefused(released.failingAlone(), "failingAlone() of version 1", "added");
        assertRefused(released.migration((state, context) -> state.fees++), "the migration of version 1", "added");
    }

    @Test
    void aMigrationCannotBeRemovedFromAReleasedVersion() {
        StateMachine<First> second = StateMachine.of(First::new).version(2);
        StateMachine<First> migrating = second.migration((state, context) -> state.fees++);
        StateMachineCheck.types(migrating.failingAlone(), file);
        assertRefused(second.failingAlone(), "the migration of version 2", "removed");
    }

    @Test
    void failingAloneMayBeDroppedAndIsRemembered() throws IOException {
        StateMachine<First> second = StateMachine.of(First::new).version(2);
        StateMachineCheck.types(second.failingAlone(), file);
        List<String> remembered = Files.readAllLines(file);

        StateMachineCheck.types(second, file);
        assertThat(Files.readAllLines(file)).containsExactlyInAnyOrderElementsOf(remembered);
        StateMachineCheck.types(second.failingAlone(), file);
        StateMachineCheck.types(second.version(3).failingAlone(), file);
        assertRefused(StateMachine.of(First::new).failingAlone().version(3), "failingAlone() of version 1", "added");
    }

    private void assertRefused(StateMachine<?> release, String... words) {
        assertThatThrownBy(() -> StateMachineCheck.types(release, file))
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll(words);
    }

    interface Silent extends Command<First, Void> {
        @Override
        default Void apply(First state, Context context) {
            return null;
        }
    }

    enum Size {
        SMALL
    }

    record Order(Size size, @Since(2) String note) implements Silent {}

    record Reset() implements Silent {}

    private static final StateMachine<First> PART = StateMachine.of(First::new);

    private static StateMachine<First> second(Class<? extends Silent> order, Class<?> size) {
        return StateMachine.of(First::new).command(1, order).value(2, size).version(2);
    }

    /** Each release follows {@code second(Order.class, Size.class)}. */
    static List<Arguments> doubtfulVersions() {
        class Stale {
            enum Size {
                SMALL,
                @Since(2)
                LARGE
            }

            record Order(Size size, @Since(2) String note) implements Silent {}
        }
        class Longer {
            record Order(
                    Size size,
                    @Since(2) String note,
                    @Since(2) long by) implements Silent {}
        }
        class Unmarked {
            record Order(Size size, String note) implements Silent {}
        }
        StateMachine<First> released = second(Order.class, Size.class);
        return List.of(
                arguments(released.command(3, Reset.class), "Reset (number 3) is new without a new version"),
                arguments(released.command(3, Reset.class).version(3), "add it after .version(NEXT)"),
                arguments(released.with(100, PART), "part 100 is new without a new version"),
                arguments(second(Longer.Order.class, Size.class), "component by is new, but has the @Since of a known"),
                arguments(
                        second(Longer.Order.class, Size.class).version(3),
                        "mark it with @Since(NEXT), and append .version(NEXT)"),
                arguments(second(Stale.Order.class, Stale.Size.class), "constant LARGE is new, but has the @Since"),
                arguments(second(Unmarked.Order.class, Size.class), "component note has moved from version 2 to 1"),
                arguments(second(Unmarked.Order.class, Size.class), "Restore version 2, unless it was a mistake"),
                arguments(
                        StateMachine.of(First::new)
                                .value(2, Size.class)
                                .version(2)
                                .command(1, Order.class),
                        "Order (number 1) has moved from version 1 to 2"),
                arguments(StateMachine.of(First::new).version(2), "Order (number 1) is missing"));
    }

    private void release() throws IOException {
        Files.delete(file);
        assertRefused(second(Order.class, Size.class), "Commit it");
    }

    @ParameterizedTest(name = "{1}")
    @MethodSource("doubtfulVersions")
    void aDoubtfulVersionFailsOnce(StateMachine<First> edited, String doubt) throws IOException {
        release();
        assertRefused(edited, "only you can tell", doubt);
        StateMachineCheck.types(edited, file);
        StateMachineCheck.types(edited.version(9), file);
    }

    @Test
    void theCorrectionOfAForgottenSinceIsNotCalledAMistake() throws IOException {
        class Forgotten {
            record Order(Size size, String note) implements Silent {}
        }
        Files.delete(file);
        assertRefused(second(Forgotten.Order.class, Size.class), "Commit it");
        assertRefused(
                second(Order.class, Size.class),
                "component note has moved from version 1 to 2. If this release corrects a forgotten or wrong @Since, nothing is to do",
                "Otherwise restore version 1");
        StateMachineCheck.types(second(Order.class, Size.class), file);
    }

    @Test
    void additionsInANewVersionPass() throws IOException {
        record Order(
                Size size, @Since(2) String note, @Since(3) long by) implements Silent {}
        release();
        StateMachineCheck.types(
                second(Order.class, Size.class)
                        .version(3)
                        .command(3, Reset.class)
                        .with(100, PART),
                file);
    }

    @Test
    void aVersionCannotBeRemoved() {
        StateMachine<First> first = StateMachine.of(First::new);
        StateMachineCheck.types(first.version(2).with(100, PART.version(2)), file);
        for (int run = 0; run < 2; run++) {
            assertRefused(first.with(100, PART.version(2)), "the state: its version has fallen", ".version(2)");
            assertRefused(first.version(2).with(100, PART), "the state of part 100: its version has fallen");
        }
    }

    @Test
    void aRenameFailsOnce() {
        class Renamed {
            @StoredAs("fees")
            long total;
        }
        assertThatThrownBy(() -> StateMachineCheck.types(StateMachine.of(Renamed::new), file))
                .hasMessageContainingAll("only you can tell", "field total reads the data of fees");
        StateMachineCheck.types(StateMachine.of(Renamed::new), file);
    }

    @Test
    void theFileMayBeCheckedOutOnWindows() throws IOException {
        String saved = "\uFEFF" + Files.readString(file).replace("\n", "\r\n");
        Files.writeString(file, saved);
        StateMachineCheck.types(StateMachine.of(First::new), file);
        assertThat(Files.readString(file)).isEqualTo(saved);
    }

    @Test
    void theMarksOfAMergeAreNamed() throws IOException {
        Files.writeString(file, Files.readString(file) + "<<<<<<< HEAD\n");
        assertThatThrownBy(() -> StateMachineCheck.types(StateMachine.of(First::new), file))
                .hasMessageContainingAll("cannot be read", "<<<<<<< HEAD");
    }
}
