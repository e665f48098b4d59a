package io.quorate.client.internal;

import io.quorate.internal.messages.RemoteAnswer.Descent;
import java.util.List;

/**
 * What a node says about its cluster.
 *
 * @param lineage the fingerprint of the cluster; 0 if the node does not know it yet
 */
record Claim(String name, long lineage, Descent descent) {
    /** True unless the two are known to be different clusters. */
    boolean mayBe(Claim other) {
        return name.equals(other.name) && (lineage == 0 || other.lineage == 0 || lineage == other.lineage);
    }

    /**
     * True if an operator has made this cluster to take the place of another one: by its recovery, from its backup, or under its
     * name. An ancestor is no successor, and neither is a cluster that was recovered from the same ancestor.
     * A copy and a cluster that is none do not succeed each other, even under the same name.
     */
    boolean succeeds(Claim other) {
        if (name.equals(other.name)) {
            boolean isNew = firstLineage() != other.firstLineage() && !other.isRecoveredFrom(this);
            return isRecoveredFrom(other) || (isNew && descent.isCopy() == other.descent.isCopy());
        }
        // Names can be used in turn. Then only the indexes tell which cluster was restored from the other one.
        return descent.restoredFrom().equals(other.name)
                && (descent.restoredAt() == 0 || descent.restoredAt() >= other.descent.restoredAt());
    }

    boolean isRecoveredFrom(Claim other) {
        return descent.formerLineages().contains(other.lineage);
    }

    private long firstLineage() {
        List<Long> former = descent.formerLineages();
        return former.isEmpty() ? lineage : former.get(former.size() - 1);
    }
}
