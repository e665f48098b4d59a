package io.quorate.testkit.sim;

import io.quorate.api.StateMachine;
import io.quorate.internal.catchup.TransferSettings;
import io.quorate.internal.data.ReplicaLimits;
import io.quorate.internal.session.SessionBounds;
import io.quorate.internal.state.SnapshotPolicy;
import io.quorate.spi.ProtocolFactory;
import io.quorate.spi.ReconfigurationPolicy;
import io.quorate.spi.ReconfigurationPolicy.Donors;
import io.quorate.spi.support.BuiltInPolicy;
import io.quorate.spi.support.BuiltInPolicy.Voters;
import io.quorate.spi.support.Randomness;
import io.quorate.testkit.internal.variant.ConfiguredProtocol;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The setup of a simulated cluster.
 *
 * @param factory the factory of the cores
 * @param nodes the number of voters: n1, n2, ...
 * @param seed the seed of all randomness
 * @param limits the limits of each replica
 * @param snapshots the times of snapshots
 * @param transfers the settings for copying snapshots
 * @param donors the nodes that send snapshots and entries
 * @param ballast the number of additional bytes in each snapshot
 * @param recording true to keep the last events as text, which is slow
 * @param files the real storage; empty for a storage in memory
 * @param later spare nodes and protocols for later changes
 * @param sessions the limits on remembered sessions
 * @param part a state machine that shares the log with the {@link Ledger}; each replica has it under the same number
 */
