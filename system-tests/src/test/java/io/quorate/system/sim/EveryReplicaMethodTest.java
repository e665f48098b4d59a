package io.quorate.system.sim;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Change;
import io.quorate.api.Command;
import io.quorate.api.Consistency;
import io.quorate.api.Context;
import io.quorate.api.Metric;
import io.quorate.api.NodeId;
import io.quorate.api.Outcome;
import io.quorate.api.Query;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaStatus;
import io.quorate.api.Session;
import io.quorate.api.StateMachine;
import io.quorate.api.Subscriber;
import io.quorate.testkit.TestCluster;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Calls every method of {@link Replica} through {@link TestCluster}: on a whole replica, and on a part. */
class EveryReplicaMethodTest {
    static final class Sum {
        long value;

        record Add(long amount) implements Command<Sum, Long> {
            @Override
            public Long apply(Sum sum, Context context) {
                sum.value += amount;
                context.emit(this);
                return sum.value;
            }
        }

        record Total() implements Query<Sum, Optional<Long>> {
            @Override
            public Optional<Long> ask(Sum sum) {
                return Optional.of(sum.value);
            }
        }
    }

    static final class Empty {}

    private static final StateMachine<Empty> INNER = StateMachine.of(Empty::new);
    private static final StateMachine<Sum> SUM = StateMachine.of(Sum::new)
            .command(1, Sum.Add.class)
            .with(2, INNER)
            .query(3, Sum.Total.class)
            .event(Sum.Add.class, 1_000);
    private static final StateMachine<Empty> OUTER = StateMachine.of(Empty::new).with(1, SUM);
    private static final Sum.Add ONE = new Sum.Add(1);
    private static final Sum.Total TOTAL = new Sum.Total();
    private static final Set<Class<?>> ADDS = Set.of(Sum.Add.class);
    private static final NodeId N1 = NodeId.of("n1");
    private static final NodeId N3 = NodeId.of("n3");

    /** The replica of n1, whose sum is 1. */
    private record Subject(TestCluster<?> cluster, Replica<Sum> replica, boolean isPart) {}

    private static final Map<String, Consumer<Subject>> CASES = new TreeMap<>(Map.ofEntries(
            entry(
                    "propose(Command)",
                    it -> assertThat(done(it.replica.propose(ONE)).orThrow()).isEqualTo(2)),
            entry("session()", it -> addsOne(done(it.replica.session()))),
            entry(
                    "session(SessionToken)",
                    it -> addsOne(it.replica.session(done(it.replica.session()).token()))),
            entry("read(Function)", it -> isOne(it.replica.read(sum -> sum.value))),
            entry("read(Function, Consistency)", it -> isOne(it.replica.read(sum -> sum.value, Consistency.LOCAL))),
            entry("await(Function)", EveryReplicaMethodTest::awaits),
            entry("subscribe(long, Subscriber)", it -> subscribes(it, to -> it.replica.subscribe(0, to))),
            entry("subscribe(long, Set, Subscriber)", it -> subscribes(it, to -> it.replica.subscribe(0, ADDS, to))),
            entry(
                    "events(Class, long)",
                    it -> assertThat(done(it.replica.events(Sum.Add.class, 0))
                                    .get(0)
                                    .value())
                            .isEqualTo(ONE)),
            entry("isAlive()", it -> assertThat(it.replica.isAlive()).isTrue()),
            entry(
                    "query(Query)",
                    it -> assertThat(done(it.replica.query(TOTAL)).orThrow()).contains(1L)),
            entry(
                    "query(Query, long)",
                    it -> assertThat(done(it.replica.query(TOTAL, 1)).orThrow()).contains(1L)),
            entry(
                    "watch(Query)",
                    it -> assertThat(done(it.replica.watch(TOTAL))).isOne()),
            entry(
                    "health()",
                    it -> assertThat(it.replica.health())
                            .isEqualTo(it.replica.status().health())),
            entry("part(StateMachine)", it -> isOne(it.replica.part(INNER).read(empty -> 1L))),
            entry(
                    "decided(long, int)",
                    it -> assertThat(done(it.replica.decided(1, 1_000))).isNotEmpty()),
            entry("snapshot()", it -> assertThat(done(it.replica.snapshot())).isPositive()),
            entry("reconfigure(Configuration)", it -> isDone(removeN3(it))),
            entry("addLearner(NodeId, boolean)", EveryReplicaMethodTest::addsALearner),
            entry("removeLearner(NodeId)", it -> isDone(it.replica.removeLearner(NodeId.of("n4")))),
            entry("transferLeadership(NodeId)", it -> isDone(it.replica.transferLeadership(follower(it)))),
            entry("updateAddress(NodeId, String)", EveryReplicaMethodTest::refusesASilentAddress),
            entry("status()", it -> assertThat(it.replica.status().node()).isEqualTo(N1)),
            entry(
                    "metrics()",
                    it -> assertThat(it.replica.metrics().value(Metric.MESSAGES_SKIPPED))
                            .isZero()),
            entry("onChange(StatusListener)", EveryReplicaMethodTest::listens),
            entry("close()", EveryReplicaMethodTest::closes)));

