package io.quorate.coordination;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Client;
import io.quorate.coordination.CoordinationState.Enter;
import io.quorate.coordination.internal.HeldLock;
import io.quorate.coordination.internal.LeaseEnding;
import io.quorate.coordination.internal.LeaseEnding.Verdict;
import io.quorate.coordination.internal.LockTable;
import io.quorate.testkit.TestCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import net.javacrumbs.shedlock.core.LockConfiguration;
import org.assertj.core.groups.Tuple;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An operator lists the locks of a simulated cluster, and ends leases. */
@Tag("slow")
class OperatorTest implements LeaseEnding.Clock {
    private static final Duration HOUR = Duration.ofHours(1);

    private final TestCluster<?> cluster = TestCluster.of(3, Coordination.MACHINE);
    private final LockTable table = LockTable.of(cluster.client());
    private final Client<?> holder = cluster.client();
    /** What happens during the watch, by its time. */
    private final TreeMap<Long, Runnable> script = new TreeMap<>();

    private long now;

    @Override
    public long millis() {
        return now;
    }

    @Override
    public void pause(long millis) {
        cluster.advance(Duration.ofMillis(millis));
        now += millis;
        while (!script.isEmpty() && script.firstKey() <= now) {
            script.pollFirstEntry().getValue().run();
        }
    }

    private Lease hold() throws InterruptedException {
        return Coordination.of(holder).lock("a").acquire(HOUR);
    }

    private CompletableFuture<Lease> queue() {
        CompletableFuture<Lease> next =
                Coordination.of(cluster.client()).lock("a").request(HOUR);
        cluster.advance(Duration.ZERO);
        return next;
    }

    private Verdict end(String name, long number, boolean force) throws InterruptedException {
        return new LeaseEnding(table, this, name, number).run(force, () -> {}).verdict();
    }

    /** Takes locks as a client of 0.2.0 does. */
    private void enter(List<String> names) {
        Client<CoordinationState> client = holder.part(CoordinationState.MACHINE);
        names.stream()
                .map(name -> client.propose(new Enter(name, new UUID(-7, 1), HOUR.toMillis(), true, false)))
                .toList()
                .forEach(answer -> answer.join().orThrow());
    }

    @Test
    void theListHasLocksRolesAndScheduledTasksWithTheirWaiters() throws InterruptedException {
        Lease lease = hold();
        List<CompletableFuture<Lease>> waiters = List.of(queue(), queue());
        try (Coordination node = Coordination.of(cluster.replica("n1"))) {
            node.lead("a", role -> role.lost().toCompletableFuture().get());
            new QuorateLockProvider(node).lock(new LockConfiguration(Instant.EPOCH, "a", HOUR, Duration.ZERO));

            assertThat(table.list("", 10))
                    .extracting(HeldLock::name, HeldLock::waiters, HeldLock::renewsOften)
                    .containsExactly(
                            Tuple.tuple("lock/a", (long) waiters.size(), true),
                            Tuple.tuple("role/a", 0L, true),
                            Tuple.tuple("shedlock/a", 0L, false));
            assertThat(table.list("lock/", 10)).extracting(HeldLock::number).containsExactly(lease.number());
            assertThat(table.list("m", 10)).isEmpty();
        }
    }

    @Test
    void theListContinuesOverPagesAndVeryLongNames() {
        String longName = "lock/b" + "x".repeat(993) + "\uD83D\uDD12";
        List<String> names = new ArrayList<>();
        IntStream.range(100, 400).forEach(i -> names.addAll(List.of("lock/a" + i, longName + i)));
        names.add("lock/c");
        enter(names);

        List<HeldLock> locks = table.list("", 1_000);

        assertThat(locks).extracting(HeldLock::number).hasSize(601).doesNotHaveDuplicates();
        assertThat(locks)
                .filteredOn(HeldLock::isCut)
                .hasSize(300)
                .allMatch(lock -> lock.name().equals(longName));
        assertThat(table.list("", 260)).isEqualTo(locks.subList(0, 260));
    }

