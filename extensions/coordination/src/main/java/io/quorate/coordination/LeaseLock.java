package io.quorate.coordination;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/**
 * A lock of the cluster. Its candidates get it in the order of their requests. The holder must renew a lease, which the
 * library does. If its process dies, the next candidate gets the lock when the lease has ended. Waiting candidates renew
 * their places in the same way. Any thread may call these methods.
 *
 * <p>The lock is no {@link java.util.concurrent.locks.Lock}, because the cluster can take it away; see {@link Lease}. It is not
 * reentrant: a second request of the same thread waits for the first one.
 *
 * <p>After the loss of the cluster's leader, a holder may lose a short lease before the next leader is elected. Ten seconds
 * are enough for the usual settings.
 */
public final class LeaseLock {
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
     * @throws InterruptedException if the thread is interrupted; it has then given up its place
     * @throws IllegalStateException if the replica or this object is closed, if the replica has halted, if the name does
     *     not fit into a command, or if this node does not lead and has the setting {@code forwarding = false}
     */
    public Lease acquire(Duration lease) throws InterruptedException {
        CompletableFuture<Lease> request = request(lease);
        try {
            return request.get();
        } catch (InterruptedException e) {
            if (!request.cancel(false)) {
                var unused = request.thenAccept(Lease::close); // The lock was granted at the same moment.
            }
            throw e;
        } catch (ExecutionException e) {
            throw new IllegalStateException(e.getCause().getMessage(), e.getCause());
        }
    }

    /**
     * Competes for the lock without blocking. A caller that only stops waiting, for instance with {@code get(5, SECONDS)},
     * would still get the lock later, and keep it.
     *
     * @param lease as for {@link #acquire}
     * @return the lease, once this node holds the lock. To give up the place, cancel this future, or let it time out with
     *     {@link CompletableFuture#orTimeout}. It fails with an {@link IllegalStateException} as {@link #acquire} does.
     *     It completes on a callback thread. A callback may block: it occupies that thread, and delays no other lease
     */
    public CompletableFuture<Lease> request(Duration lease) {
        return coordination.compete(name, lease).granted();
    }
}
