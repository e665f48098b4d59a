package io.quorate.coordination;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Command;
import io.quorate.api.StateMachine;
import io.quorate.coordination.CoordinationState.Add;
import io.quorate.coordination.CoordinationState.Enter;
import io.quorate.coordination.CoordinationState.Key;
import io.quorate.coordination.CoordinationState.Leave;
import io.quorate.coordination.CoordinationState.Place;
import io.quorate.coordination.CoordinationState.Renew;
import io.quorate.coordination.CoordinationState.Withdraw;
import io.quorate.coordination.CoordinationState.Write;
import io.quorate.testkit.StateMachineCheck;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Remote clients choose every value of a command, and a command that throws would delay all clients. */
@Tag("slow")
class AnyInputTest {
    private static final UUID FIRST = new UUID(1, 1);
    private static final UUID SECOND = new UUID(1, 2);
    private static final Key KEY = new Key("map", "key");

    private static final List<Command<CoordinationState, ?>> ALL_KINDS = List.of(
            new Enter("a", FIRST, 10_000, true, false),
            new Enter("a", SECOND, 10_000, true, true),
            new Renew(new Place("a", 1), 10_000),
            new Withdraw("a", SECOND),
            new Leave(new Place("a", 1)),
            new Add("count", 1),
            new Write(KEY, Optional.of(0L), Optional.of(new byte[] {1})),
            new Write(KEY, Optional.empty(), Optional.empty()));

    @Test
    void noExtremeValueMakesACommandThrow() {
        assertThat(CoordinationState.MACHINE.types())
                .filteredOn(StateMachine.Type::isCommand)
                .allMatch(type -> ALL_KINDS.stream().anyMatch(type.type()::isInstance));
        StateMachineCheck.extremes(CoordinationState.MACHINE, ALL_KINDS);
    }

    @Test
    void noCommandCanContainNull() throws ReflectiveOperationException {
        for (Object command : ALL_KINDS) {
            assertRefusesNull(command);
        }
    }

    private static void assertRefusesNull(Object record) throws ReflectiveOperationException {
        var components = record.getClass().getRecordComponents();
        Object[] values = new Object[components.length];
        for (int i = 0; i < values.length; i++) {
            values[i] = components[i].getAccessor().invoke(record);
        }
        for (int i = 0; i < values.length; i++) {
            Object[] changed = values.clone();
            changed[i] = null;
            if (!components[i].getType().isPrimitive()) {
                assertThatThrownBy(
                                () -> record.getClass()
                                        .getDeclaredConstructors()[0]
                                        .newInstance(changed),
                                "%s of %s",
                                components[i],
                                record)
                        .hasCauseInstanceOf(NullPointerException.class);
            }
            if (values[i] instanceof Record) {
                assertRefusesNull(values[i]);
            }
        }
    }

    @Test
    void randomCommandsGiveEqualReplicas() {
        for (int seed = 1; seed <= 3; seed++) {
            Random random = new Random(seed);
            List<Command<CoordinationState, ?>> commands = IntStream.range(0, 150)
                    .<Command<CoordinationState, ?>>mapToObj(i -> any(random, i))
                    .toList();
            StateMachineCheck.run(CoordinationState.MACHINE, commands);
        }
    }

    private static Command<CoordinationState, ?> any(Random random, int count) {
        String name = List.of("", "\0", "a").get(random.nextInt(3));
        long number = List.of(Long.MIN_VALUE, -1L, 0L, 5_000L, Long.MAX_VALUE, random.nextLong())
                .get(random.nextInt(6));
        UUID request = new UUID(0, random.nextInt(4));
        Place place = new Place(name, random.nextInt(4) == 0 ? number : count - random.nextInt(8));
        return switch (random.nextInt(7)) {
            case 0, 1 -> new Enter(name, request, number, random.nextBoolean(), random.nextBoolean());
            case 2 -> new Renew(place, number);
            case 3 -> new Leave(place);
            case 4 -> new Withdraw(name, request);
            case 5 -> new Add(name, number);
            default -> new Write(new Key(name, name), Optional.of(number), Optional.of(new byte[random.nextInt(3)]));
        };
    }
}
