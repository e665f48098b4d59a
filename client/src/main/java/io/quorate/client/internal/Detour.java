package io.quorate.client.internal;

import io.quorate.spi.support.Ticks;
import java.time.Duration;
import java.util.Optional;

/**
 * Moves a client to another node for a subscription whose next command the present node lacks. It knocks first, on a second
 * connection, so that a node that is down or unreachable disturbs no request. One subscription has its turn at a time.
 */
final class Detour {
    /** The time for which open requests may delay the move. An open report delays it until its end. */
    private static final int DELAY_TICKS = Ticks.ofMillis(1_000);

    private final ClientNetwork network;

    /** Null unless a detour is under way. */
    private NodeLink knock;

    private RemoteSubscription seeker;
    private boolean isAdmitted;
    private boolean hasMoved;
    private int ticksLeft;

    Detour(ClientNetwork network) {
        this.network = network;
    }

    /** Begins a detour, unless one is under way. */
    void begin(RemoteSubscription subscription, String address, Duration timeout) {
        if (knock == null) {
            knock = new NodeLink(address, timeout);
            seeker = subscription;
            isAdmitted = false;
            hasMoved = false;
            ticksLeft = DELAY_TICKS;
            network.knock(knock);
        }
    }

    void knocked(NodeLink link, boolean admits) {
        if (link.equals(knock)) {
            isAdmitted = admits;
            if (!admits) {
                seeker.skip(link.address());
                knock = null;
            }
        }
    }

    /** Advances time by one tick while a node serves. Returns an address if the client should move there now. */
    Optional<String> tick(NodeLink present) {
        if (knock == null || !isAdmitted) {
            return Optional.empty();
        } else if (!seeker.isSeeking()) {
            knock = null;
            return Optional.empty();
        }
        hasMoved = !present.hasOpenWork() || (--ticksLeft <= 0 && !present.hasOpenReport());
        return hasMoved ? Optional.of(knock.address()) : Optional.empty();
    }

    /** Notes that a node has failed or sent the client away. It has had its chance, or the client would return to it for ever. */
    void lost(String address) {
        if (seeker != null) {
            seeker.skip(address);
        }
    }

    /** Notes that a node begins to serve, which ends the detour. */
    void served(NodeLink present) {
        if (knock != null && hasMoved && !knock.address().equals(present.address())) {
            seeker.skip(knock.address());
        }
        knock = null;
    }
}
