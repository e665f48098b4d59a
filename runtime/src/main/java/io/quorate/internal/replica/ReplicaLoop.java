package io.quorate.internal.replica;

import io.quorate.api.Configuration;
import io.quorate.api.ReplicaStatus.Health;
import io.quorate.internal.catchup.EntryServer;
import io.quorate.internal.catchup.SnapshotStoreTasks;
import io.quorate.internal.catchup.SnapshotTransfers;
import io.quorate.internal.catchup.TransferSettings;
import io.quorate.internal.change.PeerReports;
import io.quorate.internal.client.ClientRequests;
import io.quorate.internal.client.ClusterClock;
import io.quorate.internal.client.KnownLeader;
import io.quorate.internal.client.OpenQuestions;
import io.quorate.internal.client.Proposals;
import io.quorate.internal.client.Reads;
import io.quorate.internal.client.Sessions;
import io.quorate.internal.data.Epoch;
import io.quorate.internal.data.LocalLog;
import io.quorate.internal.data.LogCache;
import io.quorate.internal.data.LogWriter;
import io.quorate.internal.data.OriginNumber;
import io.quorate.internal.data.Outbox;
import io.quorate.internal.data.ReplicaLimits;
import io.quorate.internal.data.RuntimeMessage;
import io.quorate.internal.format.Application;
import io.quorate.internal.lanes.Guard;
import io.quorate.internal.lanes.Loop;
import io.quorate.internal.state.ApplyFailure;
import io.quorate.internal.state.SnapshotCatalog;
import io.quorate.internal.state.StartSnapshot;
import io.quorate.spi.Channel;
import io.quorate.spi.Hello;
import io.quorate.spi.Ready;
import io.quorate.spi.Snapshot;
import io.quorate.spi.Status;
import io.quorate.spi.logging.GuardedLogger;
import io.quorate.spi.support.Invariant;
import io.quorate.spi.support.Ticks;
import io.quorate.spi.wire.MessageCodec;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Runs a replica on its loop: forms or finds the cluster, executes the turns of an epoch, and ends the replica. Owns
 * the parts of the replica, which find each other here. All methods run on the loop unless their comments say
 * otherwise.
 *
 * @param <S> the type of the state
 */
final class ReplicaLoop<S> {
    private static final GuardedLogger LOG = new GuardedLogger(ReplicaLoop.class);

    final ReplicaParts<S> parts;
    final Application<S> application;
    final RecoveredState recovered;
    final Hello me;
    final StatusPublisher publisher;
    final Loop loop;
    final LocalLog log;
    private final LogWriter writer;
    final Outbox outbox;
    final ClientRequests<S> requests;
    final ReplicaMetrics metrics;
    final DecidedLogReader logReader;
    final ApplyPipeline<S> pipeline;
    final SnapshotTransfers transfers;
    final EntryServer entryServer;
    private final EpochFactory epochFactory;
    final EpochTransition transition;
    final EpochAnnouncer announcer;
    final ClusterFormation formation;
    final PeerReports peerReports = new PeerReports();
    final PeerConnections connections;
    final ConfigurationChanges changes;
    final VersionSwitch versions;
    final DirectoryCheck directories;
    final MessageRouter router;
    final HealthMonitor monitor;
    final CurrentEpoch epoch = new CurrentEpoch();
    private final StatusPublisher.Progress progress = new StatusPublisher.Progress();

    /** The epoch that this replica opens as soon as the other members accept its start. */
    private Optional<Epoch> entering = Optional.empty();

    private Optional<Health> ended = Optional.empty();
    private boolean silent;

