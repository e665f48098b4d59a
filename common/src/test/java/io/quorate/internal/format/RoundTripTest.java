package io.quorate.internal.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.StateMachine;
import io.quorate.internal.format.Everything.Put;
import io.quorate.internal.format.StateFields.Slot;
import io.quorate.spi.MalformedException;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** A value that Quorate accepts behaves the same after it was stored. */
class RoundTripTest {
    private static final int SEEDS = Integer.getInteger("simulator.seeds", 300);
    private static final int STEPS = 20;

    @Test
    void theRandomTestsContainEverySupportedType() {
        StateFields fields = new StateFields(Everything.MACHINE, new TypeProblems());
        Set<Class<?>> supported = new HashSet<>(BasicFormat.types());
        supported.addAll(Groups.types());
        supported.removeAll(Set.of(Set.class, Map.class)); // Only commands contain them.
        fields.all().stream()
                .filter(Slot::isGroup)
                .forEach(slot -> supported.remove(slot.first().getClass()));
        assertThat(fields.formats().used().collect(Collectors.toSet())).containsAll(supported);
    }

    @Test
    void aStateGivesTheSameAnswersAfterEverySnapshot() {
        Application<Everything> copy = new Application<>(Everything.MACHINE);
        byte[] empty = Snapshots.of(copy);
        for (int seed = 0; seed < SEEDS; seed++) {
            Everything original = new Everything();
            Snapshots.load(copy, empty);
            RandomUse ofOriginal = new RandomUse(seed);
            RandomUse ofCopy = new RandomUse(seed);
            for (int step = 0; step < STEPS; step++) {
                assertThat(ofCopy.next(Snapshots.state(copy)))
                        .as("seed %d, step %d", seed, step)
                        .isEqualTo(ofOriginal.next(original));
                Snapshots.load(copy, Snapshots.of(copy));
            }
        }
    }

    @Test
    void commandsAndResultsComeBackTheSame() {
        CommandFormat format = new Application<>(Everything.MACHINE).commands();
        for (int seed = 0; seed < 5 * SEEDS; seed++) {
            Put any = new RandomValues(new Random(seed), false).of(Put.class);
            Put put = new Put(any.numbers(), any.times(), any.rows(), any.lists(), any.tree(), null, null);
            String text = RandomUse.text(put);
            assertThat(RandomUse.text(format.decode(ByteBuffer.wrap(format.encode(put)))))
                    .as("seed %d", seed)
                    .isEqualTo(text);
            assertThat(RandomUse.text(format.decodeResult(put, format.encodeResult(put, put))))
                    .as("seed %d", seed)
                    .isEqualTo(text);
        }
    }

    @Test
    void aBufferKeepsItsMark() {
        Application<Everything> application = new Application<>(Everything.MACHINE);
        application.ask(state -> state.buffer.mark());
        assertThat(Snapshots.restarted(application, Everything.MACHINE)
                        .buffer
                        .position(3)
                        .reset()
                        .position())
                .isZero();
        application.ask(state -> state.buffer.position(2).mark().position(5));
        assertThat(Snapshots.restarted(application, Everything.MACHINE)
                        .buffer
                        .reset()
                        .position())
                .isEqualTo(2);
    }

    @Test
    void aNestedDequeMayContainNull() {
        class Queues {
            final TreeMap<String, Deque<String>> all = new TreeMap<>();
        }
        Application<Queues> application = new Application<>(StateMachine.of(Queues::new));
        application.ask(state ->
                state.all.computeIfAbsent("a", key -> new LinkedList<>()).add(null));
        assertThat(Snapshots.restarted(application, StateMachine.of(Queues::new))
                        .all
                        .get("a"))
                .containsExactly((String) null);
    }

    /** Snapshots contain the fields in the order of their names, so each comparator reads a field that comes later. */
    static final class Ranking {
        final TreeMap<String, Long> points = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        boolean upwards;
        final TreeSet<String> board =
                new TreeSet<>(Comparator.comparingLong(name -> upwards ? points.get(name) : -points.get(name)));
    }

    @Test
    void aComparatorMayReadOtherFields() {
        Application<Ranking> application = new Application<>(StateMachine.of(Ranking::new));
        application.ask(state -> {
            state.upwards = true;
            state.points.putAll(Map.of("anna", 3L, "bob", 1L, "carl", 2L));
            return state.board.addAll(state.points.keySet());
        });
        assertThat(Snapshots.restarted(application, StateMachine.of(Ranking::new)).board)
                .containsExactly("bob", "carl", "anna");
    }

    static final class Names {
        final TreeSet<String> all;

        Names(Comparator<String> order) {
            all = new TreeSet<>(order);
        }
    }

    @Test
    void anotherComparatorMayReorderItemsButNotLoseThem() {
        Application<Names> application = new Application<>(StateMachine.of(() -> new Names(Comparator.naturalOrder())));
        application.ask(state -> state.all.addAll(List.of("A", "a")));
        assertThat(Snapshots.restarted(application, StateMachine.of(() -> new Names(Comparator.reverseOrder()))).all)
                .containsExactly("a", "A");
        assertThatThrownBy(() -> Snapshots.restarted(
                        application, StateMachine.of(() -> new Names(String.CASE_INSENSITIVE_ORDER))))
                .isInstanceOf(MalformedException.class)
                .hasMessageContainingAll("comparator of field all", "for equal");
    }
}
