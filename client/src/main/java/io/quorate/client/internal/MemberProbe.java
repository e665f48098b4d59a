package io.quorate.client.internal;

import io.quorate.spi.support.Ticks;

/**
 * Finds out if a client that has entered through an alias can also reach the members' own addresses. It knocks once at the member that
 * serves it, or at any member if the dialer does not name that one. Only a network that {@linkplain ClientNetwork#dialsInTurn dials in turn}
 * needs to know this in advance: during a failover, it cannot tell a distant member from a firewall without holding up its return to the alias.
 */
final class MemberProbe {
    /** Spares short-lived clients the second connection. */
    private static final int DELAY_TICKS = Ticks.ofMillis(10_000);

    private final ClientNetwork network;
    private final NodeChoice choice;

    /** Null before the probe. */
    private NodeLink knock;

    MemberProbe(ClientNetwork network, NodeChoice choice) {
        this.network = network;
        this.choice = choice;
    }

    /** Advances time by one tick while a node serves. */
    void tick(NodeLink present, long servedTicks) {
        if (servedTicks != DELAY_TICKS || knock != null || !network.dialsInTurn()) {
            return;
        }
        String member = present.member.isEmpty() ? choice.anyMember().orElse("") : present.member;
        if (choice.isDoubtful(member)) {
            knock = new NodeLink(member, choice.timeout());
            network.knock(knock);
        }
    }

    /** Notes the end of a knock. */
    void knocked(NodeLink link, boolean isAdmitted) {
        if (link.equals(knock) && isAdmitted) {
            choice.answered(link.address());
        }
    }
}
