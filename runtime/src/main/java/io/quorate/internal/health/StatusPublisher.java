package io.quorate.internal.health;

import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Replica.StatusListener;
import io.quorate.api.ReplicaStatus;
import io.quorate.api.ReplicaStatus.Health;
import io.quorate.api.ReplicaStatus.Health.State;
import io.quorate.api.Role;
import io.quorate.internal.lanes.Callbacks;
import io.quorate.internal.lanes.Listener;
import io.quorate.spi.Status;
import io.quorate.spi.logging.GuardedLogger;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Publishes the status of the replica. The loop and the applier write it; any thread may read it. */
public final class StatusPublisher {
    private static final GuardedLogger LOG = new GuardedLogger(StatusPublisher.class);

    private static final Health STALLED = new Health(
            State.STALLED,
            "the main thread of this replica has not run for seconds. If this lasts, the JVM lacks memory or processor"
                    + " time, or a plugin blocks. A thread dump (jstack) shows the code, in the thread whose name ends"
                    + " with -loop");

    private static final Set<State> WITHOUT_PEERS =
            EnumSet.of(State.WAITING_FOR_MEMBERS, State.NO_QUORUM, State.NO_LEADER);

    private final NodeId node;
    private final Callbacks callbacks;
    private final BooleanSupplier loopIsStalled;
    private final Supplier<Optional<String>> unreachable;
    private final List<Listener<ReplicaStatus>> listeners = new CopyOnWriteArrayList<>();
    private final LongAdder leaderChanges = new LongAdder();
    private Optional<NodeId> lastLeader = Optional.empty();
    /** The newest status, except for its indexes. They change in almost every turn, and are rarely read. */
    private ReplicaStatus status;

    private long last;
    private long decided;
    private long applied;
    /** The index that the applier has reported itself. */
    private long appliedEarly;

    /** Values that the runtime adds to the protocol's status: see {@link ReplicaStatus}. The loop reuses one object. */
    public static final class Progress {
        public List<Member> waiting = List.of();
        public long applied;
        public long base;
        public long snapshot;
        public int version = 1;
        public boolean cutOff;
        public Health health = Health.SERVING;
    }

    public StatusPublisher(NodeId node, Callbacks callbacks, BooleanSupplier loopIsStalled) {
        this(node, callbacks, loopIsStalled, Optional::empty);
    }

    /** Creates a publisher that also says why other nodes cannot connect, whenever the node lacks its peers. */
    public StatusPublisher(
            NodeId node, Callbacks callbacks, BooleanSupplier loopIsStalled, Supplier<Optional<String>> unreachable) {
        this.unreachable = unreachable;
        this.node = node;
        this.callbacks = callbacks;
        this.loopIsStalled = loopIsStalled;
        this.status = new ReplicaStatus(
                node,
                Role.FOLLOWER,
                Optional.empty(),
                Optional.empty(),
                List.of(),
                0,
                0,
                0,
                0,
                0,
                1,
                new Health(State.WAITING_FOR_MEMBERS, "is starting"));
    }

    /** Returns the status for readers. Only the loop renews it, so the reader itself has to notice a stalled loop. */
    public ReplicaStatus status() {
        boolean isStalled = loopIsStalled.getAsBoolean();
        ReplicaStatus last = published();
        return isStalled && last.isAlive() ? aside(last, STALLED) : last;
    }

    /** Returns the health for the loop, which asks in every turn. Unlike {@link #status}, it allocates nothing. */
    public synchronized Health health() {
        return status.health();
    }

    private synchronized ReplicaStatus published() {
        applied = Math.max(applied, Math.min(appliedEarly, decided));
        if (status.last() != last || status.decided() != decided || status.applied() != applied) {
            status = new ReplicaStatus(
                    node,
                    status.role(),
                    status.leader(),
                    status.configuration(),
                    status.waiting(),
                    last,
                    decided,
                    applied,
                    status.base(),
                    status.snapshot(),
                    status.version(),
                    status.health());
        }
        return status;
    }

    /** Returns the number of leaders that this replica has seen. Counts the same one again after a time without. */
    long leaderChanges() {
        return leaderChanges.sum();
    }

    public void listen(StatusListener listener) {
        listeners.add(new Listener<>(listener::changed, callbacks));
    }

    public void forming(String waitsFor) {
        aside(withCause(new Health(State.WAITING_FOR_MEMBERS, waitsFor)));
    }