    @Test
    void everyMethodHasACase() {
        assertThat(Arrays.stream(Replica.class.getMethods())
                        .filter(method -> !Modifier.isStatic(method.getModifiers()) && !method.isBridge())
                        .map(EveryReplicaMethodTest::signature))
                .containsExactlyInAnyOrderElementsOf(CASES.keySet());
    }

    private static String signature(Method method) {
        return Arrays.stream(method.getParameterTypes())
                .map(Class::getSimpleName)
                .collect(Collectors.joining(", ", method.getName() + "(", ")"));
    }

    @ParameterizedTest
    @Tag("slow")
    @CsvSource({"omnipaxos,false", "raft,true"})
    void everyMethodWorks(String protocol, boolean isPart) {
        CASES.forEach((method, check) -> {
            Subject subject = isPart ? part(protocol) : whole(protocol);
            isOne(subject.replica.propose(ONE));
            assertThat(subject).as(method).satisfies(check);
        });
    }

    @Test
    void aPartStaysValidWhenItsNodeIsRestarted() {
        Subject subject = part("raft");
        isOne(subject.replica.propose(ONE));
        subject.cluster.stop("n1");
        assertThatThrownBy(subject.replica::status).hasMessageContaining("n1 is stopped");
        subject.cluster.restart("n1");
        isOne(subject.replica.read(sum -> sum.value));
    }

    private static Subject whole(String protocol) {
        TestCluster<Sum> cluster = TestCluster.of(3, SUM, protocol, 1);
        return new Subject(cluster, cluster.replica("n1"), false);
    }

    private static Subject part(String protocol) {
        TestCluster<Empty> cluster = TestCluster.of(3, OUTER, protocol, 1);
        return new Subject(cluster, cluster.replica("n1").part(SUM), true);
    }

    /** Waits for a future. One of the class {@code CompletableFuture} itself would not run the cluster, and never end. */
    private static <T> T done(CompletionStage<T> stage) {
        CompletableFuture<T> future = stage.toCompletableFuture();
        assertThat(future.getClass()).isNotEqualTo(CompletableFuture.class);
        return future.join();
    }

    private static void isOne(CompletableFuture<Outcome<Long>> answer) {
        assertThat(done(answer).orThrow()).isOne();
    }

    private static void isDone(Change change) {
        assertThat(done(change.result())).isInstanceOf(Change.Result.Done.class);
    }

    private static void addsOne(Session<Sum> session) {
        assertThat(done(session.propose(ONE)).orThrow()).isEqualTo(2);
    }

    private static NodeId follower(Subject it) {
        return it.cluster.leader().equals("n1") ? N3 : N1;
    }

    private static Change removeN3(Subject it) {
        return it.replica.reconfigure(
                it.replica.status().configuration().orElseThrow().withVoters("n1", "n2"));
    }

    private static void addsALearner(Subject it) {
        isDone(removeN3(it));
        it.cluster.advance(Duration.ofSeconds(10));
        it.cluster.restart("n3");
        isDone(it.replica.addLearner(N3, true));
    }

    private static void refusesASilentAddress(Subject it) {
        assertThat(done(it.replica.updateAddress(N3, "elsewhere:7400").result()))
                .isInstanceOf(Change.Result.Refused.class);
    }

    private static void awaits(Subject it) {
        long value = done(it.replica.await(sum -> Optional.of(sum.value)));
        assertThat(value).isOne();
    }

    private static void subscribes(Subject it, Consumer<Subscriber> subscribe) {
        List<Command<?, ?>> commands = new ArrayList<>();
        subscribe.accept(new Subscriber() {
            @Override
            public void applied(long index, Command<?, ?> command) {
                commands.add(command);
            }

            @Override
            public void behind(long index) {
                commands.clear();
            }
        });
        it.cluster.advance(Duration.ofSeconds(20));
        assertThat(commands).containsExactly(ONE);
    }

    private static void listens(Subject it) {
        List<ReplicaStatus> seen = new ArrayList<>();
        it.replica.onChange(seen::add);
        NodeId next = NodeId.of(it.cluster.changeLeader());
        it.cluster.advance(Duration.ZERO);
        assertThat(seen).anyMatch(status -> status.leader().equals(Optional.of(next)));
    }

    private static void closes(Subject it) {
        it.replica.close();
        assertThat(it.replica.status().isAlive())
                .as("closing a part has no effect")
                .isEqualTo(it.isPart);
    }
}
