package io.quorate.internal.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.internal.data.ClusterTime;
import io.quorate.internal.data.CommandFailure;
import io.quorate.internal.data.Rulings;
import io.quorate.internal.data.SystemEntry;
import io.quorate.internal.data.SystemEntry.Due;
import io.quorate.internal.data.SystemEntry.FailedTimerOrder;
import io.quorate.internal.data.SystemEntry.Verdict;
import io.quorate.internal.data.Trust;
import io.quorate.spi.support.Randomness;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Timers that stay in the state after their commands have failed. */
class KeptTimersTest {
    private static final byte[] COMMAND = {1, 2, 3};
    private static final ClusterTime NOW = new ClusterTime(1_000, 1_000);

    private final Timers timers = new Timers();

    private long add() {
        return timers.after(ClusterTime.BEGIN, 100, COMMAND);
    }

    private Optional<byte[]> fail(long number, long failedAt, long index) {
        return timers.take(new Due(number, failedAt), NOW, Optional.of(new CommandFailure(index, "s", "r", "p")));
    }

    private static FailedTimers failed(Timers some) {
        return some.failed(Arrays::toString);
    }

    private static List<Long> numbers(List<FailedTimers.One> listed) {
        return listed.stream().map(FailedTimers.One::number).toList();
    }

    private static byte[] snapshot(Timers.Kept kept) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        kept.write(out);
        return out.toByteArray();
    }

    @Test
    void aFailedTimerIsNeverDueAndFiresOnlyInTheRetryOfItsLastFailure() {
        long timer = add();
        assertThat(fail(timer, 0, 7)).contains(COMMAND);
        assertThat(timers.nextDue()).isEqualTo(ClusterTime.NEVER);
        assertThat(timers.count()).isOne();
        assertThat(fail(timer, 0, 8)).as("a second entry of another leader").isEmpty();

        assertThat(fail(timer, 7, 9)).contains(COMMAND);
        assertThat(fail(timer, 7, 10)).isEmpty();
        assertThat(timers.take(new Due(timer, 9), NOW, Optional.empty())).contains(COMMAND);
        assertThat(timers.count()).isZero();
        assertThat(failed(timers)).isEqualTo(FailedTimers.NONE);
    }

    @Test
    void anOrderReachesOnlyFailedTimersAndEndsWithTheNextFailure() {
        long first = add();
        long second = add();
        long waiting = add();
        fail(first, 0, 7);
        fail(second, 0, 8);
        assertThat(timers.obey(new FailedTimerOrder(true, waiting))).isZero();
        assertThat(timers.obey(new FailedTimerOrder(false, FailedTimerOrder.ALL)))
                .isEqualTo(2);
        fail(first, 7, 9);
        assertThat(numbers(failed(timers).ordered())).containsExactly(second);
        assertThat(numbers(failed(timers).oldest())).containsExactly(second, first);

        assertThat(timers.obey(new FailedTimerOrder(true, FailedTimerOrder.ALL)))
                .isEqualTo(2);
        assertThat(timers.due(NOW, 10).upTo(0)).containsExactly(waiting);
    }

    @Test
    void aLeaseEndsWhenItsTimerFails() {
        long timer = add();
        timers.markAsLease(timer, ClusterTime.BEGIN);
        assertThat(timers.leases.shortestMillis()).isEqualTo(100);
        fail(timer, 0, 7);
        assertThat(timers.leases.shortestMillis()).isEqualTo(60_000);
    }

    @Test
    void aCopyForASnapshotKeepsItsBytesWhileTheTimerChanges() throws IOException {
        long timer = add();
        fail(timer, 0, 7);
        Timers.Kept kept = timers.kept();
        timers.obey(new FailedTimerOrder(false, timer));
        fail(timer, 7, 9);
        assertThat(HexFormat.of().formatHex(snapshot(kept)))
                .isEqualTo("000000020201" + "0000000f01006403010203" + "0701730172017000");
    }

    /** One copy follows by the changes of each commit, and another one is loaded whole. */
    @Test
    void snapshotsAndChangesKeepFailuresAndOrders() throws IOException {
        Randomness random = new Randomness(1);
        Map<Long, Long> failedAt = new HashMap<>();
        Timers follower = new Timers();
        timers.restartChanges(true);
        for (long index = 1; index <= 20_000; index++) {
            long newest = index % 3 == 1 ? add() : timers.next() - 1;
            long number = Math.max(1, newest - random.between(0, 40));
            if (random.chance(0.5)) {
                timers.cancel(number);
            } else if (random.chance(0.3)) {
                timers.obey(new FailedTimerOrder(random.chance(0.2), number));
            } else if (fail(number, failedAt.getOrDefault(number, 0L), index).isPresent()) {
                failedAt.put(number, index);
            }
            if (random.chance(0.3) && timers.haveChanged()) {
                ByteArrayOutputStream changes = new ByteArrayOutputStream();
                timers.changes().write(changes);
                timers.restartChanges(true);
                follower.repeat(Timers.Changes.read(new ByteArrayInputStream(changes.toByteArray())));
            }
            assertThat(timers.haveChanged() || failed(follower).equals(failed(timers)))
                    .isTrue();
        }
        follower.repeat(timers.changes());
        assertThat(snapshot(follower.kept())).isEqualTo(snapshot(timers.kept()));

        follower.become(Timers.Kept.NONE);
        assertThat(failed(follower)).isEqualTo(FailedTimers.NONE);
        follower.become(Timers.Kept.read(new ByteArrayInputStream(snapshot(timers.kept()))));
        assertThat(failed(follower)).isEqualTo(failed(timers));
        assertThat(failed(follower).count()).isGreaterThan(FailedTimers.MAX_LISTED);
        assertThat(failed(follower).ordered()).hasSize(FailedTimers.MAX_LISTED);
    }

    @Test
    void aPositionInPiecesKeepsAFailureAndAnOrderAsChanges() throws IOException {
        PositionStore store = new PositionStore();
        StoredNode node = new StoredNode(store, 1, 64);
        node.applier.apply(StoredNode.ofLeader(new Trust(Trust.Rule.FAIL, List.of()).encode()));
        node.apply(new StoredNode.Schedule(100)).committer.commit();

        Verdict verdict = Verdict.failed(1, new CommandFailure(3, "s", "r", "p"));
        node.applier.judge(new Rulings(Map.of(3L, verdict), List.of()));
        node.applier.apply(StoredNode.ofLeader(SystemEntry.due(1)));
        node.committer.commit();
        node.applier.apply(node.ofSession(new FailedTimerOrder(false, 1).encode()));
        node.committer.commit();

        StorePosition.Range range =
                StorePosition.of(store).flatMap(StorePosition::range).orElseThrow();
        assertThat(range.end()).isGreaterThan(range.changes());
        StoredNode restarted = new StoredNode(store, 1, 64);
        assertThat(restarted.state()).isEqualTo(node.state());
        assertThat(restarted.applier.state().failedTimers().ordered())
                .containsExactly(new FailedTimers.One(1, verdict.failure().orElseThrow(), "Cancel[timer=0]"));
    }

    @Test
    void theFailureOfAnEarlierTimerIsAChange() {
        long timer = add();
        timers.restartChanges(true);
        fail(timer, 0, 7);
        assertThat(timers.haveChanged()).isTrue();
    }
}
