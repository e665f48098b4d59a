package io.quorate.coordination;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A cluster-wide lock, granted in request order. The library renews the holder's lease. If the holder's process dies, the next
 * candidate gets the lock when the lease expires. Waiting candidates renew their places in the same way. Thread-safe.
 *
 * <p>The lock is not a {@link java.util.concurrent.locks.Lock}, because the cluster can revoke it; see {@link Lease}. It is not
 * reentrant: a second request from the same thread waits for the first.
 *
 * <p>If the cluster's leader fails, a holder may lose a short lease before the next leader is elected. Ten seconds is enough with
 * the usual settings.
 */
public final class LeaseLock {
    /** The least time that the cluster gets to answer a request with a limited wait, in all and after the wait. */
    private static final long ANSWER_MILLIS = 10_000;

    private static final long LAST_ANSWER_MILLIS = 3_000;

    private final Coordination coordination;
    private final String name;

    LeaseLock(Coordination coordination, String name) {
        this.coordination = coordination;
        this.name = name;
    }

    /**
     * Waits until this node holds the lock.
     *
     * @param lease the time after which another node may get the lock if this one is silent; at least a second
     * @return the lease; the caller closes it
     * @throws InterruptedException if the thread is interrupted; it then leaves the queue
     * @throws IllegalStateException if the replica or the coordination is closed, if the replica is halted, degraded or removed,
     *     if the name does not fit into a command, or if this node is not the leader and has {@code forwarding = false}; on a
     *     remote client, also if a node refuses the request, for instance for a missing right
     */
    public Lease acquire(Duration lease) throws InterruptedException {
        CompletableFuture<Lease> request = request(lease);
        try {
            return request.get();
        } catch (InterruptedException | IllegalStateException e) { // A test cluster ends an endless wait.
            giveUp(request);
            throw e;
        } catch (ExecutionException e) {
            throw new IllegalStateException(e.getCause().getMessage(), e.getCause());
        }
    }

    /**
     * Takes the lock if it is free, without queueing. Blocks until the cluster answers.
     *
     * @param lease as for {@link #acquire acquire}
     * @return the lease, which the caller closes; empty if the lock is taken
     * @throws InterruptedException if the thread is interrupted; it then does not keep the lock
     * @throws IllegalStateException as for {@link #acquire acquire}, or if the cluster does not answer for the duration of the lease
     */
    public Optional<Lease> tryAcquire(Duration lease) throws InterruptedException {
        return answer(coordination.compete(name, lease, false), TimeUnit.MILLISECONDS.convert(lease));
    }

    /**
     * Queues for the lock for a limited time. Unlike a {@link #request request} that times out, this distinguishes a taken lock from a
     * slow cluster: at the end of the wait, it asks the cluster once more.
     *
     * @param lease as for {@link #acquire acquire}
     * @param wait the longest wait for other holders; zero or less for none
     * @return the lease, which the caller closes; empty if the cluster has answered after the wait that the lock is taken
     * @throws InterruptedException if the thread is interrupted; it then does not keep the lock
     * @throws IllegalStateException as for {@link #acquire acquire}; with a {@link TimeoutException} as its cause if the cluster has
     *     answered neither within 10 seconds of the call nor within 3 seconds after the wait
     */
    public Optional<Lease> tryAcquire(Duration lease, Duration wait) throws InterruptedException {
        long millis = Math.max(0, TimeUnit.MILLISECONDS.convert(wait));
        if (millis == 0) {
            return answer(coordination.compete(name, lease, false), ANSWER_MILLIS);
        }
        RenewedLease attempt = coordination.compete(name, lease, true);
        try {
            attempt.granted().get(millis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            giveUp(attempt.granted());
            throw e;
        } catch (TimeoutException | ExecutionException e) {
            attempt.endWait();
        }
        return answer(attempt, Math.max(ANSWER_MILLIS - millis, LAST_ANSWER_MILLIS));
    }

    private Optional<Lease> answer(RenewedLease attempt, long millis) throws InterruptedException {
        try {
            return Optional.of(attempt.granted().get(millis, TimeUnit.MILLISECONDS));
        } catch (InterruptedException e) {
            giveUp(attempt.granted());
            throw e;
        } catch (TimeoutException e) {
            giveUp(attempt.granted());
            throw new IllegalStateException(
                    "the cluster has not answered within " + millis + " ms: "
                            + coordination.replica().health().detail(),
                    e);
        } catch (ExecutionException e) {
            if (attempt.foundTaken()) {
                return Optional.empty();
            }
            throw new IllegalStateException(e.getCause().getMessage(), e.getCause());
        }
    }

    private static void giveUp(CompletableFuture<Lease> request) {
        if (!request.cancel(false)) {
            var unused = request.thenAccept(Lease::close); // The lock was granted at the same moment.
        }
    }

    /**
     * Requests the lock without blocking. To leave the queue, cancel the returned future, or let it time out with
     * {@link CompletableFuture#orTimeout CompletableFuture.orTimeout}. A caller that merely stops waiting, for instance with {@code get(5, SECONDS)}, still
     * gets the lock later, and keeps it. A cancellation takes effect like {@link Lease#close}.
     *
     * <p>The future completes on a callback thread. A callback may block: it occupies that thread, but delays no other lease.
     * After {@code orTimeout}, it can run on a JDK timer thread, so use an {@code Async} method if it blocks.
     *
     * @param lease as for {@link #acquire acquire}
     * @return the lease, once this node holds the lock. The future fails with an {@link IllegalStateException} as
     *     {@link #acquire acquire} does
     */
    public CompletableFuture<Lease> request(Duration lease) {
        return coordination.compete(name, lease).granted();
    }
}
