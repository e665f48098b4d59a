package shop.state;

/** The state. Its package is open, because Quorate stores its private field. */
public final class Stock {
    private long items;

    public long add(long count) {
        return items += count;
    }

    public long items() {
        return items;
    }
}
