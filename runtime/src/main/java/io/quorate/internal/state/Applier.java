package io.quorate.internal.state;

import io.quorate.api.Command;
import io.quorate.api.Configuration;
import io.quorate.api.EntryKind;
import io.quorate.api.NodeId;
import io.quorate.api.SnapshotFormat;
import io.quorate.internal.data.CommandFailure;
import io.quorate.internal.data.EpochRound;
import io.quorate.internal.data.LogTime;
import io.quorate.internal.data.Rulings;
import io.quorate.internal.data.SystemEntry;
import io.quorate.internal.data.TimeStamp;
import io.quorate.internal.format.Application;
import io.quorate.internal.request.OpenCommands;
import io.quorate.internal.session.SessionBounds;
import io.quorate.internal.session.SessionCommand;
import io.quorate.internal.session.SessionEntry;
import io.quorate.internal.session.SessionSnapshot;
import io.quorate.internal.session.SessionTable;
import io.quorate.internal.session.SessionVerdict;
import io.quorate.spi.ConfigurationFormat;
import io.quorate.spi.EntryBlock;
import io.quorate.spi.Mark;
import io.quorate.spi.Origin;
import io.quorate.spi.ProposalId;
import io.quorate.spi.support.Invariant;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Applies decided commands, each at most once. Runs on the applier's lane.
 *
 * <p>The replicated state contains the current configuration and one row per member: the start and the sequence of its
 * last applied command. A command is applied if its origin is a member and its sequence is above the origin's row. An
 * origin sends its commands in order. So a command at or below the row was applied before, or a later one overtook it.
 * Every replica decides this in the same way.
 *
 * <p>Rows of removed members are kept for their return, up to {@link Origins#MOST_DEPARTED} of them. The session table
 * also judges the commands of client sessions.
 */
public final class Applier {
    private final NodeId self;
    private final UUID incarnation;
    private final long start;
    private final Application<?> application;
    private final ApplyContext context;
    private final OpenCommands open;
    private final Origins origins = new Origins();
    private final LogDigest log = new LogDigest();
    private final LogEras eras = new LogEras();
    private final Withheld withheld;
    private final Optional<AppliedResults> results;
    private final Executions executions;
    private final WorkMeter meter;
    private Runnable atCheck = () -> {};
    private Runnable aroundMigration = () -> {};

    /** The end of the snapshot of the start; -1 if there is none. */
    private long startIndex = -1;

    /** The head of an empty state. */
    private SnapshotHead beginning;

    /** True until a snapshot, a position or the first migration has given the state its content. */
    private boolean isUnprepared = true;

    /** The origin of the current or last command. */
    private Origin origin;

    private final SessionTable sessions = new SessionTable();
    private final SessionCommand asked = new SessionCommand();
    final PositionChanges changes;
    private final ApplierActivity activity;
    private long beforeTrial;

    private Optional<ApplyFailure> failure = Optional.empty();
    /** False from that failure until a replay begins. */
    private boolean isWhole = true;

    /** The indexes at which another command was applied than the log contains, or none. */
    private Map<Long, Optional<byte[]>> exceptions = new TreeMap<>();

    /**
     * Creates an applier with an empty state.
     *
     * @param self the name of this replica
     * @param incarnation the incarnation of its directory
     * @param start the number of this replica's start; see {@link io.quorate.internal.data.OriginNumber}
     * @param application its state and formats
     * @param open this replica's commands without an outcome; gets their results
     */
    public Applier(NodeId self, UUID incarnation, long start, Application<?> application, OpenCommands open) {
        this.self = self;
        this.incarnation = incarnation;
        this.start = start;
        this.origin = new Origin(self, start);
        this.application = application;
        this.context = new ApplyContext(application.commands());
        this.withheld = context.withheld;
        this.changes = new PositionChanges(application, sessions, context);
        this.open = open;
        this.meter = new WorkMeter(open, context.timers);
        this.results = application.keepsResults() ? Optional.of(new AppliedResults()) : Optional.empty();
        this.executions = new Executions(application, context, changes, results, withheld);
        this.activity = new ApplierActivity(
                () -> application.stored().ifPresent(stored -> stored.store().interrupt()));
    }

    public ApplierActivity activity() {
        return activity;
    }

    /**
     * Begins a new log with an empty state.
     *
     * @param configuration the current configuration
     * @param recoveries the indexes at which an operator has recovered the cluster, the oldest recovery first
     * @param datedFrom the index from which fencing numbers contain the date
     */
    public void begin(Configuration configuration, List<Long> recoveries, long datedFrom) {
        sessions.recoveredAt(recoveries);
        context.dateFrom(datedFrom);
        beginning = new SnapshotHead(Mark.NONE, 0, LogTime.BEGIN, 1, configuration, new TreeMap<>(), List.of());
        origins.become(beginning);
    }

    /** Notes the snapshot that was on disk at the start. It contains no command of this start, so it ends none. */
    public void startsWith(Mark snapshot) {
        startIndex = snapshot.index();
    }

    /** True if {@link #prepare} has any work with this application. Any thread may call this. */
    public boolean needsPreparation() {
        return application.needsPreparation();
    }

    /** Runs the migration of version 1, unless a snapshot or a position has given the state its content. */
    public void prepare() {
        if (isUnprepared && isWhole) {
            isUnprepared = false;
            try {
                executions.prepareEmpty();
            } catch (ApplyFailure e) {
                throw failed(e);
            }
        }
    }

    /**
     * Begins to return to an earlier index, after a {@link Thrown} or a failure of an entry. The caller then replaces the
     * state, and applies entries again. Clients and subscribers learn nothing of that.
     */
    public void beginReplay() {
        if (withheld.isOn()) {
            withheld.discard();
            exceptions.clear();
        }
        activity.clearInterrupt();
        isWhole = true;
        executions.replay(true);
        changes.restart(false);
    }

    /** Ends a replay, if one runs. */
    public void endReplay() {
        executions.replay(false);
    }

    /** Returns to the empty state before the first entry. A store must be empty already. */
    public void empty() {
        try {
            application.empty();
        } catch (RuntimeException e) {
            throw failed(ApplyFailure.ofEmptyState(e));
        }
        sessions.become(SessionSnapshot.NONE);
        context.timers.become(Timers.Kept.NONE);
        continueAt(beginning);
        isUnprepared = true;
        prepare();
    }

    /** Sets the task that commits a store, before and after the migrations of a switch. */
    void aroundMigration(Runnable commit) {
        aroundMigration = commit;
    }

    /** Sets what the log says about the next entries. */
    public void judge(Rulings rulings) {
        executions.judge(rulings);
    }

    /** Withholds the answers and commits of the next entries, until {@link #confirmTrial} or {@link #beginReplay}. */
    public void beginTrial() {
        withheld.begin();
        beforeTrial = context.index;
        activity.clearHurry();
    }

    public void confirmTrial() {
        checkIsWhole();
        withheld.confirm();
    }

    /**
     * Sets the task that runs when an operator compares the states of all replicas.
     *
     * @param work called on the applier's lane, when the state is exactly that of the requesting entry
     */
    public void atCheck(Runnable work) {
        atCheck = work;
    }

    /**
     * Applies the next entries of the log.
     *
     * @param block the bytes of the entries
     * @throws ApplyFailure if the state machine throws, or if this release cannot read a command. Then the applier must
     *     not apply any further entry
     * @throws Thrown if an entry that may fail alone throws. Then a replay must follow
     */
    public void apply(EntryBlock block) {
        checkIsWhole();
        try {
            applyEach(block);
        } catch (Thrown e) {
            exceptions.remove(context.index);
            activity.applying(0);
            throw e;
        } catch (ApplyFailure e) {
            if (activity.isInterrupted()) {
                activity.applying(0);
                throw new Thrown(0, CommandFailure.of(context.index, "an interrupted entry", e), "", e);
            }
            throw failed(e);
        } catch (RuntimeException | Error e) {
            failed(e);
            throw e;
        } finally {
            activity.migrating(false);
        }
    }

    /** Throws the failure after which the state may lack a part of an entry's effects. */
    void checkIsWhole() {
        if (!isWhole) {
            throw failure.get();
        }
    }

    private void applyEach(EntryBlock block) {
        ByteBuffer bytes = block.bytes();
        ByteBuffer payloads = block.bytes().asReadOnlyBuffer();
        for (int i = 0; i < block.count() && !activity.isStopped() && !isCutShort(); i++) {
            boolean migrates = migrates(block, i);
            if (migrates) {
                aroundMigration.run();
                activity.migrating(true);
            }
            advance(block, i, bytes);
            switch (block.kind(i)) {
                case COMMAND -> {
                    if (block.sequence(i) == SystemEntry.OF_LEADER) {
                        applyOfLeader(block.payload(i));
                    } else {
                        findOrigin(block, i);
                        applyOnce(block, i, payloads);
                    }
                }
                case CONFIGURATION, STOP_SIGN -> origins.configure(ConfigurationFormat.decode(block.payload(i)));
                case NOOP -> {}
            }
            if (migrates) {
                activity.migrating(false);
                withheld.show(aroundMigration);
            }
        }
        activity.applying(0);
    }

    private boolean isCutShort() {
        return withheld.isOn() && context.index > beforeTrial && activity.isHurried();
    }

    /** Moves the index, the digest and the era to the next entry. The era of a stamp follows when it is decoded. */
    private void advance(EntryBlock block, int position, ByteBuffer bytes) {
        long epoch = origins.epoch() + (block.kind(position) == EntryKind.STOP_SIGN ? 1 : 0);
        log.add(bytes, block.size(position, position + 1), epoch, block.round(position));
        context.advance();
        activity.applying(context.index);
        long index = context.index;
        long round = block.round(position);
        if (eras.mayBegin(epoch, round) && !SystemEntry.is(SystemEntry.STAMP, block, position)) {
            withheld.show(() -> eras.entry(index, epoch, round));
        }
    }

    private boolean migrates(EntryBlock block, int position) {
        return context.version < application.version()
                && SystemEntry.is(SystemEntry.SWITCH, block, position)
                && SystemEntry.find(block.payload(position)).orElse(null) instanceof SystemEntry.Switch next
                && executions.migratesTo(next.version());
    }

    /** Keeps the last origin, because consecutive commands mostly have the same one. */
    private void findOrigin(EntryBlock block, int position) {
        if (!block.isOf(position, origin)) {
            ProposalId other = block.proposal(position).orElseThrow();
            origin = new Origin(other.origin(), other.start());
        }
    }

    private void applyOnce(EntryBlock block, int position, ByteBuffer payloads) {
        long sequence = block.sequence(position);
        if (!origins.take(origin, sequence)) {
            except(Optional.empty());
            return;
        }
        // The codec of the previous command may have changed the order of this view.
        ByteBuffer payload = block.payload(position, payloads).order(ByteOrder.BIG_ENDIAN);
        if (block.isOfSession(position)) {
            applyOfSession(payload, sequence);
        } else if (executions.isRefused(origin, 0)) {
            refuse(sequence);
        } else {
            answer(sequence, execute(command(payload), sequence));
        }
    }

    private void refuse(long sequence) {
        except(Optional.empty());
        if (isOwn()) {
            withheld.show(() -> open.refused(sequence));
        }
    }

    private void answer(long sequence, Object result) {
        long index = context.index;
        if (withheld.isOn() && isOwn()) {
            withheld.show(() -> open.applied(sequence, index, result));
        } else if (isOwn()) {
            open.applied(sequence, index, result);
        }
    }

    private void applyOfLeader(ByteBuffer payload) {
        Optional<SystemEntry> found = SystemEntry.find(payload);
        if (found.isEmpty()) {
            if (!asked.read(payload)) {
                bounds(payload); // Fails for the entry of a newer release.
            }
            return;
        }
        SystemEntry entry = found.get();
        if (entry instanceof SystemEntry.Stamp stamp) {
            TimeStamp time = stamped(stamp.time());
            context.stamp(time);
            long index = context.index;
            EpochRound round = log.round(index);
            withheld.show(() -> eras.stamp(index, round, time));
        } else if (entry instanceof SystemEntry.Due due) {
            context.timers.take(due.number(), context.time.time()).ifPresent(command -> {
                except(Optional.of(command));
                meter.begin();
                executions.asTimer(() -> execute(ofTimer(due.number(), command)));
                meter.endTimer();
            });
        } else if (entry instanceof SystemEntry.Switch next) {
            executions.switchTo(next.version());
        } else if (entry instanceof SystemEntry.Verdict verdict) {
            executions.pass(verdict);
        } else if (entry instanceof SystemEntry.Marker) {
            executions.mark();
        }
    }

    /** Only the leader may write other entries of the runtime than a check, so they have no effect here. */
    private void applyOfSession(ByteBuffer payload, long sequence) {
        long session = SessionEntry.sessionOf(payload);
        if (session != 0 && executions.isRefused(origin, session)) {
            refuse(sequence);
            return;
        } else if (asked.read(payload)) {
            applyAsked(payload, sequence);
            return;
        }
        Optional<SystemEntry> ofRuntime = SystemEntry.find(payload);
        if (ofRuntime.isEmpty()) {
            sessions.at(context.time());
            report(sequence, sessions.open(context.index, bounds(payload)));
        } else if (ofRuntime.get() instanceof SystemEntry.Check && !executions.isReplaying()) {
            atCheck.run();
            answer(sequence, null);
        }
    }

    /**
     * True if this start of the replica has proposed the current command. An earlier directory of this node may have
     * used the same start numbers. A replay answers nothing.
     */
    private boolean isOwn() {
        return !executions.isReplaying()
                && origin.start() == start
                && origin.node().equals(self)
                && origins.isMember(self, incarnation);
    }

    /** Applies the command of a client. Only its origin measures the time, for the client's backpressure. */
    private Object execute(Command<?, ?> command, long sequence) {
        if (!isOwn()) {
            return execute(command);
        }
        meter.begin();
        Object result = execute(command);
        meter.endCommand(sequence);
        return result;
    }

    private Object execute(Command<?, ?> command) {
        Object result = executions.execute(command);
        if (result instanceof CommandFailure) {
            except(Optional.empty());
        }
        return result;
    }

    /** Notes for subscribers that the present entry applies another command than it contains, or none. */
    private void except(Optional<byte[]> command) {
        if (!executions.isReplaying()) {
            exceptions.put(context.index, command);
        }
    }

    /**
     * Decodes a command. During a rolling upgrade, other nodes may propose commands that this release does not know.
     */
    private Command<?, ?> command(ByteBuffer payload) {
        try {
            changes.decoding(payload);
            return application.commands().decode(payload);
        } catch (RuntimeException e) {
            throw unreadable(e);
        } catch (Error e) {
            throw failed(e);
        }
    }

    private TimeStamp stamped(ByteBuffer stamp) {
        try {
            return TimeStamp.decode(stamp);
        } catch (RuntimeException e) {
            throw unreadable(e);
        }
    }

    private Command<?, ?> ofTimer(long timer, byte[] command) {
        try {
            changes.decoding(ByteBuffer.wrap(command));
            return application.commands().decode(ByteBuffer.wrap(command));
        } catch (RuntimeException e) {
            throw failed(ApplyFailure.ofTimer(context.index, timer, e));
        }
    }

    private SessionBounds bounds(ByteBuffer opening) {
        try {
            return SessionEntry.boundsIn(opening);
        } catch (RuntimeException e) {
            throw unreadable(e);
        }
    }

    private ApplyFailure unreadable(RuntimeException cause) {
        return failed(ApplyFailure.unreadable(
                context.index, origin.node(), origin.node().equals(self), cause));
    }

    private ApplyFailure failed(Throwable cause) {
        return failed(ApplyFailure.thrown(context.index, cause));
    }

    ApplyFailure failed(ApplyFailure failed) {
        failure = Optional.of(failed);
        isWhole = false;
        return failed;
    }

    /** Applies the command whose head is in {@link #asked}, unless its session has a verdict already. */
    private void applyAsked(ByteBuffer bytes, long sequence) {
        sessions.at(context.time());
        Optional<SessionVerdict> known = sessions.judge(asked);
        if (known.isPresent()) {
            except(Optional.empty());
            report(sequence, known.get());
            return;
        }
        Command<?, ?> command = command(bytes);
        Object result = execute(command, sequence);
        if (result instanceof CommandFailure failed) {
            report(sequence, sessions.keepFailure(asked, context.index, failed.reason()));
            return;
        }
        Optional<byte[]> encoded = executions.encoded(command, result);
        sessions.keep(asked, context.index, encoded);
        if (isOwn()) {
            report(sequence, new SessionVerdict.Answered(context.index, encoded));
        }
    }

    private void report(long sequence, SessionVerdict verdict) {
        long index = context.index;
        if (withheld.isOn() && isOwn()) {
            withheld.show(() -> open.judged(sequence, index, verdict));
        } else if (isOwn()) {
            open.judged(sequence, index, verdict);
        }
    }

    /**
     * Returns the failure after which the state must not be used.
     *
     * @return the failure; empty if there was none
     */
    public Optional<ApplyFailure> failure() {
        return failure;
    }

    /**
     * Returns the framework's part of the state, for a snapshot.
     *
     * @param mark the end of the snapshot: the last applied entry
     * @return the part that precedes the application's part
     */
    public SnapshotPreface preface(Mark mark) {
        return new SnapshotPreface(head(mark), sessions.kept(), context.timers.kept());
    }

    SnapshotHead head(Mark mark) {
        checkIsWhole();
        Invariant.check(
                mark.index() == context.index,
                () -> "a snapshot at " + mark + ", but the state is at index " + context.index);
        return origins.head(mark, log.newest(), context.time, context.version, executions.failures());
    }

    /** Returns an immutable view of the state, if the state machine supports {@link SnapshotFormat#freeze}. */
    public Optional<SnapshotFormat.Frozen> freeze() {
        return application.freeze();
    }

    /**
     * Writes the state.
     *
     * @param out the destination
     * @throws IOException see {@link SnapshotFormat#save}
     */
    public void save(OutputStream out) throws IOException {
        application.save(out);
    }

    /**
     * Replaces the state by that of a snapshot. The snapshot may contain commands that this start of the replica has
     * proposed. Their results are lost.
     *
     * @param mark the end of the snapshot
     * @param in the whole snapshot
     * @throws ApplyFailure if {@code in} fails or ends too early, or if this release cannot read the content. The state
     *     is then incomplete and cannot be used
     */
    public void load(Mark mark, InputStream in) {
        replace(mark, in, Optional.empty());
    }

    /** A step that completes the sessions, timers and parts of a position. */
    interface LaterChanges {
        void repeat() throws IOException;
    }

    /** Continues from the body of a position, as {@link #load} does. The store has its content already. */
    void resume(Mark mark, InputStream body, LaterChanges later) {
        replace(mark, body, Optional.of(later));
    }

    private void replace(Mark mark, InputStream in, Optional<LaterChanges> ofPosition) {
        boolean isSnapshot = ofPosition.isEmpty();
        isUnprepared = false;
        activity.loading(true);
        SnapshotHead head;
        boolean imports = false;
        try {
            head = SnapshotHead.read(in, mark);
            executions.adopt(head.version());
            imports = isSnapshot && application.stored().isPresent();
            application.drop(); // The heap need not have room for two states.
            context.timers.become(Timers.Kept.NONE);
            sessions.become(SessionSnapshot.read(in));
            context.timers.become(Timers.Kept.read(in));
            if (isSnapshot) {
                application.load(in, head.version(), executions::scratch);
            } else {
                application.loadParts(in);
                ofPosition.get().repeat();
            }
            in.transferTo(OutputStream.nullOutputStream()); // The end of the stream checks the whole snapshot.
        } catch (IOException | RuntimeException e) {
            throw failed(imports ? ApplyFailure.ofImport(mark.index(), e) : ApplyFailure.ofSnapshot(mark.index(), e));
        } catch (Error e) {
            throw failed(ApplyFailure.thrown(mark.index(), e));
        } finally {
            activity.loading(false);
        }
        continueAt(head);
        if (!executions.isReplaying() && isSnapshot && mark.index() != startIndex) {
            origins.row(self, incarnation).ifPresentOrElse(this::crossed, open::forgotten);
        }
    }

    private void continueAt(SnapshotHead head) {
        origins.become(head);
        executions.continueAt(head);
        eras.jump(
                context.index,
                origins.epoch(),
                head.mark().round(),
                head.time().begin().round());
        EpochRound round = new EpochRound(origins.epoch(), head.mark().round());
        log.begin(head.mark().index(), round, head.log());
    }

    /**
     * Ends the commands that the snapshot contains. If the row belongs to an earlier start, the snapshot contains none
     * of this start. They stay open, because clients may propose while a restarted replica still loads its snapshot.
     */
    private void crossed(OriginRow own) {
        if (own.start() == start) {
            open.crossed(own.sequence());
        }
    }

    /**
     * Returns the indexes at which another command was applied than the log contains, since the last call.
     *
     * @return the command that was applied instead; empty if none was
     */
    public Map<Long, Optional<byte[]>> takeExceptions() {
        Map<Long, Optional<byte[]>> found = exceptions;
        exceptions = found.isEmpty() ? found : new TreeMap<>();
        return found.isEmpty() ? Collections.emptyMap() : found;
    }

    /** Returns the entries that were skipped up to the last applied one. */
    public Failures failures() {
        return executions.failures();
    }

    public LogEras eras() {
        return eras;
    }

    /** See {@link SessionTable#evictedMillis}. Any thread may call this. */
    public long evictedSessionMillis() {
        return sessions.evictedMillis();
    }

    /** See {@link SessionTable#freeBytes}. Any thread may call this. */
    public long freeSessionBytes() {
        return sessions.freeBytes();
    }

    /** Returns the results of the newest commands; empty unless the application keeps them. Any thread may call this. */
    public Optional<AppliedResults> results() {
        return results;
    }

    /**
     * Returns the timers of the application.
     *
     * @return the timers; only for the applier's lane
     */
    public Timers timers() {
        return context.timers;
    }

    public LeaseUse leases() {
        return executions.leases;
    }

    /**
     * Returns the time at the last applied entry.
     *
     * @return the last stamp
     */
    public LogTime time() {
        return context.time;
    }

    /**
     * Returns the version of the application that is in force at the last applied entry.
     *
     * @return at least 1
     */
    public int version() {
        return context.version;
    }

    /**
     * Returns the index of the last applied entry.
     *
     * @return 0 before the first
     */
    public long applied() {
        return context.index;
    }

    /**
     * Returns the digest of the decided log up to an index. It is equal on all replicas.
     *
     * @param index at most {@link #applied}
     * @return empty if the digest of this index is no longer in memory
     */
    public OptionalLong logDigest(long index) {
        return withheld.isOn() ? OptionalLong.empty() : log.at(index); // A failure in a trial leaves undecided entries.
    }

    /**
     * Returns the epoch and the round of a decided entry.
     *
     * @param index an index for which {@link #logDigest} is present
     * @return the epoch and the round
     */
    public EpochRound round(long index) {
        return log.round(index);
    }

    /**
     * Returns the last decided entry before the round of another one.
     *
     * @param index the index of the other entry
     * @return an index, or 0 if its digest is no longer in memory
     */
    public long beforeRoundOf(long index) {
        return log.beforeRoundOf(index);
    }
}
