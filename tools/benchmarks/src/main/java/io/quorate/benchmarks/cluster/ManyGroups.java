package io.quorate.benchmarks.cluster;

import io.quorate.benchmarks.trial.Cluster;
import io.quorate.benchmarks.trial.Completion;
import io.quorate.benchmarks.trial.Counter;
import io.quorate.benchmarks.trial.Driver;
import io.quorate.benchmarks.trial.Node;
import io.quorate.benchmarks.trial.NodeSpec;
import io.quorate.benchmarks.trial.Target;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs independent consensus groups in this process, and counts their syncs under a load. */
public final class ManyGroups implements Closeable {
    /** The number of replicas in a group. */
    public static final int REPLICAS = 3;

    /** The number of outstanding commands, in all groups together. */
    public static final int WINDOW = 256;

    private static final int COMMAND_BYTES = 128;
    private static final long SLICE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Quorates quorates;
    private final Path directory;
    /** The replicas, group after group. */
    private final List<Node> nodes = new ArrayList<>();

    /**
     * Begins without a group.
     *
     * @param protocol the protocol's name
     * @param directory an empty directory
     */
    public ManyGroups(String protocol, Path directory) {
        this.quorates = new Quorates(protocol);
        this.directory = directory;
    }

    /**
     * Starts further groups, and waits until each group has decided a command.
     *
     * @param groups the number of groups afterwards
     * @throws IOException if the directories cannot be created
     */
    public void growTo(int groups) throws IOException {
        for (int group = nodes.size() / REPLICAS; group < groups; group++) {
            for (NodeSpec spec : NodeSpec.all(REPLICAS, directory.resolve("group" + (group + 1)), true)) {
                nodes.add(quorates.start(spec));
            }
        }
        Driver driver = new Driver(new Leaders(groups), COMMAND_BYTES);
        while (driver.sent() < groups) {
            send(driver, groups, TimeUnit.MILLISECONDS.toNanos(1));
        }
    }

    /**
     * Sends commands to the leaders of the first groups in turn. The load ends after a number of commands and not after
     * a time, so that the log caches fit into the heap on a fast machine, too.
     *
     * @param groups the number of groups that get commands
     * @param commands the least number of commands
     * @return the syncs of the logs of these groups for 1,000 commands
     */
    public double syncsPerThousand(int groups, int commands) {
        Driver driver = new Driver(new Leaders(groups), COMMAND_BYTES);
        long before = syncs(groups);
        while (driver.sent() < commands) {
            send(driver, WINDOW, SLICE_NANOS);
        }
        return 1000.0 * (syncs(groups) - before) / driver.sent();
    }

    private static void send(Driver driver, int window, long nanos) {
        driver.closed(window, nanos);
        if (driver.failed() > 0) {
            throw new IllegalStateException(driver.failed() + " commands were not decided (" + driver.takeFailure()
                    + "); measure fewer groups, or on a machine that is less busy");
        }
    }

    private long syncs(int groups) {
        return nodes.subList(0, groups * REPLICAS).stream()
                .mapToLong(node -> node.counts().get(Counter.SYNCS))
                .sum();
    }

    /** Gives each command to the next group. */
    private final class Leaders implements Target {
        private final List<Node> leaders = new ArrayList<>();
        private int next;

        Leaders(int groups) {
            for (int group = 0; group < groups; group++) {
                List<Node> members = nodes.subList(group * REPLICAS, (group + 1) * REPLICAS);
                leaders.add(Cluster.awaitLeader(
                        () -> members.stream().filter(Node::leads).findFirst()));
            }
        }

        @Override
        public void submit(byte[] command, Completion completion) {
            leaders.get(next).submit(command, completion);
            next = (next + 1) % leaders.size();
        }
    }

    @Override
    public void close() {
        nodes.forEach(Node::close);
    }
}
