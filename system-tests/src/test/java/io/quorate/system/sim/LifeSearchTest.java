package io.quorate.system.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.quorate.Quorate;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.StateMachine;
import io.quorate.testkit.sim.LifeSearch;
import io.quorate.testkit.sim.SimFailure;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The search through the life of a service, with the state machine of a user. */
@Tag("slow")
class LifeSearchTest {
    private static final StateMachine<Stock> FIRST = StateMachine.of(Stock::new).command(1, Add.class);
    private static final AtomicLong CALLS = new AtomicLong();

    static final class Stock {
        long count;
    }

    record Add(int amount) implements Command<Stock, Long> {
        @Override
        public Long apply(Stock stock, Context context) {
            stock.count += amount;
            return stock.count;
        }
    }

    /** Uses something that differs between the replicas. */
    record Stamp() implements Command<Stock, Long> {
        @Override
        public Long apply(Stock stock, Context context) {
            stock.count += CALLS.incrementAndGet();
            return stock.count;
        }
    }

    record Broken() implements Command<Stock, Long> {
        @Override
        public Long apply(Stock stock, Context context) {
            throw new ArithmeticException("a mistake of the second release");
        }
    }

    private static LifeSearch search() {
        return LifeSearch.of(Quorate.with().protocol("raft"));
    }

    @Test
    void aSeedGivesTheSameStoryEachTime() {
        List<String> story = search().repeat(7, Set.of());

        assertThat(story).hasSizeGreaterThan(5).isEqualTo(search().repeat(7, Set.of()));
    }

    @Test
    void aCommandThatIsNotDeterministicIsFound() {
        LifeSearch search = search().running(List.of(FIRST.command(2, Stamp.class)), (release, random) -> new Stamp());

        assertThat(catchThrowableOfType(SimFailure.class, () -> search.repeat(1, Set.of())))
                .hasMessageContaining("differ");
    }

    @Test
    void aFailureShrinksToItsUpgradeAndSaysHowToRepeatIt() {
        LifeSearch search = search().running(
                        List.of(FIRST, FIRST.version(2).command(2, Broken.class)),
                        (release, random) -> release == 2 ? new Broken() : new Add(1))
                .repeatedBy((seed, items) -> "items " + items);

        SimFailure failure = catchThrowableOfType(SimFailure.class, () -> search.run(1, 100));

        assertThat(failure).hasMessageContaining("a mistake of the second release");
        assertThat(failure.getMessage()).containsPattern("the plan: ([^,\n]+, )?\\d+ upgrade(, [^,\n]+)?\n");
        Set<Integer> items = Arrays.stream(failure.getMessage()
                        .replaceAll("(?s).*replay it with items ", "")
                        .split(","))
                .map(Integer::valueOf)
                .collect(Collectors.toSet());
        assertThat(catchThrowableOfType(
                        SimFailure.class, () -> search.repeat(failure.seed().orElseThrow(), items)))
                .hasMessage(failure.getMessage());
    }

    @Test
    void wrongArgumentsAreRefusedWithAdvice() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> search().preset("member"))
                .withMessageContaining("[all, autopilot, clients, members]");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> search().running(List.of(), (release, random) -> new Add(1)))
                .withMessageContaining("at least one release");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> search().repeat(1, Set.of(99)))
                .withMessageContaining("Its plan is: 1 ");
    }
}
