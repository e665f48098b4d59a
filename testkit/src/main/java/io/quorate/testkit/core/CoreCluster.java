package io.quorate.testkit.core;

import io.quorate.api.Configuration;
import io.quorate.api.EntryKind;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Role;
import io.quorate.spi.Admission;
import io.quorate.spi.EntryBlock;
import io.quorate.spi.Message;
import io.quorate.spi.Protocol;
import io.quorate.spi.ProtocolFactory;
import io.quorate.spi.ReadPermit;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * A cluster of cores {@code n1}, {@code n2}, ... without a runtime. The test controls every message, disk write and
 * tick. The cluster acts as the runtime: it attaches payloads, encodes and decodes every message, and holds messages
 * back until writes are durable. Batches are written immediately unless {@link #autoPersist} is off. Nothing else
 * happens without a call.
 *
 * <p>After every step, the cluster checks rules that hold for every protocol. Decided entries agree, never change,
 * and are durable on an accept quorum. The decided index and the promise never decrease, and the promise survives
 * restarts. Each round has one leader. A granted read covers all entries that were decided before the request.
 *
 * <p>A violation throws an {@link AssertionError} with the last steps. Unknown node names throw, too. Not
 * thread-safe.
 */
public final class CoreCluster {
    private static final int DELIVERIES_PER_TICK = 100_000;

    private final CoreDriver driver;
    private final CoreSnapshots snapshots;
    private final CoreChanges changes;
    private final FollowerRequests followerRequests;

    private CoreCluster(ProtocolFactory factory, Configuration configuration, long seed) {
        driver = new CoreDriver(factory, configuration, seed);
        snapshots = new CoreSnapshots(driver);
        changes = new CoreChanges(driver);
        followerRequests = new FollowerRequests(driver, seed);
    }

    /**
     * Creates a cluster with majority quorums.
     *
     * @param factory the factory of the cores
     * @param size the number of nodes: n1 to n<i>size</i>, all voters
     * @param seed the seed of all randomness
     * @return a running cluster, before its first tick
     */
    public static CoreCluster of(ProtocolFactory factory, int size, long seed) {
        return of(factory, Configuration.genesis(factory.name(), members(size)), seed);
    }

    /**
     * Creates a cluster with any configuration. If the configuration has an id, an earlier epoch ended at that index.
     * Then the logs begin after as many empty entries, all decided.
     *
     * @param factory the factory of the cores
     * @param configuration the first configuration; all its members are started
     * @param seed the seed of all randomness
     * @return a running cluster, before its first tick
     */
    public static CoreCluster of(ProtocolFactory factory, Configuration configuration, long seed) {
        return new CoreCluster(factory, configuration, seed);
    }

    /**
     * Returns members n1 to n<i>size</i>.
     *
     * @param size the number of members
     * @return members with made-up addresses and incarnations
     */
    public static List<Member> members(int size) {
        List<Member> members = new ArrayList<>();
        for (int i = 1; i <= size; i++) {
            members.add(new Member(NodeId.of("n" + i), new UUID(0, i), "n" + i + ":7400"));
        }
        return members;
    }

    /**
     * Creates an entry for {@link #prepare}: a command, or a no-op if the payload is empty.
     *
     * @param round the round that first accepted the entry
     * @param payload the payload; may be empty
     * @return a block of one entry
     */
    public static EntryBlock entry(long round, String payload) {
        EntryKind kind = payload.isEmpty() ? EntryKind.NOOP : EntryKind.COMMAND;
        return EntryBlock.of(kind, round, payload.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Ticks one node without delivering messages.
     *
     * @param node the name of the node
     * @param times the number of ticks
     */
    public void tick(String node, int times) {
        for (int i = 0; i < times; i++) {
            driver.trace.add(node + " tick");
            driver.tick(node(node));
        }
    }

    /**
     * Ticks all running nodes without delivering messages.
     *
     * @param times the number of ticks
     */
    public void tickAll(int times) {
        for (int i = 0; i < times; i++) {
            driver.trace.add("tick");
            driver.nodes().stream().filter(CoreNode::running).forEach(driver::tick);
        }
    }

    /**
     * Runs the cluster with a fast network: all messages arrive before the next tick.
     *
     * @param ticks the number of ticks
     */
    public void run(int ticks) {
        for (int i = 0; i < ticks; i++) {
            tickAll(1);
            deliverAll();
            snapshots.tick();
        }
    }

    /**
     * Runs the cluster until a condition is true.
     *
     * @param done the condition
     * @param maxTicks the maximum number of ticks
     * @throws AssertionError if the condition is still false after that
     */
    public void runUntil(BooleanSupplier done, int maxTicks) {
        for (int i = 0; i < maxTicks && !done.getAsBoolean(); i++) {
            run(1);
        }
        if (!done.getAsBoolean()) {
            throw driver.trace.failure("the condition is still false after " + maxTicks + " ticks", Optional.empty());
        }
    }

    /**
     * Proposes one batch of commands.
     *
     * @param name the node to ask
     * @param payloads one payload for each command
     * @return the core's answer
     */
    public Admission propose(String name, String... payloads) {
        return driver.propose(node(name), List.of(payloads));
    }

    /**
     * Requests a linearizable read. The result is added to {@link #permits}.
     *
     * @param name the node to ask
     * @param request a number that was not used for this node before
     * @return the core's answer
     */
    public Admission readIndex(String name, long request) {
        return driver.readIndex(node(name), request);
    }

    /**
     * Begins a linearizable read at a follower, which notes its round now. The result is added to the leader's {@link #permits}.
     *
     * @param follower the node that reads
     * @param leader the node to ask
     * @param request a number that was not used for the leader before
     * @return delivers the request, even over a cut link, and returns the core's answer; call it at most once
     */
    public Supplier<Admission> beginRead(String follower, String leader, long request) {
        return driver.beginRead(node(follower), node(leader).id, request);
    }

    /**
     * Takes one random step for the clients of followers. A leader may hear that its entries are {@linkplain Protocol#awaitedBy awaited},
     * a {@linkplain #beginRead read} may begin, and an earlier one may arrive. These reads have numbers above 2<sup>40</sup>.
     */
    public void randomFollowerRequests() {
        followerRequests.step();
    }

    /**
     * Returns the reads that a node has answered so far.
     *
     * @param name the name of the node
     * @return granted and refused reads, in order
     */
    public List<ReadPermit> permits(String name) {
        return List.copyOf(driver.settled(name).permits);
    }

    /**
     * Tells a node that its connection to another node is new.
     *
     * @param name the node to tell
     * @param peer the other node
     */
    public void connected(String name, String peer) {
        driver.step(node(name), "connected " + peer, core -> core.connected(NodeId.of(peer)));
    }

    /**
     * Kills a node. Writes that are not on its disk are lost. Its sent messages stay in flight.
     *
     * @param name the name of the node
     */
    public void crash(String name) {
        driver.trace.act(name + " crash");
        node(name).crash();
    }

    /**
     * Restarts a crashed node with its disk. Does not tell other nodes: use {@link #connected}.
     *
     * @param name the name of the node
     */
    public void restart(String name) {
        driver.trace.act(name + " restart");
        driver.start(node(name));
    }

    /**
     * Replaces the disk of a node and restarts the node.
     *
     * @param name the name of the node
     * @param state the protocol's state on the disk; empty for none
     * @param entries the entries on the disk, from index 1 on
     */
    public void prepare(String name, Optional<byte[]> state, EntryBlock... entries) {
        driver.trace.act(name + " prepared with " + entries.length + " entries");
        node(name).prepare(state, List.of(entries));
        driver.start(node(name));
    }

    /**
     * Gives cores several inputs before their outputs are read, as the runtime does under load.
     *
     * @param average the average number of inputs, chosen at random; 1, the default, means always 1
     */
    public void inputsPerTurn(int average) {
        driver.inputsPerTurn(average);
    }

    /**
     * Sets if the batches of a node are written immediately.
     *
     * @param name the name of the node
     * @param on true, the default, writes immediately; false waits for {@link #persist} or {@link #persistOne}
     */
    public void autoPersist(String name, boolean on) {
        driver.trace.act(name + (on ? " disk writes" : " disk waits"));
        node(name).autoPersist(on);
    }

    /**
     * Writes all waiting batches of a node, and those that follow from them.
     *
     * @param name the name of the node
     */
    public void persist(String name) {
        while (driver.settled(name).hasUnpersisted()) {
            persistOne(name);
        }
    }

    /**
     * Writes the oldest waiting batch of a node, if there is one.
     *
     * @param name the name of the node
     */
    public void persistOne(String name) {
        if (node(name).hasUnpersisted()) {
            driver.persistOldest(node(name));
        }
    }

    /**
     * Returns the protocol's state on a node's disk.
     *
     * @param name the name of the node
     * @return the newest state, if one was written
     */
    public Optional<byte[]> stateOnDisk(String name) {
        return driver.settled(name).state();
    }

    /**
     * Returns the payloads on a node's disk.
     *
     * @param name the name of the node
     * @return payloads in order; the empty text for a no-op
     */
    public List<String> disk(String name) {
        return driver.settled(name).disk.payloads(Long.MAX_VALUE);
    }

    /**
     * Returns the snapshots of this cluster.
     *
     * @return always the same object
     */
    public CoreSnapshots snapshots() {
        return snapshots;
    }

    /**
     * Returns the object that changes the configuration and the leader.
     *
     * @return always the same object
     */
    public CoreChanges changes() {
        return changes;
    }

    /**
     * Returns the messages in flight.
     *
     * @return messages in the order of sending
     */
    public List<Envelope> inFlight() {
        return driver.network.inFlight();
    }

    /**
     * Delivers one message. The message is lost if the receiver is down.
     *
     * @param envelope a message from {@link #inFlight}
     */
    public void deliver(Envelope envelope) {
        if (!driver.network.take(envelope)) {
            throw new IllegalArgumentException("not in flight: " + envelope);
        }
        CoreNode to = node(envelope.to().text());
        if (to.running() && driver.knows(to, envelope.from())) {
            driver.receive(to, envelope.from(), envelope.message());
        }
    }

    /**
     * Delivers all messages in order, including those that the nodes send meanwhile, until no message is in flight.
     */
    public void deliverAll() {
        deliverAll(envelope -> true);
    }

    /**
     * Delivers selected messages in order, including those that the nodes send meanwhile, until none of them is in
     * flight.
     *
     * @param which selects messages
     */
    public void deliverAll(Predicate<Envelope> which) {
        Optional<Envelope> next = driver.network.next(which);
        for (int i = 0; next.isPresent(); i++) {
            if (i > DELIVERIES_PER_TICK) {
                throw driver.trace.failure("the nodes send messages without end within one tick", Optional.empty());
            }
            deliver(next.get());
            next = driver.network.next(which);
        }
    }

    /**
     * Drops selected messages.
     *
     * @param which selects messages
     */
    public void drop(Predicate<Envelope> which) {
        driver.network.drop(which);
    }

    /** Drops all messages in flight. */
    public void dropAll() {
        drop(envelope -> true);
    }

    /**
     * Sends a message again.
     *
     * @param envelope a message that is or was in flight
     */
    public void duplicate(Envelope envelope) {
        driver.network.send(envelope.from(), envelope.to(), envelope.message(), envelope.channel());
    }

    /**
     * Delivers a message that no node has sent. From then on, the cores are not compared with a model.
     *
     * @param from the pretended sender
     * @param to the receiver
     * @param message the message; its entries include their payloads
     */
    public void inject(String from, String to, Message message) {
        driver.inject(node(to), NodeId.of(from), message);
    }

    /**
     * Cuts a link in both directions. Messages that are sent from now on are lost.
     *
     * @param one the node at one end
     * @param other the node at the other end
     */
    public void cut(String one, String other) {
        cutOneWay(one, other);
        cutOneWay(other, one);
    }

    /**
     * Cuts a link in one direction.
     *
     * @param from the sender of the lost messages
     * @param to the receiver of the lost messages
     */
    public void cutOneWay(String from, String to) {
        driver.trace.act("cut " + from + "->" + to);
        driver.network.cut(node(from).id, node(to).id);
    }

    /**
     * Cuts all links of a node.
     *
     * @param name the name of the node
     */
    public void isolate(String name) {
        names().stream().filter(other -> !other.equals(name)).forEach(other -> cut(name, other));
    }

    /** Restores all links. Does not tell the nodes: use {@link #connected}. */
    public void heal() {
        driver.trace.act("heal");
        driver.network.heal();
    }

    /**
     * Limits the number of entries in a message, as the frame size does in the runtime. Longer messages are
     * shortened.
     *
     * @param count the limit, at least 1
     */
    public void maxEntriesPerMessage(int count) {
        driver.network.maxEntries(count);
    }

    /**
     * Returns the core of a node, for inspection.
     *
     * @param name the name of the node
     * @return the core of its current process
     */
    public Protocol core(String name) {
        return driver.settled(name).core();
    }

    /**
     * Returns the payloads in a node's log, on disk or not.
     *
     * @param name the name of the node
     * @return payloads in order; the empty text for a no-op
     */
    public List<String> log(String name) {
        return driver.settled(name).log.payloads(Long.MAX_VALUE);
    }

    /**
     * Returns the payloads that a node knows to be decided.
     *
     * @param name the name of the node
     * @return payloads in order; the empty text for a no-op
     */
    public List<String> decided(String name) {
        return driver.settled(name).log.payloads(core(name).status().decided());
    }

    /**
     * Returns the leader of the highest round.
     *
     * @return the name of the leader; empty if no node leads
     */
    public Optional<String> leader() {
        return driver.nodes().stream()
                .filter(node -> node.running() && node.core().status().role() == Role.LEADER)
                .max(Comparator.comparing(node -> node.core().status().round()))
                .map(node -> node.id.text());
    }

    /**
     * Returns the names of all nodes.
     *
     * @return sorted names
     */
    public List<String> names() {
        return driver.nodes().stream().map(node -> node.id.text()).toList();
    }

    /** Returns the last actions of the test and the status of each node. */
    @Override
    public String toString() {
        return driver.toString();
    }

    private CoreNode node(String name) {
        return driver.node(NodeId.of(name));
    }
}
