package io.quorate.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.StateMachine;
import io.quorate.api.StoredAs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
    void aRuleCannotBeRemovedFromAReleasedVersion() {
        StateMachine<First> second = StateMachine.of(First::new).version(2);
        StateMachine<First> migrating = second.migration((state, context) -> state.fees++);
        StateMachineCheck.types(migrating.failingAlone(), file);
        assertRefused(migrating, "failingAlone() of version 2", "removed");
        assertRefused(migrating.version(3).failingAlone(), "failingAlone() of version 2", "removed");
        assertRefused(second.failingAlone(), "the migration of version 2", "removed");
    }

    private void assertRefused(StateMachine<?> release, String... words) {
        assertThatThrownBy(() -> StateMachineCheck.types(release, file))
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll(words);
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
