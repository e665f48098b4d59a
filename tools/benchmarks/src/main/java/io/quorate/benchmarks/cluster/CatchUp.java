package io.quorate.benchmarks.cluster;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.quorate.api.Change;
import io.quorate.api.Configuration;
import io.quorate.api.NodeId;
import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.api.Role;
import io.quorate.api.SnapshotFormat;
import io.quorate.benchmarks.trial.Cluster;
import io.quorate.benchmarks.trial.Links;
import io.quorate.benchmarks.trial.NodeSpec;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Measures how long a new node needs to catch up with three idle voters. All four run in this process. */
public final class CatchUp implements AutoCloseable {
    /** The bytes of each command. */
    public static final int PAYLOAD = 128;

    private static final int VOTERS = 3;
    private static final int BATCH = 1 << 14;
    private static final int MEBIBYTE = 1 << 20;
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    private final String protocol;
    private final Backlog backlog;
    private final Links links;
    private final List<Replica<HashMachine>> replicas = new ArrayList<>();
    private final List<HashMachine> states = new ArrayList<>();

    /**
     * The data that the new node lacks.
     *
     * @param commands the number of commands
     * @param snapshotMebibytes the size of the snapshot that replaces these commands; 0 if they stay in the log
     */
    public record Backlog(int commands, int snapshotMebibytes) {
        /** Returns a backlog in the log. */
        public static Backlog log(int commands) {
            return new Backlog(commands, 0);
        }

        /** Returns a backlog that only a snapshot has. */
        public static Backlog snapshot(int mebibytes) {
            return new Backlog(100, mebibytes);
        }

        /** True if the new node must download a snapshot. */
        public boolean isSnapshot() {
            return snapshotMebibytes > 0;
        }

        /** Returns the size of the snapshot, or else that of the commands without their headers. */
        public double mebibytes() {
            return isSnapshot() ? snapshotMebibytes : (double) commands * PAYLOAD / MEBIBYTE;
        }
    }

    /**
     * The times from the request to add the running node as a learner.
     *
     * @param caughtUp until the node has the state of the others
     * @param voter until a second change has made it a voter
     * @param commands the number of commands in the node's state
     * @param snapshots the number of snapshots that the node has loaded
     */
    public record Result(Duration caughtUp, Duration voter, long commands, int snapshots) {}

    private CatchUp(String protocol, Backlog backlog, Links links) {
        this.protocol = protocol;
        this.backlog = backlog;
        this.links = links;
    }

    /**
     * Starts a cluster, gives it a backlog, and adds a node.
     *
     * @param protocol the protocol's name
     * @param delay the one-way delay of every link
     * @param backlog the data that the new node lacks
     * @param directory an empty directory
     * @return the times
     * @throws IOException if the directories cannot be created
     * @throws IllegalStateException if a step fails, or if the node ends with another state
     */
    public static Result measure(String protocol, Duration delay, Backlog backlog, Path directory) throws IOException {
        Links links = new Links(NodeSpec.all(VOTERS + 1, directory, true), delay);
        try (CatchUp cluster = new CatchUp(protocol, backlog, links)) {
            links.specs().subList(0, VOTERS).forEach(spec -> cluster.start(spec, new PaddedSnapshots(backlog)));
            cluster.fill();
            return cluster.join(links.specs().get(VOTERS));
        }
    }

    private Replica<HashMachine> start(NodeSpec spec, PaddedSnapshots snapshots) {
        // The log keeps all entries until a snapshot is requested, and none afterwards.
        Config settings = ConfigFactory.parseMap(Map.of(
                        "address",
                        spec.address(spec.number()),
                        "limits.deadline",
                        "1m",
                        "snapshots.entries",
                        10_000_000,
                        "snapshots.bytes",
                        "4GiB",
                        "snapshots.margin-entries",
                        0))
                .atKey("quorate");
        NodeSpec amongVoters = new NodeSpec(
                spec.number(), spec.ports().subList(0, VOTERS), spec.directory(), true, spec.port(), spec.delay());
        Replica<HashMachine> replica = new Quorates(protocol, settings)
                .start(
                        amongVoters,
                        UnaryOperator.identity(),
                        UnaryOperator.identity(),
                        snapshots.state.machine().snapshots(snapshots));
        replicas.add(replica);
        states.add(snapshots.state);
        return replica;
    }

