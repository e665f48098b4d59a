package io.quorate.coordination;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.coordination.CoordinationState.Enter;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import net.javacrumbs.shedlock.core.DefaultLockingTaskExecutor;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.support.LockException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The behaviour that ShedLock's documentation promises to tasks. */
class QuorateLockProviderTest {
    private final VirtualNode node = new VirtualNode();
    private final QuorateLockProvider provider = new QuorateLockProvider(node.coordination);

    private static LockConfiguration task(String name, long atMostMillis, long atLeastMillis) {
        return new LockConfiguration(
                Instant.now(), name, Duration.ofMillis(atMostMillis), Duration.ofMillis(atLeastMillis));
    }

    private Optional<SimpleLock> lock(String name) {
        return provider.lock(task(name, 60_000, 0));
    }

    @Test
    void otherTasksOfTheSameNameAreSkipped() {
        List<String> done = new ArrayList<>();
        DefaultLockingTaskExecutor executor = new DefaultLockingTaskExecutor(provider);
        DefaultLockingTaskExecutor other = new DefaultLockingTaskExecutor(new QuorateLockProvider(node.coordination));
        Runnable task = () -> {
            done.add("first");
            assertThat(lock("report")).as("taken").isEmpty();
            other.executeWithLock((Runnable) () -> done.add("other name"), task("mail", 60_000, 0));
        };
        executor.executeWithLock(task, task("report", 60_000, 0));
        other.executeWithLock((Runnable) () -> done.add("later"), task("report", 60_000, 0));
        assertThat(done).containsExactly("first", "other name", "later");
    }

    @Test
    void aLockIsFreeAfterUnlockAndCannotBeUnlockedTwice() {
        SimpleLock lock = lock("report").orElseThrow();
        lock.unlock();
        assertThat(lock("report")).isPresent();
        assertThatThrownBy(lock::unlock).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void theLockOfADeadNodeIsReleasedAfterLockAtMostFor() {
        SimpleLock dead = provider.lock(task("report", 1_000, 0)).orElseThrow();
        node.advance(999);
        assertThat(lock("report")).isEmpty();
        node.advance(1);
        assertThat(lock("report")).isPresent();
        dead.unlock();
        assertThat(lock("report"))
                .as("a late unlock does not affect the next holder")
                .isEmpty();
    }

    /** Otherwise, no node would run the task until {@code lockAtMostFor}, which may be hours. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anOutageAtAnyCommandLeavesNoLockBehind(boolean firstCommandIsLost) {
        int failures = 0;
        node.losesLaterCommands = true;
        for (int commands = 0; commands < 12; commands++) {
            node.breaks(firstCommandIsLost);
            node.commandsBeforeFailure = commands;
            try {
                runLongTask();
            } catch (LockException e) {
                assertThat(e).hasCauseInstanceOf(IllegalStateException.class);
                failures++;
            }
            node.breaks(true);
            node.commandsBeforeFailure = 0;
            node.advance(12_000);
            node.heals();
            node.advance(200);
            assertThat(node.log.timers())
                    .as("places after an outage at command %d", commands)
                    .isZero();
        }
        assertThat(failures).as("the outage began at each command of the task").isBetween(5, 11);
    }

    private void runLongTask() {
        SimpleLock lock = provider.lock(task("report", 3_600_000, 0)).orElseThrow();
        try {
            lock = lock.extend(Duration.ofHours(2), Duration.ofSeconds(1)).orElseThrow();
        } finally {
            lock.unlock();
        }
    }

    @Test
    void bothDurationsPassWhileTheClusterIsDown() {
        assertThat(provider.lock(task("dead", 60_000, 0))).isPresent();
        provider.lock(task("short", 60_000, 10_000)).orElseThrow().unlock();
        provider.lock(task("long", 1_000, 0)).orElseThrow().extend(Duration.ofSeconds(61), Duration.ZERO);
        node.log.restart();
        node.log.date += 9_999;
        assertThat(lock("short")).isEmpty();
        node.log.date += 1;
        assertThat(lock("short")).isPresent();
        assertThat(lock("dead")).isEmpty();
        node.log.date += 50_000;
        assertThat(lock("dead")).isPresent();
        assertThat(lock("long")).isEmpty();
    }

    @Test
    void aNodeWithAWrongClockShortensNoLock() {
        CalendarLock slow = new CalendarLock(node.coordination, "a", () -> 0);
        CalendarLock fast = new CalendarLock(node.coordination, "a", () -> node.log.date + 3_600_000);
        assertThat(slow.take(60_000)).isPresent();
        assertThat(fast.take(60_000)).isEmpty();
        node.advance(60_000);
        assertThat(fast.take(60_000)).isPresent();
        node.advance(60_000);
        assertThat(slow.take(60_000)).isPresent();
    }

    /** During a rolling upgrade, nodes of the first release take locks with such a command. */
    @Test
    void aLockWithoutADateExcludesOthersUntilItsTimerFires() {
        Enter undated = new Enter("shedlock/report", new UUID(-5, 1), 60_000, false, false);
        assertThat(node.log.apply(undated)).isPresent();
        assertThat(lock("report")).isEmpty();
        node.advance(60_000);
        assertThat(lock("report")).isPresent();
        assertThat(node.log.apply(undated)).isEmpty();
    }

    @Test
    void lockAtLeastForPreventsASecondRunOfAShortTask() {
        SimpleLock lock = provider.lock(task("report", 60_000, 5_000)).orElseThrow();
        node.advance(1_000);
        lock.unlock();
        node.advance(3_999);
        assertThat(lock("report")).isEmpty();
        node.advance(1);
        assertThat(lock("report")).isPresent();
    }

    @Test
    void aLockCanBeExtendedWhileItIsHeld() {
        SimpleLock lock = provider.lock(task("report", 1_000, 0)).orElseThrow();
        node.advance(900);
        SimpleLock longer = lock.extend(Duration.ofSeconds(5), Duration.ZERO).orElseThrow();
        assertThatThrownBy(lock::unlock).as("replaced").isInstanceOf(IllegalStateException.class);
        node.advance(4_900);
        assertThat(lock("report")).isEmpty();
        node.advance(100);
        assertThat(longer.extend(Duration.ofSeconds(5), Duration.ZERO))
                .as("too late")
                .isEmpty();
        assertThat(lock("report")).isPresent();
    }
}
