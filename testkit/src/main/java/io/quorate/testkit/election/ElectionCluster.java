package io.quorate.testkit.election;

import io.quorate.api.Configuration;
import io.quorate.api.NodeId;
import io.quorate.api.Quorums;
import io.quorate.spi.Ballot;
import io.quorate.spi.Channel;
import io.quorate.spi.ElectionFactory;
import io.quorate.spi.ElectionSetup;
import io.quorate.spi.EntryRange;
import io.quorate.spi.LeaderElection;
import io.quorate.spi.Message;
import io.quorate.spi.Outgoing;
import io.quorate.spi.support.Randomness;
import io.quorate.spi.wire.MessageCodec;
import io.quorate.spi.wire.WireInput;
import io.quorate.spi.wire.WireOutput;
import io.quorate.testkit.core.CoreCluster;
import io.quorate.testkit.internal.verdict.Excerpt;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/**
 * A cluster of elections. Each node has a small replacement for Sequence Paxos: it prepares the elected ballot,
 * promises ballots, and knows when a quorum has promised. Messages take one tick. Node indexes begin at 0, and the
 * names are n1, n2, ... Fails if an election sends too many messages, or one that its codec changes. Not thread-safe.
 * {@link #toString} tells what the test did, and the state of each node.
 */
public final class ElectionCluster {
    private static final int PREPARE_TICKS = 5;
    /** An election may send this many messages at once, in addition to one per tick and node. */
    private static final int BURST = 100;

    private record Prepare(Ballot ballot) implements Message {}

    private record Promise(Ballot ballot) implements Message {}

    private record Flying(int from, int to, Message message) {}

    private final class Node {
        final int index;
        final LeaderElection election;
        final MessageCodec codec;
        final int started = now;
        int sent;
        Ballot promise;
        Ballot led = Ballot.BOTTOM;
        final TreeSet<Integer> promised = new TreeSet<>();

        Node(int index, Ballot promise, boolean leads, long seed) {
            this.index = index;
            this.promise = promise;
            ElectionSetup setup = new ElectionSetup(id(index), configuration, seed, promise, leads);
            election = factories.apply(index).create(setup);
            codec = factories.apply(index).codec();
            if (leads) {
                led = promise;
                ids.forEach(node -> promised.add(ids.indexOf(node)));
            }
        }

        boolean accepting() {
            return led.equals(promise)
                    && led.isOf(id(index))
                    && promised.size() >= configuration.quorums().prepare();
        }

        void tick() {
            election.observe(promise, accepting());
            tickAsPromised();
            follow();
            if (led.equals(promise) && now % PREPARE_TICKS == 0) {
                prepare();
            }
            election.drain().forEach(this::send);
        }

        /** Checks {@link LeaderElection#idleTicks}: an idle tick changes nothing, and the later ones stay idle. */
        private void tickAsPromised() {
            election.drain().forEach(this::send);
            int idle = election.idleTicks();
            Ballot before = election.leader();
            election.tick();
            boolean isKept = idle == 0
                    || (idle > 0
                            && election.drain().isEmpty()
                            && election.leader().equals(before)
                            && election.idleTicks() >= idle - 1);
            if (!isKept) {
                throw failure("returned " + idle + " from idleTicks(). Expected: the next tick sends nothing, keeps the"
                        + " leader, and leaves the other idle ticks.");
            }
        }

        void takeOver() {
            election.observe(promise, accepting());
            election.takeOver();
            follow();
        }

        private void follow() {
            Ballot elected = election.leader();
            if (elected.isOf(id(index)) && elected.compareTo(promise) > 0) {
                lead(elected);
            }
        }

        void lead(Ballot ballot) {
            promise = ballot;
            led = ballot;
            promised.clear();
            promised.add(index);
            prepare();
        }

        private void prepare() {
            for (int other = 0; other < nodes.size(); other++) {
                if (!promised.contains(other)) {
                    fly(index, other, new Prepare(led));
                }
            }
        }

        private void send(Outgoing outgoing) {
            if (outgoing.channel() != Channel.ELECTION) {
                throw failure(
                        "sent a message on channel " + outgoing.channel() + ". Expected: " + Channel.ELECTION + ".");
            }
            int ticks = now - started;
            if (++sent > BURST + ticks * ids.size()) {
                throw failure("sent " + sent + " messages in " + ticks + " ticks to " + (ids.size() - 1)
                        + " other nodes. Expected: at most one per tick and node on average.");
            }
            fly(index, ids.indexOf(outgoing.to()), copy(outgoing.message()));
        }

