package io.quorate.system.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import io.quorate.api.Change;
import io.quorate.api.Consistency;
import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaStatus.Health.State;
import io.quorate.api.Role;
import io.quorate.api.StartException;
import io.quorate.testkit.FreePorts;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/**
 * Tries every {@link Mischief} at every {@link Place} of the leader of a real cluster. Afterwards its status is true, all
 * its futures complete, and the other nodes serve. Code that does not use the state cannot even stop its own replica.
 */
class ForeignCodeTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final Logger statusLog = (Logger) LoggerFactory.getLogger("io.quorate.internal.health.StatusPublisher");
    private final List<Host> hosts = new ArrayList<>();

    @TempDir
    private Path directory;

    @AfterEach
    void close() {
        hosts.forEach(host -> host.replica().close());
        statusLog.detachAndStopAllAppenders();
        statusLog.setLevel(null);
        statusLog.setAdditive(true);
    }

    @Test
    void everyMethodThatTakesCodeOrReturnsAFutureHasAPlace() {
        Stream<String> methods = Arrays.stream(Replica.class.getDeclaredMethods())
                .filter(method -> !method.isSynthetic())
                .filter(ForeignCodeTest::leadsToForeignCode)
                .map(Method::getName);
        assertThat(Arrays.stream(Place.values()).flatMap(place -> place.methods().stream()))
                .containsAll(methods.toList());
    }

    private static boolean leadsToForeignCode(Method method) {
        return CompletionStage.class.isAssignableFrom(method.getReturnType())
                || method.getReturnType() == Change.class
                || Arrays.stream(method.getParameterTypes()).anyMatch(Class::isInterface);
    }

    @Test
    void aStartOnAnInterruptedThreadNamesTheCauseAndCanBeRepeated() throws Exception {
        Host host = new Host("alone", "raft", Map.of("alone", FreePorts.address()), directory);
        hosts.add(host);
        host.start();
        await("a command", () -> serves(host));
        host.replica().close();
        Thread.currentThread().interrupt();
        Throwable refusal = catchThrowable(host::start);
        assertThat(Thread.interrupted()).isTrue();
        assertThat(refusal).isInstanceOf(StartException.class).hasMessageContaining("calling thread is interrupted");
        restartIfEnded(host);
        assertThat(host.replica().read(state -> state.value).join().orThrow()).isPositive();
    }

    /** These cases need no timeout of the replica, and no restart. */
    @Tag("slow")
    @TestFactory
    Stream<DynamicTest> theReplicaContinues() {
        return cases(
                "omnipaxos",
                (place, mischief) -> mischief == Mischief.SETS_THE_INTERRUPT_FLAG
                        || (mischief == Mischief.BLOCKS && !place.usesState()));
    }

    @Tag("search")
    @TestFactory
    Stream<DynamicTest> everyCaseUnderOmniPaxos() {
        return cases("omnipaxos", (place, mischief) -> true);
    }

    @Tag("search")
    @TestFactory
    Stream<DynamicTest> everyCaseUnderRaft() {
        return cases("raft", (place, mischief) -> true);
    }

    private Stream<DynamicTest> cases(String protocol, BiPredicate<Place, Mischief> isChosen) {
        start(protocol);
        return Arrays.stream(Place.values())
                .flatMap(place -> Arrays.stream(Mischief.values())
                        .filter(mischief -> isChosen.test(place, mischief))
                        .map(mischief ->
                                DynamicTest.dynamicTest(place + " " + mischief, () -> check(place, mischief))));
    }

    private void start(String protocol) {
        Map<String, String> members = new TreeMap<>();
        Stream.of("host1", "host2", "host3").forEach(node -> members.put(node, FreePorts.address()));
        members.keySet().forEach(node -> hosts.add(new Host(node, protocol, members, directory)));
        hosts.forEach(Host::start);
        UnsynchronizedAppenderBase<ILoggingEvent> backend = new UnsynchronizedAppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
                hosts.stream()
                        .filter(host -> event.getThreadName().startsWith(host.node.text()))
                        .forEach(host -> host.reach(Place.LOGGER));
            }
        };
        backend.start();
        statusLog.setAdditive(false);
        statusLog.setLevel(Level.INFO);
        statusLog.addAppender(backend);
    }

    private void check(Place place, Mischief mischief) throws Exception {
        hosts.forEach(host -> await(host.node + " serves", () -> serves(host)));
        await("a leader", () -> leader().isPresent());
        Host victim = leader().orElse(hosts.get(0));
        List<Host> others = hosts.stream().filter(host -> host != victim).toList();
        List<CompletionStage<?>> futures = new ArrayList<>();
        Trap trap = victim.arm(place, mischief);
        try {
            await("the mischief", () -> {
                if (!trap.entered.isDone() && futures.stream().allMatch(ForeignCodeTest::isDone)) {
                    futures.add(place.provoke(victim, others.get(0).node));
                }
                return trap.entered.isDone();
            });
            if (mischief != Mischief.BLOCKS) {
                trap.left.get(1, TimeUnit.MINUTES);
            }
            others.forEach(host -> await(host.node + " serves", () -> serves(host)));
            checkVictim(victim, place, mischief);
        } finally {
            trap.unblocked.complete(null);
            restartIfEnded(victim);
        }
        await("all futures", () -> futures.stream().allMatch(ForeignCodeTest::isDone));
        await("a snapshot", () -> serves(victim) && succeeds(victim.replica().snapshot()));
    }

    private void checkVictim(Host victim, Place place, Mischief mischief) {
        Replica<Host.Count> replica = victim.replica();
        State expected = expected(place, mischief);
        await(expected + " as the state", () -> replica.status().health().state() == expected);
        if (expected.canServe()) {
            await("the victim serves", () -> serves(victim));
        } else {
            await("another leader", () -> replica.status().role() != Role.LEADER);
            assertThat(replica.propose(new Host.Add())).succeedsWithin(TIMEOUT).isNotInstanceOf(Outcome.Decided.class);
            assertThat(replica.read(state -> state.value, Consistency.LOCAL))
                    .succeedsWithin(TIMEOUT)
                    .isNotInstanceOf(Outcome.Decided.class);
        }
    }

    private static State expected(Place place, Mischief mischief) {
        return switch (mischief) {
            case CLOSES_THE_REPLICA -> State.CLOSED;
            case BLOCKS -> place.usesState() && place != Place.FROZEN_VIEW ? State.STATE_MACHINE_BUSY : State.SERVING;
            case THROWS_AN_ERROR -> place == Place.COMMAND || place == Place.CODEC ? State.DEGRADED : State.SERVING;
            case SETS_THE_INTERRUPT_FLAG, WAITS_FOR_A_COMMAND -> State.SERVING;
        };
    }

    private static void restartIfEnded(Host host) {
        State state = host.replica().status().health().state();
        if (state == State.CLOSED || state == State.DEGRADED || state == State.HALTED) {
            host.replica().close();
            await("a free directory", () -> {
                try {
                    host.start();
                    return true;
                } catch (StartException e) {
                    return false;
                }
            });
        }
    }

    private Optional<Host> leader() {
        return hosts.stream()
                .filter(host -> host.replica().status().role() == Role.LEADER)
                .findFirst();
    }

    private static boolean serves(Host host) throws Exception {
        return host.replica().propose(new Host.Add()).get(1, TimeUnit.MINUTES) instanceof Outcome.Decided<Long>;
    }

    private static boolean succeeds(CompletableFuture<?> future) throws Exception {
        return future.handle((result, failure) -> failure == null).get(1, TimeUnit.MINUTES);
    }

    private static boolean isDone(CompletionStage<?> stage) {
        return stage.toCompletableFuture().isDone();
    }

    private static void await(String what, Callable<Boolean> condition) {
        Awaitility.await(what)
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(5))
                .dontCatchUncaughtExceptions()
                .atMost(TIMEOUT)
                .until(condition);
    }
}