    /** Adds why the members cannot be reached, if that is known, to the description of a wait for them. */
    public String withCause(String waitsFor) {
        return unreachable.get().map(cause -> waitsFor + ". But " + cause).orElse(waitsFor);
    }

    private Health withCause(Health health) {
        return WITHOUT_PEERS.contains(health.state()) ? new Health(health.state(), withCause(health.detail())) : health;
    }

    /**
     * Publishes the status of a running replica. A replica that cannot reach the others names no leader, even if its
     * protocol still does.
     */
    public void running(Status protocol, Configuration configuration, Progress progress) {
        Optional<String> delayed = callbacks.problem();
        if (delayed.isPresent() && progress.health.state().canServe()) {
            progress.health = new Health(State.STATE_MACHINE_BUSY, delayed.get());
        }
        progress.health = withCause(progress.health);
        boolean deposed = progress.cutOff && protocol.role() == Role.LEADER;
        Role role = deposed ? Role.FOLLOWER : protocol.role();
        Optional<NodeId> leader = progress.cutOff ? Optional.empty() : protocol.leader();
        synchronized (this) {
            if (status.role() == role && status.leader().equals(leader) && shows(configuration, progress)) {
                advance(protocol.last(), protocol.decided(), progress.applied);
                return;
            }
        }
        show(new ReplicaStatus(
                node,
                role,
                leader,
                Optional.of(configuration),
                progress.waiting,
                protocol.last(),
                protocol.decided(),
                progress.applied,
                progress.base,
                progress.snapshot,
                progress.version,
                progress.health));
    }

    private boolean shows(Configuration configuration, Progress progress) {
        return configuration.equals(status.configuration().orElse(null))
                && (progress.waiting.isEmpty() ? status.waiting().isEmpty() : progress.waiting.equals(status.waiting()))
                && progress.base == status.base()
                && progress.snapshot == status.snapshot()
                && progress.version == status.version()
                && progress.health.equals(status.health());
    }

    private void advance(long last, long decided, long applied) {
        this.last = last;
        this.decided = decided;
        this.applied = applied;
    }

    /** Notes the progress of the applier before the loop learns of it. Called on the applier's lane. */
    public synchronized void applied(long index) {
        appliedEarly = index;
    }

    private synchronized ReplicaStatus replace(ReplicaStatus next) {
        ReplicaStatus before = status;
        status = next;
        advance(next.last(), next.decided(), next.applied());
        return before;
    }

    private void log(ReplicaStatus before, ReplicaStatus next) {
        if (!before.leader().equals(next.leader())) {
            LOG.info(
                    "{} {}",
                    node,
                    next.leader()
                            .map(leader -> leader.equals(node) ? "leads" : "follows " + leader)
                            .orElse("knows no leader"));
        }
        if (before.health().state() != next.health().state()) {
            LOG.info(
                    "{} {}",
                    node,
                    next.canServe()
                            ? "serves clients"
                            : "cannot serve clients: " + next.health().detail());
        }
    }

    /**
     * Publishes the status of a replica that does not take part, temporarily or permanently. It neither leads nor
     * follows.
     */
    public void aside(Health health) {
        show(aside(published(), health));
    }

    private ReplicaStatus aside(ReplicaStatus before, Health health) {
        return new ReplicaStatus(
                node,
                Role.FOLLOWER,
                Optional.empty(),
                before.configuration(),
                List.of(),
                before.last(),
                before.decided(),
                before.applied(),
                before.base(),
                before.snapshot(),
                before.version(),
                health);
    }

    /** While its disk hangs, a node names no leader. To find the same one afterwards is no change. */
    private void countLeader(ReplicaStatus before, Optional<NodeId> leader) {
        Optional<NodeId> known = before.health().state() == State.DISK_HANGS ? lastLeader : before.leader();
        if (leader.isPresent() && !leader.equals(known)) {
            leaderChanges.increment();
            lastLeader = leader;
        }
    }

    private void show(ReplicaStatus next) {
        ReplicaStatus before = replace(next);
        countLeader(before, next.leader());
        log(before, next);
        boolean changed = before.role() != next.role()
                || !before.leader().equals(next.leader())
                || before.health().state() != next.health().state()
                || (next.canServe() && !before.health().equals(next.health()))
                || !before.configuration().equals(next.configuration())
                || !before.waiting().equals(next.waiting());
        if (changed) {
            LOG.debug("{} is now {}", node, next);
            listeners.forEach(listener -> listener.tell(next));
        }
    }
}