    private Replica<HashMachine> leader() {
        return Cluster.awaitLeader(() -> replicas.stream()
                .filter(replica -> replica.status().role() == Role.LEADER
                        && replica.status().canServe())
                .findFirst());
    }

    private void fill() {
        Replica<HashMachine> leader = leader();
        HashMachine.Hashed command = HashMachine.Hashed.of(new byte[PAYLOAD]);
        for (int left = backlog.commands(); left > 0; left -= BATCH) {
            List<CompletableFuture<Outcome<Void>>> outcomes = Stream.generate(() -> leader.propose(command))
                    .limit(Math.min(left, BATCH))
                    .toList();
            for (CompletableFuture<Outcome<Void>> outcome : outcomes) {
                if (!(outcome.join() instanceof Outcome.Decided)) {
                    throw new IllegalStateException("a command of the backlog was not decided: " + outcome.join());
                }
            }
        }
        await("the voters have different states", this::agree);
        if (backlog.isSnapshot()) {
            replicas.stream().map(Replica::snapshot).toList().forEach(CompletableFuture::join);
            await(
                    "the voters have not trimmed their logs",
                    () -> replicas.stream().allMatch(replica -> replica.status().base() > 0));
        }
    }

    private Result join(NodeSpec spec) {
        PaddedSnapshots snapshots = new PaddedSnapshots(backlog);
        NodeId name = start(spec, snapshots).status().node();
        await(
                "the leader does not know the new node",
                () -> !leader().status().waiting().isEmpty());
        long begin = System.nanoTime();
        Configuration withLearner = done(leader().addLearner(name, false));
        await("the new node does not have the state of the voters", this::agree);
        Duration caughtUp = Duration.ofNanos(System.nanoTime() - begin);
        done(leader().reconfigure(withLearner.withVoters("n1", "n2", "n3", "n4")));
        Duration voter = Duration.ofNanos(System.nanoTime() - begin);
        return new Result(caughtUp, voter, snapshots.state.state().applied(), snapshots.loaded.get());
    }

    private boolean agree() {
        return states.stream().map(HashMachine::state).distinct().count() == 1;
    }

    private static Configuration done(Change change) {
        Change.Result result = change.result()
                .toCompletableFuture()
                .orTimeout(TIMEOUT.toNanos(), TimeUnit.NANOSECONDS)
                .join();
        if (result instanceof Change.Result.Done done) {
            return done.configuration();
        }
        throw new IllegalStateException("a change of the members has failed: " + result);
    }

    private static void await(String problem, BooleanSupplier solved) {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        while (!solved.getAsBoolean()) {
            if (System.nanoTime() - end > 0) {
                throw new IllegalStateException("after " + TIMEOUT.toMinutes() + " minutes, " + problem);
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(2));
        }
    }

    @Override
    public void close() {
        try (links) {
            replicas.forEach(Replica::close);
        }
    }

    /** Writes filler before the state of one replica, so that a snapshot has any size without taking heap. */
    private static final class PaddedSnapshots implements SnapshotFormat<HashMachine> {
        private final HashMachine state = new HashMachine();
        private final int mebibytes;
        private final AtomicInteger loaded = new AtomicInteger();

        PaddedSnapshots(Backlog backlog) {
            mebibytes = backlog.snapshotMebibytes();
        }

        @Override
        public void save(HashMachine machine, OutputStream out) throws IOException {
            byte[] filler = new byte[MEBIBYTE];
            new SplittableRandom(1).nextBytes(filler);
            for (int i = 0; i < mebibytes; i++) {
                out.write(filler);
            }
            state.save(machine, out);
        }

        @Override
        public HashMachine load(InputStream in) throws IOException {
            byte[] filler = new byte[MEBIBYTE];
            for (int i = 0; i < mebibytes; i++) {
                new DataInputStream(in).readFully(filler);
            }
            loaded.incrementAndGet();
            return state.load(in);
        }
    }
}
