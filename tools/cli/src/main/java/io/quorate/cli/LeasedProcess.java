package io.quorate.cli;

import io.quorate.coordination.Lease;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/**
 * Runs a command only while a lease is held.
 *
 * @param duration the duration of the lease
 * @param complaints receives messages for the operator. It may block, so it is called only when no process runs, or on a
 *     thread of its own
 */
record LeasedProcess(Lease lease, Duration duration, Signals signals, Consumer<String> complaints) {
    static final int LOST = 76;

    /** A process can start another one between the search and SIGKILL. */
    private static final int KILL_ROUNDS = 10;

    /**
     * Runs the command, and closes the lease when it has ended.
     *
     * @return the exit code for {@code lock}
     * @throws InterruptedException after an interrupt has ended the command, or has come before its start
     */
    int run(JobStarter starter, List<String> command) throws InterruptedException {
        HelperProcesses helpers = new HelperProcesses();
        Process process;
        try {
            signals.beginJob(helpers::resume);
            if (!lease.held()) {
                return end(
                        LOST, "the lock was lost before the command was started. Check the cluster, or raise --lease");
            }
            process = starter.start(command, lease.number());
        } catch (InterruptedException e) {
            lease.close();
            throw e;
        } catch (JobStarter.Failure e) {
            return end(e.exitCode, e.getMessage());
        }
        helpers.exclude(process.toHandle());
        ProcessTree tree = new ProcessTree(process.toHandle(), starter.mark());
        try (GroupWitness witness = new GroupWitness(starter)) {
            JobWatch watch = new JobWatch(process, tree, signals, witness, this::notice);
            // If this process has paused, the command may have ended by itself, but after the lease.
            if (!watch.awaitEnd(lease::held) || !lease.held()) {
                return endAfterLoss(tree);
            }
        }
        lease.close();
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        return process.exitValue();
    }

    private int end(int exitCode, String reason) {
        lease.close();
        complaints.accept(reason);
        return exitCode;
    }

    /** A tenth of the lease remains after its loss. The processes get one half of that, and SIGKILL gets the other. */
    private int endAfterLoss(ProcessTree tree) {
        tree.terminate();
        tree.await(duration.dividedBy(20), () -> true);
        List<Long> survivors = tree.kill();
        for (int round = 0; round < KILL_ROUNDS && survivors.isEmpty() && !tree.hasEnded(); round++) {
            tree.await(duration.dividedBy(20L * KILL_ROUNDS), () -> true);
            survivors = tree.kill();
        }
        if (tree.hasEnded()) {
            lease.close();
        } else if (!survivors.isEmpty()) {
            complaints.accept(
                    "this user may not end the processes " + survivors + ", so they will run without the lock");
        }
        complaints.accept("the lease could not be renewed in time, or the cluster has ended it, so the lock is lost and"
                + " the command may not have finished. Check the cluster and the network, or raise --lease");
        return LOST;
    }

    private void notice(String text) {
        Thread writer = new Thread(() -> complaints.accept(text), "notice");
        writer.setDaemon(true);
        writer.start();
    }
}
