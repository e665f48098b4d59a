package io.quorate.system.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.spi.support.Randomness;
import io.quorate.system.process.ProcessFault.Part;
import io.quorate.testkit.internal.platform.Child;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Carries out a schedule of faults on a cluster under load, and prints each action. */
final class Faults {
    /** Enough for an overloaded machine. It does not limit how long a fault may last. */
    static final Duration TIMEOUT = Duration.ofMinutes(5);

    private static final int LOST_PERCENT = 15;
    private static final long HALF_ELECTION_MILLIS = 400;

    private final KvCluster cluster;
    private final Network network;
    private final KvHost spare;
    private final Clients clients;
    private final Members members;
    private final Randomness random;
    private final Randomness workerRandom;
    private final Deque<Runnable> ends = new ArrayDeque<>();
    /** The nodes whose disk was full. No other node may end by itself. */
    private final Set<String> full = new TreeSet<>();

    /** Prepares faults. A copy of a directory runs on the spare host. */
    Faults(KvCluster cluster, Network network, KvHost spare, Clients clients, long seed) {
        this.cluster = cluster;
        this.network = network;
        this.spare = spare;
        this.clients = clients;
        this.members = new Members(cluster);
        this.random = Randomness.of(seed, "victims");
        this.workerRandom = Randomness.of(seed, "workers");
    }

