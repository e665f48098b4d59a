package io.quorate.internal.verdict;

import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.internal.apply.ApplyPipeline;
import io.quorate.internal.apply.DueTimers;
import io.quorate.internal.apply.Feeder;
import io.quorate.internal.apply.Rewind;
import io.quorate.internal.apply.VersionSwitch;
import io.quorate.internal.epoch.CurrentEpoch;
import io.quorate.internal.epoch.EpochRun;
import io.quorate.internal.format.Application;
import io.quorate.internal.peers.PeerFacts;
import io.quorate.internal.peers.PeerReleases;
import io.quorate.internal.peers.PeerReports;
import io.quorate.internal.peers.Usability;
import io.quorate.internal.request.ClientRequests;
import io.quorate.internal.state.ApplierActivity;
import io.quorate.spi.Hello;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/**
 * The components of the replica that the agreement on failures uses.
 *
 * @param canUndo the result of {@link Application#canUndo}, which runs code of the application
 */
public record VerdictContext(
        Hello me,
        Application<?> application,
        boolean canUndo,
        CurrentEpoch epoch,
        ApplierActivity applier,
        Feeder feeder,
        ApplyPipeline pipeline,
        Rewind rewind,
        DueTimers timers,
        VersionSwitch versions,
        PeerReports peers,
        PeerReleases releases,
        PeerFacts facts,
        Usability usability,
        ClientRequests<?> requests,
        Executor loop,
        LongSupplier nanos) {
    /** Adds an entry of the leader to the log. Returns false if this replica cannot do so now. */
    boolean append(byte[] entry) {
        boolean isAppended =
                epoch.active().filter(now -> now.requests().append(entry)).isPresent();
        if (isAppended) {
            loop.execute(() -> {}); // Only begins the turn that carries it out.
        }
        return isAppended;
    }

    /** Returns the members other than this node. */
    List<Member> others() {
        return epoch.get().configuration().members().stream()
                .filter(member -> !member.id().equals(me.node()))
                .toList();
    }

    /** False while another member reports decided entries that this replica's log lacks, or its leader has not reported yet. */
    boolean holdsAllThatOthersHold() {
        EpochRun now = epoch.get();
        Map<NodeId, Long> held = peers.heldByEach(now.others());
        return now.status().leader().stream().allMatch(leader -> leader.equals(me.node()) || held.containsKey(leader))
                && held.values().stream().allMatch(index -> index <= now.held());
    }
}
