package io.quorate.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Client;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Outcome;
import io.quorate.api.Query;
import io.quorate.api.StartException;
import io.quorate.api.StateMachine;
import io.quorate.internal.messages.RemoteLimits;
import io.quorate.testkit.sim.SimSetup;
import io.quorate.testkit.toy.ToyFactory;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class TestClusterClientTest {
    static final class Counter {
        long value;
    }

    record Add(Long amount) implements Command<Counter, Long> {
        @Override
        public Long apply(Counter counter, Context context) {
            counter.value += amount;
            return counter.value;
        }
    }

    record Rename(String name) implements Command<Counter, Long> {
        @Override
        public Long apply(Counter counter, Context context) {
            return counter.value;
        }
    }

    record Above(long limit) implements Query<Counter, Optional<Long>> {
        @Override
        public Optional<Long> ask(Counter counter) {
            return Optional.of(counter.value).filter(value -> value > limit);
        }
    }

    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.TYPE_USE)
    @interface Nullable {}

    record Describe(@Nullable String text, List<@Nullable String> tags, String @Nullable [] names)
            implements Command<Counter, String> {
        @Override
        public String apply(Counter counter, Context context) {
            return text + " " + tags + " " + Arrays.toString(names);
        }
    }

    record Length(String text, boolean expectsNull) implements Query<Counter, Integer> {
        @Override
        public Integer ask(Counter counter) {
            return expectsNull && text == null ? -1 : text.length();
        }
    }

    private static final StateMachine<Counter> COUNTER =
            StateMachine.of(Counter::new).command(1, Add.class).query(2, Above.class);

    private static <S> TestCluster<S> start(StateMachine<S> machine) {
        return new TestCluster<>(SimSetup.of(new ToyFactory(), 1), machine);
    }

    @Test
    void aClientProposesQueriesWatchesAndUsesSessions() {
        Client<Counter> client = start(COUNTER).client();
        CompletableFuture<Long> watch = client.watch(new Above(2));

        assertThat(client.propose(new Add(2L)).join().orThrow()).isEqualTo(2);
        assertThat(client.query(new Above(0)).join().orThrow()).contains(2L);
        assertThat(watch).isNotDone();
        assertThat(client.session().join().propose(new Add(3L)).join().orThrow())
                .isEqualTo(5);
        assertThat(watch.join()).isEqualTo(5);
    }

    @Test
    void theFuturesOfAPartRunTheCluster() {
        Client<Counter> part = start(StateMachine.of(TestClusterTest.Lamp::new).with(9, COUNTER))
                .client()
                .part(COUNTER);

        assertThat(part.propose(new Add(2L)).join().orThrow()).isEqualTo(2);
    }

    @Test
    void theNodeChecksTheCommandsOfAClient() {
        assertThat(start(COUNTER).client().propose(new Add(null)).join())
                .isInstanceOfSatisfying(
                        Outcome.Dropped.class,
                        dropped -> assertThat(dropped.reason())
                                .contains(
                                        "component amount of Add is null",
                                        "org.jspecify.annotations.Nullable",
                                        "needs @Since"));
    }

    @Test
    void aClientMaySendDeclaredNullsAndAnyNullInAQuery() {
        Client<Counter> client =
                start(COUNTER.command(3, Describe.class).query(4, Length.class)).client();

        assertThat(client.query(new Length(null, true)).join().orThrow()).isEqualTo(-1);
        assertThatThrownBy(client.query(new Length(null, false))::join).hasMessageContaining("the query has failed");
        assertThat(client.propose(new Describe(null, Arrays.asList("a", null), null))
                        .join()
                        .orThrow())
                .isEqualTo("null [a, null] null");
    }

    @Test
    void aLongPollThatTimesOutFreesItsPlace() {
        Client<Counter> client = start(COUNTER).client();
        for (int i = 0; i <= RemoteLimits.WAITING_REQUESTS; i++) {
            CompletableFuture<Long> poll = client.watch(new Above(9));
            assertThatThrownBy(() -> poll.get(1, TimeUnit.MILLISECONDS)).isInstanceOf(TimeoutException.class);
            poll.completeExceptionally(new TimeoutException()); // As orTimeout does.
        }

        assertThat(client.watch(new Above(-1)).join()).isZero();
    }

    @Test
    void cancelledWatchesFreeTheirPlaces() {
        Client<Counter> client = start(COUNTER).client();
        for (int i = 0; i < RemoteLimits.WAITING_REQUESTS; i++) {
            client.watch(new Above(9)).cancel(false);
        }

        assertThat(client.watch(new Above(-1)).join()).isZero();
    }

    @Test
    void closingCompletesTheOpenFuturesAtOnce() {
        TestCluster<Counter> cluster = start(COUNTER);
        Client<Counter> client = cluster.client();
        CompletableFuture<Long> watch = client.watch(new Above(9));
        cluster.advance(Duration.ofMillis(1));

        client.close();

        assertThat(watch).isCompletedExceptionally();
    }

    @Test
    void aClientWithOtherTypesIsRefused() {
        TestCluster<Counter> cluster = start(COUNTER);

        assertThatThrownBy(() -> cluster.client(StateMachine.of(Counter::new).command(1, Rename.class)))
                .isInstanceOf(StartException.class)
                .hasMessageContaining("other types");
    }

    @Test
    void aClientCannotStartWithoutANode() {
        TestCluster<Counter> cluster = start(COUNTER);
        List.of("n1", "n2", "n3").forEach(cluster::stop);

        assertThatThrownBy(cluster::client).isInstanceOf(StartException.class).hasMessageContaining("no node");
    }
}
