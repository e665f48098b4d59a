package io.quorate.internal.format;

import com.google.inject.TypeLiteral;
import io.quorate.api.SnapshotFormat;
import io.quorate.api.StateMachine;
import io.quorate.spi.MalformedException;
import io.quorate.spi.logging.GuardedLogger;
import io.quorate.spi.wire.WireInput;
import io.quorate.spi.wire.WireOutput;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/**
 * The generated format of snapshots: blocks with the name and the value of a field. A large group of items needs several
 * blocks. A block without a name is the end. Fields with their first value are not written. So an older release can read a
 * snapshot in which no command has used the new fields.
 *
 * @param <S> the type of the state
 */
final class StateFormat<S> implements SnapshotFormat<S> {
    private static final GuardedLogger LOG = new GuardedLogger(StateFormat.class);

    /** A block ends after this size. */
    private static final int BLOCK_BYTES = 1 << 16;

    private final StateMachine<S> machine;
    private final Map<String, Slot> slots = new TreeMap<>();

    /** True if the application never changes an item of a group in place. */
    private boolean canFreeze = true;

    /** True if the heap became full while the last view was written. Another copy would be lost, too. */
    private final AtomicBoolean hasLostCopy = new AtomicBoolean();

    /** A field of the state. {@code format} is the format of its items if it is a group. */
    private record Slot(Field field, boolean isGroup, ValueFormat format, String place, Object first) {
        Object read(WireInput in) {
            return format.readAt(place, in, ValueFormat.BUILT);
        }

        boolean isFirst(Object value) {
            return isGroup
                    ? Formats.items(first).isEmpty() && Formats.items(value).isEmpty()
                    : Arrays.equals(format.bytes(value, ValueFormat.BUILT), format.bytes(first, ValueFormat.BUILT));
        }
    }

