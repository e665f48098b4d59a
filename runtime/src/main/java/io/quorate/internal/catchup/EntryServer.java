package io.quorate.internal.catchup;

import io.quorate.api.NodeId;
import io.quorate.internal.data.KnownLeader;
import io.quorate.internal.log.EntryLoader;
import io.quorate.internal.wire.RuntimeMessage;
import io.quorate.internal.wire.RuntimeMessage.FetchRequest;
import io.quorate.internal.wire.RuntimeMessage.FetchResponse;
import io.quorate.spi.EntryBlock;
import io.quorate.spi.EntryRange;
import io.quorate.spi.logging.GuardedLogger;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Sends decided entries to learners, one after another and with limited bandwidth. A request for entries that are not
 * decided yet stays open, so that a learner without backlog gets new entries at once. Continues across epochs. Owned by
 * the loop.
 */
public final class EntryServer {
    private static final GuardedLogger LOG = new GuardedLogger(EntryServer.class);
    private static final int MAX_REQUESTS = 4;

    private final EntryLoader entries;
    private final int maxBytes;
    private final RateLimiter rate;
    private final BiConsumer<NodeId, RuntimeMessage> tell;
    private final Consumer<NodeId> offerSnapshot;
    /** The open requests of each learner by first entry. The learner that was served last comes last. */
    private final Map<NodeId, TreeMap<Long, FetchRequest>> requests = new LinkedHashMap<>();
    /** The leadership that each learner was told last. */
    private final Map<NodeId, KnownLeader> lastTold = new TreeMap<>();

    // The arguments of the last turn
    private long held;
    private long base;
    private KnownLeader leadership = KnownLeader.NONE;

    /** True while entries are read. Only one answer at a time is in memory. */
    private boolean reading;

    /**
     * Creates a server without requests.
     *
     * @param entries loads the entries
     * @param maxBytes the size limit of one answer
     * @param rate the limit for the bandwidth
     * @param tell sends an answer to a learner
     * @param offerSnapshot handles a learner that needs entries which the log no longer has
     */
    public EntryServer(
            EntryLoader entries,
            int maxBytes,
            RateLimiter rate,
            BiConsumer<NodeId, RuntimeMessage> tell,
            Consumer<NodeId> offerSnapshot) {
        this.entries = entries;
        this.maxBytes = maxBytes;
        this.rate = rate;
        this.tell = tell;
        this.offerSnapshot = offerSnapshot;
    }

    /**
     * Adds the request of a member. If the member has too many open requests, the one with the lowest index is dropped.
     *
     * @param from the member
     * @param request the requested entries
     */
    public void request(NodeId from, FetchRequest request) {
        if (request.first() < 1 || request.last() < request.first()) {
            return;
        }
        TreeMap<Long, FetchRequest> open = requests.computeIfAbsent(from, node -> new TreeMap<>());
        open.put(request.first(), request);
        // A new request may come from another epoch or a restarted process, which does not know the leader.
        lastTold.remove(from);
        if (open.size() > MAX_REQUESTS) {
            open.pollFirstEntry();
        }
    }

    /**
     * Drops the requests of all other nodes.
     *
     * @param others the nodes that may send requests
     */
    public void only(Collection<NodeId> others) {
        requests.keySet().retainAll(others);
        lastTold.keySet().retainAll(others);
    }

    /**
     * Answers the open requests at the end of a turn.
     *
     * @param held the last decided entry on this replica's disk
     * @param base the last entry that the log no longer has
     * @param leadership the current leader, as far as this replica knows
     */
    public void turn(long held, long base, KnownLeader leadership) {
        if (base > this.base && base > this.held && this.held > 0) {
            // This replica has loaded a snapshot. Other donors have answered the waiting requests long ago.
            requests.clear();
        }
        this.held = held;
        this.base = base;
        this.leadership = leadership;
        if (requests.isEmpty()) {
            return;
        }
        serve();
        requests.forEach((asker, open) -> {
            if (!open.isEmpty() && !leadership.equals(lastTold.get(asker))) {
                give(asker, EntryRange.EMPTY);
            }
        });
    }

    /** True if a learner waits for entries that are not decided here yet. */
    public boolean awaitsDecisions() {
        return !requests.isEmpty() && requests.values().stream().anyMatch(open -> open.higherKey(held) != null);
    }

    /** Forgets the leader, because this replica has entered the next epoch. An answer may still be under way. */
    public void enterEpoch() {
        leadership = KnownLeader.NONE;
    }

    private void serve() {
        while (!reading && rate.isOpenForEntries()) {
            Optional<NodeId> next = requests.entrySet().stream()
                    .filter(entry ->
                            !entry.getValue().isEmpty() && entry.getValue().firstKey() <= held)
                    .map(Map.Entry::getKey)
                    .findFirst();
            if (next.isEmpty()) {
                return;
            }
            TreeMap<Long, FetchRequest> open = requests.remove(next.get());
            requests.put(next.get(), open);
            answer(next.get(), open.pollFirstEntry().getValue());
        }
    }

    private void answer(NodeId asker, FetchRequest request) {
        if (request.first() <= base) {
            // The learner needs a snapshot. Its choice of donors depends on the leader.
            offerSnapshot.accept(asker);
            give(asker, EntryRange.EMPTY);
            return;
        }
        reading = true;
        long before = request.first() - 1;
        if (request.before() != 0 && before > base) {
            entries.block(before, before, 1, found -> compare(asker, request, found.round(0)));
            return;
        }
        // Each short answer would cost the learner a round trip, so even large blocks are joined.
        entries.blocks(request.first(), Math.min(request.last(), held), maxBytes, blocks -> {
            EntryBlock found = blocks.size() == 1 ? blocks.get(0) : EntryBlock.joined(blocks);
            reading = false;
            rate.take(found.size());
            give(asker, EntryRange.of(request.first(), found));
            serve();
        });
    }

    /** Answers only a learner that has the same history. The log may begin later now than when the answer began. */
    private void compare(NodeId asker, FetchRequest request, long round) {
        reading = false;
        TreeMap<Long, FetchRequest> open = requests.getOrDefault(asker, new TreeMap<>());
        if (round == request.before()) {
            open.putIfAbsent(request.first(), new FetchRequest(request.first(), request.last()));
        } else {
            LOG.warn("{} has another entry {} than this replica, so it gets none after it", asker, request.first() - 1);
        }
        serve();
    }

    private void give(NodeId asker, EntryRange entries) {
        lastTold.put(asker, leadership);
        tell.accept(
                asker,
                new FetchResponse(held, leadership.leader(), leadership.round().number(), entries));
    }
}