    ReplicaLoop(
            ReplicaParts<S> parts,
            Application<S> application,
            RecoveredState recovered,
            Hello me,
            StatusPublisher publisher) {
        ReplicaLimits limits = parts.settings().limits();
        this.parts = parts;
        this.application = application;
        this.recovered = recovered;
        this.me = me;
        this.publisher = publisher;
        this.loop = parts.lanes().loop();
        this.writer = new LogWriter(
                parts.storage(),
                recovered.identity().start().writes(),
                parts.lanes().writer(),
                loop,
                this::halt);
        writer.clock(parts.clocks()::nanos);
        long last = Math.max(
                recovered.recovery().base().index(), recovered.recovery().log().last());
        this.log = new LocalLog(new LogCache(last, limits.tailBytes()), recovered.configurations(), writer);
        this.outbox = new Outbox(parts.transport(), log.entries(), this::codec, limits.messageBytes(), writer::writes);
        this.requests = createRequests();
        this.metrics = new ReplicaMetrics(parts, publisher, requests, writer.times());
        // The order matters: some of these parts read the fields above.
        this.pipeline = new ApplyPipeline<>(this);
        TransferSettings bounds = parts.settings().transfers();
        SnapshotCatalog catalog = pipeline.scheduler.catalog();
        SnapshotStoreTasks tasks =
                new SnapshotStoreTasks(catalog.store(), parts.lanes().snapshots(), loop);
        this.transfers = new SnapshotTransfers(
                tasks,
                catalog,
                bounds,
                parts.policy().donors(),
                new SnapshotTransfers.Calls(outbox::tell, pipeline.fetchedSnapshots::add, pipeline.scheduler::wanted));
        metrics.ofSnapshots(pipeline.scheduler::failures, transfers::failures);
        this.entryServer =
                new EntryServer(log.entries(), bounds.chunkBytes(), transfers.rate(), outbox::tell, transfers::offer);
        AddressSearch search =
                new AddressSearch(parts.settings().initialCluster().members());
        this.connections = new PeerConnections(parts, loop, epoch, peerReports, entryServer, search);
        this.changes = new ConfigurationChanges(parts, me.node(), epoch, peerReports, connections::probe);
        this.versions = new VersionSwitch(
                me.node(), Math.min(application.version(), parts.settings().maxVersion()), peerReports);
        requests.proposals().versions(versions);
        this.monitor = new HealthMonitor(me, peerReports);
        this.directories = new DirectoryCheck(this);
        this.logReader = new DecidedLogReader(log.entries(), pipeline.feeder::decided, this::base);
        this.epochFactory = new EpochFactory(parts, me, log, outbox, requests);
        this.formation = new ClusterFormation(me, recovered.identity(), writer, outbox::tell, this::enter);
        this.announcer =
                new EpochAnnouncer(to -> epoch.running().ifPresent(now -> formation.announce(to, now.newestEpoch())));
        this.transition = new EpochTransition(epochFactory, log, epoch, this::continueWith, announcer);
        this.router = new MessageRouter(this);
        outbox.address(router.refreshHome());
        loop.onFailure(this::halt);
    }

    private ClientRequests<S> createRequests() {
        ReplicaLimits limits = parts.settings().limits();
        Proposals proposals = new Proposals(me.node(), OriginNumber.of(me), limits, loop);
        proposals.open().counters().clock(parts.clocks()::nanos);
        Reads reads = new Reads(
                limits,
                parts.lanes().applier(),
                leader -> limits.forward() || leader.equals(me.node()),
                me.incarnation().getLeastSignificantBits() >>> 20);
        Sessions.Context context = new Sessions.Context(
                me.cluster(),
                loop,
                proposals,
                parts.settings().sessions(),
                command -> application.commands().encode(command, limits.commandBytes()),
                application.commands()::version,
                application.commands()::decodeResult);
        OpenQuestions questions =
                new OpenQuestions(limits.waitingReads(), parts.lanes().applier());
        return new ClientRequests<>(
                proposals, reads, new Sessions<>(context), questions, new ClusterClock(me.node(), parts.clocks()));
    }

