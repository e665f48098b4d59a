package io.quorate.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Command;
import io.quorate.coordination.CoordinationState.Add;
import io.quorate.coordination.CoordinationState.Enter;
import io.quorate.coordination.CoordinationState.Leave;
import io.quorate.coordination.CoordinationState.Place;
import io.quorate.coordination.CoordinationState.Renew;
import io.quorate.coordination.CoordinationState.Standing;
import io.quorate.coordination.CoordinationState.Withdraw;
import io.quorate.coordination.CoordinationState.Write;
import io.quorate.spi.support.Randomness;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The rules of locks, counters and maps, without a cluster. */
class CoordinationStateTest {
    private static final long LEASE = 10_000;

    private final AppliedLog log = new AppliedLog();

    private Place enter(String lock, long client) {
        return log.apply(new Enter(lock, new UUID(0, client), LEASE, true, false))
                .orElseThrow()
                .place();
    }

    private long number(Place place) {
        return log.state()
                .candidate(place)
                .map(CoordinationState.Candidate::number)
                .orElse(-1L);
    }

    @Test
    void candidatesGetTheLockInTheirOrder() {
        Place first = enter("a", 1);
        Place second = enter("a", 2);
        Place third = enter("a", 3);
        Place other = enter("b", 3);
        assertThat(number(first)).isEqualTo(1);
        assertThat(number(other)).as("another lock").isEqualTo(4);
        assertThat(number(second)).isZero();
        log.apply(new Leave(first));
        assertThat(number(second)).as("the index of the grant").isEqualTo(5);
        log.apply(new Leave(first));
        assertThat(number(third)).isZero();
        log.apply(new Leave(second));
        assertThat(number(third)).isEqualTo(7);
    }

    @Test
    void aSilentCandidateLosesItsPlaceWhileItWaitsAndWhileItHolds() {
        Place holder = enter("a", 1);
        enter("a", 2);
        Place alive = enter("a", 3);
        log.advance(LEASE - 1);
        assertThat(number(holder)).isPositive();
        assertThat(log.apply(new Renew(alive, LEASE))).contains(new Standing(alive, 0));
        log.advance(1);
        assertThat(number(alive)).as("the two before it were silent").isPositive();
        assertThat(log.apply(new Renew(holder, LEASE))).as("too late").isEmpty();
        log.advance(LEASE);
        assertThat(log.timers()).isZero();
        assertThat(number(enter("a", 4))).as("the lock is free").isPositive();
    }

    @Test
    void aRepeatedRequestKeepsItsPlace() {
        enter("a", 1);
        Place waiting = enter("a", 2);
        enter("a", 3);
        assertThat(log.apply(new Enter("a", new UUID(0, 2), LEASE, true, true))).contains(new Standing(waiting, 0));
    }

    @Test
    void aCandidateThatDoesNotWaitLeavesNoTrace() {
        Place holder = enter("a", 1);
        Enter impatient = new Enter("a", new UUID(0, 2), LEASE, false, false);
        assertThat(log.apply(impatient)).isEmpty();
        log.apply(new Leave(holder));
        assertThat(log.apply(impatient)).isPresent();
        assertThat(log.timers()).isEqualTo(1);
    }

    @Test
    void onlyTheLeaseOfAHolderIsReportedAsHeld() {
        Place holder = enter("a", 1);
        log.apply(new Enter("a", new UUID(0, 2), LEASE, false, false));
        Place waiter = enter("a", 3);
        log.apply(new Renew(waiter, 2 * LEASE));
        assertThat(log.heldLeases()).containsExactly(LEASE);
        log.apply(new Leave(holder));
        assertThat(log.heldLeases()).containsExactly(2 * LEASE);
        log.advance(2 * LEASE);
        log.apply(new Renew(waiter, LEASE));
        assertThat(log.heldLeases()).as("the renewal was too late").isEmpty();
    }

    @Test
    void aRenewalReportsItsLeaseAfterARestart() {
        Place holder = enter("a", 1);
        log.restart();
        log.apply(new Renew(holder, LEASE));
        assertThat(log.heldLeases()).containsExactly(LEASE);
    }

    /** Random requests, renewals, deaths and restarts from snapshots. */
    @Test
    void oneHolderPerNumberAndNobodyIsForgotten() {
        Randomness random = new Randomness(7);
        Map<String, Long> highest = new HashMap<>();
        List<Place> places = new ArrayList<>();
        for (int step = 0; step < 20_000; step++) {
            String lock = random.chance(0.5) ? "a" : "b";
            switch ((int) random.below(5)) {
                case 0 -> places.add(enter(lock, step));
                case 1, 2 -> some(places, random).ifPresent(place -> log.apply(new Renew(place, LEASE)));
                case 3 -> some(places, random).ifPresent(place -> log.apply(new Leave(place)));
                default -> log.advance(random.below(LEASE / 8));
            }
            if (random.chance(0.01)) {
                log.restart();
            }
            places.removeIf(place -> number(place) < 0);
            for (String name : List.of("a", "b")) {
                checkHolder(
                        places.stream()
                                .filter(place -> place.lock().equals(name))
                                .toList(),
                        highest);
            }
        }
        assertThat(highest.get("a")).isGreaterThan(1_000);
        log.advance(LEASE);
        assertThat(log.timers()).isZero();
    }

