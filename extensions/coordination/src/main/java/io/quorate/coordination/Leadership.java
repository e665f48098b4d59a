package io.quorate.coordination;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's candidacy for a role. While the node has the role, a thread runs the task. The role is unrelated to the consensus
 * protocol's leader. Thread-safe.
 *
 * <p>If the role's 10-second lease cannot be renewed, the thread is interrupted a second before its expiry. No other node gets
 * the role until the lease expires, unless the cluster loses history. A process that pauses, or a task that ignores the interrupt,
 * may run longer, so the task's resources must check the {@link Lease}'s fencing number.
 */
public final class Leadership implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Leadership.class);
    private static final Duration LEASE = Duration.ofSeconds(10);
    /** Limits the entries in the log if a task returns immediately. */
    private static final long PAUSE_MILLIS = 1_000;

    static final long MAX_CLOSE_MILLIS = 10_000;
    private static final int MAX_LOGGED_CHARACTERS = 100;

    private final Coordination coordination;
    private final String role;
    private final Task task;
    /** Guards the fields. The application could block the monitor of this object. */
    private final Object guard = new Object();

    private final PeriodicTask candidacy = new Candidacy();
    private Optional<RenewedLease> lease = Optional.empty();
    private Optional<Worker> worker = Optional.empty();
    /** The time of the next request. */
    private long next;

    private Optional<String> loggedRefusal = Optional.empty();
    private boolean closed;
    private boolean interrupted;

    /** The thread of the task, and its interrupt after the loss of the lease. */
    private record Worker(Thread thread, CompletableFuture<Void> interrupt, Notice notice) {}

    Leadership(Coordination coordination, String role, Task task) {
        this.coordination = coordination;
        this.role = role;
        this.task = task;
        this.next = coordination.thread().millis();
    }

    void begin() {
        coordination.tasks().add(candidacy);
    }

    /** Requests the role, runs the task, and requests the role again. */
    private final class Candidacy implements PeriodicTask {
        @Override
        public void step(long now) {
            synchronized (guard) {
                if (lease.isPresent()) {
                    attend(lease.get(), now);
                } else if (!closed && now - next >= 0) {
                    lease = Optional.of(coordination.compete("role/" + role, LEASE));
                    coordination.tasks().wakeAfter(lease.get().granted(), this);
                }
            }
        }

        @Override
        public boolean isDone() {
            synchronized (guard) {
                return closed && worker.map(one -> one.interrupt.isDone()).orElse(lease.isEmpty());
            }
        }

        @Override
        public void abandon() {
            synchronized (guard) {
                closed = true;
            }
        }
    }

    private void attend(RenewedLease present, long now) {
        if (worker.isPresent()) {
            if (!worker.get().thread.isAlive()) {
                giveUp(present, now); // Also if the thread could not be started.
            } else if (present.isLost()) {
                worker.get().notice.deliver(now);
            }
        } else if (closed || present.isLost()) {
            giveUp(present, now);
        } else if (present.refusal().isPresent()) {
            logRefusal(present.refusal());
            giveUp(present, now); // This replica may serve again, for instance after it was removed and added.
        } else if (present.held()) {
            startWorker(present);
        }
    }

    private void logRefusal(Optional<String> reason) {
        if (!reason.equals(loggedRefusal)) {
            loggedRefusal = reason;
            BackgroundLog.write(() -> LOG.warn(
                    "this node cannot compete for role {}, and retries every second: {}", shortName(), reason.get()));
        }
    }

    private String shortName() {
        return role.length() > MAX_LOGGED_CHARACTERS ? role.substring(0, MAX_LOGGED_CHARACTERS) + "..." : role;
    }

    /** A callback thread interrupts the task, because an interrupt closes the channel that the task uses, and may block. */
    private void startWorker(Lease granted) {
        Thread thread = coordination.thread().newWorker(() -> work(granted), "quorate-role-" + role);
        CompletableFuture<Void> interrupt = new CompletableFuture<>();
        Notice notice = new Notice(coordination.thread(), interrupt, () -> {
            if (interrupt.complete(null)) {
                thread.interrupt();
            }
        });
        worker = Optional.of(new Worker(thread, interrupt, notice));
        loggedRefusal = Optional.empty();
        thread.start();
    }

    private void work(Lease granted) {
        try {
            task.run(granted);
            BackgroundLog.write(() ->
                    LOG.info("the task of role {} has ended; this node gives the role up and competes again", role));
        } catch (InterruptedException e) {
            BackgroundLog.write(() -> LOG.info("the task of role {} was interrupted", role));
        } catch (Throwable e) {
            BackgroundLog.write(() ->
                    LOG.warn("the task of role {} failed; this node gives the role up and competes again", role, e));
        } finally {
            granted.close();
        }
    }

    private void giveUp(Lease present, long now) {
        present.close();
        next = now + PAUSE_MILLIS;
        worker = Optional.empty();
        lease = Optional.empty();
    }

    /**
     * Returns the lease on the role.
     *
     * @return empty if this node does not currently hold the role
     */
    public Optional<Lease> current() {
        synchronized (guard) {
            return lease.filter(Lease::held).map(Lease.class::cast);
        }
    }

    /** Interrupts the task once, without waiting for its end. Returns its thread, unless that is the caller. */
    Optional<Thread> stop() {
        Optional<Thread> running;
        boolean isFirst;
        synchronized (guard) {
            closed = true;
            if (worker.isEmpty()) {
                lease.ifPresent(Lease::close);
            }
            running = worker.map(Worker::thread).filter(thread -> thread != Thread.currentThread());
            isFirst = !interrupted;
            interrupted |= running.isPresent();
        }
        if (isFirst) {
            running.ifPresent(Thread::interrupt);
        }
        return running;
    }

    /**
     * Interrupts the task, and gives up the role once the task has finished. Waits up to 10 seconds for that. A call from the
     * task itself neither interrupts nor waits. If this method returns before the task has, a later candidacy waits behind the
     * task. Idempotent.
     */
    @Override
    public void close() {
        close(MAX_CLOSE_MILLIS);
    }

    void close(long maxMillis) {
        stop().ifPresent(thread -> {
            try {
                coordination.thread().join(thread, Math.max(1, maxMillis));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        coordination.forget(this);
    }
}
