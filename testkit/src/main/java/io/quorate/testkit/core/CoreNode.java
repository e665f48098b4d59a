package io.quorate.testkit.core;

import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.spi.Ballot;
import io.quorate.spi.EntryBlock;
import io.quorate.spi.Mark;
import io.quorate.spi.ProposalId;
import io.quorate.spi.Protocol;
import io.quorate.spi.ProtocolFactory;
import io.quorate.spi.ProtocolSetup;
import io.quorate.spi.ReadPermit;
import io.quorate.spi.Ready;
import io.quorate.spi.Status;
import io.quorate.spi.WriteBatch;
import io.quorate.spi.support.Invariant;
import io.quorate.spi.support.Randomness;
import io.quorate.testkit.model.CoreWatch;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.LongConsumer;

/** A node: a core, its log in memory, its disk, and the batches that wait to be written. */
final class CoreNode {
    /** A batch for the disk, with the promise of the core at that time. */
    private record Batch(Ready ready, Ballot promised) {}

    private final ProtocolFactory factory;
    final NodeId id;
    final UUID incarnation;
    private final Configuration configuration;
    private final long seed;
    /** The decided entries of the cluster. Each snapshot consists of the first ones. */
    private final CoreLog agreed;

    final IdlePromise idle = new IdlePromise();
    final CoreLog log = new CoreLog();
    final CoreLog disk = new CoreLog();
    private final Deque<Batch> queue = new ArrayDeque<>();
    final List<ReadPermit> permits = new ArrayList<>();
    final List<NodeId> behind = new ArrayList<>();
    private Mark taken = Mark.NONE;
    private Mark fetched = Mark.NONE;
    private Optional<byte[]> state;
    private Ballot promisedOnDisk = Ballot.BOTTOM;
    private Optional<Protocol> core = Optional.empty();
    private boolean autoPersist = true;
    private long start;
    private long newestBatch;
    private long proposals;

    /** For the message of a failure, which must not call a broken core. */
    Optional<Status> lastStatus = Optional.empty();

    CoreNode(ProtocolFactory factory, Member member, Configuration configuration, long seed, CoreLog agreed) {
        this.factory = factory;
        this.id = member.id();
        this.incarnation = member.incarnation();
        this.configuration = configuration;
        this.seed = seed;
        this.agreed = agreed;
        state = opens() ? configuration.leader().flatMap(factory::firstState) : Optional.empty();
        disk.become(CoreLog.beginning(configuration));
    }

    /**
     * True if the first configuration names this node as a voter. Then the node begins with the first state of the
     * protocol.
     */
    private boolean opens() {
        return configuration.voters().stream()
                .anyMatch(voter -> voter.id().equals(id) && voter.incarnation().equals(incarnation));
    }

    void start() {
        Invariant.check(core.isEmpty(), () -> id + " is running already");
        start++;
        log.become(disk);
        newestBatch = 0;
        proposals = 0;
        long mine = Randomness.of(seed + incarnation.getMostSignificantBits(), id + "/" + start)
                .nextLong();
        long base = disk.base().index();
        core = Optional.of(factory.create(new ProtocolSetup(
                id,
                incarnation,
                configuration(base),
                new TreeMap<>(disk.configurations(disk.last()).tailMap(base, false)),
                start == 1 && opens(),
                mine,
                state.map(byte[]::clone),
                disk.base(),
                disk.described(),
                knownToBeDecided())));
    }

    /** Returns the configuration at the end of a snapshot. */
    Configuration configuration(long index) {
        return Optional.ofNullable(agreed.configurations(index).lastEntry())
                .map(Map.Entry::getValue)
                .orElse(configuration);
    }

    /**
     * Returns the decided index that the disk proves without the core. A snapshot of the own log contains only
     * decided entries.
     */
    long knownToBeDecided() {
        return Math.max(disk.base().index(), taken.index());
    }

    void crash() {
        core = Optional.empty();
        queue.clear();
        behind.clear();
        log.become(disk);
    }