        /** Returns the message as the receiver reads it. */
        private Message copy(Message message) {
            wire.clear();
            codec.write(message, wire);
            byte[] bytes = wire.toBytes();
            Message copy = read(bytes);
            // A message need not implement equals. Then even two copies differ, and nothing can be compared.
            if (!copy.equals(message) && copy.equals(read(bytes))) {
                throw failure("sent " + message + ". Expected: its codec reads an equal message. Found: " + copy + ".");
            }
            return copy;
        }

        private Message read(byte[] bytes) {
            return codec.read(new WireInput(bytes), EntryRange.EMPTY);
        }

        private AssertionError failure(String what) {
            return new AssertionError(id(index) + " " + what + "\n" + ElectionCluster.this);
        }

        void receive(int from, Message message) {
            if (message instanceof Prepare prepare) {
                if (prepare.ballot().compareTo(promise) >= 0) {
                    promise = prepare.ballot();
                    fly(index, from, new Promise(promise));
                }
            } else if (message instanceof Promise granted) {
                if (granted.ballot().equals(led)) {
                    promised.add(from);
                }
            } else {
                election.receive(id(from), message);
                election.drain().forEach(this::send);
            }
        }
    }

    private final IntFunction<ElectionFactory> factories;
    private final List<NodeId> ids;
    private final List<Node> nodes = new ArrayList<>();
    private final Configuration configuration;
    private final boolean[][] linked;
    private final Randomness seeds;
    private final WireOutput wire = new WireOutput(1 << 16);
    private List<Flying> flying = new ArrayList<>();
    /** The calls of the test, without the newest ticks. */
    private final List<String> story = new ArrayList<>();

    private int now;
    private int ran;
    private int copies = 1;

    /**
     * Creates connected elections, before their first tick.
     *
     * @param factories returns the factory for the election of a node
     * @param quorums the sizes of the prepare quorum and the accept quorum
     * @param size the number of nodes
     * @param seed the seed of all randomness
     */
    public ElectionCluster(IntFunction<ElectionFactory> factories, Quorums quorums, int size, long seed) {
        this.factories = factories;
        configuration = Configuration.genesis("test", CoreCluster.members(size), quorums);
        ids = configuration.voterIds();
        linked = new boolean[size][size];
        seeds = new Randomness(seed);
        for (int i = 0; i < size; i++) {
            nodes.add(new Node(i, Ballot.BOTTOM, false, seeds.nextLong()));
            Arrays.fill(linked[i], true);
        }
    }

    /**
     * Creates a cluster with equal nodes and majority quorums.
     *
     * @param factory the factory of all elections
     * @param size the number of nodes
     * @param seed the seed of all randomness
     * @return connected elections, before their first tick
     */
    public static ElectionCluster of(ElectionFactory factory, int size, long seed) {
        return new ElectionCluster(index -> factory, Quorums.majority(size), size, seed);
    }

    /**
     * Returns the name of a node.
     *
     * @param index the index of the node
     * @return n1 for 0, and so on
     */
    public NodeId id(int index) {
        return ids.get(index);
    }

    /**
     * Returns the election of a node.
     *
     * @param index the index of the node
     * @return the election of its current process
     */
    public LeaderElection election(int index) {
        return nodes.get(index).election;
    }

    /**
     * Returns the ballot that each node considers elected.
     *
     * @return one ballot for each node
     */
    public List<Ballot> elected() {
        return nodes.stream().map(node -> node.election.leader()).toList();
    }

    /**
     * Lets a node prepare a ballot of its own, as after an election.
     *
     * @param index the index of the node
     * @param ballot a ballot of this node, higher than its promise
     */
    public void lead(int index, Ballot ballot) {
        tell(id(index) + " prepares " + ballot);
        nodes.get(index).lead(ballot);
    }

    /**
     * Returns the owner of a ballot.
     *
     * @param ballot a ballot of one of the nodes
     * @return the index of its owner
     */
    public int owner(Ballot ballot) {
        return ids.indexOf(ballot.owner().orElseThrow());
    }

    /**
     * Returns the ballot that a node considers elected.
     *
     * @param index the index of the node
     * @return the ballot from its election
     */
    public Ballot elected(int index) {
        return nodes.get(index).election.leader();
    }

    /**
     * Returns the promise of a node.
     *
     * @param index the index of the node
     * @return the ballot on its disk
     */
    public Ballot promise(int index) {
        return nodes.get(index).promise;
    }

    /**
     * Starts a new process of a node.
     *
     * @param index the index of the node
     * @param promise the promise on its disk
     */
    public void restart(int index, Ballot promise) {
        tell(id(index) + " restarts with the promise " + promise);
        nodes.set(index, new Node(index, promise, false, seeds.nextLong()));
    }

