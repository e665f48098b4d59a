package io.quorate.coordination;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Client;
import io.quorate.api.NodeId;
import io.quorate.api.Outcome;
import io.quorate.spi.support.Randomness;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The client's part of a lock, in virtual time. */
class LeaseLockTest {
    private static final Duration LEASE = Duration.ofSeconds(10);

    private final VirtualNode node = new VirtualNode();
    private final LeaseLock lock = node.coordination.lock("a");

    private Lease granted(CompletableFuture<Lease> request) {
        node.advance(1_000);
        assertThat(request).isCompleted();
        return request.join();
    }

    @Test
    void theNextCandidateGetsTheLockWhenItIsClosed() {
        Lease first = granted(lock.request(LEASE));
        CompletableFuture<Lease> second = lock.request(LEASE);
        node.advance(100_000);
        assertThat(first.held()).as("it was renewed").isTrue();
        assertThat(second).isNotDone();
        first.close();
        assertThat(first.held()).isFalse();
        assertThat(granted(second).number()).isGreaterThan(first.number());
        assertThat(first.lost()).as("closing is no loss").isNotDone();
    }

    @Test
    void aReleaseThatIsLostOnceStillPrecedesATryAndAListing() {
        granted(lock.request(LEASE)).close();
        node.breaks(true);
        node.advance(1);
        node.heals();

        CompletableFuture<Outcome<SortedMap<String, Long>>> listing =
                node.coordination.listLocks("a", Optional.empty(), 1);
        node.advance(1_000);
        assertThat(listing.getNow(null).orThrow()).isEmpty();

        granted(lock.request(LEASE)).close();
        node.breaks(true);
        node.advance(1);
        node.heals();

        assertThat(granted(tryLock()).held()).isTrue();
    }

    @Test
    void aListingWaitsOnlyBrieflyForAReleaseThatTheClusterRefuses() {
        Lease lease = granted(lock.request(Duration.ofHours(1)));
        node.breaks(true);
        lease.close();

        CompletableFuture<Outcome<SortedMap<String, Long>>> listing =
                node.coordination.listLocks("a", Optional.empty(), 1);
        node.advance(6_000);

        assertThat(listing).isCompleted();
        assertThat(listing.join().orThrow()).containsOnlyKeys("a");
    }

    @Test
    void onlyRequestsThatWaitOrLeaveAreKept() {
        Lease held = granted(lock.request(LEASE));
        assertThat(node.coordination.own().isEmpty()).isTrue();

        CompletableFuture<Lease> waiting = lock.request(LEASE);
        node.advance(1_000);
        waiting.complete(held);
        node.advance(50);

        assertThat(node.coordination.own().isEmpty()).isTrue();
    }

    /** The application's callback runs before that of the library. */
    @Test
    void aTryFromTheCallbackOfACancellationFindsTheLockFree() {
        node.answerMillis = 50;
        CompletableFuture<Lease> request = lock.request(LEASE);
        node.advance(1);
        CompletableFuture<CompletableFuture<Lease>> retry = request.handle((lease, failure) -> tryLock());

        request.cancel(false);

        assertThat(granted(retry.join()).held()).isTrue();
    }

    @Test
    void aTryAfterAReleaseStillFindsTheNextHolder() {
        Lease first = granted(lock.request(LEASE));
        CompletableFuture<Lease> second = lock.request(LEASE);
        node.advance(1_000);
        node.answerMillis = 1;

        first.close();
        CompletableFuture<Lease> attempt = tryLock();
        node.advance(5);

        assertThat(attempt).isCompletedExceptionally();
        assertThat(second).isCompleted();
    }

    private CompletableFuture<Lease> tryLock() {
        return node.coordination
                .compete(CoordinationState.LOCKS + "a", LEASE, false)
                .granted();
    }

    @Test
    void aHolderRenewsItsLeaseThreeTimesPerLease() {
        granted(lock.request(LEASE));
        node.advance(30_000);
        assertThat(node.proposals).isBetween(9, 11);
    }

    @Test
    void aLeaseThatCannotBeRenewedIsLostBeforeTheNextCandidateGetsTheLock() {
        Lease lease = granted(lock.request(LEASE));
        node.breaks(true);
        node.advance(7_900);
        assertThat(lease.held()).isTrue();
        node.advance(100);
        assertThat(lease.held()).as("after 90 %").isFalse();
        node.advance(200);
        assertThat(lease.lost()).isCompleted();
        assertThat(node.log.timers())
                .as("the cluster still keeps the lock for this node")
                .isEqualTo(1);
        node.advance(800);
        assertThat(node.log.timers()).isZero();
    }

