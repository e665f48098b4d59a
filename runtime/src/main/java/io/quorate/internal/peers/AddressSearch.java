package io.quorate.internal.peers;

import io.quorate.api.NodeId;
import io.quorate.internal.data.DirectoryId;
import io.quorate.spi.Hello;
import io.quorate.spi.logging.GuardedLogger;
import io.quorate.spi.support.Ticks;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Finds members that have moved, for instance all at once. If a member cannot be reached at its address in the
 * configuration, this node also asks at the address in the settings. It connects to that address only if the member
 * itself answers, with its name and its directory. {@code StartGuard} judges the answering start as usual. Owned by the
 * loop.
 */
public final class AddressSearch {
    private static final GuardedLogger LOG = new GuardedLogger(AddressSearch.class);
    /** The time between two attempts. A member is searched if it was missing at the previous attempt, too. */
    private static final int PERIOD_TICKS = Ticks.ofMillis(500);

    /** The addresses in the settings. */
    private final Map<NodeId, String> named;

    /** The addresses in the configuration. */
    private Map<NodeId, String> known = Map.of();
    /** The members that have answered at the address in the settings. */
    private final Map<NodeId, String> found = new TreeMap<>();

    private Set<NodeId> missing = Set.of();
    /** The members for which a question is open. An address that drops packets needs seconds for an error. */
    private final Set<NodeId> asked = new TreeSet<>();

    private int ticks;

    public AddressSearch(Map<NodeId, String> named) {
        this.named = named;
    }

    /** Returns the addresses of the nodes that this node has found elsewhere than the configuration says. */
    public Map<NodeId, String> found() {
        return found;
    }

    /** Returns the addresses in the configuration. */
    Map<NodeId, String> known() {
        return known;
    }

    /** Notes the addresses in the configuration. A changed address counts more than the one in the settings. */
    void know(Map<NodeId, String> addresses) {
        found.keySet().removeIf(node -> !known.get(node).equals(addresses.get(node)));
        known = new TreeMap<>(addresses);
    }

    /**
     * Advances time by one tick.
     *
     * @param isReached true if this node is connected to a member
     * @param probes asks which node listens at an address; completes on the loop
     * @param isMember true if a node has the directory of a member
     * @param changed called when this node must connect to another address
     */
    void tick(
            Predicate<NodeId> isReached,
            Function<String, CompletionStage<Hello>> probes,
            Predicate<DirectoryId> isMember,
            Runnable changed) {
        if (++ticks % PERIOD_TICKS != 0) {
            return;
        }
        Set<NodeId> before = missing;
        missing = new TreeSet<>(known.keySet());
        missing.removeIf(isReached);
        for (NodeId node : missing) {
            if (before.contains(node) && !asked.contains(node) && !other(node).equals(dialled(node))) {
                ask(node, probes, isMember, changed);
            }
        }
    }

    private String dialled(NodeId node) {
        return found.getOrDefault(node, known.get(node));
    }

    /** Returns the second address of a node, after the one to which this node tries to connect. */
    private String other(NodeId node) {
        return found.containsKey(node) ? known.get(node) : named.getOrDefault(node, known.get(node));
    }

    private void ask(
            NodeId node,
            Function<String, CompletionStage<Hello>> probes,
            Predicate<DirectoryId> isMember,
            Runnable changed) {
        String address = other(node);
        asked.add(node);
        probes.apply(address).whenComplete((there, failure) -> {
            asked.remove(node);
            boolean isThere = failure == null && there.node().equals(node) && isMember.test(DirectoryId.of(there));
            if (isThere && missing.contains(node)) {
                move(node, address);
                changed.run();
            }
        });
    }

    private void move(NodeId node, String address) {
        if (address.equals(known.get(node))) {
            found.remove(node);
        } else if (known.containsKey(node)) {
            LOG.info("{} answers at {}, as the settings say, and not at {}", node, address, known.get(node));
            found.put(node, address);
        }
    }
}