    void prepare(Optional<byte[]> newState, List<EntryBlock> entries) {
        crash();
        CoreWatch.of(factory).replaced(incarnation);
        state = newState;
        promisedOnDisk = Ballot.BOTTOM;
        taken = Mark.NONE;
        fetched = Mark.NONE;
        disk.become(Mark.NONE, entries);
    }

    void take(Mark snapshot) {
        taken = snapshot;
    }

    /** Keeps a downloaded snapshot, unless there is a newer one. The log may begin after the newer one. */
    void fetch(Mark snapshot) {
        fetched = newer(fetched, snapshot);
    }

    Mark newestSnapshot() {
        return newer(fetched, taken);
    }

    private static Mark newer(Mark one, Mark other) {
        return one.index() > other.index() ? one : other;
    }

    /** True if an entry survives a crash. */
    boolean onDisk(long index, EntryBlock entry) {
        return disk.sameAt(index, entry) || (index <= newestSnapshot().index() && agreed.sameAt(index, entry));
    }

    /** Reads the outputs of the core and queues its writes. Passes the truncation to the consumer first. */
    Ready take(LongConsumer truncation) {
        Ready ready = core().ready();
        WriteBatch writes = ready.writes();
        truncation.accept(writes.truncateFrom());
        long expected = writes.isEmpty() ? newestBatch : newestBatch + 1;
        Invariant.check(ready.batch() == expected, () -> "batch " + ready.batch() + " instead of " + expected);
        newestBatch = expected;
        if (writes.base().index() > 0) {
            checkBase(writes.base());
        }
        log.write(writes, agreed);
        if (!writes.isEmpty() || !ready.sendWhenDurable().isEmpty()) {
            queue.add(new Batch(ready, core().status().promised()));
        }
        permits.addAll(ready.reads());
        ready.behind().forEach(report -> behind.add(report.peer()));
        return ready;
    }

    /** Checks the next beginning of the log. A published snapshot must have all entries before it. */
    private void checkBase(Mark base) {
        Invariant.check(
                base.index() > log.base().index(),
                () -> "its log begins after " + log.base() + " and cannot move back to " + base);
        Invariant.check(
                base.index() <= newestSnapshot().index(),
                () -> "no snapshot has all entries that the log drops up to " + base);
        long round = agreed.entry(base.index()).round(0);
        Invariant.check(round == base.round(), () -> "begins after " + base + ", which is of round " + round);
    }

    /** True if the oldest batch may be written now. A batch without writes never waits. */
    boolean mayPersist() {
        return !queue.isEmpty() && (autoPersist || queue.peek().ready().writes().isEmpty());
    }

    boolean hasUnpersisted() {
        return !queue.isEmpty();
    }

    /** Writes the oldest batch. Returns it with the messages that waited for it. */
    Ready persistOldest() {
        Batch batch = queue.remove();
        WriteBatch writes = batch.ready().writes();
        disk.write(writes, agreed);
        writes.state().ifPresent(blob -> state = Optional.of(blob.clone()));
        promisedOnDisk = batch.promised();
        core().persisted(batch.ready().batch());
        return batch.ready();
    }

    ProposalId nextProposal() {
        return new ProposalId(id, start, ++proposals);
    }

    void autoPersist(boolean on) {
        autoPersist = on;
    }

    /** Returns the number of processes so far. */
    long starts() {
        return start;
    }

    boolean running() {
        return core.isPresent();
    }

    Protocol core() {
        return core.orElseThrow(() -> new IllegalStateException(id + " is down"));
    }

    Optional<byte[]> state() {
        return state;
    }

    Ballot promisedOnDisk() {
        return promisedOnDisk;
    }

    Mark fetched() {
        return fetched;
    }

    @Override
    public String toString() {
        return id + ": "
                + lastStatus.filter(status -> running()).map(CoreNode::describe).orElse("down");
    }

    private static String describe(Status status) {
        return String.format(
                Locale.ROOT,
                "%s in round %s, last index %d, durable %d, decided %d",
                status.role(),
                status.round(),
                status.last(),
                status.durable(),
                status.decided());
    }
}
