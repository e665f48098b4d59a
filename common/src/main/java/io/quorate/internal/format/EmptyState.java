package io.quorate.internal.format;

import io.quorate.api.StateMachine;
import io.quorate.internal.format.StateFields.Slot;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The stored fields of a state to which no command is applied. The testkit watches them while it runs commands on other states. */
public final class EmptyState {
    private final StateMachine<?> machine;
    private final StateFields fields;

    /** Encodes the initial values of a valid state machine whose snapshot format is generated. */
    public EmptyState(StateMachine<?> machine) {
        this.machine = machine;
        this.fields = new StateFields(machine, new TypeProblems());
        fields.rememberInitialValues();
    }

    /** Names a field that has changed, which means that it shares an object with other states. */
    public Optional<String> changedField() {
        return find(slot -> fields.initial(slot).hasChangedInEmptyState());
    }

    /** Names a field that has another value in a new state. */
    public Optional<String> varyingField() {
        Object other = machine.empty();
        return find(slot -> !bytes(slot, slot.first()).equals(bytes(slot, slot.get(other))));
    }

    private Optional<String> find(Predicate<Slot> condition) {
        return fields.all().stream().filter(condition).findFirst().map(Slot::place);
    }

    private static List<ByteBuffer> bytes(Slot slot, Object value) {
        return slot.items(value).stream()
                .map(item -> ByteBuffer.wrap(slot.format().bytes(item, ValueFormat.BUILT)))
                .toList();
    }
}