    /** Takes a snapshot for a client. */
    void snapshot(CompletableFuture<Long> result) {
        if (epoch.running().isPresent()) {
            pipeline.scheduler.ask(result);
        } else {
            Health health = publisher.status().health();
            result.completeExceptionally(new IllegalStateException(
                    "this replica does not take part, so it has no state for a snapshot: " + health.detail()));
        }
    }

    /** Returns the last index before the log. */
    long base() {
        return epoch.running().isPresent() ? epoch.get().compactedTo() : 0;
    }

    private MessageCodec codec(Channel channel) {
        return channel == Channel.RUNTIME
                ? RuntimeMessage.CODEC
                : epoch.get().core.factory().codec(channel);
    }

    // Start

    /** Starts the replica. This is the first task of the loop. */
    void begin() {
        recovered
                .epoch()
                .ifPresentOrElse(
                        this::enter, () -> formation.begin(parts.settings().initialCluster()));
        formation.others().ifPresent(connections::dial);
    }

    /** Asks the other members to accept this start before it opens the epoch. Even a new directory can be a copy. */
    private void enter(Epoch first) {
        entering = Optional.of(first);
        directories.begin(recovered.inForce(first));
    }

    private void open(Epoch first) {
        EpochRun begun = epochFactory.open(
                EpochFactory.Start.found(recovered, first),
                recovered.recovery().base().index());
        epoch.begin(begun);
        Configuration genesis = formation.genesis().orElseThrow();
        pipeline.applier.begin(Lineage.first(genesis));
        pipeline.applier.recoveredAt(Lineage.stopSigns(genesis));
        pipeline.applier.datedFrom(Lineage.datedFrom(genesis));
        pipeline.begin(recovered, startSnapshot(begun));
        takePart(begun);
        changes.begin();
        directories.end();
    }

    /** Continues with the next epoch, or with a learner instead of a protocol core. */
    private void continueWith(EpochRun next) {
        if (ended.isEmpty()) {
            requests.lead(KnownLeader.NONE);
            entryServer.enterEpoch();
            epoch.begin(next);
            pipeline.fetchedSnapshots.judgeAgain();
            takePart(next);
        }
    }

    private void takePart(EpochRun begun) {
        outbox.address(router.refreshHome().in(begun.number));
        parts.observer().opened(begun.number);
        announcer.begun(begun.newestEpoch().number());
        connections.dial(begun.addresses());
        begun.tellOthers(begun.clocks()); // They answer. Their earlier reports came too early for this replica.
        LOG.info(
                "{} takes part in cluster {}, epoch {}, {}",
                me.node(),
                me.cluster(),
                begun.number,
                begun.learner.isPresent()
                        ? "as a learner"
                        : "with protocol " + begun.core.factory().name());
    }

    /**
     * Returns the snapshot with which the state machine begins. A fetched snapshot comes first, even if the last
     * process ended before it was installed. If the core has already decided all entries of the snapshot, the core does
     * not need it. The state machine can still use it.
     */
    private Optional<Snapshot> startSnapshot(EpochRun begun) {
        StartSnapshot found = recovered.snapshots();
        Optional<Snapshot> chosen = found.choose((mark, there) -> begun.continueFrom(mark, there)
                || mark.index() <= begun.status().decided());
        Invariant.check(
                chosen.isPresent() || recovered.recovery().base().index() == 0,
                () -> "the protocol refuses " + found.fetched() + ", but the log has no beginning without it");
        return chosen;
    }

    // End

    /**
     * Handles the permanent refusal of this directory by other members. The replica ends once the reason is on disk,
     * where the next start must find it.
     */
    void refused(String reason) {
        formation.refuse(reason, () -> halt(new IllegalStateException(reason)));
    }

    /**
     * Stops the replica after a failure that makes all promises invalid. Logs the reason, and answers all waiting
     * clients.
     */
    void halt(Throwable cause) {
        if (ended.isEmpty()) {
            end(new Health(Health.State.HALTED, "halted: " + Guard.reason(cause)), "the replica has halted");
            Guard.run("logging", () -> LOG.error("{} halts", me.node(), cause));
            parts.observer().halted(cause);
        }
    }

