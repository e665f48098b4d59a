package io.quorate.internal.read;

import io.quorate.api.NodeId;
import io.quorate.internal.data.CallTime;
import io.quorate.internal.data.JoinWait;
import io.quorate.internal.data.KnownLeader;
import io.quorate.internal.data.ReplicaLimits;
import io.quorate.internal.flow.Backlog;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The linearizable reads that wait on this replica. All waiting reads share one request to the leader. Reads that
 * arrive during the request share the next one, which begins with the answer or with the next tick. They run when the index in the
 * leader's answer is applied. Owned by the loop.
 */
public final class Reads {
    /** The time after which a request without an answer is repeated. */
    private static final int TIMEOUT_TICKS = 30;

    /** The reads that have arrived before a request was sent. */
    private record Asked(long request, Deque<PendingRead<?>> reads) {}

    private record Granted(long index, long request, Deque<PendingRead<?>> reads) {}

    /**
     * Reads on the applier's lane, in the order of their deadlines. The state machine may never return, so the loop ends
     * each read at its deadline. The read still counts as open until the lane has skipped it.
     */
    private final class Passed implements Runnable {
        private final List<PendingRead<?>> reads;
        /** True if all have run at once, so that the loop need not look at each. */
        private volatile boolean isDone;
        /** The number of reads that the loop has seen end. */
        private int ended;

        Passed(Collection<PendingRead<?>> reads) {
            this.reads = List.copyOf(reads);
            long shift = scheduler.ticks() - now;
            CallTime local = null;
            for (PendingRead<?> read : reads) {
                long began = read.deadline + shift - limits.deadlineTicks();
                if (local == null || local.began() != began) {
                    local = new CallTime(began, read.deadline + shift - Backlog.margin(limits.deadlineTicks()));
                }
                read.time = read.time == null ? local : read.time;
                read.leaves = leaves;
            }
        }

        @Override
        public void run() {
            scheduler.serve(reads);
            isDone = scheduler.isEmpty();
        }

        /** Ends the reads with deadlines up to a time. Returns true if no read is left. */
        boolean end(long upTo, Consumer<PendingRead<?>> ending) {
            for (; !isDone && ended < reads.size(); ended++) {
                PendingRead<?> next = reads.get(ended);
                if (!next.outcome().isDone()) {
                    if (next.deadline > upTo) {
                        return false;
                    }
                    ending.accept(next);
                }
            }
            return true;
        }
    }

    private final NodeId self;
    private final ReplicaLimits limits;
    private final Executor applier;
    private final ReadScheduler scheduler;
    private Deque<PendingRead<?>> waiting = new ArrayDeque<>();
    private final PriorityQueue<Granted> granted =
            new PriorityQueue<>(Comparator.comparingLong(Granted::index).thenComparingLong(Granted::request));
    private final Deque<Passed> passed = new ArrayDeque<>();
    /** The number of reads without an outcome. The applier's lane changes it, too. */
    private final AtomicInteger open = new AtomicInteger();

    private final Runnable leaves = open::decrementAndGet;

    /** The local reads that wait until this node is added. Before that, it has no state of the cluster. */
    private final Deque<PendingRead<?>> stateless = new ArrayDeque<>();

    private Executor whenOpen = Runnable::run;

    /** The open requests, the oldest first. */
    private final Deque<Asked> asked = new ArrayDeque<>();

    private KnownLeader leadership = KnownLeader.NONE;
    private Optional<String> closedReason = Optional.empty();
    private Optional<String> removedReason = Optional.empty();
    private Optional<JoinWait> joinWait = Optional.empty();
    private Optional<String> formingReason = Optional.empty();
    private long request;
    private long askedAt;
    private long applied;
    private long now;
    private boolean isBackingOff;

    /** True from a change of the leader until its first answer. */
    private boolean isLeaderNew;

    /**
     * Creates an object without reads.
     *
     * @param limits the limits; that on waiting reads includes local ones
     * @param applier passes the reads to their turns
     * @param earlier the number before the first request. Each directory of a node uses other numbers, so that a late
     *     answer to an earlier directory is ignored
     */
    public Reads(NodeId self, ReplicaLimits limits, Executor applier, ReadScheduler scheduler, long earlier) {
        this.limits = limits;
        this.applier = applier;
        this.scheduler = scheduler;
        this.self = self;
        this.request = earlier;
    }

    /**
     * Reserves a place for a read, before the loop gets it. Thread-safe.
     *
     * @return false if too many reads are open; then the caller must not add the read
     */
    public boolean admit() {
        if (open.incrementAndGet() > limits.waitingReads()) {
            open.decrementAndGet();
            return false;
        }
        return true;
    }

