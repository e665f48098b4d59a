package io.quorate.client.internal;

import io.quorate.internal.messages.Era;
import io.quorate.internal.messages.RemoteRequest;
import io.quorate.spi.logging.ForeignText;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * Knows the cluster that a client follows, and how far it has seen its history. This is the only place that notices a loss:
 *
 * <ul>
 *   <li>A restored cluster has another name, and names the one whose backup it began with.
 *   <li>A recovered cluster, and one that was formed again with empty directories, have another lineage.
 *   <li>Directories that were put back keep both. Only the node can tell, by the index and the {@link Era} that the client has seen.
 * </ul>
 */
final class ClusterHistory {
    /**
     * What a node says about its cluster.
     *
     * @param restoredFrom empty if the cluster was not restored
     * @param lineage 0 if it is not known yet
     */
    record Claim(String name, String restoredFrom, long lineage) {}

    private final Consumer<String> lost;
    /** The names of the clusters that the client has followed, and of those from which they were restored. */
    private final Set<String> family = new HashSet<>();

    private Optional<String> name = Optional.empty();
    private long lineage;
    private long seen;
    /** The era of {@link #seen}. */
    private Era era = Era.UNKNOWN;
    /** The highest index that the client has seen in a lost history. */
    private long lostUpTo;

    private final AtomicInteger losses = new AtomicInteger();

    /** Creates a history without a cluster. {@code lost} gets the reason of each loss. */
    ClusterHistory(Consumer<String> lost) {
        this.lost = lost;
    }

    /** Returns the name of the cluster; empty until a node has admitted the client. */
    Optional<String> name() {
        return name;
    }

    /** Returns the highest index that the client has seen. No answer may come from an older state. */
    long seen() {
        return seen;
    }

    /** Returns the number of histories that were lost under this client. Any thread may call this. */
    int losses() {
        return losses.get();
    }

    /** Notes an index in an answer, and the newest era of its node. */
    void saw(long index, Era newest) {
        long reached = Math.max(index, newest.first());
        if (reached > seen) {
            seen = reached;
            era = newest;
        }
    }

    /** True if an index may be from a lost history, and the client has not seen it in the present one. */
    boolean isDoubtful(long index) {
        return index > seen && index <= lostUpTo;
    }

    /**
     * Returns the reason why the client must not use a node. The address of a member may mean another machine here, so the
     * client goes over to another cluster only at an address that it was given.
     */
    Optional<String> objection(Claim claim, boolean isGiven) {
        if (name.isEmpty() || isSame(claim)) {
            return Optional.empty();
        }
        String other = "belongs to cluster " + ForeignText.cut(claim.name);
        if (!family.contains(claim.name) && !family.contains(claim.restoredFrom)) {
            return Optional.of(other + ", not to " + name.get() + ", and is not known to be restored from it. Check the"
                    + " address; to use that cluster, create a new client");
        }
        return isGiven
                ? Optional.empty()
                : Optional.of(
                        other + ", but to a recovered, restored or other one than the client has used. The client"
                                + " follows that only at an address that it was given: start a node there, or create a new client with this address");
    }

    /** True unless a node is known to belong to another cluster than the one that the client follows. */
    boolean isSame(Claim claim) {
        return name.equals(Optional.of(claim.name)) && (claim.lineage == 0 || lineage == 0 || claim.lineage == lineage);
    }

    /** Notes a node without an objection. The first one fixes the cluster, even if it does not serve. */
    void meet(Claim claim) {
        if (name.isEmpty() || isSame(claim)) {
            name = Optional.of(claim.name);
            lineage = lineage == 0 ? claim.lineage : lineage;
            family.add(claim.name);
            if (!claim.restoredFrom.isEmpty()) {
                family.add(claim.restoredFrom);
            }
        }
    }

    /** Notes a node without an objection that serves. Its cluster is the client's from now on. */
    void follow(Claim claim) {
        if (!isSame(claim)) {
            boolean isRenamed = !name.equals(Optional.of(claim.name));
            name = Optional.of(claim.name);
            lineage = claim.lineage;
            meet(claim);
            lose(
                    isRenamed
                            ? "it was restored from a backup, and is now called " + ForeignText.cut(claim.name)
                            : "it was recovered, restored again, or started with empty directories");
        }
    }

    /** Returns the question if a node has what the client has seen. */
    RemoteRequest resume(long id) {
        return new RemoteRequest.Resume(id, seen, era);
    }

    /** Notes that the answer to {@link #resume} is no. */
    void isMissing() {
        lose("it lacks entries up to index " + seen + ", so it runs on older directories or was restored again");
    }

    private void lose(String cause) {
        lostUpTo = Math.max(lostUpTo, seen);
        seen = 0;
        losses.incrementAndGet();
        lost.accept("the cluster has lost history: " + cause);
    }
}