    /**
     * Prepares the end: sends deferred decisions and saves the time, because there may be no next leader, and hands over
     * leadership.
     */
    void leave(CompletableFuture<Void> left) {
        requests.proposals().endGathering();
        CompletionStage<Void> saved = CompletableFuture.completedFuture(null);
        if (hears()) {
            saved = pipeline.stamps.leave();
            outbox.flush();
        }
        CompletableFuture<Void> released = new CompletableFuture<>();
        saved.runAfterBoth(released, () -> left.complete(null));
        changes.leave(released);
    }

    /** Closes the replica. This is the last task of the loop. */
    void close() {
        if (ended.isEmpty()) {
            end(new Health(Health.State.CLOSED, "closed"), "the replica was closed");
        }
    }

    /**
     * Ends the replica. Publishes the health first, because the embedding program may then end the process. Each step
     * is guarded: without memory or file descriptors some steps may fail, and the others must still run.
     */
    private void end(Health health, String reason) {
        ended = Optional.of(health);
        epoch.end();
        outbox.close();
        Guard.run("publishing the health", () -> publisher.aside(health));
        Guard.run("ending the formation", formation::end);
        Guard.run("answering the clients", () -> requests.close(reason));
        Guard.run("answering early readers", directories::end);
        Guard.run("answering the readers of the log", () -> logReader.close(reason));
        Guard.run("ending the snapshots", () -> pipeline.end(reason));
        Guard.run("answering the operators", () -> changes.end(reason));
    }

    // Turns

    /** Advances time, and then carries out the effects of all inputs of the turn. */
    void endTurn(int ticks) {
        try {
            for (int i = 0; i < ticks; i++) {
                tick();
            }
            carryOut();
        } catch (Throwable e) {
            halt(e);
        }
    }

    private void tick() {
        writer.tick();
        outbox.tick();
        metrics.tick(writer.ticksUnderWay(), transfers.fetched());
        directories.tick();
        requests.tick();
        if (!writer.hangs()) {
            formation.tick();
            pipeline.tick(transfers.fetched(), peerReports);
            if (epoch.running().isPresent()) {
                transfers.tick();
            }
            epoch.active().ifPresent(now -> now.tick(announcer.haveOpened(now.otherMembers(), now.number)));
            epoch.running().ifPresent(now -> announcer.tick(now.others()));
            connections.tick();
            changes.tick(connections.search().found());
            epoch.running().ifPresent(now -> {
                monitor.tick(now, pipeline.feeder.applied());
                versions.tick(
                        now.configuration().members(),
                        publisher.status().canServe(),
                        next -> now.isSettled() && now.switchTo(next));
            });
        }
    }

    private void carryOut() {
        if (ended.isPresent() || directories.isRefused()) {
            return;
        }
        noteDisk();
        if (silent) {
            return;
        }
        if (directories.admits()) {
            open(entering.orElseThrow());
        }
        if (epoch.active().isPresent()) {
            turn(epoch.get());
        }
        Optional<String> missing = formation.waitsFor();
        missing = missing.isPresent() ? missing : directories.waitsFor();
        if (missing.isPresent()) {
            publisher.forming(missing.get());
        }
        sendFrames();
    }

    private void sendFrames() {
        outbox.endTurn(pipeline.clientsWait());
        if (epoch.active().isEmpty()) {
            outbox.flush(); // The other members need the decision of a stop-sign to open the next epoch.
        } else if (pipeline.isWatched() || entryServer.awaitsDecisions()) {
            epoch.get()
                    .followed()
                    .leader()
                    .filter(leader -> !leader.equals(me.node()))
                    .ifPresent(outbox::awaitDecisions);
        }
    }

