package shop.state;

import java.util.ArrayList;
import java.util.List;

/** The state. Its package is open, because Quorate stores its private fields, and those of the plain class. */
public final class Stock {
    private final List<Shelf> shelves = new ArrayList<>();
    /** The shelf that is being filled, which is also in the list. */
    private Shelf open;

    /** A plain class. */
    public static class Shelf {
        private long items;
    }

    public long add(long count) {
        if (open == null) {
            open = new Shelf();
            shelves.add(open);
        }
        open.items += count;
        return items();
    }

    public long items() {
        return shelves.stream().mapToLong(shelf -> shelf.items).sum();
    }
}
