package io.quorate.spi.support;

import java.util.ArrayList;
import java.util.List;

/** Copies lists that mostly have two items or fewer. Each turn of a replica copies several of them. */
public final class ShortLists {
    private ShortLists() {}

    /**
     * Copies a list like {@link List#copyOf}, but without its temporary array if the list is short.
     *
     * @param list the items, none of them null
     * @param <T> the type of the items
     * @return an immutable list
     */
    public static <T> List<T> copy(List<T> list) {
        if (!(list instanceof ArrayList)) {
            return List.copyOf(list); // An immutable list needs no copy.
        }
        return switch (list.size()) {
            case 0 -> List.of();
            case 1 -> List.of(list.get(0));
            case 2 -> List.of(list.get(0), list.get(1));
            default -> List.copyOf(list);
        };
    }
}
