package io.quorate.internal.format;

import io.quorate.internal.format.StateFields.Slot;
import io.quorate.spi.wire.WireInput;
import io.quorate.spi.wire.WireOutput;
import java.lang.ref.WeakReference;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The encoded value of a field from before the first command. Snapshots omit a field that has this value. An empty state cannot
 * serve for that comparison, because it may share an injected or static object with the state that commands change.
 */
final class InitialBytes {
    /** A comparison stops encoding a value that is so many bytes larger than the initial one. */
    private static final int MAX_GROWTH = 1 << 16;

    /** A replica that restarts within this process gets the changed objects again, but the next process gets unchanged ones. */
    private static final List<Original> OF_CHANGED_OBJECTS = new CopyOnWriteArrayList<>();

    /** An initial value that has changed, with its earlier bytes. */
    private static final class Original extends WeakReference<Object> {
        final String place;
        final byte[] bytes;

        Original(Slot slot, byte[] bytes) {
            super(slot.first());
            this.place = slot.place();
            this.bytes = bytes;
        }
    }

    private final Slot slot;
    private final byte[] bytes;
    /** False if the value may wrap an object that an earlier replica has changed. */
    private final boolean isPristine;

    private volatile GraphWriter.Makeup makeup;
    private boolean hasChanged;
    private volatile boolean isRemembered;

    InitialBytes(Slot slot) {
        List<Original> ofField = OF_CHANGED_OBJECTS.stream()
                .filter(one -> one.place.equals(slot.place()))
                .toList();
        this.slot = slot;
        this.bytes = ofField.stream()
                .filter(one -> slot.first() != null && one.refersTo(slot.first()))
                .map(one -> one.bytes)
                .findFirst()
                .orElseGet(() -> encode(slot.first(), ValueFormat.MAX_BYTES));
        this.isPristine = ofField.isEmpty() || Arrays.equals(ofField.get(0).bytes, bytes);
    }

    private byte[] encode(Object value, int maxBytes) {
        WireOutput out = new WireOutput(maxBytes);
        for (Object item : slot.items(value)) {
            ValueFormat.need(1, out);
            slot.format().write(item, out, ValueFormat.BUILT);
        }
        return out.toBytes();
    }

    /** Describes the initial value beyond its bytes. */
    GraphWriter.Makeup makeup() {
        if (makeup == null) {
            makeup = GraphWriter.Makeup.of(slot, slot.first());
        }
        return makeup;
    }

    /** True if a snapshot may omit the field with this value. Any thread may call this. */
    boolean isOmitted(Object value) {
        return slot.isGroup() ? bytes.length == 0 && Groups.items(value).isEmpty() : isPristine && matches(value);
    }

    private boolean matches(Object value) {
        boolean matches;
        try {
            matches = Arrays.equals(bytes, encode(value, bytes.length + MAX_GROWTH));
        } catch (TooLargeException e) {
            matches = false;
        }
        if (!matches && value == slot.first()) {
            remember();
        }
        return matches;
    }

    /** True if the field has changed in an empty state that no command was applied to. */
    boolean hasChangedInEmptyState() {
        hasChanged = hasChanged || !matches(slot.first());
        return hasChanged;
    }

    private void remember() {
        if (!isRemembered) {
            isRemembered = true;
            OF_CHANGED_OBJECTS.add(new Original(slot, bytes));
        }
    }

    /** Gives a new state the value that a snapshot has omitted, unless it has that value anyway. */
    void restore(Object state) {
        if (!slot.isGroup() && hasChangedInEmptyState()) {
            Reflection.set(slot.field(), state, slot.format().read(new WireInput(bytes), ValueFormat.BUILT));
        }
    }
}
