package io.quorate.internal.format;

import io.quorate.internal.format.StateFields.Slot;
import java.util.ArrayList;
import java.util.ConcurrentModificationException;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/**
 * Fails a read that reorders a field with a {@code LinkedHashMap} in access order, and has the change undone. Runs on the applier's lane.
 *
 * <p>A fail-fast iterator detects the change in constant time, but does not tell the earlier order. Only a list of all entries does, which
 * is outdated after almost every command. Correct programs should not pay for that list, so a replica that can rebuild its state does so
 * instead. It rebuilds only once, because a client may repeat its read, and keeps the list from then on.
 */
final class AccessOrderGuard {
    private final List<Order> orders;

    /** Shared by an application and its parts. Holds null if the state cannot be rebuilt, or was rebuilt before. */
    private AtomicReference<Runnable> rebuild = new AtomicReference<>();

    private AccessOrderGuard(List<Order> orders) {
        this.orders = orders;
    }

    /** Creates the guard of a state; empty if it has no such field. */
    static Optional<AccessOrderGuard> of(StateFields fields) {
        List<Order> orders = fields.all().stream()
                .filter(slot -> slot.isGroup() && OwnOrder.of(slot.first()).equals(Optional.of(OwnOrder.BY_ACCESS)))
                .map(Order::new)
                .toList();
        return orders.isEmpty() ? Optional.empty() : Optional.of(new AccessOrderGuard(orders));
    }

    void rebuildWith(AtomicReference<Runnable> once) {
        rebuild = once;
    }

    /** Releases a state that is about to be replaced. */
    void forget() {
        orders.forEach(Order::forget);
    }

    /**
     * Runs a read.
     *
     * @throws IllegalStateException if it has changed such a map, whatever it has returned or thrown
     */
    <A> A run(Object state, Supplier<A> read) {
        boolean keepsEntries = rebuild.get() == null;
        orders.forEach(order -> order.watch(state, keepsEntries));
        try {
            return read.get();
        } finally {
            undoChanges();
        }
    }

    private void undoChanges() {
        List<Order> changed = orders.stream().filter(Order::hasChanged).toList();
        if (changed.isEmpty()) {
            return;
        }
        Optional.ofNullable(rebuild.getAndSet(null))
                .ifPresentOrElse(Runnable::run, () -> changed.forEach(Order::restore));
        throw new IllegalStateException(
                "a read has changed " + changed.get(0).slot.place()
                        + ", a LinkedHashMap in access order, in which even get moves the entry. Other replicas would not have"
                        + " this change, so it is undone. Call get in a command, or use insertion order, and let commands move an"
                        + " entry with remove and put");
    }

    /** The order of one map. */
    private static final class Order {
        private final Slot slot;
        private Map<Object, Object> map = Map.of();
        private Iterator<?> witness = map.keySet().iterator();

        /** The map's own entries, which show a value that a command replaces without a change of the order. Null if they are not kept. */
        private List<Map.Entry<Object, Object>> entries;

        Order(Slot slot) {
            this.slot = slot;
        }

        void forget() {
            map = Map.of();
            witness = map.keySet().iterator();
            entries = null;
        }

        @SuppressWarnings("unchecked") // Only its own entries are put into the map.
        void watch(Object state, boolean keepsEntries) {
            if (entries == null || hasChanged()) {
                entries = null;
                map = (Map<Object, Object>) slot.get(state);
                witness = map.keySet().iterator();
                entries = keepsEntries ? new ArrayList<>(map.entrySet()) : null;
            }
        }

        /** True if the keys or their order have changed since the witness was opened. */
        boolean hasChanged() {
            if (!witness.hasNext()) {
                return !map.isEmpty();
            }
            try {
                witness.next();
            } catch (ConcurrentModificationException e) {
                return true;
            }
            witness = map.keySet().iterator();
            return false;
        }

        /** Moves each entry to the end, which leaves those that the read has added at the beginning. */
        void restore() {
            entries.forEach(entry -> map.put(entry.getKey(), entry.getValue()));
            for (Iterator<?> keys = map.keySet().iterator(); map.size() > entries.size(); keys.remove()) {
                keys.next();
            }
            entries = null;
        }
    }
}
