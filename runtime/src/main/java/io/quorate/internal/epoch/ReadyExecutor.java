package io.quorate.internal.epoch;

import io.quorate.api.Configuration;
import io.quorate.internal.data.Epoch;
import io.quorate.internal.data.IdentityFormat;
import io.quorate.internal.log.LocalLog;
import io.quorate.internal.log.LogWriter;
import io.quorate.internal.wire.Outbox;
import io.quorate.spi.EntryBlock;
import io.quorate.spi.EntryRange;
import io.quorate.spi.LogWrite;
import io.quorate.spi.LogWrite.Cell;
import io.quorate.spi.Mark;
import io.quorate.spi.Outgoing;
import io.quorate.spi.Protocol;
import io.quorate.spi.Ready;
import io.quorate.spi.WriteBatch;
import io.quorate.spi.support.Invariant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Carries out the work that a protocol requests. Adds the bytes to entries, writes them, and sends messages. Sends some
 * messages only after the write is durable. This class ensures that order for all protocols. Owned by the loop.
 */
final class ReadyExecutor {
    private final Protocol protocol;
    private final LocalLog log;
    private final Outbox outbox;

    /** The configurations of published snapshots that have not yet replaced a part of the log, by index. */
    private final SortedMap<Long, Configuration> upcoming = new TreeMap<>();

    /** Collects the blocks of a write, which copies them. Empty between two writes. */
    private final List<EntryBlock> blocks = new ArrayList<>();

    private Epoch epoch;
    /** The last index before the log, including the write under way. */
    private long base;

    ReadyExecutor(Protocol protocol, Epoch epoch, long base, LocalLog log, Outbox outbox) {
        this.base = base;
        this.epoch = epoch;
        this.protocol = protocol;
        this.log = log;
        this.outbox = outbox;
    }

    /** Notes that a snapshot of another replica will replace the beginning of the log, in the next batch of writes. */
    void willBeginAfter(long index, Configuration inForce) {
        upcoming.put(index, inForce);
    }

    /**
     * Returns the last index before the log. Entries up to it cannot be read. This includes entries that a published
     * snapshot covers before it replaces them: the log may lack them or hold others.
     */
    long compactedTo() {
        return upcoming.isEmpty() ? base : Math.max(base, upcoming.lastKey());
    }

    /** Returns the epoch as it is on disk, or as a write under way will store it. */
    Epoch epoch() {
        return epoch;
    }

    /** Returns the configuration in force at an index, or at the beginning of the log if the index is earlier. */
    Configuration at(long index) {
        return log.configurations().at(Math.max(base, index));
    }

    /** Replaces the epoch. The caller has already written it to disk. */
    void epoch(Epoch known) {
        epoch = known;
    }

    /**
     * Removes entries from the beginning of the log that belong to earlier epochs. The core does not know them. The
     * round of the mark is not used.
     */
    void compact(long index) {
        base = index;
        log.cache().beginAfter(index);
        Map<Cell, byte[]> cells = new EnumMap<>(Cell.class);
        if (index > epoch.stopSignIndex()) {
            epoch = epoch.with(log.configurations().beginAfter(index));
            cells.put(Cell.EPOCH, IdentityFormat.encode(epoch));
        }
        log.writer().write(new LogWrite(0, new Mark(index, 0), 0, List.of(), cells), this::evict);
    }

    Outbox outbox() {
        return outbox;
    }

    long usualWriteNanos() {
        return log.writer().usualWriteNanos();
    }

    long appendedBytes() {
        return log.cache().appendedBytes();
    }

    void carryOut(Ready ready) {
        LogWrite write = ready.writes().isEmpty() ? LogWriter.NOTHING : updateCache(ready.writes());
        if (!ready.writes().isEmpty() || !ready.sendWhenDurable().isEmpty()) {
            write(ready, write);
        }
        // The write comes first. The writer does its tasks in order, and a message may need entries of this batch from
        // disk.
        for (int i = 0; i < ready.send().size(); i++) {
            Outgoing outgoing = ready.send().get(i);
            if (isAlive(outgoing, ready.writes())) {
                outbox.send(outgoing);
            }
        }
    }

    /** False if a message names entries that were truncated or compacted later in the same turn. */
    private boolean isAlive(Outgoing outgoing, WriteBatch writes) {
        return !log.entries().gone(outgoing.message().entries(), base, writes.append());
    }

