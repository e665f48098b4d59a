package io.quorate.internal.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import io.quorate.internal.Tasks;
import io.quorate.internal.request.LeaderClock;
import io.quorate.internal.state.TimerTable;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The test plays the log of the leader, and runs the loop and the applier's lane when it wants to. */
class DueTimersTest {
    private final LeaderClock leader = new LeaderClock();
    private final TimerTable table = new TimerTable();
    private final Tasks lane = new Tasks();
    private final Tasks loop = new Tasks();
    /** The timers of each attempt to append. */
    private final List<List<Long>> offered = new ArrayList<>();

    private boolean hasLeases;
    private final DueTimers timers =
            new DueTimers(leader.clock(), leader.order(), table.timers(), lane, loop, this::append, () -> hasLeases);
    private boolean isRefused;
    private long last;

    private OptionalLong append(List<Long> due) {
        offered.add(due);
        last += isRefused ? 0 : due.size();
        return isRefused ? OptionalLong.empty() : OptionalLong.of(last);
    }

    private long set(long millis) {
        long number = table.after(millis);
        timers.applied(last, table.timers().nextDue());
        return number;
    }

    private void turn() {
        timers.turn();
        lane.runAll();
        loop.runAll();
    }

    private void tick() {
        timers.tick();
        turn();
    }

    @Test
    void aTimerIsAppendedOnceWhenItIsDue() {
        long timer = set(500);
        leader.lead(1, 400);
        timers.tick();
        timers.turn();
        assertThat(lane.size())
                .as("tasks for the applier before the timer is due")
                .isZero();
        leader.lead(1, 200);
        tick();
        tick();
        assertThat(offered).containsExactly(List.of(timer));
        assertThat(timers.areFiring()).isTrue();
    }

    @Test
    void aFollowerAppendsNothing() {
        set(500);
        leader.lead(1, 600);
        leader.follow();
        tick();
        assertThat(offered).isEmpty();
    }

    @Test
    void aRefusedTimerIsOfferedAgainAfterTheNextTick() {
        set(500);
        leader.lead(1, 600);
        isRefused = true;
        tick();
        turn();
        assertThat(offered).hasSize(1);
        tick();
        assertThat(offered).hasSize(2);
    }

    /** Another leader may have removed it from the log. */
    @Test
    void aTimerOfAnEarlierRoundIsAppendedAgain() {
        long timer = set(500);
        leader.lead(1, 600);
        tick();
        leader.lead(3, 600);
        tick();
        assertThat(offered).containsExactly(List.of(timer), List.of(timer));
    }

    @Test
    void aBusyApplierGetsOnlyOneQuestion() {
        set(500);
        leader.lead(1, 600);
        for (int i = 0; i < 3; i++) {
            timers.tick();
            timers.turn();
        }
        assertThat(lane.size()).isOne();
    }

    @Test
    void manyTimersFireInPartsThatWaitForEachOtherButForNoTick() {
        for (int i = 0; i < 2_500; i++) {
            set(500);
        }
        leader.lead(1, 600);
        tick();
        timers.applied(last - 1, table.timers().nextDue());
        tick();
        assertThat(offered).map(List::size).containsExactly(8);
        for (int i = 0; i < 6; i++) {
            applyLastBatch();
        }
        assertThat(offered).map(List::size).containsExactly(8, 16, 32, 64, 128, 256, 512);
    }

    @Test
    void eachWaveBeginsWithASmallBatch() {
        for (int wave = 0; wave < 2; wave++) {
            for (int i = 0; i < 50; i++) {
                set(500);
            }
            leader.lead(1, 600);
            tick();
            for (int i = 0; i < 3; i++) {
                applyLastBatch();
            }
        }
        assertThat(offered).map(List::size).containsExactly(8, 16, 26, 8, 16, 26);
    }

    private void applyLastBatch() {
        offered.get(offered.size() - 1).forEach(table::remove);
        timers.applied(last, table.timers().nextDue());
        turn();
    }

    @Test
    void aSlowBatchIsFollowedByASmallerOne() {
        for (int i = 0; i < 500; i++) {
            set(500);
        }
        leader.lead(1, 600);
        tick();
        applyLastBatch();
        applyLastBatch();
        table.timers().worked(32 * 50_000);
        applyLastBatch();
        assertThat(offered).map(List::size).containsExactly(8, 16, 32, 5);
    }

    @Test
    void leasesLimitTheBatches() {
        hasLeases = true;
        for (int i = 0; i < 2_500; i++) {
            set(500);
        }
        leader.lead(1, 600);
        tick();
        for (int i = 0; i < 7; i++) {
            applyLastBatch();
        }
        assertThat(offered).map(List::size).endsWith(256, 384, 384);
    }

    @ParameterizedTest
    @CsvSource({"true, true, false", "true, false, true", "false, true, true"})
    void onlyACopyWithTheSettingHoldsItsTimers(boolean isWanted, boolean isCopy, boolean fires) {
        TimerHold hold = new TimerHold(NodeId.of("n1"), isWanted, timers);
        hold.begin(isCopy);
        set(500);
        leader.lead(1, 600);
        tick();
        assertThat(offered).hasSize(fires ? 1 : 0);
        assertThat(timers.areDueWithin(0)).as("the leader has work").isEqualTo(fires);
        assertThat(timers.awaitTime()).as("the leader writes stamps").isEqualTo(fires);
        assertThat(hold.healthNote().isEmpty()).isEqualTo(fires);
    }
}