    private static void pass(long millis) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(millis));
    }

    void run(FaultSchedule.Step step) throws IOException, InterruptedException {
        // Other nodes may still start. But if no node served clients, the next faults would have no effect.
        List<String> nodes = victims();
        (step.has(Part.MEMBERS) ? nodes : nodes.subList(0, 1)).forEach(this::awaitService);
        for (ProcessFault fault : step.faults()) {
            begin(fault, nodes, Duration.ofMillis(step.millis()));
        }
        pass(step.millis());
        while (!ends.isEmpty()) {
            ends.pop().run();
        }
        FaultRound.note("end of " + step.faults());
        startEnded();
        if (step.has(Part.MEMBERS)) {
            awaitService();
        }
        pass(step.calmMillis());
    }

    /** Starts all nodes that do not run. Fails if one has ended by itself without a reason. */
    private void startEnded() {
        for (String node : cluster.ended()) {
            String output = cluster.process(node).output();
            assertThat(full)
                    .as("%s has ended without a reason:%n%s", node, output)
                    .contains(node);
            assertThat(output).contains("No space left on device");
            FaultRound.note(node + " has ended, because its disk was full");
        }
        cluster.startAll();
    }

    /** Waits until all nodes are voters again and serve clients. */
    void awaitService() {
        await("all nodes").pollInterval(Duration.ofSeconds(1)).atMost(TIMEOUT).until(() -> {
            startEnded();
            return members.restore() && cluster.names().stream().allMatch(clients::serves);
        });
    }

    /** Waits until all workers get answers. */
    void awaitWorkers() {
        for (WorkerProcess worker : clients.workers()) {
            await("service for " + worker.name()).atMost(TIMEOUT).until(() -> clients.isServed(worker));
        }
    }

    /** Returns all nodes in random order. The leader is often the first. */
    private List<String> victims() {
        List<String> nodes = FaultSchedule.shuffled(random, cluster.names());
        if (random.chance(0.5)) {
            cluster.leader().ifPresent(leader -> Collections.swap(nodes, 0, nodes.indexOf(leader)));
        }
        return nodes;
    }

    private void begin(ProcessFault fault, List<String> nodes, Duration time) throws IOException, InterruptedException {
        if (fault.part() != Part.NETWORK) {
            FaultRound.note(fault + " " + nodes.get(0));
        }
        switch (fault.part()) {
            case NETWORK -> {
                ends.push(network::heal);
                cutLinks(fault);
                cutWorkers();
            }
            case NODE -> {
                breakNode(fault, nodes.get(0));
                breakWorker(fault);
            }
            case MEMBERS -> changeMembers(fault, nodes, time);
            case DIRECTORY -> {
                awaitService(nodes.get(0));
                if (fault == ProcessFault.COPY) {
                    startCopy(nodes.get(0));
                } else {
                    restoreOldDirectory(nodes.get(0));
                }
            }
            default -> throw new IllegalArgumentException(fault.toString());
        }
    }

    private void breakNode(ProcessFault fault, String node) throws IOException {
        switch (fault) {
            case KILL -> cluster.kill(node);
            case KILL_ALL -> cluster.names().forEach(cluster::kill);
            case PAUSE -> {
                cluster.process(node).signal("STOP");
                ends.push(() -> cluster.process(node).signal("CONT"));
            }
            case FULL_DISK -> fillDisk(node);
            default -> throw new IllegalArgumentException(fault.toString());
        }
    }

    /** Lets a worker share the fault of a node. The other workers have to live through that fault. */
    private void breakWorker(ProcessFault fault) {
        WorkerProcess worker =
                FaultSchedule.shuffled(workerRandom, clients.workers()).get(0);
        if (fault == ProcessFault.KILL) {
            FaultRound.note(fault + " " + worker.name());
            worker.restart();
        } else if (fault == ProcessFault.PAUSE) {
            FaultRound.note(fault + " " + worker.name());
            worker.signal("STOP");
            ends.push(() -> worker.signal("CONT"));
        }
    }

    private void changeMembers(ProcessFault fault, List<String> nodes, Duration time) throws IOException {
        String node = nodes.get(0);
        switch (fault) {
            case LOST_DIRECTORY -> {
                cluster.kill(node);
                FaultsTest.delete(cluster.host(node).disk().resolve(node));
                cluster.start(node);
            }
            case VOTERS -> members.keepVoters(nodes.subList(0, (int) random.between(3, 4)), time);
            case PROTOCOL -> members.changeProtocol(node, time);
            default -> throw new IllegalArgumentException(fault.toString());
        }
    }

    // Links

    private void cutLinks(ProcessFault fault) {
        List<String> nodes = FaultSchedule.shuffled(random, cluster.names());
        String leader = cluster.leader().orElse(nodes.get(0));
        nodes.remove(leader);
        nodes.add(0, leader);
        String hub = nodes.get(1);
        FaultRound.note(fault + ", leader " + leader + ", others " + nodes.subList(1, nodes.size()));
        switch (fault) {
            case HALVES -> {
                int size = (int) random.between(1, nodes.size() - 1);
                separate(nodes.subList(0, size), nodes.subList(size, nodes.size()));
            }
            case ONE_WAY -> {
                String from = nodes.get((int) random.below(nodes.size()));
                nodes.stream().filter(to -> random.chance(0.7)).forEach(to -> network.cut(from, to));
            }
            case QUORUM_LOSS -> separateAllBut(hub);
            case CONSTRAINED -> {
                separate(List.of(leader), List.of(hub));
                pass(HALF_ELECTION_MILLIS);
                separateAllBut(hub);
            }
            case CHAINED -> separate(List.of(leader), List.of(hub));
            case LOSS -> network.lose(LOST_PERCENT);
            default -> throw new IllegalArgumentException(fault.toString());
        }
    }

    /** Cuts each worker off from two nodes. Its connection only falls silent. */
    private void cutWorkers() {
        for (WorkerProcess worker : clients.workers()) {
            List<String> lost =
                    FaultSchedule.shuffled(workerRandom, cluster.names()).subList(0, 2);
            FaultRound.note(worker.name() + " does not reach " + lost);
            lost.forEach(node -> network.cut(worker.name(), node));
        }
    }

    private void separate(List<String> some, List<String> others) {
        for (String one : some) {
            for (String other : others) {
                network.cut(one, other);
                network.cut(other, one);
            }
        }
    }

    private void separateAllBut(String hub) {
        List<String> rest = new ArrayList<>(cluster.names());
        rest.remove(hub);
        while (rest.size() > 1) {
            separate(List.of(rest.remove(0)), rest);
        }
    }

    // Disks

    private void fillDisk(String node) throws IOException {
        Path filler = cluster.host(node).disk().resolve("filler");
        full.add(node);
        ends.push(() -> filler.toFile().delete());
        ByteBuffer block = ByteBuffer.allocate(1 << 16);
        try (FileChannel file = FileChannel.open(filler, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            while (true) {
                file.write(block.clear());
            }
        } catch (IOException e) {
            FaultRound.note("the disk of " + node + " is full: " + e.getMessage());
        }
        clients.sendBallast(node);
    }

    private void startCopy(String node) throws IOException, InterruptedException {
        cluster.copy(node, spare.disk().resolve(node));
        awaitService(node);
        Child copy = cluster.startCopy(node, spare);
        assertThat(copy.exitCode())
                .as("the copy of %s: %s", node, copy.output())
                .isEqualTo(3);
        FaultRound.note("the copy of " + node + " was refused");
    }

    private void restoreOldDirectory(String node) throws IOException, InterruptedException {
        Path image = cluster.host(node).disk().resolve("image");
        cluster.copy(node, image);
        awaitService(node);
        cluster.kill(node);
        cluster.restore(node, image);
        cluster.start(node);
        Child old = cluster.process(node);
        assertThat(old.exitCode())
                .as("the old state of %s: %s", node, old.output())
                .isEqualTo(3);
        FaultRound.note("the old directory of " + node + " was refused");
        cluster.kill(node);
        cluster.restore(node, image.resolveSibling(node + "-before-image"));
    }

    void awaitService(String node) {
        await("service of " + node).atMost(TIMEOUT).until(() -> clients.serves(node));
    }
}
