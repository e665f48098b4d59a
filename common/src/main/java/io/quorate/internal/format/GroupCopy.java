package io.quorate.internal.format;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/**
 * Copies a group for a local caller. The copy has the declared type, and the order, the comparator and the {@link Flavour} of the original.
 *
 * @param item the format of the items, or of the entries
 */
record GroupCopy(Class<?> type, ValueFormat item, Groups.Creator creator, Copier copier) {
    Object of(Object group) {
        if (group instanceof Optional<?> optional) {
            return optional.map(content -> copier.copy(item, content));
        } else if (item.isImmutable() && Immutability.isFrozen(group.getClass())) {
            return group;
        }
        Flavour flavour = Flavour.of(group, type);
        if (type == List.class || type == ArrayList.class) {
            List<Object> items = new ArrayList<>((Collection<?>) group);
            if (!item.isImmutable()) {
                items.replaceAll(one -> copier.copy(item, one));
            }
            return flavour.restore(items);
        }
        Object copy = item.isImmutable() ? withSameItems(group) : withCopiedItems(group);
        Object restored = flavour.restore(copy);
        return type.isInstance(restored) ? restored : copy;
    }

    /** A sorted group is copied in linear time, and without its comparator. */
    private Object withSameItems(Object group) {
        if (group instanceof SortedMap<?, ?> map && type.isAssignableFrom(TreeMap.class)) {
            return new TreeMap<>(map);
        } else if (group instanceof SortedSet<?> set && type.isAssignableFrom(TreeSet.class)) {
            return new TreeSet<>(set);
        }
        return create(group, UnaryOperator.identity());
    }

    /** Keeps the original keys if the group cannot hold their copies, as with a comparator that looks them up by identity. */
    private Object withCopiedItems(Object group) {
        try {
            Object copy = create(group, one -> group instanceof Map ? item.copy(one, copier) : copier.copy(item, one));
            if (Groups.items(copy).size() == Groups.items(group).size()) {
                return copy;
            }
        } catch (RuntimeException e) {
            return withSameKeys(group);
        }
        return withSameKeys(group);
    }

    private Object withSameKeys(Object group) {
        return create(group, one -> item instanceof EntryFormat entry ? entry.copyValue(one, copier) : one);
    }

    @SuppressWarnings("unchecked") // The comparator is that of the same items.
    private Object create(Object group, UnaryOperator<Object> copy) {
        List<Object> items = new ArrayList<>(Groups.items(group).size());
        Groups.items(group).forEach(one -> items.add(copy.apply(one)));
        Comparator<Object> order = (Comparator<Object>) Groups.comparator(group);
        if (type == Set.class) {
            return Groups.fill(group instanceof SortedSet ? new TreeSet<>(order) : new LinkedHashSet<>(), items);
        } else if (type == Map.class) {
            return Groups.fill(group instanceof SortedMap ? new TreeMap<>(order) : unsorted(group), items);
        }
        return creator.create(items, order);
    }

    private static Map<Object, Object> unsorted(Object map) {
        return map instanceof IdentityHashMap ? new IdentityHashMap<>() : new LinkedHashMap<>();
    }
}
