package io.quorate.testkit.sim;

import io.quorate.api.NodeId;
import io.quorate.testkit.model.CoreWatch;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Makes, restores and copies the directories of a simulated cluster, as an operator could do. */
public final class SimDirectories {
    private final SimCluster cluster;
    private final Map<String, SimNode> copies = new TreeMap<>();
    private int images;

    SimDirectories(SimCluster cluster) {
        this.cluster = cluster;
    }

    /** The content of a directory at one moment. */
    public static final class Image {
        private final MemoryStorage content;

        private Image(MemoryStorage content) {
            this.content = content;
        }

        /**
         * True if this directory still has the log entries of an older image.
         *
         * @param older an image of the same directory
         * @param last the last index to compare
         * @return false if an entry is missing or different
         */
        public boolean hasEntriesOf(Image older, long last) {
            return LongStream.rangeClosed(older.content.base().index() + 1, Math.min(last, older.content.last()))
                    .allMatch(index -> content.holds(index)
                            && content.entry(index)
                                    .bytes()
                                    .equals(older.content.entry(index).bytes()));
        }
    }

    /**
     * Makes an image of a node's directory. The node may run meanwhile.
     *
     * @param node the name of the node; its storage must be in memory
     * @return the image, which can be used several times
     */
    public Image image(String node) {
        return new Image(cluster.node(node).disk.image());
    }

    /**
     * Returns the number of bytes that a node has written to its log.
     *
     * @param node the name of the node; its storage must be in memory
     * @return about the size of a log in files that was never compacted
     */
    public long writtenBytes(String node) {
        return cluster.node(node).disk.writtenBytes();
    }

    /**
     * Replaces the directory of a node by an image, and restarts the node.
     *
     * @param node the name of the node
     * @param image an image of its own directory
     */
    public void restore(String node, Image image) {
        cluster.crash(node);
        SimNode old = cluster.node(node);
        SimNode restored = old.withImage(image.content.image(), old.place);
        cluster.replace(restored);
        start(restored);
    }

    /**
     * Kills a node, deletes its directory, and starts it again with its old settings.
     *
     * @param node the name of the node
     */
    public void delete(String node) {
        cluster.crash(node);
        cluster.world.safety.begins(NodeId.of(node));
        restore(node, new Image(new MemoryStorage()));
    }

    /**
     * Ends the checks of the oracles. The test now destroys more data than any protocol allows, so that logs
     * contradict each other. A replica may halt then, and is restarted.
     */
    public void loseData() {
        cluster.world.losesData();
        cluster.world
                .protocols
                .values()
                .forEach(factory -> CoreWatch.of(factory).end());
    }

    /**
     * Returns the reason why a replica last halted.
     *
     * @param node the name of the node
     * @return the reason; empty if it never halted
     */
    public Optional<String> haltReason(String node) {
        return cluster.node(node).haltReason();
    }

    /**
     * Starts a copy of a node at another address. The original does not change.
     *
     * @param node the name of the node
     * @param image an image of its directory
     * @param place the name of the machine where the copy runs
     */
    public void startCopy(String node, Image image, String place) {
        startImage(cluster.node(node), image, NodeId.of(place));
    }

    /**
     * Starts a second process of a node, with an image of its present directory.
     *
     * @hidden
     */
    public SimNode startCopy(String node, NodeId place) {
        return startImage(cluster.node(node), image(node), place);
    }

    /**
     * Starts a second process of a node, with an image of a directory.
     *
     * @hidden
     */
    public SimNode startImage(SimNode original, Image image, NodeId place) {
        SimNode copy = original.withImage(image.content.image(), place);
        copies.put(place.text(), copy);
        start(copy);
        return copy;
    }

    /**
     * Moves the directory of a node to another machine, and starts the node there.
     *
     * @param node the name of the node
     * @param place the name of the new machine
     */
    public void move(String node, String place) {
        cluster.crash(node);
        SimNode old = cluster.node(node);
        SimNode moved = old.withImage(old.disk.image(), NodeId.of(place));
        cluster.replace(moved);
        cluster.world.safety.begins(moved.place);
        start(moved);
    }

    /**
     * Starts a stopped node with a new file, on the machine that the file names for it.
     *
     * @param node the name of the node
     * @param file the names of the members, and of the machines where they listen
     */
    public void startWithFile(String node, Map<String, String> file) {
        SimNode old = cluster.node(node);
        SimNode moved = old.withFile(old.disk.image(), NodeId.of(file.get(node)), addresses(file));
        cluster.replace(moved);
        cluster.world.safety.begins(moved.place);
        start(moved);
    }

    /**
     * Starts a copy of a node with its own file, on the machine that the file names for it. The original does not change.
     *
     * @param node the name of the node
     * @param image an image of its directory
     * @param file the names of the members, and of the machines where they should listen
     */
    public void startCopy(String node, Image image, Map<String, String> file) {
        NodeId place = NodeId.of(file.get(node));
        SimNode copy = cluster.node(node).withFile(image.content.image(), place, addresses(file));
        copies.put(place.text(), copy);
        start(copy);
    }

    private static SortedMap<NodeId, String> addresses(Map<String, String> places) {
        SortedMap<NodeId, String> addresses = new TreeMap<>();
        places.forEach((node, place) -> addresses.put(NodeId.of(node), place + ":7400"));
        return addresses;
    }

    /**
     * Starts a copy of a running node on another machine. From now on, the name means the copy. The old process continues.
     *
     * @param node the name of the node, and later of the machine with the old process
     * @param place the name of the new machine
     */
    public void replaceByCopy(String node, String place) {
        SimNode old = cluster.node(node);
        copies.put(node, old);
        SimNode copy = old.withImage(old.disk.image(), NodeId.of(place));
        cluster.replace(copy);
        cluster.world.safety.begins(copy.place);
        start(copy);
    }

    /**
     * Cuts machines off from all others. They still reach each other.
     *
     * @param place the name of a machine
     * @param more the names of the other machines
     */
    public void separate(String place, List<String> more) {
        Set<NodeId> inside =
                Stream.concat(Stream.of(place), more.stream()).map(NodeId::of).collect(Collectors.toSet());
        Stream.concat(cluster.names().stream().map(cluster::node), copies.values().stream())
                .map(machine -> machine.place)
                .filter(other -> !inside.contains(other))
                .forEach(other -> inside.forEach(cut -> {
                    cluster.world.network.block(other, cut);
                    cluster.world.network.block(cut, other);
                }));
    }

    /**
     * Starts a machine whose directory comes from an image.
     *
     * @hidden
     */
    public void start(SimNode machine) {
        cluster.world.restored(machine);
        machine.isMachine("image " + ++images);
        machine.start();
    }

    /**
     * True if a node stays down, because its storage is damaged or the other nodes refuse it.
     *
     * @param node the name of the node
     * @return true if the node is refused
     */
    public boolean isRefused(String node) {
        return cluster.node(node).isRefused();
    }

    /**
     * True if the other nodes have refused a copy permanently.
     *
     * @param place the name of the machine where the copy ran
     * @return false while the copy runs or restarts
     */
    public boolean isCopyRefused(String place) {
        return copies.get(place).isRefused();
    }

    /**
     * True if a machine has ever taken part in the cluster. The machine of a node is new after its directory was
     * restored.
     *
     * @param place the name of a node, or of the machine where a copy runs
     * @return true once it has run a protocol, also after its end
     */
    public boolean hasTakenPart(String place) {
        return (copies.containsKey(place) ? copies.get(place) : cluster.node(place)).hasTakenPart();
    }
}