    @Test
    void theNumbersAreKnownAfterAllNodesHaveLoadedSnapshots() throws InterruptedException {
        long number = hold().number();
        holder.close();
        List.of("n1", "n2", "n3").forEach(cluster::restartFromSnapshot);

        assertThat(table.list("", 10)).extracting(HeldLock::number).containsExactly(number);
    }

    @Test
    void aListWithoutAQuorumCanBeRepeated() {
        List.of("n1", "n2").forEach(cluster::stop);

        assertThatThrownBy(() -> table.list("", 10))
                .isInstanceOfSatisfying(
                        LockTable.Failure.class,
                        failure -> assertThat(failure.isPermanent()).isFalse());
    }

    @Test
    void theLeaseOfADeadHolderEndsAfterTheWatch() throws InterruptedException {
        Lease lease = hold();
        CompletableFuture<Lease> next = queue();
        holder.close();
        script.put(LeaseEnding.SILENCE_MILLIS, () -> assertThat(next).isNotDone());

        assertThat(end("lock/a", lease.number(), false)).isEqualTo(Verdict.ENDED);

        assertThat(script).isEmpty();
        assertThat(next.join().number()).isGreaterThan(lease.number());
        assertThat(end("lock/a", lease.number(), true)).isEqualTo(Verdict.OTHER_HOLDER);
    }

    @Test
    void aLivingHolderKeepsALongLeaseEvenAgainstForce() throws InterruptedException {
        Lease first = hold();
        CompletableFuture<Lease> next = queue();
        assertThat(end("lock/a", first.number(), true)).isEqualTo(Verdict.ALIVE);

        first.close();

        assertThat(end("lock/a", next.join().number(), true))
                .as("a holder that has waited before")
                .isEqualTo(Verdict.ALIVE);
    }

    @Test
    void aSuccessorDuringTheWatchKeepsItsLease() throws InterruptedException {
        Lease lease = hold();
        CompletableFuture<Lease> next = queue();
        script.put(2_000L, lease::close);

        assertThat(end("lock/a", lease.number(), false)).isEqualTo(Verdict.OTHER_HOLDER);

        assertThat(table.list("", 10))
                .extracting(HeldLock::number)
                .containsExactly(next.join().number());
    }

    @Test
    void timeWithoutAQuorumDoesNotCountAsSilence() throws InterruptedException {
        Lease lease = Coordination.of(cluster.replica("n1")).lock("a").acquire(HOUR);
        script.put(500L, () -> List.of("n1", "n2").forEach(cluster::stop));
        script.put(1_000L, () -> now += LeaseEnding.SILENCE_MILLIS);
        script.put(26_500L, () -> cluster.restart("n2"));
        script.put(30_000L, () -> cluster.restart("n1"));

        assertThat(end("lock/a", lease.number(), false)).isEqualTo(Verdict.ALIVE);
    }

    @Test
    void aWatchThatIsInterruptedAgainAndAgainChangesNothing() throws InterruptedException {
        Lease lease = hold();
        holder.close();
        IntStream.range(0, 6).forEach(i -> script.put(i * 21_000L + 1_000, () -> now += 20_000));

        assertThat(end("lock/a", lease.number(), false)).isEqualTo(Verdict.UNSTEADY);

        assertThat(table.list("", 10)).hasSize(1);
    }

    @Test
    void aHolderThatRenewsRarelyNeedsForce() throws InterruptedException {
        enter(List.of("lock/a"));
        HeldLock lock = table.list("", 10).get(0);
        assertThat(lock.holder()).isEqualTo("unknown");

        assertThat(end("lock/a", lock.number(), false)).isEqualTo(Verdict.NEEDS_FORCE);
        assertThat(end("lock/a", lock.number() + 1, true)).isEqualTo(Verdict.OTHER_HOLDER);
        assertThat(end("lock/", lock.number(), true)).isEqualTo(Verdict.FREE);
        assertThat(end("lock/a", lock.number(), true)).isEqualTo(Verdict.ENDED);

        assertThat(table.list("", 10)).isEmpty();
    }
}