    /** Adds an admitted read. */
    public void add(PendingRead<?> read) {
        read.deadline = now + limits.deadlineTicks();
        closedReason.or(() -> removedReason).ifPresentOrElse(reason -> drop(read, reason), () -> waiting.add(read));
    }

    /**
     * Adds an admitted read that needs no answer of the leader: it runs on the state that is applied here.
     *
     * @param start runs a task as soon as this replica may use its state
     */
    public void addLocal(PendingRead<?> read, Executor start) {
        read.deadline = now + limits.deadlineTicks();
        if (closedReason.isPresent()) {
            drop(read, closedReason.get());
        } else if (joinWait.isPresent()) {
            stateless.add(read);
            whenOpen = start;
        } else {
            pass(List.of(read), start);
        }
    }

    /** Adds a read that needs no place and no deadline, because its client has both. Called on the applier's lane. */
    public void addOnLane(PendingRead<?> read) {
        scheduler.serve(List.of(read));
    }

    /** Sets a task that runs on the applier's lane after reads that arrived together, and after each one that had to wait. */
    public void afterServing(Runnable task) {
        scheduler.afterServing = task;
    }

    /** Lets all further reads run at once. */
    public void disableFlowControl() {
        scheduler.isPaced = false;
    }

    private void pass(Collection<PendingRead<?>> reads, Executor start) {
        Passed all = new Passed(reads);
        passed.add(all);
        start.execute(() -> applier.execute(all));
    }

    private void drop(PendingRead<?> read, String reason) {
        open.decrementAndGet();
        read.drop(reason);
    }

    private void dropWaiting(String reason) {
        waiting.forEach(read -> drop(read, reason));
        waiting.clear();
    }

    /**
     * Records a new leader. Repeats the request: an answer of the earlier leader would be correct, but may never
     * arrive. Reads that wait for their index ask again, too.
     */
    public void lead(KnownLeader next) {
        if (!next.equals(leadership)) {
            leadership = next;
            isLeaderNew = true;
            isBackingOff = false;
            askAgain();
        }
    }

    /** Repeats the request after a reconnect to the leader, because messages may be lost. */
    public void reconnected(NodeId peer) {
        if (leadership.isOf(peer)) {
            askAgain();
        }
    }

    /**
     * Returns the number of reads without an outcome. Thread-safe.
     *
     * @return the number, including local reads
     */
    public int open() {
        return open.get();
    }

    /** Advances the logical time by one tick. */
    public void tick() {
        now++;
        isBackingOff = false;
        if (joinWait.isPresent()) {
            long upTo = joinWait.get().endsUpTo(now, limits.deadlineTicks());
            expire(waiting, upTo, joinWait.get()::reason);
            expire(stateless, upTo, joinWait.get()::reason);
        }
        while (!asked.isEmpty() && expire(asked.peek().reads, now, this::expired) && !hasDoubtfulIndex()) {
            asked.remove();
        }
        expire(waiting, now, this::expired);
        granted.removeIf(one -> expire(one.reads, now, () -> "this replica is lagging too far to answer in time"));
        passed.removeIf(reads -> reads.end(now, this::expireOnLane));
    }

    private void expireOnLane(PendingRead<?> read) {
        read.expire("this replica did not finish the read" + inTime() + "; its health names the reason");
    }

    /** Drops the reads with deadlines up to a time. Returns true if no read is left. */
    private boolean expire(Deque<PendingRead<?>> reads, long upTo, Supplier<String> reason) {
        while (!reads.isEmpty() && reads.peek().deadline <= upTo) {
            open.decrementAndGet();
            reads.remove().expire(reason.get());
        }
        return reads.isEmpty();
    }

    private String expired() {
        return leadership
                        .leader()
                        .map(node -> "the leader " + node + " did not confirm the read")
                        .orElse("no leader is known")
                + inTime()
                + formingReason.map(reason -> ": " + reason).orElse("");
    }

    private String inTime() {
        return " within " + limits.deadlineTicks() / 100.0 + " s";
    }

    /** Cancels the open requests. Their reads wait again, before the newer ones. */
    private void askAgain() {
        askAgain(Long.MIN_VALUE);
    }

    private void askAgain(long fromRequest) {
        while (!asked.isEmpty() && asked.peekLast().request >= fromRequest) {
            asked.removeLast().reads.descendingIterator().forEachRemaining(waiting::addFirst);
        }
    }