public record SimSetup(
        ProtocolFactory factory,
        int nodes,
        long seed,
        ReplicaLimits limits,
        SnapshotPolicy snapshots,
        TransferSettings transfers,
        Donors donors,
        int ballast,
        boolean recording,
        Optional<Files> files,
        Later later,
        SessionBounds sessions,
        Optional<StateMachine<?>> part) {
    /** A seed in which the simulator adds no subscribers of its own. */
    public static final long SEED_WITHOUT_SUBSCRIBERS = 6;

    /**
     * Creates a setup. This constructor and the next four accessors are declared only to hide their internal types.
     *
     * @hidden
     */
    public SimSetup {}

    /** @hidden */
    @Override
    public ReplicaLimits limits() {
        return limits;
    }

    /** @hidden */
    @Override
    public SnapshotPolicy snapshots() {
        return snapshots;
    }

    /** @hidden */
    @Override
    public TransferSettings transfers() {
        return transfers;
    }

    /** @hidden */
    @Override
    public SessionBounds sessions() {
        return sessions;
    }

    /**
     * Nodes and protocols for later changes of the cluster.
     *
     * @param spares the number of nodes with empty directories that wait to join; their numbers follow those of the
     *     voters
     * @param protocols the other protocols of every node
     * @param voters the mechanism for changes of voters
     */
    public record Later(int spares, List<ProtocolFactory> protocols, Voters voters) {
        static final Later NONE = new Later(0, List.of(), Voters.AUTOMATIC);
    }

    /**
     * A real storage on simulated disks with faults.
     *
     * @param maker creates the storage of each process
     * @param replay the command that repeats a seed, without the seed at its end
     */
    public record Files(StorageMaker maker, String replay) {}

    /**
     * Returns a setup with three nodes and the default limits.
     *
     * @param factory the factory of the cores
     * @param seed the seed of all randomness
     * @return a setup without a recording
     */
    public static SimSetup of(ProtocolFactory factory, long seed) {
        return new SimSetup(
                factory,
                3,
                seed,
                ReplicaLimits.DEFAULT,
                SnapshotPolicy.DEFAULT,
                TransferSettings.DEFAULT,
                Donors.ALL,
                0,
                false,
                Optional.empty(),
                Later.NONE,
                SessionBounds.DEFAULT,
                Optional.empty());
    }

    /**
     * Returns a setup that depends on the seed. It has three or five nodes. Frames and caches can be as small as one
     * entry, so that long logs are sent in parts and read from disk.
     *
     * @param factory the factory of the cores
     * @param seed the seed of all randomness
     * @return a setup without a recording
     */
    public static SimSetup swarm(ProtocolFactory factory, long seed) {
        Randomness random = Randomness.of(seed, "setup");
        int nodes = random.chance(0.75) ? 3 : 5;
        int message = random.chance(0.5) ? 1 << 20 : 1 << (int) random.between(7, 12);
        long tail = random.chance(0.5) ? 32 << 20 : 1 << (int) random.between(8, 13);
        ReplicaLimits limits =
                limits(ReplicaLimits.DEFAULT.deadlineTicks(), ReplicaLimits.DEFAULT.commandBytes(), message, tail);
        SimSetup setup =
                of(factory, seed).withNodes(nodes).with(limits).withSnapshots(policy(random), TransferSettings.DEFAULT);
        return random.chance(0.3) ? setup.withSessions(sessions(random)) : setup;
    }

    /** Returns limits that are so small that replicas forget sessions often. */
    private static SessionBounds sessions(Randomness random) {
        return new SessionBounds((int) random.between(1, 3), random.between(200, 2_000));
    }

    /**
     * Returns a policy with frequent snapshots and short logs. Sometimes the log also drops entries that a member
     * still needs.
     */
    private static SnapshotPolicy policy(Randomness random) {
        long entries = random.between(5, 40);
        long step = random.chance(0.5) ? 1 : random.between(1, entries);
        long margin = random.chance(0.5) ? 0 : random.below(entries);
        long bytes = random.chance(0.7) ? 1 << 20 : random.between(200, 5_000);
        long max = random.chance(0.9) ? entries + random.below(20) : 1 << 30;
        return new SnapshotPolicy(entries, bytes, step, margin, 1 << 30, max, 1 << 30);
    }

    /**
     * Returns this setup with another number of voters.
     *
     * @param count the number of voters
     * @return a new setup
     */
    public SimSetup withNodes(int count) {
        return new SimSetup(
                factory, count, seed, limits, snapshots, transfers, donors, ballast, recording, files, later, sessions,
                part);
    }

    /**
     * Returns this setup with another deadline for clients.
     *
     * @param ticks the longest time that a client waits for an outcome
     * @return a new setup
     */
    public SimSetup withDeadline(int ticks) {
        return with(limits(ticks, limits.commandBytes(), limits.messageBytes(), limits.tailBytes()));
    }

    /**
     * Returns this setup with another size of messages.
     *
     * @param bytes the size of the entries in a message
     * @return a new setup
     */
    public SimSetup withMessages(int bytes) {
        return with(limits(limits.deadlineTicks(), limits.commandBytes(), bytes, limits.tailBytes()));
    }

    /**
     * Returns this setup with another value of {@code limits.command-bytes}.
     *
     * @param bytes the maximum size of an encoded command
     * @return a new setup
     * @throws IllegalArgumentException if the size is not positive, or above {@code limits.pending-bytes}
     */
    public SimSetup withCommandBytes(int bytes) {
        if (bytes < 1 || bytes > limits.pendingBytes()) {
            throw new IllegalArgumentException("the limit for a command must be between 1 and " + limits.pendingBytes()
                    + " bytes, but is " + bytes);
        }
        return with(limits(limits.deadlineTicks(), bytes, limits.messageBytes(), limits.tailBytes()));
    }

    /**
     * Returns this setup with other limits.
     *
     * @hidden
     */
    public SimSetup with(ReplicaLimits other) {
        return new SimSetup(
                factory, nodes, seed, other, snapshots, transfers, donors, ballast, recording, files, later, sessions,
                part);
    }

    /** Returns the default limits with four other values. */
    private static ReplicaLimits limits(int deadline, int command, int message, long tail) {
        ReplicaLimits usual = ReplicaLimits.DEFAULT;
        return new ReplicaLimits(
                true, deadline, usual.pendingBytes(), command, message, tail, usual.inboxBytes(), usual.waitingReads());
    }

    /**
     * Returns this setup with a recording of the last events.
     *
     * @return a new setup
     */
    public SimSetup recorded() {
        return new SimSetup(
                factory, nodes, seed, limits, snapshots, transfers, donors, ballast, true, files, later, sessions,
                part);
    }

    /**
     * Returns this setup with a real storage.
     *
     * @param real the storage
     * @return a new setup
     */
    public SimSetup on(Files real) {
        Optional<Files> storage = Optional.of(real);
        return new SimSetup(
                factory, nodes, seed, limits, snapshots, transfers, donors, ballast, recording, storage, later,
                sessions, part);
    }

    /**
     * Returns this setup with other snapshots.
     *
     * @param policy the times of snapshots
     * @param how the settings for copying snapshots
     * @return a new setup
     * @hidden
     */
    public SimSetup withSnapshots(SnapshotPolicy policy, TransferSettings how) {
        return new SimSetup(
                factory, nodes, seed, limits, policy, how, donors, ballast, recording, files, later, sessions, part);
    }

    /**
     * Returns this setup with other donors.
     *
     * @param wanted the nodes that send snapshots and entries
     * @return a new setup
     */
    public SimSetup withDonors(Donors wanted) {
        return new SimSetup(
                factory, nodes, seed, limits, snapshots, transfers, wanted, ballast, recording, files, later, sessions,
                part);
    }

    /**
     * Returns this setup with larger snapshots.
     *
     * @param bytes the number of additional bytes in each snapshot
     * @return a new setup
     */
    public SimSetup withBallast(int bytes) {
        return new SimSetup(
                factory, nodes, seed, limits, snapshots, transfers, donors, bytes, recording, files, later, sessions,
                part);
    }

    /**
     * Returns this setup with spare nodes and other protocols.
     *
     * @param spares the number of nodes that wait to join
     * @param protocols the other protocols of every node
     * @return a new setup
     */
    public SimSetup withLater(int spares, ProtocolFactory... protocols) {
        Later known = new Later(spares, List.of(protocols), later.voters);
        return new SimSetup(
                factory, nodes, seed, limits, snapshots, transfers, donors, ballast, recording, files, known, sessions,
                part);
    }

    /**
     * Returns this setup with another mechanism for changes of voters.
     *
     * @param how the mechanism
     * @return a new setup
     */
    public SimSetup changing(Voters how) {
        Later known = new Later(later.spares, later.protocols, how);
        return new SimSetup(
                factory, nodes, seed, limits, snapshots, transfers, donors, ballast, recording, files, known, sessions,
                part);
    }

    /**
     * Returns this setup with other limits on sessions.
     *
     * @param bounds the limits of every node
     * @return a new setup
     * @hidden
     */
    public SimSetup withSessions(SessionBounds bounds) {
        return new SimSetup(
                factory, nodes, seed, limits, snapshots, transfers, donors, ballast, recording, files, later, bounds,
                part);
    }

    /**
     * Returns this setup with a second state machine; see {@link io.quorate.api.Replica#part}.
     *
     * @param other shares the log with the {@link Ledger}
     * @return a new setup
     */
    public SimSetup withPart(StateMachine<?> other) {
        return new SimSetup(
                factory,
                nodes,
                seed,
                limits,
                snapshots,
                transfers,
                donors,
                ballast,
                recording,
                files,
                later,
                sessions,
                Optional.of(other));
    }

    /** Returns the policy of every node. */
    ReconfigurationPolicy reconfiguration() {
        return ConfiguredProtocol.from(factory)
                .policy()
                .orElseGet(() -> new BuiltInPolicy(later.voters, 1_000, donors, false, 10_000));
    }

    /**
     * False for every third seed. Only a replica without waiting clients defers decisions, and runs must reach that code.
     *
     * @hidden
     */
    public boolean hasSubscribers() {
        return (seed - SEED_WITHOUT_SUBSCRIBERS) % 3 != 0;
    }

    /**
     * True if a random scenario uses a stored state: for each odd seed of {@link #swarm} with a storage in memory.
     *
     * @hidden
     */
    public boolean storesState() {
        return seed % 2 != 0 && files.isEmpty() && snapshots.entries() < SnapshotPolicy.DEFAULT.margin();
    }

    /**
     * True if the log often drops entries that a lagging member still needs.
     *
     * @hidden
     */
    public boolean hasShortLogs() {
        return snapshots.maxEntries() < SnapshotPolicy.DEFAULT.margin();
    }

    /**
     * Returns all protocols of every node.
     *
     * @return protocols by name
     */
    SortedMap<String, ProtocolFactory> protocols() {
        SortedMap<String, ProtocolFactory> all = new TreeMap<>();
        all.put(factory.name(), factory);
        later.protocols().forEach(other -> all.put(other.name(), other));
        return all;
    }
}
