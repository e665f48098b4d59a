package io.quorate.system.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Outcome;
import io.quorate.spi.support.Randomness;
import io.quorate.system.history.Specification.Step;
import io.quorate.system.history.Verdict.Kind;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares verdicts with known ones, and with those of a search that tries all orders of short histories. */
class LinearizabilityTest {
    private static final Register REGISTER = new Register();

    /** Parses calls such as {@code 1-3 add 2 = 5}. Without an end and a result, the result is unknown. */
    private static ClientCall<String, Integer> call(String text) {
        String[] parts = text.strip().split(" = ");
        String[] words = parts[0].split(" ", 2);
        String[] times = words[0].split("-");
        boolean isAnswered = parts.length == 2;
        return new ClientCall<>(
                "client",
                words[1],
                Long.parseLong(times[0]),
                isAnswered ? Long.parseLong(times[1]) : ClientCall.NEVER,
                isAnswered ? Integer.valueOf(parts[1]) : null);
    }

    /** Records calls at the given times, as clients do. */
    private static History<String, Integer> history(List<ClientCall<String, Integer>> calls) {
        AtomicLong clock = new AtomicLong();
        History<String, Integer> history = new History<>(clock::get);
        record Event(long time, Runnable action) {}
        List<Event> events = new ArrayList<>();
        for (ClientCall<String, Integer> call : calls) {
            AtomicLong position = new AtomicLong();
            List<History<String, Integer>.Call> begun = new ArrayList<>();
            events.add(new Event(call.begin(), () -> begun.add(history.begin(call.client(), call.command()))));
            events.add(
                    new Event(call.end(), () -> begun.get(position.intValue()).answered(call.result())));
        }
        events.stream()
                .sorted(Comparator.comparingLong(Event::time))
                .filter(event -> event.time != ClientCall.NEVER)
                .forEach(event -> {
                    clock.set(event.time);
                    event.action.run();
                });
        return history;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            LINEARIZABLE | 1-2 write 5 = 0, 3-4 read = 5
            VIOLATED     | 1-2 write 5 = 0, 3-4 read = 0
            LINEARIZABLE | 1-4 write 5 = 0, 2-3 read = 0
            LINEARIZABLE | 1-4 write 5 = 0, 2-3 read = 5
            VIOLATED     | 1-9 write 5 = 0, 2-3 read = 5, 4-5 read = 0
            LINEARIZABLE | 1-9 write 5 = 0, 2-9 write 6 = 0, 3-4 read = 6, 5-6 read = 5
            VIOLATED     | 1-9 write 5 = 0, 2-9 write 6 = 0, 3-4 read = 6, 5-6 read = 5, 7-8 read = 6
            LINEARIZABLE | 1 write 5, 3-4 read = 0, 5-6 read = 5
            VIOLATED     | 1 write 5, 3-4 read = 0, 5-6 read = 5, 7-8 read = 0
            VIOLATED     | 1-2 read = 5, 3 write 5
            LINEARIZABLE | 1-2 add 1 = 1, 3-4 add 1 = 2
            VIOLATED     | 1-2 add 1 = 1, 3-4 add 1 = 1
            VIOLATED     | 1-2 add 1 = 1, 3-4 read = 2
            LINEARIZABLE | 1 add 1, 2 add 1, 3-4 read = 1, 5-6 add 1 = 3
            VIOLATED     | 1 add 1, 2 add 1, 3-4 read = 1, 5-6 add 1 = 4
            LINEARIZABLE | 1 read, 2-3 read = 0
            """)
    void judgesKnownHistories(Kind expected, String calls) {
        List<ClientCall<String, Integer>> parsed = List.of(calls.split(",")).stream()
                .map(LinearizabilityTest::call)
                .toList();
        Verdict verdict = Linearizability.check(history(parsed), REGISTER);
        assertThat(verdict.kind()).as(verdict.explanation()).isEqualTo(expected);
        assertThat(isExplained(parsed, new BitSet(), 0)).isEqualTo(expected == Kind.LINEARIZABLE);
    }

    /** Tries all orders. */
    private static boolean isExplained(List<ClientCall<String, Integer>> calls, BitSet done, int state) {
        long firstEnd = Long.MAX_VALUE;
        for (int i = done.nextClearBit(0); i < calls.size(); i = done.nextClearBit(i + 1)) {
            firstEnd = Math.min(firstEnd, calls.get(i).end());
        }
        if (firstEnd == ClientCall.NEVER) {
            return true;
        }
        for (int i = done.nextClearBit(0); i < calls.size(); i = done.nextClearBit(i + 1)) {
            ClientCall<String, Integer> call = calls.get(i);
            Step<Integer, Integer> step = REGISTER.apply(state, call.command());
            if (call.begin() <= firstEnd && (!call.isAnswered() || step.result().equals(call.result()))) {
                BitSet more = (BitSet) done.clone();
                more.set(i);
                if (isExplained(calls, more, step.state())) {
                    return true;
                }
            }
        }
        return false;
    }

    @Test
    void agreesWithASearchOfAllOrders() {
        int right = 0;
        int wrong = 0;
        for (int seed = 1; seed <= 5_000; seed++) {
            Randomness random = new Randomness(seed);
            List<ClientCall<String, Integer>> calls = new ArrayList<>();
            for (long i = random.between(2, 7); i > 0; i--) {
                calls.add(randomCall(random));
            }
            boolean explained = isExplained(calls, new BitSet(), 0);
            right += explained ? 1 : 0;
            wrong += explained ? 0 : 1;
            assertThat(Linearizability.check(history(calls), REGISTER).isGood())
                    .as("seed %d: %s", seed, calls)
                    .isEqualTo(explained);
        }
        assertThat(Math.min(right, wrong)).as("of both kinds").isGreaterThan(1_000);
    }

    private static ClientCall<String, Integer> randomCall(Randomness random) {
        long begin = random.below(12);
        String command =
                List.of("read", "add 1", "add 2", "write " + random.below(3)).get((int) random.below(4));
        int result = command.startsWith("write") ? 0 : (int) random.below(4);
        long end = random.chance(0.3) ? ClientCall.NEVER : begin + random.between(1, 8);
        return new ClientCall<>("client", command, begin, end, result);
    }

    @Test
    void explainsAWrongAnswer() {
        Verdict verdict = Linearizability.check(
                history(List.of(call("1000000-2000000 write 5 = 0"), call("3000000-4000000 read = 7"))), REGISTER);
        assertThatThrownBy(verdict::orThrow)
                .isInstanceOf(AssertionError.class)
                .hasMessageStartingWith("VIOLATED: no order of the calls explains this answer:\n"
                        + "  3.000 to 4.000 ms, client: read -> 7\nPossible states before it:\n  5\n");
    }

    @Test
    void aLongSearchIsUndecidedAndCountsAsAFailure() {
        List<ClientCall<String, Integer>> calls = new ArrayList<>();
        for (int i = 0; i < 12; i++) {
            calls.add(call("1-9 write " + i + " = 0"));
        }
        calls.add(call("10-11 read = 99"));
        Verdict verdict = Linearizability.check(history(calls), REGISTER, 100);
        assertThat(verdict.kind()).isEqualTo(Kind.UNDECIDED);
        assertThatThrownBy(verdict::orThrow).isInstanceOf(AssertionError.class).hasMessageStartingWith("UNDECIDED");
    }

    @Test
    void partsAreCheckedSeparately() {
        Specification<Integer, String, Integer> registers = new Specification<>() {
            @Override
            public Integer initial() {
                return REGISTER.initial();
            }

            @Override
            public Step<Integer, Integer> apply(Integer state, String command) {
                return REGISTER.apply(state, command.substring(2));
            }

            @Override
            public Object part(String command) {
                return command.charAt(0);
            }
        };
        List<ClientCall<String, Integer>> calls =
                List.of(call("1-2 a write 5 = 0"), call("3-4 b read = 0"), call("5-6 a read = 5"));
        assertThat(Linearizability.check(history(calls), registers))
                .isEqualTo(new Verdict(Kind.LINEARIZABLE, "3 calls on 2 parts of the state"));
        List<ClientCall<String, Integer>> wrong = List.of(calls.get(0), calls.get(1), call("5-6 b read = 5"));
        assertThat(Linearizability.check(history(wrong), registers).kind()).isEqualTo(Kind.VIOLATED);
    }

    @Test
    void outcomesAreUnderstood() {
        History<String, Integer> history = new History<>();
        history.begin("a", "write 1").ended(new Outcome.Decided<>(1, 0));
        history.begin("a", "write 2").ended(new Outcome.Unknown<>("timed out"));
        history.begin("a", "read").ended(new Outcome.Decided<>(2, 2));
        assertThat(Linearizability.check(history, REGISTER).kind()).isEqualTo(Kind.LINEARIZABLE);
        history.begin("a", "write 3").ended(new Outcome.Dropped<>("no leader"));
        history.begin("a", "read").ended(new Outcome.Decided<>(3, 3));
        assertThat(Linearizability.check(history, REGISTER).kind()).isEqualTo(Kind.VIOLATED);
    }
}
