package io.quorate.cli;

import io.quorate.coordination.Lease;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;

/**
 * Runs a command only while a lease is held.
 *
 * @param duration the duration of the lease
 * @param complaints receives messages for the operator. It may block, so it is called only when no process runs
 */
record LeasedProcess(Lease lease, Duration duration, Consumer<String> complaints) {
    static final int LOST = 76;
    static final int NOT_STARTED = 127;

    private static final String FENCING_NUMBER = "QUORATE_FENCING_NUMBER";
    /** The time between SIGTERM and SIGKILL while the lease is still renewed. */
    private static final Duration GRACE = Duration.ofSeconds(10);

    /**
     * Runs the command, and closes the lease when it has ended.
     *
     * @return the exit code for {@code lock}
     * @throws InterruptedException after an interrupt has ended the command
     */
    int run(List<String> command) throws InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
        builder.environment().put(FENCING_NUMBER, Long.toString(lease.number()));
        if (!lease.held()) {
            lease.close();
            complaints.accept("the lock was lost before the command was started. Check the cluster, or raise --lease");
            return LOST;
        }
        try {
            return supervise(builder.start());
        } catch (IOException e) {
            lease.close();
            complaints.accept(e.getMessage() + "; give an executable program and its arguments, or sh -c 'SCRIPT'");
            return NOT_STARTED;
        }
    }

    private int supervise(Process process) throws InterruptedException {
        CountDownLatch over = new CountDownLatch(1);
        var unused = CompletableFuture.anyOf(process.onExit(), lease.lost().toCompletableFuture())
                .thenRun(over::countDown);
        try {
            over.await();
        } catch (InterruptedException e) {
            stop(process);
            throw e;
        }
        // If this process has paused, the command may have ended by itself, but after the lease.
        if (!lease.held()) {
            stop(process);
            complaints.accept("the lease could not be renewed in time, so the lock is lost and the command may not have"
                    + " finished. Check the cluster and the network, or raise --lease");
            return LOST;
        }
        lease.close();
        return process.exitValue();
    }

    /** A tenth of the lease remains after its loss. The processes get one half of that, and SIGKILL gets the other. */
    private void stop(Process process) {
        ProcessTree tree = new ProcessTree(process.toHandle());
        tree.terminate();
        tree.await(GRACE, lease::held);
        tree.await(duration.dividedBy(20), () -> !lease.held());
        List<Long> survivors = tree.kill();
        if (survivors.isEmpty()) {
            lease.close();
        } else {
            complaints.accept(
                    "this user may not end the processes " + survivors + ", so they will run without the lock");
        }
    }
}
