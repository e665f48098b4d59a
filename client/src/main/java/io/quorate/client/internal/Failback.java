package io.quorate.client.internal;

import io.quorate.spi.support.Randomness;
import io.quorate.spi.support.Ticks;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Brings a client back to the addresses that it was given. While another member serves it, it knocks at them on a second
 * connection, so that an address without a node disturbs no request.
 */
final class Failback {
    private static final int PAUSE_TICKS = Ticks.ofMillis(8_000);
    /** A stay of this length shows that the return was worth it. After shorter ones, the pauses grow. */
    private static final int SETTLED_TICKS = Ticks.ofMillis(60_000);

    private static final int MAX_DOUBLINGS = 5;
    private static final Duration TIMEOUT = Duration.ofMillis(500);

    private final ClientNetwork network;
    private final List<String> seeds;
    private final Randomness random;

    /** Null unless a knock is under way. */
    private NodeLink knock;

    private Optional<String> found = Optional.empty();
    private int knocks;
    private int returns;
    private long ticksAtHome;
    /** The time until the next knock. After one with an answer, the time for which open requests may delay the return. */
    private long ticksLeft;

    Failback(ClientNetwork network, List<String> seeds, Randomness random) {
        this.network = network;
        this.seeds = seeds;
        this.random = random;
    }

    /** Notes that a node begins to serve. */
    void restart() {
        knock = null;
        found = Optional.empty();
        ticksAtHome = 0;
        pause();
    }

    /** The pauses are random, so that the clients of a node do not all return at once. */
    private void pause() {
        ticksLeft = random.between(PAUSE_TICKS / 2, PAUSE_TICKS) << returns;
    }

    /** Advances time by one tick while a node serves. Returns an address if the client should move there now. */
    Optional<String> tick(NodeLink present) {
        if (seeds.contains(present.address())) {
            returns = ++ticksAtHome < SETTLED_TICKS ? returns : 0;
        } else if (found.isPresent()) {
            if (!present.hasOpenWork() || (--ticksLeft <= 0 && !present.hasOpenReport())) {
                returns = Math.min(returns + 1, MAX_DOUBLINGS);
                return found;
            }
        } else if (knock == null && --ticksLeft <= 0) {
            knock = new NodeLink(seeds.get(Math.floorMod(knocks++, seeds.size())), TIMEOUT);
            network.knock(knock);
        }
        return Optional.empty();
    }

    /** Notes the end of a knock. */
    void knocked(NodeLink link, boolean isAdmitted) {
        if (link.equals(knock)) {
            knock = null;
            found = isAdmitted ? Optional.of(link.address()) : Optional.empty();
            pause();
        }
    }
}
