package io.quorate.internal.data;

import io.quorate.api.Configuration;
import io.quorate.api.NodeId;
import io.quorate.spi.Hello;
import java.util.Optional;
import java.util.UUID;

/**
 * The owner of a storage directory. Created when the directory is formatted. Each start updates it, and the formation
 * of the cluster adds the genesis.
 *
 * @param cluster the name of the cluster
 * @param node the name of the node
 * @param incarnation the random number of this formatted directory
 * @param start the newest start
 * @param protocol the protocol that the settings have named last; empty if they have never named one
 * @param genesis the first configuration, once the cluster has been formed
 * @param refusal the reason why other members refused this directory permanently, if they did
 */
public record Identity(
        String cluster,
        NodeId node,
        UUID incarnation,
        Hello.Start start,
        String protocol,
        Optional<Configuration> genesis,
        Optional<String> refusal) {
    /**
     * Returns a copy for the next start.
     *
     * @param id the random number of the start
     * @param writes the number of writes in the directory
     * @param named the protocol in the settings
     * @return the copy with the new start
     */
    public Identity started(long id, long writes, String named) {
        return new Identity(cluster, node, incarnation, start.next(id, writes), named, genesis, refusal);
    }

    /**
     * Returns a copy for a member of a formed cluster.
     *
     * @param configuration the genesis
     * @return the copy with the genesis
     */
    public Identity formed(Configuration configuration) {
        return new Identity(cluster, node, incarnation, start, protocol, Optional.of(configuration), refusal);
    }

    /**
     * Returns a copy for a directory that must not be used again.
     *
     * @param reason the reason, as a message to the operator
     * @return the copy with the refusal
     */
    public Identity refused(String reason) {
        return new Identity(cluster, node, incarnation, start, protocol, genesis, Optional.of(reason));
    }
}
