package io.quorate.internal.database;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.spi.support.Ticks;
import org.junit.jupiter.api.Test;

class CommitTimesTest {
    private static final int SECOND = Ticks.ofMillis(1_000);
    private static final int NEVER = 3_600 * SECOND;
    private static final long FAST = 1_000;

    private final CommitTimes times = new CommitTimes(1_000_000);

    private int ticksUntilDue() {
        int ticks = 0;
        for (; !times.isDue() && ticks < NEVER; ticks++) {
            times.tick();
        }
        return ticks;
    }

    @Test
    void manyEventsMakeOneCommitDueUnlessEachCommitWritesAllOfThem() {
        CommitTimes emitting = new CommitTimes(1_000);
        emitting.emitted(1 << 20);
        assertThat(emitting.isDue()).isFalse();
        emitting.emitted(2 << 20);
        assertThat(emitting.isDue()).isTrue();
        emitting.requested();
        assertThat(emitting.isDue()).isFalse();
        emitting.committed(2 << 20);
        emitting.emitted(4 << 20);
        assertThat(emitting.isDue()).isFalse();
    }

    @Test
    void aCommandIsCommittedAfterASecondAndOnlyOnce() {
        times.handed(1, 50, false);
        assertThat(ticksUntilDue()).isEqualTo(SECOND);
        times.requested();
        assertThat(ticksUntilDue()).isEqualTo(NEVER);
    }

    @Test
    void sixteenMebibytesAreCommittedAtOnce() {
        times.handed(15, 15 << 20, false);
        assertThat(times.isDue()).isFalse();
        times.handed(1, 1 << 20, false);
        assertThat(times.isDue()).isTrue();
    }

    @Test
    void aChunkEndsAtTheThousandthEntry() {
        times.handed(300, 300, false);
        assertThat(times.nextChunk(FAST)).isEqualTo(700);
        times.handed(699, 699, false);
        assertThat(times.isDue()).isFalse();
        times.handed(times.nextChunk(FAST), 1, false);
        assertThat(times.isDue()).isTrue();
    }

    @Test
    void aChunkOfSlowOrUnknownCommandsIsShort() {
        assertThat(times.nextChunk(0)).isEqualTo(32);
        assertThat(times.nextChunk(10_000_000)).isEqualTo(25);
        assertThat(times.nextChunk(Long.MAX_VALUE)).isEqualTo(1);
    }

    @Test
    void timeStampsAreCommittedOnlyToKeepTheLogShort() {
        times.handed(999, 50_000, true);
        assertThat(ticksUntilDue()).isEqualTo(NEVER);
        times.handed(1, 50, true);
        assertThat(times.isDue()).isTrue();
    }

    @Test
    void aSnapshotIsCommittedAtOnce() {
        times.committed(1 << 30);
        times.loading();
        assertThat(times.isDue()).isTrue();
    }

    @Test
    void aPostponedCommitIsTriedAgainWithoutFurtherEntries() {
        times.requested();
        times.postponed();
        assertThat(ticksUntilDue()).isEqualTo(SECOND);
    }

    @Test
    void aLargePositionWithoutPiecesWaitsForAsMuchLogOrLonger() {
        times.committed(1 << 20);
        times.handed(5_000, 1 << 19, false);
        assertThat(times.nextChunk(FAST)).isEqualTo(1_000);
        assertThat(ticksUntilDue()).isEqualTo(5 * SECOND);
        times.requested();
        times.handed(5_000, 1 << 20, false);
        assertThat(times.isDue()).isTrue();
    }

    @Test
    void reportsGetACommitAfterAPauseOfFiveTicks() {
        times.wanted();
        for (int i = 0; i < 5; i++) {
            assertThat(times.isDue()).isFalse();
            times.tick();
        }
        assertThat(times.isDue()).isTrue();
        times.requested();
        times.wanted();
        assertThat(times.isDue()).isFalse();
    }
}