    /** The answer to a renewal arrives at each moment around the end of the lease. */
    @Test
    void aLeaseThatWasNotHeldIsNeverHeldAgain() {
        int losses = 0;
        for (long late = 5_500; late < 5_800; late += 7) {
            VirtualNode slow = new VirtualNode();
            slow.answerMillis = 3;
            CompletableFuture<Lease> request = slow.coordination.lock("a").request(LEASE);
            slow.advance(1_000);
            Lease lease = request.join();
            slow.answerMillis = late;
            slow.advance(7_900);
            boolean held = true;
            for (int millis = 0; millis < 400; millis++) {
                slow.advance(1);
                assertThat(lease.held() && !held)
                        .as("held again, with answers after %d ms", late)
                        .isFalse();
                held = lease.held();
            }
            slow.advance(PeriodicTasks.SWEEP_MILLIS);
            assertThat(lease.lost().toCompletableFuture().isDone()).isEqualTo(!held);
            losses += held ? 0 : 1;
        }
        assertThat(losses).as("some answers were in time, and some were not").isBetween(5, 38);
    }

    @Test
    void anUncertainRequestKeepsItsPlace() {
        Lease first = granted(lock.request(LEASE));
        node.breaks(false);
        CompletableFuture<Lease> second = lock.request(LEASE);
        node.advance(500);
        node.heals();
        CompletableFuture<Lease> third = lock.request(LEASE);
        node.advance(100);
        assertThat(node.log.timers()).as("one place for each request").isEqualTo(3);
        first.close();
        granted(second);
        assertThat(third).isNotDone();
    }

    @Test
    void aCandidateThatLostItsPlaceWaitsAgain() {
        Lease first = granted(lock.request(LEASE));
        CompletableFuture<Lease> second = lock.request(LEASE);
        node.advance(100);
        node.breaks(true);
        node.advance(20_000);
        assertThat(first.lost()).isCompleted();
        assertThat(second).isNotDone();
        node.heals();
        assertThat(granted(second).held()).isTrue();
    }

    @Test
    void aCancelledRequestGivesUpItsPlace() {
        Lease first = granted(lock.request(LEASE));
        CompletableFuture<Lease> second = lock.request(LEASE);
        CompletableFuture<Lease> third = lock.request(LEASE);
        node.advance(100);
        second.cancel(false);
        first.close();
        granted(third);
    }

    @Test
    void aCancelledRequestWithoutAnAnswerGivesUpItsPlace() {
        node.breaks(false);
        CompletableFuture<Lease> request = lock.request(LEASE);
        node.advance(50);
        request.cancel(false);
        node.heals();
        node.advance(200);
        assertThat(node.log.timers()).isZero();
    }

    /** Answers are lost at random, while clients request, cancel and close. In the end, no place is left behind. */
    @Test
    void noPlaceStaysWithoutItsClient() {
        Randomness random = new Randomness(5);
        for (int round = 0; round < 300; round++) {
            List<CompletableFuture<Lease>> requests = new ArrayList<>();
            for (int step = 0; step < 30; step++) {
                switch ((int) random.below(5)) {
                    case 0 -> node.breaks(random.chance(0.5));
                    case 1 -> node.heals();
                    case 2 -> requests.add(lock.request(LEASE));
                    case 3 ->
                        requests.stream().skip(random.below(5)).findFirst().ifPresent(LeaseLockTest::end);
                    default -> node.advance(random.below(400));
                }
            }
            node.heals();
            requests.forEach(LeaseLockTest::end);
            node.advance(300);
            assertThat(node.log.timers()).as("places after round %d", round).isZero();
        }
    }

    private static void end(CompletableFuture<Lease> request) {
        if (!request.cancel(false) && !request.isCancelled()) {
            request.join().close();
        }
    }

    /** A client may release many locks with long leases in a short time. */
    @Test
    void aClosedLeaseIsForgottenSoon() {
        Lease lease = granted(lock.request(Duration.ofDays(30)));
        lease.close();
        node.advance(2_000);
        assertThat(((PeriodicTask) lease).isDone()).isTrue();
        assertThat(node.questions())
                .as("the replica has no work for an idle client")
                .isZero();
    }

    @Test
    void aQueueIsEmptiedWithoutWaitingAndWithOneCommandForEachHolder() {
        Lease first = granted(lock.request(LEASE));
        List<Long> numbers = new ArrayList<>();
        for (int i = 0; i < 500; i++) {
            lock.request(LEASE).thenAccept(lease -> {
                numbers.add(lease.number());
                lease.close();
            });
        }
        node.advance(1);
        int before = node.proposals;
        first.close();
        node.advance(0);
        assertThat(numbers).hasSize(500).isSorted();
        assertThat(node.proposals - before).isEqualTo(501);
        assertThat(node.questions()).as("one question for all waiters").isEqualTo(1);
    }

