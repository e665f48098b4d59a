package io.quorate.client.internal;

import io.quorate.spi.support.Ticks;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Lets a client with an open command or query leave a silent node early, but only for a node that has just admitted a second connection.
 * So the client stays if its own link is the cause. Each such knock doubles the timeout for ten minutes, so that the clients of a busy
 * cluster neither wander from node to node, nor burden the nodes with handshakes.
 *
 * <p>The silent node may only have paused, and may be the only one that serves. If the other node does not serve, the client therefore
 * knocks at the silent one while it continues its search, and returns as soon as that node answers.
 */
final class NodeSilence {
    private static final int PING_TICKS = Ticks.ofMillis(120);
    private static final int TIMEOUT_TICKS = Ticks.ofMillis(350);
    private static final int ROUND_TRIPS = 3;
    /** After these, the timeout would be about as long as the ordinary one. */
    private static final int MAX_KNOCKS = 2;

    private static final int MEMORY_TICKS = Ticks.ofMillis(600_000);
    private static final Duration TIMEOUT = Duration.ofMillis(500);

    private final ClientNetwork network;
    private final NodeChoice choice;

    /** The knock of the present silence; null if it has had none. */
    private NodeLink knock;

    /** The knocks that are under way at addresses which the search avoids. */
    private final Map<String, NodeLink> atAvoided = new HashMap<>();

    private Optional<String> found = Optional.empty();
    private int knocks;
    private long knockedAt;
    private long silentTicks;

    NodeSilence(ClientNetwork network, NodeChoice choice) {
        this.network = network;
        this.choice = choice;
    }

    /** Notes that the node has sent something. */
    void end() {
        silentTicks = 0;
        knock = null;
        found = Optional.empty();
    }

    /** Advances time by one tick while a node serves. Returns an address if the client should move there now. */
    Optional<String> tick(NodeLink present, long now, long roundTrip) {
        knocks = now - knockedAt > MEMORY_TICKS ? 0 : knocks;
        if (!present.hasOpenWork()) {
            end();
        } else if (++silentTicks == (TIMEOUT_TICKS + ROUND_TRIPS * roundTrip) << knocks
                && knock == null
                && knocks < MAX_KNOCKS
                && !present.hasLongWork()) {
            choice.another().ifPresent(address -> knock(address, now));
        }
        return found;
    }

    private void knock(String address, long now) {
        knocks++;
        knockedAt = now;
        knock = new NodeLink(address, TIMEOUT);
        network.knock(knock);
    }

    /** True if the node should be pinged now. A node that is only slow to answer a request then shows that it runs. */
    boolean needsPing(long roundTrip) {
        return knocks < MAX_KNOCKS && silentTicks == (PING_TICKS + roundTrip) << knocks;
    }

    /** Knocks at an address that the search avoids, unless a knock at it is under way. */
    void knockAtAvoided(String address, boolean isBrief) {
        NodeLink link = new NodeLink(address, choice.timeout());
        if (atAvoided.putIfAbsent(address, link) == null) {
            network.knockInBackground(link, isBrief);
        }
    }

    /** Notes the end of a knock. Returns true if an avoided address answers, and comes next. */
    boolean knocked(NodeLink link, boolean isAdmitted) {
        if (link.equals(knock) && isAdmitted) {
            found = Optional.of(link.address());
        } else if (atAvoided.remove(link.address(), link)) {
            return isAdmitted && choice.recall(link.address());
        }
        return false;
    }
}