    /**
     * Notes if the disk hangs. Then this member cannot promise anything, so it must not lead or keep others from
     * leading. Its core stops, and it neither sends nor accepts messages. The other members replace it as the leader.
     */
    private void noteDisk() {
        if (writer.hangs() != silent) {
            silent = writer.hangs();
            LOG.warn(
                    "{}: {}",
                    me.node(),
                    silent
                            ? "the disk does not answer; this replica does not take part until it does"
                            : "the disk answers again");
        }
        if (silent) {
            long seconds = (long) writer.ticksUnderWay() * Ticks.MILLIS / 1000;
            publisher.aside(new Health(
                    Health.State.DISK_HANGS, "does not take part: the disk has not answered for " + seconds + " s"));
        }
    }

    /**
     * Ends a turn of the current epoch. The order matters: a downloaded snapshot and the waiting commands come before
     * the work of the core, so that they are part of it. A decided stop-sign comes last, because it may end the epoch.
     */
    private void turn(EpochRun now) {
        pipeline.install(now);
        Status afterInputs = now.status();
        if (now.follow(afterInputs.configuration())) {
            connections.dial(now.addresses());
        }
        if (!shouldGather(afterInputs)) {
            requests.proposals().endGathering();
        }
        monitor.contradictsLeader(pipeline.reports.contradicts(afterInputs.leader()));
        now.route(afterInputs, monitor.isCutOff());
        pipeline.timers.turn();
        Ready ready = now.turn();
        Status status = now.status();
        parts.observer().turned(status);
        transfers.follow(now.others(), status.leader(), status.decided());
        if (!ready.behind().isEmpty()) {
            ready.behind().forEach(lagging -> transfers.offer(lagging.peer()));
        }
        if (shouldGather(status)) { // Before the pipeline decides if the applier must wake the loop.
            requests.proposals().beginGathering();
        }
        pipeline.turn(now, status, transfers.keepAfter());
        entryServer.turn(EpochRun.held(status), now.compactedTo(), now.followed());
        long applied = pipeline.feeder.applied();
        Optional<String> noMoreResults = now.noMoreResultsReason(applied);
        Optional<String> removed = noMoreResults.isPresent() ? noMoreResults : now.removedReason();
        requests.bar(removed, noMoreResults);
        publish(now, status, removed);
        transition.turn(now, status);
    }

    private boolean shouldGather(Status status) {
        return GatheringRule.awaitsWrite(status, writer.lastWriteNanos())
                || GatheringRule.awaitsResults(status, pipeline.feeder.applied(), pipeline.tasks.nanosPerEntry());
    }

    private void publish(EpochRun now, Status status, Optional<String> removed) {
        long applied = pipeline.feeder.applied();
        progress.health = monitor.judge(
                now,
                new HealthMonitor.Facts(
                        status.leader().isPresent(),
                        applied,
                        removed,
                        transfers.note(),
                        pipeline.tasks.failure(),
                        pipeline.reports.busy(),
                        pipeline.scheduler.note(pipeline.reports.alarm())));
        progress.waiting = peerReports.waiting();
        progress.applied = applied;
        progress.base = now.compactedTo();
        progress.snapshot = pipeline.scheduler.catalog().newestIndex();
        progress.version = versions.inForce();
        progress.cutOff = monitor.isCutOff();
        publisher.running(status, now.configuration(), progress);
    }

    /** False if the replica has ended or its disk hangs. Then it ignores all messages. */
    boolean hears() {
        return ended.isEmpty() && !writer.hangs();
    }

    // The state machine

    /** Notes that the state machine has failed. The log and the protocol continue. */
    void degraded(ApplyFailure failure) {
        LOG.error("{}: {}", me.node(), failure.getMessage(), failure.getCause());
        requests.close(failure.getMessage());
        changes.release.because("cannot serve clients", failure.index());
        parts.observer().degraded(failure.getCause());
    }
}
