package io.quorate.internal.apply;

import io.quorate.internal.data.ClusterTime;
import io.quorate.internal.data.LogTime;
import io.quorate.internal.state.FailedTimers;
import io.quorate.internal.state.Failures;
import java.util.Map;
import java.util.Optional;

/**
 * The result of a task of the applier: what the loop must know of the replicated state after a chunk of entries, or after
 * a loaded snapshot. The loop cannot read that state, because it belongs to the applier's lane.
 *
 * @param time the time of the log
 * @param nextTimer the moments at which the next timers are due
 * @param version the version of the application that is in force
 * @param hasCommands true if the cluster has ever applied a command
 * @param failures the entries that were skipped so far
 * @param failedTimers the timers that have failed, and are still in the state
 * @param exceptions the indexes at which the applied command differs from the log; see {@link AppliedCommands}
 */
public record AppliedChunk(
        LogTime time,
        ClusterTime nextTimer,
        int version,
        boolean hasCommands,
        Failures failures,
        FailedTimers failedTimers,
        Map<Long, Optional<byte[]>> exceptions) {}
