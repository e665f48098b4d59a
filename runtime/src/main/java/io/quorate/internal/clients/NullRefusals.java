package io.quorate.internal.clients;

import io.quorate.spi.support.Ticks;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/** Tells the operator of requests that are refused for a null, because a forgotten {@code @Since} shuts out older clients. */
final class NullRefusals {
    private static final int SHOWN_TICKS = Ticks.ofMillis(60_000);

    private final AtomicReference<String> newest = new AtomicReference<>();
    private Optional<String> note = Optional.empty();
    private int ticksLeft;

    /** Notes the place of a null. Any thread may call this. */
    void refused(String place) {
        newest.set(place);
    }

    /** Advances time by one tick. Called on the loop. */
    void tick() {
        String place = newest.getAndSet(null);
        if (place != null) {
            ticksLeft = SHOWN_TICKS;
            note = Optional.of(
                    "this node has refused a request of a remote client within the last minute, because " + place
                            + " is null: if older clients lack this component, mark it with @Since; if the command handles null,"
                            + " annotate it with @Nullable; otherwise correct the client");
        } else if (ticksLeft > 0 && --ticksLeft == 0) {
            note = Optional.empty();
        }
    }

    Optional<String> note() {
        return note;
    }
}
