package io.quorate.internal.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.internal.data.ClusterTime;
import io.quorate.internal.data.SystemEntry.Due;
import io.quorate.spi.MalformedException;
import io.quorate.spi.support.Randomness;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("The JVM may skip System.gc() while other tests run")
class TimersTest {
    private static final byte[] COMMAND = {1, 2, 3};

    private final Timers timers = new Timers();

    private static ClusterTime at(long running, long calendar) {
        return new ClusterTime(running, calendar);
    }

    private long after(long millis) {
        return timers.after(ClusterTime.BEGIN, millis, COMMAND);
    }

    private static List<Long> due(Timers timers, ClusterTime now, int max) {
        return timers.due(now, max).upTo(now.calendar());
    }

    private static Optional<byte[]> take(Timers timers, long number, ClusterTime now) {
        return timers.take(new Due(number, 0), now, Optional.empty());
    }

    @Test
    void aBatchKnowsTheFirstDateThatItLeavesOut() {
        long first = timers.at(100, new byte[1]);
        timers.at(200, new byte[1]);
        timers.at(300, new byte[1]);
        Timers.Batch two = timers.due(at(0, 1_000), 2);
        assertThat(two.upTo(199)).containsExactly(first);
        assertThat(two.firstDateLeft(199)).isEqualTo(200);
        assertThat(two.firstDateLeft(1_000)).isEqualTo(300);
        assertThat(timers.due(at(0, 1_000), 3).firstDateLeft(300)).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void aTimerFiresOnceAndNeverEarly() {
        long timer = after(100);
        assertThat(take(timers, timer, at(99, 9_999))).isEmpty();
        assertThat(take(timers, timer, at(100, 0))).contains(COMMAND);
        assertThat(take(timers, timer, at(200, 0))).isEmpty();
    }

    @Test
    void theEarliestTimersAreDueFirst() {
        long late = after(300);
        long early = after(100);
        long date = timers.at(5_000, COMMAND);
        assertThat(timers.nextDue()).isEqualTo(at(100, 5_000));
        assertThat(due(timers, at(300, 0), 10)).containsExactly(early, late);
        assertThat(due(timers, at(300, 5_000), 10)).containsExactly(early, late, date);
        assertThat(due(timers, at(300, 5_000), 1)).containsExactly(early, date);
        assertThat(timers.nextDue()).as("nothing has fired yet").isEqualTo(at(100, 5_000));
    }

    @Test
    void aCancelledTimerDoesNotFire() {
        long timer = timers.at(100, COMMAND);
        timers.cancel(timer);
        timers.cancel(timer);
        timers.cancel(99);
        assertThat(take(timers, timer, at(0, 100))).isEmpty();
        assertThat(timers.nextDue()).isEqualTo(ClusterTime.NEVER);
    }

    private static long millis(Duration delay) {
        return Timers.millis(delay.getSeconds(), delay.getNano());
    }

    private static long millis(Instant date) {
        return Timers.millis(date.getEpochSecond(), date.getNano());
    }

    /** An exception would make the command fail. */
    @Test
    void everyDelayAndDateIsPossible() {
        assertThat(millis(Duration.ofNanos(1))).as("never early").isEqualTo(1);
        assertThat(millis(Duration.ofMillis(1_002))).isEqualTo(1_002);
        assertThat(List.of(
                        millis(Duration.ofMillis(-1)), millis(Duration.ofSeconds(Long.MIN_VALUE)), millis(Instant.MIN)))
                .containsOnly(0L);
        timers.after(at(Long.MAX_VALUE / 2, 0), millis(Duration.ofSeconds(Long.MAX_VALUE)), COMMAND);
        timers.at(millis(Instant.MAX), COMMAND);
        assertThat(due(timers, at(Long.MAX_VALUE / 2, Long.MAX_VALUE / 2), 10)).isEmpty();
        assertThat(timers.nextDue().running()).isPositive();
    }

    @Test
    void aSnapshotHoldsAllTimersAndTheNextNumber() throws IOException {
        long gone = after(50);
        long timer = after(100);
        timers.cancel(gone);
        ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
        Timers.Kept kept = timers.kept();
        timers.cancel(timer);
        kept.write(snapshot);
        Timers restored = new Timers();
        restored.at(1, COMMAND);
        restored.become(Timers.Kept.read(new ByteArrayInputStream(snapshot.toByteArray())));
        assertThat(due(restored, at(1_000, 1_000), 10)).containsExactly(timer);
        assertThat(take(restored, timer, at(1_000, 1_000))).contains(COMMAND);
        assertThat(restored.at(1, COMMAND)).isEqualTo(timer + 1);
    }

    @Test
    void aSkipEndsAfterTheTimersAndNoticesZeroedOnes() throws IOException {
        after(50);
        after(100);
        ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
        timers.kept().write(snapshot);
        snapshot.write(7);
        byte[] bytes = snapshot.toByteArray();
        ByteArrayInputStream in = new ByteArrayInputStream(bytes);
        Timers.Kept.skip(in);
        assertThat(in.readAllBytes()).containsExactly(7);

        int head = Integer.BYTES + ByteBuffer.wrap(bytes).getInt();
        Arrays.fill(bytes, head, bytes.length, (byte) 0);
        assertThatThrownBy(() -> Timers.Kept.skip(new ByteArrayInputStream(bytes)))
                .isInstanceOf(MalformedException.class);
    }

    /** Compares many random calls with a simple map. */
    @Test
    void noTimerIsLostWhenRemovedOnesAreCleanedUp() {
        Randomness random = new Randomness(1);
        Map<Long, Long> model = new TreeMap<>();
        for (long now = 0; now < 20_000; now++) {
            ClusterTime time = at(now, 0);
            long delay = random.between(0, 9_000);
            model.put(timers.after(time, delay, COMMAND), now + delay);
            long old = random.between(1, (int) now + 1);
            if (random.chance(0.5)) {
                timers.cancel(old);
                model.remove(old);
            }
            for (long due : due(timers, time, 3)) {
                assertThat(model.remove(due)).isLessThanOrEqualTo(now);
                assertThat(take(timers, due, time)).isPresent();
            }
            assertThat(timers.count()).isEqualTo(model.size());
        }
        assertThat(due(timers, at(99_999, 0), 99_999)).hasSize(model.size()).containsAll(model.keySet());
    }

    @Test
    void aRemovedTimerReleasesItsCommand() {
        after(1_000); // Keeps the cancelled timer from the head of the queue.
        List<WeakReference<byte[]>> commands = List.of(unshared(10), unshared(2_000));
        assertThat(take(timers, 2, at(10, 0)).map(command -> command.length)).contains(COMMAND.length);
        timers.cancel(3);
        System.gc();
        assertThat(commands).allMatch(command -> command.refersTo(null));
        assertThat(timers.count()).isOne();
    }

    private WeakReference<byte[]> unshared(long millis) {
        byte[] command = COMMAND.clone();
        timers.after(ClusterTime.BEGIN, millis, command);
        return new WeakReference<>(command);
    }
}
