package io.quorate.omnipaxos;

import io.quorate.api.Configuration;
import io.quorate.api.EntryKind;
import io.quorate.api.Quorums;
import io.quorate.spi.Ballot;
import io.quorate.spi.ConfigurationFormat;
import io.quorate.spi.EntryBlock;
import io.quorate.testkit.core.CoreCluster;
import io.quorate.testkit.core.Envelope;
import io.quorate.testsupport.election.ScriptedElections;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Nodes with prepared disks and a scripted election. The test controls each message. */
final class Stage {
    private record Disk(Ballot promise, Ballot accepted, long decided, List<String> log) {}

    final ScriptedElections elections = new ScriptedElections();
    final Configuration configuration;
    final CoreCluster cluster;
    private final Map<String, Disk> disks = new TreeMap<>();

    Stage(int size) {
        this(size, Quorums.majority(size), OmniPaxosSettings.DEFAULTS);
    }

    Stage(int size, Quorums quorums, OmniPaxosSettings settings) {
        configuration = Configuration.genesis("omnipaxos", CoreCluster.members(size), quorums);
        cluster = CoreCluster.of(ModelledPaxos.factory(settings, elections), configuration, 1);
    }

    /** Prepares the disk of a node. Entries are written as {@code a1}: payload a, round 1. {@code |} is a stop-sign. */
    Stage disk(String node, Ballot accepted, long decided, String... entries) {
        disks.put(node, new Disk(accepted, accepted, decided, Arrays.asList(entries)));
        return this;
    }

    /** Prepares a disk with a promise above the accepted ballot. */
    Stage disk(String node, Ballot promise, Ballot accepted, long decided, List<String> entries) {
        disks.put(node, new Disk(promise, accepted, decided, entries));
        return this;
    }

    /** Starts all nodes on their disks and drops their first messages. */
    Stage start() {
        // The first start omits the decided index: the checks require each decided entry on enough disks.
        disks.forEach((node, disk) -> start(node, disk, 0));
        disks.forEach((node, disk) -> start(node, disk, disk.decided()));
        cluster.dropAll();
        return this;
    }

    /** Starts one node on its disk as a new process. */
    void start(String node) {
        start(node, disks.get(node), disks.get(node).decided());
    }

    private void start(String node, Disk disk, long decided) {
        EntryBlock[] entries = IntStream.range(0, disk.log().size())
                .mapToObj(i -> entry(i + 1, disk.log().get(i)))
                .toArray(EntryBlock[]::new);
        cluster.prepare(node, Servers.stored(disk.promise(), disk.accepted(), decided), entries);
    }

    private EntryBlock entry(long index, String entry) {
        int round = entry.charAt(1) - '0';
        return entry.charAt(0) == '|'
                ? EntryBlock.of(
                        EntryKind.STOP_SIGN,
                        round,
                        ConfigurationFormat.encode(configuration.nextEpoch().at(index)))
                : CoreCluster.entry(round, entry.substring(0, 1));
    }

    /** Makes the election of a node name one of its own ballots. */
    void elect(String node, Ballot ballot) {
        elections.elect(node, ballot);
        cluster.tick(node, 1);
    }

    /** Elects a node and delivers all messages. */
    void lead(String node, Ballot ballot) {
        elect(node, ballot);
        cluster.deliverAll();
    }

    /** Elects a node and delivers the chosen messages. */
    void lead(String node, Ballot ballot, Predicate<Envelope> which) {
        elect(node, ballot);
        cluster.deliverAll(which);
    }

    /** Returns the first matching message in flight. */
    Envelope find(Predicate<Envelope> which) {
        return cluster.inFlight().stream()
                .filter(which)
                .findFirst()
                .orElseThrow(() -> new AssertionError("no matching message in flight: " + cluster.inFlight()));
    }

    boolean flies(Predicate<Envelope> which) {
        return cluster.inFlight().stream().anyMatch(which);
    }

    /** Delivers the only matching message and returns it. */
    <M extends PaxosMessage> M deliver(Class<M> kind, String from, String to) {
        Envelope envelope = find(Servers.kind(kind, from, to));
        cluster.deliver(envelope);
        return kind.cast(envelope.message());
    }

    <M extends PaxosMessage> M peek(Class<M> kind, String from, String to) {
        return kind.cast(find(Servers.kind(kind, from, to)).message());
    }

    PaxosState onDisk(String node) {
        return PaxosState.decode(cluster.stateOnDisk(node).orElseThrow());
    }
}
