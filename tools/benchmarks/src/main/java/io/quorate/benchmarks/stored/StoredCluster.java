package io.quorate.benchmarks.stored;

import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigRenderOptions;
import io.quorate.api.Client;
import io.quorate.api.ReplicaStatus;
import io.quorate.api.Role;
import io.quorate.api.StateMachine;
import io.quorate.benchmarks.stored.StoredNode.Request;
import io.quorate.client.Clients;
import io.quorate.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Three members and one more node, each with a process of its own on this machine. */
final class StoredCluster implements AutoCloseable {
    private static final List<String> RIGHTS =
            List.of("Fill", "Touch", "SlowTouch", "Stall", "Scatter", "Scan", "SlowGet", "coordination");

    private final StoredTrial.Settings settings;
    private final List<NodeHandle> nodes;

    /** Writes the configuration files, and starts no process. */
    StoredCluster(StoredTrial.Settings settings, Path directory) throws IOException {
        this.settings = settings;
        nodes = Stream.of("n1", "n2", "n3", "n4")
                .map(name -> new NodeHandle(name, FreePorts.address(), directory, settings))
                .toList();
        for (NodeHandle node : nodes) {
            Files.createDirectories(node.directory());
            Files.writeString(node.file(), configuration(node));
        }
    }

    /** All limits have their defaults, except for the rate of transfers, which is meant to protect a network. */
    private String configuration(NodeHandle node) {
        Map<String, Object> values = Map.of(
                "cluster", "bench",
                "node", node.name(),
                "address", node.address(),
                "protocol", settings.protocol(),
                "members", members().stream().collect(Collectors.toMap(NodeHandle::name, NodeHandle::address)),
                "storage-file.directory", node.directory().resolve("log").toString(),
                "state.directory", node.directory().resolve("state").toString(),
                "clients.allow.anonymous", RIGHTS,
                "snapshots.transfer-rate", "1GiB");
        return ConfigFactory.parseMap(values).atKey("quorate").root().render(ConfigRenderOptions.concise());
    }

    List<NodeHandle> members() {
        return nodes.subList(0, 3);
    }

    NodeHandle newcomer() {
        return nodes.get(3);
    }

    /** Lets all members work on a request at the same time, and returns their answers. */
    List<Long> askAll(Request request, long argument) throws IOException {
        for (NodeHandle node : members()) {
            node.send(request, argument);
        }
        List<Long> answers = new ArrayList<>();
        for (NodeHandle node : members()) {
            answers.add(node.answer(request));
        }
        return answers;
    }

    List<ReplicaStatus> statuses() throws IOException {
        List<ReplicaStatus> statuses = new ArrayList<>();
        for (NodeHandle node : members()) {
            statuses.add(node.admin().status().status());
        }
        return statuses;
    }

    /** Waits until all members serve, and returns their leader. */
    NodeHandle leader() throws IOException {
        return leader("there is no leader", status -> true);
    }

    /** Returns the leader as soon as it has heard of the new node. */
    NodeHandle leaderThatKnowsNewcomer() throws IOException {
        return leader(
                "the leader has not heard of the new node",
                status -> !status.waiting().isEmpty());
    }

    private NodeHandle leader(String failure, Predicate<ReplicaStatus> condition) throws IOException {
        long begin = System.nanoTime();
        while (System.nanoTime() - begin < settings.limit().toNanos()) {
            askAll(Request.READ, 0);
            for (NodeHandle node : members()) {
                ReplicaStatus status = node.admin().status().status();
                if (status.role() == Role.LEADER && condition.test(status)) {
                    return node;
                }
            }
        }
        throw new IOException(failure + " after " + settings.limit().toSeconds() + " s (--limit): " + statuses());
    }

    Client<Table> connect() {
        return Clients.to(members().stream().map(NodeHandle::address).toArray(String[]::new))
                .connect(machine());
    }

    Client<Table> connect(NodeHandle node, Duration deadline) {
        return Clients.to(node.address()).deadline(deadline).connect(machine());
    }

    private StateMachine<Table> machine() {
        return Rows.machine(directory -> new TableStore(settings.database(), directory));
    }

    @Override
    public void close() {
        nodes.forEach(NodeHandle::kill);
    }
}