    private void write(Ready ready, LogWrite write) {
        for (int i = 0; i < ready.sendWhenDurable().size(); i++) {
            if (!ready.sendWhenDurable().get(i).message().entries().isEmpty()) {
                attachThenWrite(ready, write);
                return;
            }
        }
        log.writer().write(write, () -> durable(ready.batch(), ready.sendWhenDurable()));
    }

    /** Handles the rare case that messages with entries wait for the write. The log may change meanwhile. */
    private void attachThenWrite(Ready ready, LogWrite write) {
        List<Outgoing> hot = new ArrayList<>();
        List<Outgoing> cold = new ArrayList<>();
        for (Outgoing outgoing : ready.sendWhenDurable()) {
            if (isAlive(outgoing, ready.writes())) {
                Optional<Outgoing> attached = outbox.attached(outgoing);
                attached.ifPresentOrElse(hot::add, () -> cold.add(outgoing));
            }
        }
        log.writer().write(write, () -> durable(ready.batch(), hot));
        // The writer reads these entries after the write. The messages leave when the write is durable.
        cold.forEach(outbox::sendCold);
    }

    private void durable(long batch, List<Outgoing> waiting) {
        for (int i = 0; i < waiting.size(); i++) {
            outbox.sendAttached(waiting.get(i));
        }
        protocol.persisted(batch);
        evict();
    }

    /** Lets the cache forget entries that are on disk. The core knows which ones were replaced meanwhile. */
    private void evict() {
        log.cache().evict(protocol.status().durable());
    }

    /** Adds the bytes and rounds to the entries, and puts them into the cache. Returns the write for the disk. */
    private LogWrite updateCache(WriteBatch writes) {
        if (writes.truncateFrom() != 0) {
            log.truncate(writes.truncateFrom());
        }
        boolean baseAdvances = writes.base().index() > base;
        if (baseAdvances) {
            base = writes.base().index();
            log.cache().beginAfter(base);
            upcoming.forEach(log.configurations()::replaceUpTo);
            upcoming.clear();
            epoch = epoch.with(inForce(base));
        }
        for (int i = 0; i < writes.append().size(); i++) {
            blocks.add(appendToCache(writes.append().get(i)));
        }
        long first = writes.append().isEmpty() ? 0 : writes.append().get(0).first();
        Map<Cell, byte[]> cells = writes.state().isPresent()
                ? Map.of(Cell.PROTOCOL, writes.state().get())
                : Map.of();
        LogWrite write = new LogWrite(writes.truncateFrom(), writes.base(), first, blocks, cells);
        blocks.clear();
        return baseAdvances ? write.and(Cell.EPOCH, IdentityFormat.encode(epoch)) : write;
    }

    private EntryBlock appendToCache(EntryRange range) {
        EntryBlock block = range.block().isPresent() ? range.block().get() : made(range);
        stamp(block, range);
        log.cache().append(range.first(), block);
        log.configurations().append(range.with(block));
        log.listener().append(range.first(), block);
        return block;
    }

    /**
     * Returns the configuration in force at the new beginning of the log. An epoch never uses the configuration of its
     * own stop-sign. Only a node on the way to a later epoch compacts the log after a stop-sign.
     */
    private Configuration inForce(long index) {
        Configuration inForce = log.configurations().beginAfter(index);
        Invariant.check(
                inForce.epoch() == epoch.number() || epoch.goal().isPresent(),
                () -> "the log of epoch " + epoch.number() + " must not begin after its stop-sign at index " + index);
        return inForce;
    }

    /** Sets the leader's round on proposals. Entries from a leader already have it. */
    private static void stamp(EntryBlock block, EntryRange range) {
        if (block.round(0) == 0) {
            block.stamp(range.round(range.first()));
        }
    }

    /** Creates empty entries for those that the protocol added itself. */
    private static EntryBlock made(EntryRange range) {
        EntryBlock.Builder block = new EntryBlock.Builder();
        for (EntryRange.Run run : range.runs()) {
            for (int i = 0; i < run.count(); i++) {
                block.add(EntryBlock.of(run.kind(), run.round(), new byte[0]));
            }
        }
        return block.build();
    }
}