    @Test
    void aGrantAmongVeryManyInOneBatchIsNoticed() {
        Lease first = granted(lock.request(LEASE));
        CompletableFuture<Lease> second = lock.request(LEASE);
        node.advance(1);
        node.isInBatch = true;
        first.close();
        for (int i = 0; i < 1_100; i++) {
            node.coordination.lock("other " + i).request(LEASE);
        }
        node.advance(0);
        node.isInBatch = false;
        granted(second);
    }

    @Test
    void aGrantWithinASnapshotIsNoticedAndHasItsFencingNumber() {
        node.log.offset = 1_000_000;
        Lease first = granted(lock.request(LEASE));
        CompletableFuture<Lease> second = lock.request(LEASE);
        CompletableFuture<Lease> third = lock.request(LEASE);
        node.advance(1);
        node.isInBatch = true;
        first.close();
        node.advance(0);
        node.log.restart();
        node.isInBatch = false;
        granted(second).close();
        assertThat(List.of(
                        1_000_000L,
                        first.number(),
                        second.join().number(),
                        granted(third).number()))
                .isSorted()
                .doesNotHaveDuplicates();
    }

    @Test
    void aNodeThatDoesNotForwardFailsARequestAtOnce() {
        node.refuses(new Outcome.NotLeader<>(Optional.of(NodeId.of("n2"))));
        CompletableFuture<Lease> request = lock.request(LEASE);
        node.advance(0);
        assertThat(request).isDone();
        assertThatThrownBy(request::join).hasMessageContainingAll("forwarding = false", "n2");
        node.advance(5_000);
        assertThat(node.proposals).isEqualTo(1);
    }

    @Test
    void aRequestOutlastsAnOverloadAndAnElection() {
        node.refuses(new Outcome.Overloaded<>(10, 10));
        CompletableFuture<Lease> request = lock.request(LEASE);
        node.advance(500);
        node.refuses(Outcome.Dropped.retryable("no leader is known"));
        node.advance(500);
        node.refuses(new Outcome.Dropped<>("no leader is known"));
        node.advance(60_000);
        node.heals();
        assertThat(granted(request).held()).isTrue();
    }

    @Test
    void aReleaseIsRepeatedAfterAWrapperHasDroppedIt() {
        Lease first = granted(lock.request(LEASE));
        node.refuses(new Outcome.Dropped<>("over the rate"));
        first.close();
        node.advance(500);
        node.heals();
        assertThat(granted(lock.request(LEASE)).held()).isTrue();
    }

    @Test
    void aCommandThatIsTooLargeIsNotRepeated() {
        node.refuses(new Outcome.Dropped<>("at most 64 bytes are allowed (limits.command-bytes)"));
        CompletableFuture<Lease> request = lock.request(LEASE);
        node.advance(5_000);
        assertThat(request).isCompletedExceptionally();
        assertThat(node.proposals).isEqualTo(1);
    }

    @Test
    @SuppressWarnings("unchecked") // The proxy implements the interface.
    void aRequestThroughAWrappedClientOutlastsAShortRefusalAndFailsWithALastingOne() {
        Client<CoordinationState> replica = node.replica();
        Client<CoordinationState> wrapper = (Client<CoordinationState>) Proxy.newProxyInstance(
                Client.class.getClassLoader(),
                new Class<?>[] {Client.class},
                (proxy, method, arguments) -> method.getName().equals("watch")
                        ? new CompletableFuture<>()
                        : method.invoke(replica, arguments));
        Coordination wrapped = new Coordination(wrapper, node, 2);
        node.refuses(new Outcome.Dropped<>("over the rate"));
        CompletableFuture<Lease> early = wrapped.lock("a").request(LEASE);
        node.advance(2_000);
        CompletableFuture<Lease> late = wrapped.lock("b").request(LEASE);
        node.advance(2_000);
        assertThat(early).isDone();
        assertThatThrownBy(early::join).hasMessageContaining("over the rate");
        node.heals();
        assertThat(granted(late).held()).isTrue();
    }

    @Test
    void theEndOfTheReplicaEndsARequest() {
        node.halts();
        CompletableFuture<Lease> request = lock.request(LEASE);
        node.advance(100);
        assertThatThrownBy(request::join).hasMessageContaining("a broken disk");
    }

    @Test
    void aLeaseNeedsASecond() {
        assertThatThrownBy(() -> lock.request(Duration.ofMillis(999)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("999 ms");
    }
}