    /**
     * Returns the request for a read index that the leader must get now. It is for all waiting reads. The newest request is
     * repeated after some time, with its number, so that an answer to the first one counts. With a new number, no read
     * would end if the leader is further away than {@link #TIMEOUT_TICKS}.
     *
     * @return the number of the request for {@link #answer}; empty if there is nothing to request
     */
    public OptionalLong next() {
        if (isBackingOff || leadership.leader().isEmpty()) {
            return OptionalLong.empty();
        }
        NodeId leader = leadership.leader().get();
        boolean isDue =
                (needsRequest() && mayBegin() && begin(leader)) || (!asked.isEmpty() && now - askedAt > TIMEOUT_TICKS);
        askedAt = isDue ? now : askedAt;
        return isDue ? OptionalLong.of(request) : OptionalLong.empty();
    }

    private boolean needsRequest() {
        return !waiting.isEmpty() || (asked.isEmpty() && hasDoubtfulIndex());
    }

    /** The index of a former leader may have been undecided, and the log of this one may end before it. */
    private boolean hasDoubtfulIndex() {
        return isLeaderNew && !granted.isEmpty() && removedReason.isEmpty();
    }

    /** Over a distance, reads need not wait for earlier ones. A near leader answers within the tick, so its batches stay as large. */
    private boolean mayBegin() {
        return asked.isEmpty() || (now > askedAt && asked.size() < LeaderReads.MAX_OF_ONE);
    }

    /** Begins a request for all waiting reads. Returns false if they must go to the leader themselves. */
    private boolean begin(NodeId leader) {
        if (!limits.forward() && !leader.equals(self)) {
            open.addAndGet(-waiting.size());
            waiting.forEach(read -> read.notLeader(leader));
            waiting.clear();
        }
        if (!needsRequest()) {
            return false;
        }
        asked.add(new Asked(++request, waiting));
        waiting = new ArrayDeque<>();
        return true;
    }

    /**
     * Handles an answer of the leader. It also holds for the reads of earlier requests, and never for those of later ones.
     *
     * @param index the reads may run when this index is applied; -1 to ask again
     */
    public void answer(long toRequest, long index) {
        if (asked.isEmpty() || toRequest < asked.peek().request || toRequest > request) {
            return;
        }
        if (index < 0) {
            isBackingOff = true;
            askAgain(toRequest); // A leader with too many reads may still grant the earlier ones.
            return;
        }
        Deque<PendingRead<?>> covered = asked.remove().reads;
        while (!asked.isEmpty() && asked.peek().request <= toRequest) {
            covered.addAll(asked.remove().reads);
        }
        if (isLeaderNew) {
            isLeaderNew = false;
            lowerGranted(index);
        }
        granted.add(new Granted(index, toRequest, covered));
        applied(applied);
    }

    /** Both answers are right for these reads. They keep the lower index, so that changing leaders cannot starve a replica that lags. */
    private void lowerGranted(long index) {
        List<Granted> earlier = List.copyOf(granted);
        granted.clear();
        earlier.forEach(one -> granted.add(new Granted(Math.min(one.index, index), one.request, one.reads)));
    }

    /** Runs the reads up to the last applied index. */
    public void applied(long index) {
        applied = index;
        while (!granted.isEmpty() && granted.peek().index <= index) {
            pass(granted.remove().reads, Runnable::run);
        }
    }

    /**
     * Drops the reads that need an answer of the leader, and refuses new ones while there is a reason.
     *
     * @param reason the reason why no leader answers this replica; empty if one may answer
     */
    public void refuseWhileRemoved(Optional<String> reason) {
        removedReason = reason;
        if (reason.isPresent() && !(asked.isEmpty() && waiting.isEmpty())) {
            askAgain();
            dropWaiting(reason.get());
        }
    }

    public void forming(Optional<String> reason) {
        formingReason = reason;
    }

    public void waitToJoin(Optional<JoinWait> known) {
        joinWait = known;
        if (known.isEmpty() && !stateless.isEmpty()) {
            pass(stateless, whenOpen);
            stateless.clear();
        }
    }

    /**
     * Drops all reads, and refuses new ones from now on.
     *
     * @param reason the reason, for people
     */
    public void close(String reason) {
        closedReason = Optional.of(reason);
        askAgain();
        granted.forEach(answered -> waiting.addAll(answered.reads));
        granted.clear();
        waiting.addAll(stateless);
        stateless.clear();
        dropWaiting(reason);
        passed.forEach(reads -> reads.end(Long.MAX_VALUE, read -> read.drop(reason)));
        passed.clear();
    }
}
