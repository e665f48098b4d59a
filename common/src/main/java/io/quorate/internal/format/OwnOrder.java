package io.quorate.internal.format;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** An order of a nested group that its type does not tell. */
enum OwnOrder {
    BY_ACCESS,
    NATURAL,
    REVERSE,
    IGNORING_CASE;

    /** A snapshot contains the position in this list. */
    static final List<OwnOrder> STORED = List.of(BY_ACCESS, NATURAL, REVERSE, IGNORING_CASE);

    private static final List<OwnOrder> WITH_COMPARATOR = List.of(NATURAL, REVERSE, IGNORING_CASE);

    /**
     * Finds the order of a group.
     *
     * @return empty if the group has the usual order of its class, or one that cannot be stored. A subclass of a map is not
     *     examined, because that would run its methods
     */
    static Optional<OwnOrder> of(Object group) {
        if (group instanceof LinkedHashMap<?, ?> map && map.getClass() == LinkedHashMap.class) {
            return isByAccess(map) ? Optional.of(BY_ACCESS) : Optional.empty();
        }
        Comparator<?> order = Groups.comparator(group);
        return order == null
                ? Optional.empty()
                : WITH_COMPARATOR.stream()
                        .filter(one -> one.comparator().equals(order))
                        .findFirst();
    }

    /** The class has no method that tells this. A map in the order of insertion is neither changed nor copied in full. */
    private static boolean isByAccess(Map<?, ?> map) {
        if (map instanceof LinkedHashMap<?, ?> small && map.size() < 2) {
            @SuppressWarnings("unchecked") // The copy is dropped.
            Map<Object, Object> copy = (Map<Object, Object>) small.clone();
            copy.put(new Object(), null);
            copy.put(new Object(), null);
            return isByAccess(copy);
        }
        Object first = touchFirst(map);
        if (map.keySet().iterator().next() == first) {
            return false;
        }
        for (int left = map.size() - 1; left > 0; left--) {
            touchFirst(map); // Restores the order.
        }
        return true;
    }

    private static Object touchFirst(Map<?, ?> map) {
        Object first = map.keySet().iterator().next();
        Object unused = map.get(first);
        return first;
    }

    @SuppressWarnings("unchecked") // A group that had the comparator has items of its type.
    private Comparator<Object> comparator() {
        Comparator<?> order = switch (this) {
            case BY_ACCESS -> null;
            case NATURAL -> Comparator.<String>naturalOrder();
            case REVERSE -> Comparator.<String>reverseOrder();
            case IGNORING_CASE -> String.CASE_INSENSITIVE_ORDER;
        };
        return (Comparator<Object>) order;
    }

    /** Creates a group with this order. */
    Object create(List<Object> items, Groups.Creator creator) {
        return this == BY_ACCESS
                ? Groups.fill(new LinkedHashMap<>(16, 0.75f, true), items)
                : creator.create(items, comparator());
    }
}