    /** The first candidate holds the lock, and no other one does. Later holders have higher numbers. */
    private void checkHolder(List<Place> queue, Map<String, Long> highest) {
        for (int i = 0; i < queue.size(); i++) {
            long number = number(queue.get(i));
            assertThat(number > 0).as("candidate %d of %s", i, queue).isEqualTo(i == 0);
            if (i == 0) {
                long last = highest.merge(queue.get(0).lock(), number, Math::max);
                assertThat(number).isEqualTo(last);
            }
        }
    }

    private static Optional<Place> some(List<Place> places, Randomness random) {
        return places.isEmpty() ? Optional.empty() : Optional.of(places.get((int) random.below(places.size())));
    }

    @Test
    void countersAndMapsKeepTheirValuesInASnapshot() {
        CoordinationState.Key key = new CoordinationState.Key("settings", "color");
        assertThat(log.apply(new Add("visits", 3))).isEqualTo(3);
        assertThat(log.apply(write(key, Optional.of(0L), "red"))).isTrue();
        assertThat(log.apply(write(key, Optional.of(0L), "blue")))
                .as("it exists")
                .isFalse();
        log.restart();
        assertThat(log.apply(new Add("visits", -1))).isEqualTo(2);
        assertThat(log.state().item(key).orElseThrow().version()).isEqualTo(2);
        assertThat(log.apply(write(key, Optional.of(2L), "green"))).isTrue();
        assertThat(log.apply(new Write(key, Optional.of(2L), Optional.empty())))
                .as("an old version")
                .isFalse();
        assertThat(log.apply(new Write(key, Optional.of(5L), Optional.empty()))).isTrue();
        assertThat(log.state().item(key)).isEmpty();
    }

    /** An exception in this command would delay all clients, so every caller must be refused earlier. */
    @Test
    void noCommandStopsTheReplicas() {
        Randomness random = new Randomness(3);
        List<Class<? extends Command<CoordinationState, ?>>> commands =
                List.of(Enter.class, Renew.class, Leave.class, Withdraw.class, Add.class, Write.class);
        int refused = 0;
        for (int i = 0; i < 20_000; i++) {
            Class<? extends Command<CoordinationState, ?>> type = random.any(commands);
            Command<CoordinationState, ?> command;
            try {
                command = type.cast(any(type, random));
            } catch (NullPointerException e) {
                refused++;
                continue;
            }
            log.apply(command);
        }
        assertThat(refused).isBetween(1_000, 19_000);
    }

    /** Values of the components. A caller can pass null as a name only. */
    private static final Map<Class<?>, List<?>> VALUES = Map.of(
            String.class, Arrays.asList(null, "", "a", "a", "b", "b", "\ud800"),
            UUID.class, List.of(new UUID(0, 1), new UUID(0, 2)),
            byte[].class, List.of(new byte[0], new byte[1]),
            Long.class, List.of(0L, 1L, 9L),
            long.class, List.of(Long.MIN_VALUE, -1L, 0L, 1L, 2L, 3L, Long.MAX_VALUE),
            boolean.class, List.of(true, false));

    private static Object any(Type type, Randomness random) {
        if (type instanceof ParameterizedType optional) {
            return random.chance(0.5)
                    ? Optional.empty()
                    : Optional.of(any(optional.getActualTypeArguments()[0], random));
        }
        Class<?> known = (Class<?>) type;
        return known.isRecord() ? anyRecord(known, random) : random.any(VALUES.get(known));
    }

    private static Object anyRecord(Class<?> type, Randomness random) {
        Object[] values = Arrays.stream(type.getRecordComponents())
                .map(component -> any(component.getGenericType(), random))
                .toArray();
        try {
            return type.getDeclaredConstructors()[0].newInstance(values);
        } catch (InvocationTargetException e) {
            throw (RuntimeException) e.getCause();
        } catch (ReflectiveOperationException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void aCounterOfZeroNeedsNoMemory() {
        log.apply(new Add("visits", 3));
        int size = log.snapshot().length;
        log.apply(new Add("errors", 0));
        assertThat(log.apply(new Add("orders", 5))).isEqualTo(5);
        assertThat(log.apply(new Add("orders", -5))).isZero();
        assertThat(log.snapshot()).hasSize(size);
        assertThat(log.state().counter("orders")).isZero();
    }

    private static Write write(CoordinationState.Key key, Optional<Long> expected, String value) {
        return new Write(key, expected, Optional.of(value.getBytes(StandardCharsets.UTF_8)));
    }
}
