package io.quorate.benchmarks.trial;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A cluster with all replicas on this machine, and the client in this process. */
public final class LocalCluster implements Cluster {
    private final List<Node> nodes = new ArrayList<>();
    private final Meters meters = new Meters();
    private final Candidate candidate;
    private final List<NodeSpec> specs;
    /** The number of the replica that led last; 0 before the first one. */
    private int leader;

    private Optional<Connection> client = Optional.empty();

    private LocalCluster(Candidate candidate, List<NodeSpec> specs) {
        this.candidate = candidate;
        this.specs = specs;
    }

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
        LocalCluster cluster = new LocalCluster(candidate, NodeSpec.all(count, directory, durable));
        try {
            for (NodeSpec spec : cluster.specs) {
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
        Node node = Cluster.awaitLeader(() -> nodes.stream().filter(Node::leads).findFirst());
        NodeSpec spec = specs.get(nodes.indexOf(node));
        if (spec.number() != leader) {
            leader = spec.number();
            client.ifPresent(Connection::close);
            client = candidate.connect(spec);
        }
        return client.isPresent() ? client.get() : node;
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
        client.ifPresent(Connection::close);
        nodes.forEach(Node::close);
    }
}
