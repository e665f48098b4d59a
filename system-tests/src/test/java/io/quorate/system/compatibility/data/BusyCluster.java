package io.quorate.system.compatibility.data;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** A cluster in which every running node and every remote client keeps writing, and no write may fail. */
final class BusyCluster implements AutoCloseable {
    private final Cluster cluster;
    private final Map<Caller, SteadyWriter> writers = new LinkedHashMap<>();
    private final List<Line> acknowledged = new ArrayList<>();

    /** Starts each node in its process, with additional settings. */
    BusyCluster(Cluster cluster, List<HostProcess> hosts, Function<Node, String> settings) {
        this.cluster = cluster;
        Parallel.forEach(cluster.nodes(), node -> {
            node.useSettings(settings.apply(node));
            node.start(hosts.get(cluster.nodes().indexOf(node)));
        });
        cluster.awaitService();
        cluster.nodes().forEach(this::add);
    }

    /** Lets a node or a client write from now on. */
    <C extends Caller> C add(C caller) {
        writers.put(caller, new SteadyWriter(caller));
        return caller;
    }

    /** Shuts a node or a client down gracefully, after its last write. */
    void stop(Caller caller) {
        acknowledged.addAll(writers.remove(caller).finish());
        caller.ask("stop");
    }

    /** Follows the documented rolling restart, which compares the states after the first node. */
    void restartOneByOne(List<HostProcess> hosts, Function<Node, String> settings, Runnable afterFirst)
            throws IOException {
        for (int i = 0; i < hosts.size(); i++) {
            Node node = cluster.nodes().get(i);
            awaitWrites();
            stop(node);
            awaitWrites();
            node.useSettings(settings.apply(node));
            node.start(hosts.get(i));
            cluster.awaitService();
            add(node);
            if (i == 0) {
                afterFirst.run();
            }
        }
        awaitWrites();
    }

    void awaitWrites() {
        writers.values().forEach(SteadyWriter::awaitWrites);
    }

    /** Ends the load, and asserts that each node has applied each write exactly once. Stops all nodes and clients. */
    void finish() {
        awaitWrites();
        writers.values().forEach(writer -> acknowledged.addAll(writer.finish()));
        ChangingCluster.assertHave(cluster.nodes(), acknowledged);
        writers.keySet().forEach(caller -> caller.ask("stop"));
    }

    @Override
    public void close() {
        writers.values().forEach(SteadyWriter::close);
    }
}
