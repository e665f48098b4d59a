package io.quorate.testkit.sim;

import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.spi.Admission;
import java.util.Collection;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The epochs of a simulated cluster. Shows the epoch of a node, and ends epochs without the steps of a normal change.
 *
 * @param cluster the cluster
 */
public record SimEpochs(SimCluster cluster) {
    /**
     * Ends the epoch: asks the leader's core to append a stop-sign.
     *
     * @param request changes the current configuration to the next one; it may name nodes without addresses
     * @return the answer of the core; NOT_LEADER without a leader
     */
    public Admission handOver(UnaryOperator<Configuration> request) {
        return cluster.leader()
                .map(leader -> change(leader, now -> request.apply(now).nextEpoch()))
                .orElse(Admission.NOT_LEADER);
    }

    /**
     * Requests a change from the core of one node, even if it does not lead.
     *
     * @param node the name of the node
     * @param request changes the current configuration to the next one; it may name nodes without addresses
     * @return the answer of the core; NOT_LEADER if the node runs no core
     */
    public Admission change(String node, UnaryOperator<Configuration> request) {
        return cluster.node(node)
                .core()
                .map(core -> {
                    Configuration next = request.apply(core.status().configuration());
                    for (Member member : next.members()) {
                        next = next.withMember(member(member.id().text()));
                    }
                    return core.reconfigure(next);
                })
                .orElse(Admission.NOT_LEADER);
    }

    /**
     * Returns a node as a member of a configuration.
     *
     * @param node the name of a node that has run before
     * @return its name, incarnation and address
     */
    public Member member(String node) {
        SimNode known = cluster.node(node);
        return new Member(known.id, known.disk.incarnation().orElseThrow(), known.place + ":7400");
    }

    /**
     * Returns the epoch that a node runs.
     *
     * @param node the name of the node
     * @return the number of the epoch; -1 if the node is down or takes no part yet
     */
    public long epoch(String node) {
        return cluster.node(node).epoch();
    }

    /**
     * True if nodes run the same epoch, follow one leader, and have applied the same commands.
     *
     * @param names the names of the nodes
     * @param epoch the number of the epoch
     * @return true if they agree
     */
    public boolean converged(Collection<String> names, long epoch) {
        List<SimNode> members = names.stream().map(cluster::node).toList();
        return members.stream().allMatch(node -> node.epoch() == epoch) && cluster.agree(members);
    }
}
