package io.quorate.internal.database;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import io.quorate.internal.snapshot.LogSizeIndex;
import io.quorate.internal.state.SnapshotPolicy;
import io.quorate.spi.Mark;
import io.quorate.spi.Snapshot;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;

class DatabaseRetentionTest {
    private static final NodeId OTHER = NodeId.of("n2");
    private static final long MARGIN = 5;
    private static final long LIMIT = 100;
    private static final long TRANSFER = 1_000;
    private static final Map<NodeId, Long> DOWN = Map.of();
    private static final SnapshotPolicy POLICY = new SnapshotPolicy(20, 1 << 20, 10, MARGIN, 1 << 20, LIMIT, 1 << 20);

    private Optional<Snapshot> snapshot = Optional.empty();
    private final DatabaseRetention retention = new DatabaseRetention(POLICY, LogSizeIndex.of(POLICY), () -> snapshot);
    private long base;

    /** Lets the log reach an index, commits it, and returns the entry before the shortened log. */
    private long baseAt(long last, Map<NodeId, Long> reachable, long transferBytes) {
        retention.committed(last);
        retention.members(Set.of(OTHER), reachable, transferBytes);
        long unclaimed = retention.unclaimed(last, last, 0, Long.MAX_VALUE);
        base = Math.max(base, unclaimed);
        retention.logBeginsAfter(base);
        return base;
    }

    private static Map<NodeId, Long> at(long index) {
        return Map.of(OTHER, index);
    }

    /** Shortens the log while the other member is down, and then exports a snapshot at 1,000 for it. */
    private long beginTransfer() {
        long begin = baseAt(1_000, DOWN, 0);
        assertThat(baseAt(1_000, at(0), TRANSFER)).isEqualTo(begin);
        snapshot = Optional.of(new Snapshot(new Mark(1_000, 1), TRANSFER, 0));
        return begin;
    }

    @Test
    void nothingIsRemovedBeforeTheMembersAreKnown() {
        assertThat(retention.unclaimed(50, 50, 0, Long.MAX_VALUE)).isZero();
    }

    @Test
    void aMemberThatIsDownKeepsItsEntriesUpToTheLimit() {
        long held = baseAt(30, at(20), 0);
        assertThat(baseAt(15 + LIMIT, DOWN, 0)).isEqualTo(held);
        assertThat(baseAt(16 + LIMIT, DOWN, 0)).isGreaterThanOrEqualTo(LIMIT);
    }

    @Test
    void anExportKeepsItsOwnEntriesButLiftsNoLimitForAMemberThatIsDown() {
        baseAt(30, at(20), 0);
        retention.exporting(OptionalLong.of(60));
        assertThat(baseAt(500, DOWN, TRANSFER)).isEqualTo(60);
        retention.exporting(OptionalLong.empty());
        snapshot = Optional.of(new Snapshot(new Mark(60, 1), TRANSFER, 0));
        assertThat(baseAt(500, DOWN, 0)).isEqualTo(500 - MARGIN);
    }

    @Test
    void aReceiverHasTheHigherLimitUntilItHasCaughtUp() {
        long begin = beginTransfer();
        assertThat(baseAt(2_000, at(0), TRANSFER)).isEqualTo(begin);
        snapshot = Optional.empty();
        assertThat(baseAt(3_000, at(1_500), 0)).isEqualTo(1_500 - MARGIN);
        baseAt(3_000, at(3_000), 0);
        assertThat(baseAt(4_000, at(3_000), 0)).isEqualTo(4_000 - MARGIN);
    }

    @Test
    void aReceiverThatIsGoneLosesTheHigherLimit() {
        long begin = beginTransfer();
        assertThat(baseAt(2_000, at(0), 0)).isEqualTo(begin);
        assertThat(baseAt(2_000, DOWN, 0)).isEqualTo(2_000 - MARGIN);
    }
}
