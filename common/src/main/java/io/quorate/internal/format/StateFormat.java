package io.quorate.internal.format;

import io.quorate.api.SnapshotFormat;
import io.quorate.api.StateMachine;
import io.quorate.internal.format.StateFields.Slot;
import io.quorate.spi.logging.GuardedLogger;
import io.quorate.spi.wire.WireOutput;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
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
    private final StateFields fields;

    /** True if the heap became full while the last view was written. Another copy would be lost, too. */
    private final AtomicBoolean hasLostCopy = new AtomicBoolean();

    StateFormat(StateMachine<S> machine, StateFields fields) {
        this.machine = machine;
        this.fields = fields;
    }

    @Override
    public void save(S state, OutputStream out) throws IOException {
        save(slot -> slot.get(state), out);
    }

    /** Copies the references to the items of the groups. The items never change. */
    @Override
    public Optional<Frozen> freeze(S state) {
        if (!fields.canFreeze()) {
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
            List<Slot> groups = fields.all().stream().filter(Slot::isGroup).toList();
            fields.all().forEach(slot -> values.put(slot, slot.get(state)));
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
        for (Slot slot : fields.all()) {
            Object value = values.apply(slot);
            if (fields.initial(slot).isOmitted(value)) {
                continue;
            }
            block.text(slot.name());
            for (Object item : slot.items(value)) {
                if (block.size() >= BLOCK_BYTES) {
                    end(block, out);
                    block.text(slot.name());
                }
                slot.format().write(item, block, ValueFormat.BUILT);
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
        new StateLoader(fields, state).load(in);
        return state;
    }
}
