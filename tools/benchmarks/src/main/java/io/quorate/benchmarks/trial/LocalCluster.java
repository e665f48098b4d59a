package io.quorate.benchmarks.trial;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A cluster with all replicas on this machine, and the client in this process. */
public final class LocalCluster implements Cluster {
    private final List<Node> nodes = new ArrayList<>();
    private final Meters meters = new Meters();

    private LocalCluster() {}

    /**
     * Starts the replicas and waits until one of them leads.
     *
     * @param candidate the implementation to start
     * @param count the number of replicas
     * @param directory an empty directory
     * @param durable true if commands must be written to disk
     * @return the cluster
     * @throws Exception if a replica does not start or no leader is elected
     */
    public static LocalCluster start(Candidate candidate, int count, Path directory, boolean durable) throws Exception {
        LocalCluster cluster = new LocalCluster();
        try {
            for (NodeSpec spec : NodeSpec.all(count, directory, durable)) {
                cluster.nodes.add(candidate.start(spec));
            }
            cluster.target();
            return cluster;
        } catch (Exception | Error e) {
            cluster.close();
            throw e;
        }
    }

    @Override
    public Target target() {
        return Cluster.awaitLeader(() -> nodes.stream().filter(Node::leads).findFirst());
    }

    @Override
    public Map<Counter, Long> counts() {
        Map<Counter, Long> all = meters.read();
        for (Node node : nodes) {
            all = Meters.plus(all, node.counts());
        }
        return all;
    }

    @Override
    public List<Node.State> states() {
        return nodes.stream().map(Node::state).toList();
    }

    @Override
    public void close() {
        nodes.forEach(Node::close);
    }
}
