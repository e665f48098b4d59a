package io.quorate.internal.health;

import io.quorate.api.ReplicaStatus.Health.State;
import io.quorate.internal.component.Component;
import io.quorate.internal.epoch.CurrentEpoch;
import io.quorate.internal.peers.PeerReports;
import io.quorate.internal.peers.Usability.Use;
import io.quorate.internal.state.ApplierActivity;
import io.quorate.internal.wire.RuntimeMessage.DownloadProgress;
import io.quorate.spi.support.Ticks;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;

/**
 * Reports the progress of this replica to the {@link HealthMonitor} and to {@link OwnUse}, and knows the tasks that excuse a lack
 * of progress. The autopilot takes the vote from a replica that is stuck without such a task. Owned by the loop.
 */
public final class ProgressWatch implements Component {
    /** A state in memory that takes longer to save counts as hung. */
    private static final long MAX_SAVING_TICKS = Ticks.ofMillis(300_000);

    /**
     * The work of this replica.
     *
     * @param applied the end of the last chunk that the applier has finished
     * @param lacksVerdict true if the replica has waited for a verdict for long
     * @param imports true while a store imports a snapshot
     */
    public record Work(
            ApplierActivity applier,
            LongSupplier applied,
            Supplier<DownloadProgress> download,
            BooleanSupplier lacksVerdict,
            BooleanSupplier imports) {}

    private final OwnUse ownUse = new OwnUse();
    private final Work work;
    private final HealthMonitor monitor;
    private final CurrentEpoch epoch;
    private final PeerReports peers;
    private final ObjLongConsumer<Use> judged;
    private long savingTicks;

    /** Creates a watch. {@code judged} gets the judgement and the last applied entry, or 0 during a long task. */
    public ProgressWatch(
            Work work, HealthMonitor monitor, CurrentEpoch epoch, PeerReports peers, ObjLongConsumer<Use> judged) {
        this.work = work;
        this.monitor = monitor;
        this.epoch = epoch;
        this.peers = peers;
        this.judged = judged;
    }

    @Override
    public void tick() {
        monitor.awaitsVerdict(awaitsVerdict());
        // Within a chunk of slow commands, only the applier knows how far it is.
        long applied = Math.max(work.applied.getAsLong(), work.applier.current() - 1);
        monitor.tick(epoch.get(), applied);
        State state = monitor.state();
        savingTicks = work.applier.isSaving() ? savingTicks + 1 : 0;
        DownloadProgress download = work.download.get();
        boolean hasLongTask = !state.canServe() && hasLongTask(state, download);
        judged.accept(ownUse.tick(state, applied + download.bytes(), hasLongTask), hasLongTask ? 0 : applied);
    }

    private boolean awaitsVerdict() {
        return work.lacksVerdict.getAsBoolean() && work.applier.current() == 0;
    }

    private boolean hasLongTaskOnApplier() {
        return work.applier.isMigrating()
                || work.applier.isLoading()
                || (savingTicks > 0 && savingTicks < MAX_SAVING_TICKS);
    }

    /** True while this replica, or the member that it waits for, does work that may take any time. */
    private boolean hasLongTask(State state, DownloadProgress download) {
        return hasLongTaskOnApplier()
                || awaitsVerdict()
                || work.imports.getAsBoolean()
                || (download.length() > 0 && download.bytes() >= download.length())
                || (state != State.STATE_MACHINE_BUSY && !peers.exporters().isEmpty());
    }
}
