package io.quorate.system.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.spi.support.Randomness;
import io.quorate.system.history.Verdict.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks long random histories of a correct register, and of registers that give one wrong answer. */
@Tag("slow")
class BrokenRegistersTest {
    private static final int CLIENTS = 8;
    private static final int CALLS = 400;
    private static final int SEEDS = 20;
    /** A correct history needs one situation for each answer, and some more for wrong guesses. */
    private static final int SITUATIONS = 20 * CALLS;

    private enum Flaw {
        /** A read returns the value before the newest one. */
        STALE_READ,
        /** A write is acknowledged, but has no effect. */
        LOST_WRITE,
        /** An addition is applied twice, and returns the first sum. */
        APPLIED_TWICE,
        /** An addition is applied although its client was told that it never will be. */
        APPLIED_AFTER_REFUSAL
    }

    /** A register and its clients, whose calls overlap. */
    private static final class Run {
        private final Randomness random;
        private final AtomicLong clock = new AtomicLong();
        private final History<String, Integer> history = new History<>(clock::incrementAndGet);
        private final List<Open> open = new ArrayList<>();
        private int value;
        private int begun;

        /** A call that has taken effect if it has a result. */
        private static final class Open {
            private final String command;
            private final History<String, Integer>.Call call;
            private Integer result;

            Open(String command, History<String, Integer>.Call call) {
                this.command = command;
                this.call = call;
            }
        }

        Run(long seed) {
            this.random = new Randomness(seed);
        }

        /** Lets the clients make correct calls. Some results stay unknown. */
        void use(int calls) {
            for (int left = calls; left > 0 || !open.isEmpty(); ) {
                if (left > 0 && open.size() < CLIENTS && random.chance(0.5)) {
                    left--;
                    String command = List.of("read", "read", "add 1", "write " + 1_000 * ++begun)
                            .get((int) random.below(4));
                    open.add(new Open(command, history.begin("client", command)));
                } else if (!open.isEmpty()) {
                    advance(open.get((int) random.below(open.size())));
                }
            }
        }

        private void advance(Open next) {
            if (next.result == null) {
                var step = new Register().apply(value, next.command);
                value = step.state();
                next.result = step.result();
            } else {
                open.remove(next);
                if (!random.chance(0.05)) {
                    next.call.answered(next.result);
                }
            }
        }

        void fail(Flaw flaw) {
            int before = value;
            history.begin("single", "write 500").answered(0);
            value = 500;
            switch (flaw) {
                case STALE_READ -> history.begin("single", "read").answered(before);
                case LOST_WRITE -> history.begin("single", "write 600").answered(0);
                case APPLIED_TWICE -> {
                    history.begin("single", "add 7").answered(507);
                    value = 514;
                }
                case APPLIED_AFTER_REFUSAL -> {
                    history.begin("single", "add 7").refused();
                    value = 507;
                }
            }
            history.begin("single", "read").answered(value);
        }
    }

    @ParameterizedTest
    @EnumSource
    void findsEveryFlaw(Flaw flaw) {
        for (int seed = 1; seed <= SEEDS; seed++) {
            Run run = new Run(seed);
            run.use(CALLS / 2);
            run.fail(flaw);
            run.use(CALLS / 2);
            Verdict verdict = Linearizability.check(run.history, new Register());
            assertThat(verdict.kind()).as("seed %d", seed).isEqualTo(Kind.VIOLATED);
        }
    }

    @Test
    void acceptsACorrectRegister() {
        for (int seed = 1; seed <= SEEDS; seed++) {
            Run run = new Run(seed);
            run.use(CALLS);
            Linearizability.check(run.history, new Register(), SITUATIONS).orThrow();
        }
    }
}
