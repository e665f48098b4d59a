package io.quorate.system.sim.failing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.quorate.Quorate;
import io.quorate.api.Command;
import io.quorate.api.CommandFailedException;
import io.quorate.api.Context;
import io.quorate.api.ReplicaStatus.Health.State;
import io.quorate.api.StateMachine;
import io.quorate.internal.data.CommandFailure;
import io.quorate.internal.lanes.Guard;
import io.quorate.system.sim.failing.Shop.Put;
import io.quorate.system.sim.failing.Shop.Release;
import io.quorate.testkit.sim.SimSetup;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands throw exceptions that are hard to describe, or errors that look like a full heap. */
class BrokenExceptionsTest {
    enum Kind {
        METHODS_THROW(() -> new Broken(() -> {
            throw new IllegalStateException();
        })),
        METHODS_OVERFLOW(() -> new Broken(() -> {
            throw new StackOverflowError();
        })),
        METHODS_RETURN_NULL(() -> new Broken(() -> {})),
        NULL_FRAME(() -> new RuntimeException() {
            @Override
            public StackTraceElement[] getStackTrace() {
                return new StackTraceElement[1];
            }
        }),
        CYCLE(() -> {
            RuntimeException first = new RuntimeException("first");
            first.initCause(new RuntimeException("second", first));
            return first;
        }),
        ENDLESS_CHAIN(Endless::new),
        HUGE_MESSAGE(() -> new RuntimeException("x".repeat(1 << 20))),
        HUGE_ARRAY(() -> new RuntimeException("has " + new ArrayList<>(Integer.MAX_VALUE)));

        private final Supplier<RuntimeException> exception;

        Kind(Supplier<RuntimeException> exception) {
            this.exception = exception;
        }
    }

    /** Each method runs a mistake, and then returns null. */
    private static final class Broken extends RuntimeException {
        private final transient Runnable mistake;

        Broken(Runnable mistake) {
            this.mistake = mistake;
        }

        private <T> T nothing() {
            mistake.run();
            return null;
        }

        @Override
        public String getMessage() {
            return nothing();
        }

        @Override
        public String toString() {
            return nothing();
        }

        @Override
        public StackTraceElement[] getStackTrace() {
            return nothing();
        }

        @Override
        public synchronized Throwable getCause() {
            return nothing();
        }
    }

    private static final class Endless extends RuntimeException {
        @Override
        public synchronized Throwable getCause() {
            return new Endless();
        }
    }

    record Throw(Kind kind) implements Command<Shop, Void> {
        @Override
        public Void apply(Shop shop, Context context) {
            shop.lines.add(Shop.HALF);
            throw kind.exception.get();
        }
    }

    private static final StateMachine<Shop> PLAIN =
            Shop.plain(Release.FIXED, false).command(9, Throw.class).value(10, Kind.class);

    private static ShopCluster start(StateMachine<Shop> machine) {
        return new ShopCluster(SimSetup.of(Quorate.with().protocol("raft"), 1), machine);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void eachFailsAlone(boolean trustsNobody) {
        ShopCluster cluster = start(trustsNobody ? PLAIN.failingAlone() : PLAIN);
        cluster.untilAllServe();
        for (Kind kind : Kind.values()) {
            Throwable failure = cluster.done(cluster.replica("n1").propose(new Throw(kind)))
                    .handle((outcome, thrown) -> thrown)
                    .join();
            assertThat(failure).as(kind.name()).isInstanceOf(CommandFailedException.class);
            assertThat(((CommandFailedException) failure).reason()).matches("(java|io)\\..*(Exception|Error).*");
        }
        cluster.result(cluster.replica("n2").propose(new Put("next")));
        cluster.sim.names().forEach(node -> assertThat(cluster.view(node)).containsExactly("created", "next"));
    }

    @ParameterizedTest
    @EnumSource
    void withoutUndoItDegradesAndHaltsNobody(Kind kind) {
        ShopCluster cluster =
                start(Shop.withoutUndo(false).command(9, Throw.class).value(10, Kind.class));
        cluster.untilAllServe();
        cluster.done(cluster.replica("n1").propose(new Throw(kind)));
        cluster.until("the failure", () -> cluster.is("n2", State.DEGRADED));
        assertThat(cluster.health("n2").detail())
                .contains("the state machine failed at index")
                .doesNotContain("more heap")
                .hasSizeLessThan(3_000);
    }

    @Test
    void aMigrationFailsAloneOrDegradesIfItIsTheFirst() {
        ShopCluster later = start(PLAIN.version(2).migration(new Throw(Kind.METHODS_THROW)::apply));
        later.untilAllServe();
        assertThat(later.view("n1")).containsExactly("created");

        ShopCluster first = start(PLAIN.migration(new Throw(Kind.METHODS_THROW)::apply));
        first.until("the failure", () -> first.is("n1", State.DEGRADED));
        assertThat(first.health("n1").detail()).contains(Broken.class.getName());
    }

    @Test
    void theReasonOfABrokenExceptionIsItsClass() {
        for (Kind kind : List.of(Kind.METHODS_THROW, Kind.METHODS_OVERFLOW, Kind.METHODS_RETURN_NULL)) {
            assertThat(Guard.reason(kind.exception.get())).isEqualTo(Broken.class.getName());
        }
    }

    @Test
    void onlyAnErrorThatMoreHeapCouldCureIsOfAFullHeap() {
        for (Throwable fixed : List.of(
                catchThrowable(() -> new ArrayList<>(Integer.MAX_VALUE).clear()),
                catchThrowable(() -> assertThat("ab".repeat(Integer.MAX_VALUE)).isEmpty()),
                new OutOfMemoryError("Required array length 2147483639 + 9 is too large"),
                new OutOfMemoryError("UTF16 String size is 1073741824, should be less than 1073741823"))) {
            assertThat(fixed).isInstanceOf(OutOfMemoryError.class);
            assertThat(CommandFailure.isOfFullHeap(fixed)).as(fixed.toString()).isFalse();
        }
        for (String message : new String[] {"Java heap space", "GC overhead limit exceeded", "Metaspace", null}) {
            assertThat(CommandFailure.isOfFullHeap(new OutOfMemoryError(message)))
                    .as(message)
                    .isTrue();
        }
        assertThat(CommandFailure.isOfFullHeap(new RuntimeException("Java heap space")))
                .isFalse();
    }
}
