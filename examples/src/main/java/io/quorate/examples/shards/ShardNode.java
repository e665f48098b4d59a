package io.quorate.examples.shards;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.quorate.Quorate;
import io.quorate.api.Change;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaStatus;
import io.quorate.api.Role;
import io.quorate.api.StateMachine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Starts and deletes the replicas of one node. The autopilot of each group does the rest: it admits a new replica, and
 * moves the votes and the leadership to the highest priorities.
 *
 * <p>All nodes need the same list of nodes, with the {@code host:port} of each name. To add a node, start it and add it
 * to the list. To remove one, stop it, take it off the list, and wait until its votes have moved.
 *
 * <p>One thread calls {@link #form}, {@link #place} and {@link #close}. Any thread may call the other methods.
 *
 * @param <S> the type of the state
 */
public final class ShardNode<S> implements AutoCloseable {
    private final Map<Integer, Replica<S>> replicas = new ConcurrentHashMap<>();
    private final Config common;
    private final int groups;
    private final StateMachine<S> machine;
    private final String name;
    private final Path data;
    private volatile boolean placed;

    /**
     * Creates a node that runs no replica yet.
     *
     * @param common the settings of all groups. Each appends its number to {@code cluster}, {@code address} and {@code
     *     storage-file.directory}
     */
    public ShardNode(Config common, int groups, StateMachine<S> machine) {
        this.common = common;
        this.groups = groups;
        this.machine = machine;
        this.name = common.getString("quorate.node");
        this.data = Path.of(common.getString("quorate.storage-file.directory"));
    }

    /** Forms the groups. Call it only at the first start of the first nodes: later, it could form a group twice. */
    public void form(Map<String, String> nodes) {
        for (int group = 0; group < groups; group++) {
            List<String> owners = Placement.owners(nodes.keySet(), group);
            if (owners.contains(name)) {
                start(group, nodes, owners);
            }
        }
    }

    // @start region=rules
    /** Applies the two rules of placement. Call it about once a second. Blocks while a replica leaves its group. */
    public void place(Map<String, String> nodes) throws IOException {
        // 1. An owner joins its group. Any other replica on the disk also starts, because it may still have a vote.
        for (int group = 0; group < groups; group++) {
            if (!replicas.containsKey(group) && (owns(group, nodes) || Files.exists(directory(group)))) {
                start(group, nodes, List.of());
            }
        }
        placed = true;
        // 2. Any other node leaves, once the autopilot has taken its vote. It keeps the data until the removal is done.
        for (int group : List.copyOf(replicas.keySet())) {
            Replica<S> replica = replicas.get(group);
            if (!owns(group, nodes) && isSpare(replica.status())) {
                Change removal = replica.removeLearner(replica.status().node());
                if (removal.result().toCompletableFuture().join() instanceof Change.Result.Done) {
                    replicas.remove(group).close();
                    delete(directory(group));
                }
            }
        }
    }

    private boolean owns(int group, Map<String, String> nodes) {
        return Placement.owners(nodes.keySet(), group).contains(name);
    }

    private static boolean isSpare(ReplicaStatus status) {
        return status.canServe()
                && status.role() == Role.LEARNER
                && status.configuration().orElseThrow().voters().size() >= Placement.VOTERS;
    }
    // @end region=rules

    // @start region=settings
    /** Starts a replica. Without founders, it only looks for its group, and never forms one. */
    private void start(int group, Map<String, String> nodes, List<String> founders) {
        String suffix = "/" + group;
        Map<String, Object> own = new HashMap<>();
        own.put("cluster", common.getString("quorate.cluster") + suffix);
        own.put("address", common.getString("quorate.address") + suffix);
        own.put("storage-file.directory", directory(group).toString());
        own.put("autopilot.voters", Placement.VOTERS);
        own.put("autopilot.priority", Placement.priority(name, group));
        own.put("join", nodes.values().stream().map(node -> node + suffix).toList());
        founders.forEach(node -> own.put("members." + node, nodes.get(node) + suffix));
        Config settings = ConfigFactory.parseMap(own).atKey("quorate").withFallback(common);
        replicas.put(group, Quorate.start(settings, machine));
    }
    // @end region=settings

    private Path directory(int group) {
        return data.resolve(Integer.toString(group));
    }

    /** Renames the directory first, so that a crash leaves no half of a replica to start. */
    private void delete(Path directory) throws IOException {
        Path trash = Files.createTempDirectory(data, "deleted-");
        Files.move(directory, trash.resolve("replica"), StandardCopyOption.ATOMIC_MOVE);
        try (Stream<Path> files = Files.walk(trash)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    // @start region=ready
    /** True if all groups of this node serve. A rolling restart must wait for that before it stops the next node. */
    public boolean isReady() {
        return placed
                && replicas.values().stream()
                        .allMatch(replica -> replica.status().canServe());
    }
    // @end region=ready

    /** False if a replica has halted, and the node needs a restart. */
    public boolean isAlive() {
        return replicas.values().stream().allMatch(Replica::isAlive);
    }

    @Override
    public void close() {
        replicas.values().forEach(Replica::close);
    }
}
