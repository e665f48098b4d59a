package io.quorate.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatNullPointerException;

import java.io.InputStream;
import java.io.OutputStream;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;

class StoredMachineTest {
    private static final Store.Opener<StringBuilder> OPENER = directory -> {
        throw new AssertionError("a description opens no store");
    };
    private static final StateMachine<StringBuilder> STORED = StateMachine.stored(OPENER);
    private static final StateMachine<StringBuilder> IN_MEMORY = StateMachine.of(StringBuilder::new);
    private static final BiConsumer<StringBuilder, StringBuilder> COPY = (from, to) -> to.append(from);

    record Length() implements Command<StringBuilder, Integer> {
        @Override
        public Integer apply(StringBuilder state, Context context) {
            return state.length();
        }
    }

    @Test
    void laterStepsKeepTheStoreAndTheConversion() {
        StateMachine<StringBuilder> machine = STORED.convertingFrom(IN_MEMORY, COPY)
                .command(1, Length.class)
                .version(2)
                .accepting("code")
                .with(100, IN_MEMORY);
        assertThat(machine.store()).containsSame(OPENER);
        assertThat(machine.conversion()).contains(new StateMachine.Conversion<>(IN_MEMORY, COPY));
        assertThat(STORED.conversion()).isEmpty();
        assertThat(IN_MEMORY.store()).isEmpty();
    }

    @Test
    void aConversionKeepsTheEarlierSteps() {
        StateMachine<StringBuilder> before =
                STORED.command(1, Length.class).version(2).accepting("code").with(100, IN_MEMORY);
        StateMachine<StringBuilder> after = before.convertingFrom(IN_MEMORY, COPY);
        assertThat(after.types()).containsExactlyElementsOf(before.types());
        assertThat(after.version()).isEqualTo(2);
        assertThat(after.accepted()).containsExactly("code");
        assertThat(after.parts()).containsOnlyKeys(100);
    }

    @Test
    void aConversionLeadsOnlyFromMemoryIntoAStore() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> IN_MEMORY.convertingFrom(IN_MEMORY, COPY))
                .withMessageContaining("from a state in memory");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> STORED.convertingFrom(STORED, COPY))
                .withMessageContaining("from a state in memory");
    }

    @Test
    void aStoredStateHasNoEmptyObject() {
        assertThatIllegalStateException().isThrownBy(STORED::empty).withMessageContaining("only within its store");
    }

    @Test
    void aPartCannotHaveAStore() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> IN_MEMORY.with(7, STORED))
                .withMessageContaining("part 7 has a store");
    }

    @Test
    void aStoreTakesNoFormatOfSnapshots() {
        SnapshotFormat<StringBuilder> format = new SnapshotFormat<>() {
            @Override
            public void save(StringBuilder state, OutputStream out) {
                throw new AssertionError("not used");
            }

            @Override
            public StringBuilder load(InputStream in) {
                throw new AssertionError("not used");
            }
        };
        assertThatIllegalArgumentException()
                .isThrownBy(() -> STORED.snapshots(format))
                .withMessageContaining("remove .snapshots");
    }

    @Test
    void nullsAreRefused() {
        assertThatNullPointerException()
                .isThrownBy(() -> StateMachine.stored(null))
                .withMessage("opener");
        assertThatNullPointerException()
                .isThrownBy(() -> STORED.convertingFrom(IN_MEMORY, null))
                .withMessage("copy");
    }
}
