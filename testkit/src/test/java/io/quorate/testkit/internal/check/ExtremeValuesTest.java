package io.quorate.testkit.internal.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.StateMachine;
import io.quorate.testkit.StateMachineCheck;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests {@link StateMachineCheck#extremes}. */
class ExtremeValuesTest {
    private long sum;

    private static final StateMachine<ExtremeValuesTest> MACHINE = StateMachine.of(ExtremeValuesTest::new)
            .command(1, Add.class)
            .command(2, Share.class)
            .command(3, Initials.class)
            .command(4, Later.class)
            .command(5, Careful.class)
            .value(6, Person.class)
            .command(7, Deposit.class)
            .command(8, Print.class);

    record Add(long amount) implements Command<ExtremeValuesTest, Long> {
        Add {
            if (amount < 0) {
                throw new IllegalArgumentException("negative");
            }
        }

        @Override
        public Long apply(ExtremeValuesTest state, Context context) {
            state.sum = Math.addExact(state.sum, amount);
            return state.sum;
        }
    }

    record Share(int among) implements Command<ExtremeValuesTest, Long> {
        @Override
        public Long apply(ExtremeValuesTest state, Context context) {
            return state.sum / among;
        }
    }

    /** Moving the point refuses the largest exponent, but not every large one. */
    record Deposit(BigDecimal amount) implements Command<ExtremeValuesTest, BigDecimal> {
        Deposit {
            if (amount.scaleByPowerOfTen(2).scale() > 0) {
                throw new IllegalArgumentException("not whole cents");
            }
        }

        @Override
        public BigDecimal apply(ExtremeValuesTest state, Context context) {
            return amount.add(BigDecimal.ONE);
        }
    }

    record Print(BigDecimal amount) implements Command<ExtremeValuesTest, String> {
        @Override
        public String apply(ExtremeValuesTest state, Context context) {
            return amount.toPlainString();
        }
    }

    record Person(Optional<String> name) {}

    record Initials(Map<String, List<Person>> teams) implements Command<ExtremeValuesTest, Long> {
        @Override
        public Long apply(ExtremeValuesTest state, Context context) {
            return teams.values().stream()
                    .flatMap(List::stream)
                    .flatMap(person -> person.name.stream())
                    .mapToLong(name -> name.charAt(0))
                    .sum();
        }
    }

    record Later(int among) implements Command<ExtremeValuesTest, Long> {
        @Override
        public Long apply(ExtremeValuesTest state, Context context) {
            return context.after(Duration.ofHours(1), new Share(among));
        }
    }

    /** Throws only for null, and for values that its constructor refuses. */
    record Careful(int among, String text, byte[] bytes, Duration delay, Instant date)
            implements Command<ExtremeValuesTest, Long> {
        Careful {
            if (among == 0) {
                throw new IllegalArgumentException("among nobody");
            }
        }

        @Override
        public Long apply(ExtremeValuesTest state, Context context) {
            context.after(delay, new Share(among));
            context.at(date, new Share(among));
            return (long) text.length() + bytes.length;
        }
    }

    private static void assertFinds(Command<ExtremeValuesTest, ?> command, String... words) {
        StateMachineCheck.run(MACHINE, List.of(command));
        assertThatThrownBy(() -> StateMachineCheck.extremes(MACHINE, List.of(command)))
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll(words);
    }

    @Test
    void anOverflowShowsWhenTheCommandIsRepeated() {
        assertFinds(new Add(1), "replaced by Add[amount=" + Long.MAX_VALUE + "]", "ArithmeticException");
    }

    @Test
    void valuesWithinOtherValuesAreReplaced() {
        assertFinds(
                new Initials(Map.of("red", List.of(new Person(Optional.of("Ann"))))),
                "Person[name=Optional[]]",
                "IndexOutOfBounds");
    }

    @Test
    void aDecimalWithAHugeExponentIsTried() {
        assertFinds(new Deposit(BigDecimal.TEN), "Deposit[amount=1E+999999999]", "ArithmeticException");
    }

    @Test
    void aCommandThatWritesOutADecimalFailsBeforeItFillsTheHeap() {
        assertFinds(new Print(BigDecimal.TEN), "Print[amount=1E+" + Integer.MAX_VALUE + "]");
    }

    @Test
    void timersFire() {
        assertFinds(new Later(2), "Later[among=0]", "Share[among=0] (a timer) throws");
    }

    @Test
    void valuesThatNeverReachTheLogAreLeftOut() {
        var careful = new Careful(2, "text", new byte[] {1}, Duration.ofSeconds(1), Instant.EPOCH);
        StateMachineCheck.extremes(MACHINE, List.of(careful));

        assertThat(ExtremeValues.of(careful, new MachineCopy<>(MACHINE).application.commands()))
                .extracting(variant -> ((Careful) variant).among)
                .contains(Integer.MIN_VALUE, -1, Integer.MAX_VALUE)
                .doesNotContain(0);
    }
}
