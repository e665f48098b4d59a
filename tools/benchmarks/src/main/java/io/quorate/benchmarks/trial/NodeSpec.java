package io.quorate.benchmarks.trial;

import io.quorate.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The settings of one replica of a cluster on this machine.
 *
 * @param number the replica's number, from 1 to the number of ports
 * @param ports the port at which others reach each replica, all on the loopback address
 * @param directory an existing, empty directory for the replica's files
 * @param durable true if a majority must have a command on disk before it is acknowledged
 * @param port the port on which this replica listens; with a delay, its entry in {@code ports} belongs to a relay
 * @param delay the one-way delay of every link
 */
public record NodeSpec(int number, List<Integer> ports, Path directory, boolean durable, int port, Duration delay) {
    /** Copies the list. */
    public NodeSpec {
        ports = List.copyOf(ports);
    }

    /** Describes a replica that others reach directly. */
    public NodeSpec(int number, List<Integer> ports, Path directory, boolean durable) {
        this(number, ports, directory, durable, ports.get(number - 1), Duration.ZERO);
    }

    /**
     * Describes all replicas of a cluster, with free ports. Creates their directories.
     *
     * @param count the number of replicas
     * @param directory the parent of the directories
     * @param durable true if a majority must have a command on disk before it is acknowledged
     * @return the replicas in the order of their numbers
     * @throws IOException if a directory cannot be created
     */
    public static List<NodeSpec> all(int count, Path directory, boolean durable) throws IOException {
        List<NodeSpec> specs = new ArrayList<>();
        List<Integer> ports = Stream.generate(FreePorts::next).limit(count).toList();
        for (int number = 1; number <= count; number++) {
            Path own = Files.createDirectories(directory.resolve("n" + number));
            specs.add(new NodeSpec(number, ports, own, durable));
        }
        return specs;
    }

    /**
     * Returns the number of replicas.
     *
     * @return the number, at least 1
     */
    public int nodes() {
        return ports.size();
    }

    /**
     * Returns the address on which this replica listens.
     *
     * @return the address as {@code host:port}
     */
    public String bindAddress() {
        return "127.0.0.1:" + port;
    }

    /**
     * Returns the address at which others reach a replica.
     *
     * @param node the replica's number
     * @return the address as {@code host:port}
     */
    public String address(int node) {
        return "127.0.0.1:" + ports.get(node - 1);
    }
}
