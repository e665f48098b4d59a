package io.quorate.testkit.internal.search;

import io.quorate.api.ReplicaStatus;
import io.quorate.spi.support.Randomness;
import io.quorate.testkit.internal.oracle.SafetyOracle;
import io.quorate.testkit.sim.Operation;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimDirectories.Image;
import io.quorate.testkit.sim.SimFailure;
import io.quorate.testkit.sim.SimNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/**
 * The last test of each seed, after all faults. It restores an image of a directory, or starts a copy beside the
 * original. At least one running node knows a newer state. The other nodes must refuse the directory permanently, and
 * continue. The leader keeps its directory, because not every protocol can elect another leader. If the lost writes
 * matter, the {@link SafetyOracle} finds it.
 */
public final class DirectoryTrouble {
    private static final String COPY = "elsewhere";
    private static final int MAX_COMMANDS = 20;
    /** Longer than the pause between two reports of a node. */
    private static final long REPORT_MILLIS = 600;

    private static final long TIMEOUT_MILLIS = 20 * Simulation.ELECTION_TIMEOUT_MILLIS;

    private final SimCluster cluster;
    private final Randomness random;
    /** Old images of all directories. Some are older than the cluster. */
    private final Map<String, Backup> backups = new TreeMap<>();

    private int commands;

    /** An image of one machine's disk. It is not valid for another machine with the same name. */
    private record Backup(SimNode machine, Image image) {}

    /** Schedules backups at a random time before the test. Storages in files have no images, so they have no test. */
    public DirectoryTrouble(SimCluster cluster, long horizonMillis) {
        this.cluster = cluster;
        this.random = Randomness.of(cluster.world.setup.seed(), "directories");
        if (cluster.world.setup.files().isEmpty()) {
            cluster.at(random.chance(0.3) ? 0 : random.below(horizonMillis), this::backUp);
        }
    }

    /** Makes images of all nodes that know another node. Otherwise, an image would take part without asking one. */
    private void backUp() {
        cluster.names().stream()
                .filter(this::knowsOthers)
                .forEach(name -> backups.put(
                        name,
                        new Backup(cluster.node(name), cluster.directories().image(name))));
    }

    private boolean knowsOthers(String node) {
        return cluster.replicaStatus(node)
                .flatMap(ReplicaStatus::configuration)
                .map(known -> known.members().size() > 1)
                .orElse(cluster.world.setup.nodes() > 1);
    }

    private Image image(String node) {
        return Optional.ofNullable(backups.get(node))
                .filter(backup -> backup.machine == cluster.node(node) && random.chance(0.5))
                .map(Backup::image)
                .orElseGet(() -> cluster.directories().image(node));
    }

    /**
     * Restores or copies a directory, and checks the result.
     *
     * @param voters the names of at least three running voters
     */
    public void run(List<String> voters) {
        if (cluster.world.setup.files().isPresent()) {
            return;
        }
        String leader = cluster.leader().orElseThrow();
        List<String> followers = new ArrayList<>(voters);
        followers.remove(leader);
        if (random.chance(0.5)) {
            String node = followers.remove((int) random.below(followers.size()));
            restore(node, random.any(followers));
        } else {
            copy(random.any(voters));
        }
        List<String> others = voters.stream()
                .filter(name -> !cluster.directories().isRefused(name))
                .toList();
        until(
                "the other nodes go on after the trouble",
                () -> cluster.epochs().converged(others, cluster.epochs().epoch(leader)));
        write(leader, 1);
    }

    private void restore(String node, String other) {
        Image image = image(node);
        boolean away = random.chance(0.5);
        if (away) {
            cluster.crash(other);
        }
        long before = cluster.node(node).disk.last();
        write(node, 1 + (int) random.below(MAX_COMMANDS));
        until(
                "the disk of " + node + " holds more than the image",
                () -> cluster.node(node).disk.last() > before);
        cluster.runFor(REPORT_MILLIS);
        cluster.directories().restore(node, image);
        cluster.restart(other);
        until(
                "the older image of " + node + " is refused",
                () -> cluster.directories().isRefused(node));
        neverTookPart(node);
    }

    /** A refused directory may have voted before its refusal. The oracles notice that only if the vote was needed. */
    private void neverTookPart(String place) {
        if (cluster.directories().hasTakenPart(place)) {
            throw new SimFailure("the refused directory at " + place + " took part before its refusal", null);
        }
    }

    private void copy(String node) {
        if (random.chance(0.5)) {
            cluster.crash(node);
        }
        Image image = image(node);
        cluster.restart(node);
        cluster.directories().startCopy(node, image, COPY);
        write(node, 1 + (int) random.below(MAX_COMMANDS));
        until("the copy of " + node + " is refused", () -> cluster.directories().isCopyRefused(COPY));
        neverTookPart(COPY);
        cluster.crash(node);
        cluster.runFor(random.below(TIMEOUT_MILLIS / 2));
        cluster.restart(node);
    }

    private void write(String node, int count) {
        for (int i = 0; i < count; i++) {
            Operation[] last = {cluster.propose(node, "d" + ++commands)};
            until(node + " decides a command after the trouble", () -> {
                if (last[0].outcome().isPresent() && !last[0].isDecided()) {
                    last[0] = cluster.propose(node, "d" + ++commands);
                }
                return last[0].isDecided();
            });
        }
    }

    private void until(String what, BooleanSupplier done) {
        cluster.await(() -> what, done, TIMEOUT_MILLIS);
    }
}