    StateFormat(StateMachine<S> machine, Formats formats) {
        this.machine = machine;
        S empty = machine.empty();
        if (machine.empty() == empty) {
            throw new IllegalArgumentException(
                    "StateMachine.of must create a new object for each call, but returned the same "
                            + empty.getClass().getName() + " twice. Replicas in one process would share it");
        }
        TypeLiteral<?> known = TypeLiteral.get(empty.getClass()); // Also knows the type parameters of its superclasses.
        for (Class<?> type = empty.getClass(); type != Object.class; type = type.getSuperclass()) {
            if (type.isArray() || type.getPackageName().startsWith("java.")) {
                throw new IllegalArgumentException("the state has the type " + type.getTypeName()
                        + ". It must be a class of your own, with the data in its fields");
            }
            for (Field field : type.getDeclaredFields()) {
                if ((field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0 && !field.isSynthetic()) {
                    add(field, known.getFieldType(field), empty, formats);
                }
            }
        }
    }

    private void add(Field field, TypeLiteral<?> type, S empty, Formats formats) {
        field.setAccessible(true);
        String where = "field " + field.getName() + " of the state "
                + field.getDeclaringClass().getName();
        Object first = get(field, empty);
        boolean isGroup = first instanceof Collection || first instanceof Map;
        if (isGroup || (first == null && Formats.isGroup(type.getRawType()))) {
            checkGroup(field, first, where);
        } else if (field.getDeclaringClass().isRecord()) {
            throw new IllegalArgumentException(
                    where + " cannot change, because the state is a record: write it as a class");
        }
        ValueFormat format = isGroup ? formats.item(type, where) : formats.of(type, where);
        if (slots.put(field.getName(), new Slot(field, isGroup, format, where, first)) != null) {
            throw new IllegalArgumentException(where + " has the same name as a field of its superclass: rename it");
        }
        for (TypeLiteral<?> item : isGroup ? Formats.itemTypes(type).toList() : List.of(type)) {
            checkItem(item, where, formats.within(item));
        }
    }

    private void checkGroup(Field field, Object first, String where) {
        if (first == null || !Formats.isGroup(first.getClass())) {
            throw new IllegalArgumentException(where + " begins with "
                    + (first == null ? "null" : first.getClass().getName())
                    + ". It must begin with an empty TreeMap, LinkedHashMap, TreeSet, LinkedHashSet, ArrayList or"
                    + " ArrayDeque. Others may have another order on each replica");
        }
        if (get(field, machine.empty()) == first) {
            throw new IllegalArgumentException(where + " must begin with a new object in each state");
        }
        if (!Modifier.isFinal(field.getModifiers())) {
            throw new IllegalArgumentException(where + " must be final. Commands change the collection, but do not"
                    + " replace it: another one could have another order, and would have the first order after a"
                    + " restart");
        }
    }

    private void checkItem(TypeLiteral<?> item, String where, Set<Class<?>> within) {
        if (within.contains(Set.class) || within.contains(Map.class)) {
            throw new IllegalArgumentException(
                    where + " contains a java.util.Set or java.util.Map. It would have another"
                            + " order after a restart: declare a TreeSet, LinkedHashSet, TreeMap or LinkedHashMap");
        }
        canFreeze &= (machine.replacesValues() && !Formats.isGroup(item.getRawType()))
                || within.stream().noneMatch(Formats::isMutable);
    }

    private static Object get(Field field, Object state) {
        try {
            return field.get(state);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void set(Field field, Object state, Object value) {
        try {
            field.set(state, value);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void save(S state, OutputStream out) throws IOException {
        save(slot -> get(slot.field, state), out);
    }

    /** Copies the references to the items of the groups. The items never change. */
    @Override
    public Optional<Frozen> freeze(S state) {
        if (!canFreeze) {
            return Optional.empty();
        }
        if (hasLostCopy.getAndSet(false)) {
            return Optional.empty();
        }
        try {
            return Optional.of(new View(state));
        } catch (CopyLostException e) {
            LOG.warn(e.getMessage());
            return Optional.empty();
        }
    }

    /** The values of the fields at one moment. */
    private final class View implements Frozen {
        private final IdentityHashMap<Slot, Object> values = new IdentityHashMap<>();
        private final StateCopy copy;

        View(S state) {
            List<Slot> groups = slots.values().stream().filter(Slot::isGroup).toList();
            slots.values().forEach(slot -> values.put(slot, get(slot.field, state)));
            copy = new StateCopy(groups.stream().map(values::get).toList());
            groups.forEach(slot -> values.put(slot, copy.add(values.get(slot))));
        }

        @Override
        public void save(OutputStream out) throws IOException {
            try {
                StateFormat.this.save(values::get, out);
            } catch (CopyLostException e) {
                hasLostCopy.set(true);
                throw e;
            }
        }

        @Override
        public void close() {
            copy.drop();
        }
    }

    private void save(Function<Slot, Object> values, OutputStream out) throws IOException {
        WireOutput block = new WireOutput(ValueFormat.MOST_BYTES);
        for (Map.Entry<String, Slot> one : slots.entrySet()) {
            Slot slot = one.getValue();
            Object value = values.apply(slot);
            if (slot.isFirst(value)) {
                continue;
            }
            block.text(one.getKey());
            for (Object item : slot.isGroup ? Formats.items(value) : Collections.singletonList(value)) {
                if (block.size() >= BLOCK_BYTES) {
                    end(block, out);
                    block.text(one.getKey());
                }
                slot.format.write(item, block, ValueFormat.BUILT);
            }
            end(block, out);
        }
        end(block.text(""), out);
    }

    private static void end(WireOutput block, OutputStream out) throws IOException {
        block.writeTo(out);
        block.clear();
    }

    @Override
    public S load(InputStream in) throws IOException {
        S state = machine.empty();
        Set<String> begun = new HashSet<>();
        while (true) {
            WireInput block = WireInput.readFrom(in, ValueFormat.MOST_BYTES);
            String name = block.text(Short.MAX_VALUE);
            if (name.isEmpty()) {
                return state;
            }
            Slot slot = slots.get(name);
            if (slot == null) {
                throw new MalformedException("the snapshot contains the field " + name + ", which the state "
                        + state.getClass().getName() + " does not have");
            }
            if (slot.isGroup) {
                fill(get(slot.field, state), begun.add(name), slot, block);
            } else {
                set(slot.field, state, slot.read(block));
            }
            block.end();
        }
    }

    /** Adds the items of a block to the group that the empty state contains, because it can have an order of its own. */
    @SuppressWarnings("unchecked") // The format has the type of the items.
    private static void fill(Object group, boolean isFirst, Slot slot, WireInput block) {
        if (isFirst && group instanceof Map<?, ?> map) {
            map.clear();
        } else if (isFirst) {
            ((Collection<?>) group).clear();
        }
        while (block.remaining() > 0) {
            Object item = slot.read(block);
            if (group instanceof Map<?, ?> map) {
                Formats.map((Map<Object, Object>) map, List.of(item));
            } else {
                ((Collection<Object>) group).add(item);
            }
        }
    }
}
