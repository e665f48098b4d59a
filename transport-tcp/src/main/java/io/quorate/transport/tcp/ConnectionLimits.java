package io.quorate.transport.tcp;

import io.quorate.spi.Hello;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Decides which accepted connections stay when there are too many. Peers, which this node also dials, are always
 * accepted. All other nodes share a limited number of connections, divided fairly between their certified names, or
 * between their hosts without TLS. Runs in the event loop.
 */
record ConnectionLimits(TransportContext transport) {
    /**
     * The maximum number of connected directories with the same name, not counting the one that this node has reached
     * itself.
     */
    private static final int MAX_PER_NAME = 4;

    /**
     * Makes room for one more connection. Closes another one if necessary.
     *
     * @param admitted all accepted connections, oldest first
     * @return false if the new connection must be refused
     */
    boolean makeRoom(Collection<IncomingConnection> admitted, IncomingConnection newcomer, Hello hello) {
        List<IncomingConnection> namesakes = admitted.stream()
                .filter(one -> one.isOpen() && one.isNamed(hello.node()) && !one.isConfirmed())
                .toList();
        if (namesakes.size() >= MAX_PER_NAME) {
            namesakes.get(0).giveUp("namesakes", "other directories of the same name have connected since");
            return true;
        }
        return transport.isPeer(hello) || makeRoomForStranger(admitted, newcomer.owner());
    }

    /** Returns the number of connections of one owner. */
    static int count(Collection<IncomingConnection> connections, String owner) {
        return (int)
                connections.stream().filter(one -> one.owner().equals(owner)).count();
    }

    /** Returns the number of connections of each owner. */
    static Map<String, Integer> countByOwner(Collection<IncomingConnection> connections) {
        Map<String, Integer> byOwner = new TreeMap<>();
        connections.forEach(one -> byOwner.merge(one.owner(), 1, Integer::sum));
        return byOwner;
    }

    /** Finds the owner with the most connections, and returns the first of them. */
    private static IncomingConnection oldestOfLargestOwner(Collection<IncomingConnection> connections) {
        Map<String, Integer> byOwner = countByOwner(connections);
        return connections.stream()
                .max(Comparator.comparing(one -> byOwner.get(one.owner())))
                .orElseThrow();
    }

    private boolean makeRoomForStranger(Collection<IncomingConnection> admitted, String owner) {
        List<IncomingConnection> strangers =
                admitted.stream().filter(one -> one.isOpen() && !one.isPeer()).toList();
        if (strangers.size() < transport.settings().maxConnections()) {
            return true;
        }
        IncomingConnection victim = oldestOfLargestOwner(strangers);
        boolean isFair = count(strangers, victim.owner()) > count(strangers, owner) + 1;
        if (isFair) {
            victim.giveUp("strangers", "its node or host has more connections than others");
        }
        return isFair;
    }
}
