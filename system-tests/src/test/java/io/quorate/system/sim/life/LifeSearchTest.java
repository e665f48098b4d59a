package io.quorate.system.sim.life;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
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

    /** Leaves the states equal, but emits something that differs between the replicas. */
    record Announce(long call) implements Command<Stock, Long> {
        @Override
        public Long apply(Stock stock, Context context) {
            context.emit(new Announce(CALLS.incrementAndGet()));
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
    void anEventThatIsNotDeterministicIsFound() {
        StateMachine<Stock> machine = FIRST.command(2, Announce.class).event(Announce.class, 1_000);
        LifeSearch search = search().running(List.of(machine), (release, random) -> new Announce(0));

        assertThat(catchThrowableOfType(SimFailure.class, () -> search.repeat(1, Set.of())))
                .hasMessageContaining("differ");
    }

    @Test
    void aMigrationThatThrowsIsFound() {
        StateMachine<Stock> second = FIRST.version(2).migration((stock, context) -> {
            throw new ArithmeticException("a mistake of the migration");
        });
        LifeSearch search = search().running(List.of(FIRST, second), (release, random) -> new Add(1));

        assertThat(catchThrowableOfType(SimFailure.class, () -> search.repeat(1, Set.of())))
                .hasMessageContaining("a mistake of the migration");
    }

    @Test
    void aFailureShrinksToOneItemAndSaysHowToRepeatIt() {
        LifeSearch search = search().running(
                        List.of(FIRST, FIRST.version(2).command(2, Broken.class)),
                        (release, random) -> release == 2 ? new Broken() : new Add(1))
                .repeatedBy((seed, items) -> "items " + items);
        assertThat(catchThrowableOfType(SimFailure.class, () -> search.repeat(1, Set.of()))
                        .getMessage())
                .containsPattern("items \\d+,\\d+,");

        SimFailure failure = catchThrowableOfType(SimFailure.class, () -> search.run(1, 1));

        assertThat(failure.getMessage())
                .contains("a mistake of the second release")
                .containsPattern("items \\d+$");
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
    void anAssertionOfTheUserKeepsItsSeedAndAnItemToRepeat() {
        LifeSearch search = search().running(List.of(FIRST), (release, random) -> {
            throw new AssertionError("mine");
        });

        assertThat(catchThrowableOfType(SimFailure.class, () -> search.run(1, 1))
                        .getMessage())
                .contains("mine")
                .containsPattern("repeat\\(1L, Set.of\\(\\d+\\)\\)");
    }

    @Test
    void aListenerThatThrowsEndsAllThreads() {
        AtomicLong calls = new AtomicLong();
        LifeSearch search = search().running(List.of(FIRST), (release, random) -> new Add(1));

        assertThatIllegalStateException()
                .isThrownBy(() -> search.run(1, Integer.MAX_VALUE, reach -> {
                    assertThat(reach.pairs().keySet()).noneMatch(pair -> pair.contains("upgrade"));
                    if (calls.incrementAndGet() == 1) {
                        throw new IllegalStateException();
                    }
                    return true;
                }));
    }

    @Test
    void wrongArgumentsAreRefusedWithAdvice() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> search().preset("member"))
                .withMessageContaining("[all, autopilot, clients, members]");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> search().running(List.of(), (release, random) -> new Add(1)))
                .withMessageContaining("at least one release");
        assertThatIllegalStateException()
                .isThrownBy(() -> search().running(List.of(FIRST), (release, random) -> new Add(1))
                        .sharing(() -> null))
                .withMessageContaining("StateMachine.with");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> search().repeat(1, Set.of(99)))
                .withMessageContaining("Its plan is: 1 ");
    }
}