    /**
     * Restarts all nodes, as at the beginning of an epoch with a named leader. All nodes have promised its ballot,
     * and no election has run.
     *
     * @param leader the index of the leader
     * @return the ballot of the leader
     */
    public Ballot beginLedBy(int leader) {
        Ballot first = Ballot.of(1, 0, id(leader));
        tell("an epoch begins, led by " + first);
        for (int i = 0; i < nodes.size(); i++) {
            nodes.set(i, new Node(i, first, i == leader, seeds.nextLong()));
        }
        return first;
    }

    /**
     * Lets a node take over, as if the leader had asked for it.
     *
     * @param index the index of the node
     */
    public void takeOver(int index) {
        tell(id(index) + " takes over");
        nodes.get(index).takeOver();
    }

    /**
     * Cuts or restores one direction of a link.
     *
     * @param from the sender
     * @param to the receiver
     * @param up true if messages arrive
     */
    public void link(int from, int to, boolean up) {
        if (linked[from][to] != up) {
            tell((up ? "restore " : "cut ") + id(from) + "->" + id(to));
            linked[from][to] = up;
        }
    }

    /**
     * Cuts all links of a node.
     *
     * @param node the index of the node
     */
    public void isolate(int node) {
        for (int other = 0; other < nodes.size(); other++) {
            link(node, other, other == node);
            link(other, node, other == node);
        }
    }

    /**
     * Sets all links from an undirected graph.
     *
     * @param graph one bit for each pair: (0,1), (0,2), ... (1,2), ...
     */
    public void links(int graph) {
        int bit = 0;
        for (int i = 0; i < nodes.size(); i++) {
            for (int j = i + 1; j < nodes.size(); j++) {
                boolean up = (graph >> bit++ & 1) == 1;
                link(i, j, up);
                link(j, i, up);
            }
        }
    }

    /**
     * Delivers every message several times.
     *
     * @param times the number of copies
     */
    public void copies(int times) {
        tell("each message arrives " + times + " times");
        copies = times;
    }

    private void fly(int from, int to, Message message) {
        for (int i = 0; i < copies; i++) {
            flying.add(new Flying(from, to, message));
        }
    }

    /**
     * Runs the cluster.
     *
     * @param ticks the number of ticks
     */
    public void run(int ticks) {
        ran += ticks;
        for (int i = 0; i < ticks; i++) {
            now++;
            List<Flying> arriving = flying;
            flying = new ArrayList<>();
            for (Flying message : arriving) {
                if (linked[message.from()][message.to()]) {
                    nodes.get(message.to()).receive(message.from(), message.message());
                }
            }
            nodes.forEach(Node::tick);
        }
    }

    /** Returns a node and all nodes with a link to it that works in both directions. */
    private Stream<Node> around(Node node) {
        return nodes.stream().filter(other -> linked[node.index][other.index] && linked[other.index][node.index]);
    }

    /**
     * True if a node is quorum-connected. Such a node reaches a prepare quorum and an accept quorum over links that
     * work in both directions.
     *
     * @param index the index of the node
     * @return true if the node can lead
     */
    public boolean reachesAQuorum(int index) {
        Quorums quorums = configuration.quorums();
        return around(nodes.get(index)).count() >= Math.max(quorums.prepare(), quorums.accept());
    }

    /**
     * True if some node is quorum-connected.
     *
     * @return true if an election must find a leader
     */
    public boolean someoneReachesAQuorum() {
        return nodes.stream().anyMatch(node -> reachesAQuorum(node.index));
    }

    /**
     * Returns the working ballot. Its owner accepts proposals, and has direct links to an accept quorum that promised
     * the ballot.
     *
     * @return the highest such ballot
     */
    public Optional<Ballot> working() {
        return nodes.stream()
                .filter(node -> node.accepting()
                        && followers(node) >= configuration.quorums().accept())
                .map(node -> node.led)
                .max(Comparator.naturalOrder());
    }

    private long followers(Node leader) {
        return around(leader).filter(node -> node.promise.equals(leader.led)).count();
    }

    private void tell(String what) {
        if (ran > 0) {
            story.add("run " + ran + " ticks");
            ran = 0;
        }
        story.add(what);
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder("Done: ")
                .append(ids.size())
                .append(" nodes with ")
                .append(configuration.quorums());
        text.append(story.isEmpty() ? "" : ", ").append(Excerpt.end(story, ", ", 4_000));
        text.append(", run ").append(ran).append(" ticks.\nNow:");
        for (Node node : nodes) {
            text.append(' ').append(id(node.index)).append(" elects ").append(node.election.leader());
            text.append(" and promised ").append(node.promise).append(node.accepting() ? " (leads)." : ".");
        }
        return text.toString();
    }
}
