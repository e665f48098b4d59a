package io.quorate.cli;

import io.quorate.cli.Signals.Caught;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Passes signals on to a job, and decides when it has ended. Used by one thread.
 *
 * <p>A command that ends by itself ends the job, so that a script can leave a daemon behind. After any signal, the command
 * may have had no chance to wait for its children, and the job lasts until all descendants have ended. The signals that
 * count are those that this process or its group has received. A command that gets one alone can catch it, except SIGKILL.
 */
final class JobWatch {
    private static final long POLL_MILLIS = 20;
    private static final long SEARCH_MILLIS = 200;
    /** The time in which the rest of a group gets a signal that one of its processes has got. */
    private static final long SPREAD_MILLIS = 300;
    /** The time between SIGTERM and SIGKILL. */
    private static final long GRACE_MILLIS = 10_000;
    /** An editor first restores the terminal, and then suspends itself. */
    private static final long RESUME_MILLIS = 500;

    /** Java reports the same value for a process that calls {@code exit(137)}. */
    private static final int ENDED_BY_SIGKILL = Signals.KILLED + 9;

    /** A moment that is not set at first. */
    private static final class Timer {
        private Optional<Long> due = Optional.empty();

        /** Keeps an earlier setting. */
        void set(long millis) {
            due = due.or(() -> Optional.of(System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis)));
        }

        boolean hasPassed() {
            return due.isPresent() && System.nanoTime() - due.get() >= 0;
        }

        /** Returns true once for each setting. */
        boolean fires() {
            boolean passed = hasPassed();
            due = passed ? Optional.empty() : due;
            return passed;
        }
    }

    private final Process command;
    private final ProcessTree tree;
    private final Signals signals;
    private final GroupWitness witness;
    private final Consumer<String> notices;

    private final Timer search = new Timer();
    private final Timer terminate = new Timer();
    private final Timer kill = new Timer();
    private final Timer resume = new Timer();
    /** Runs from the end of the command. */
    private final Timer lateSignal = new Timer();

    private boolean wasSignalled;
    private boolean isEnding;
    private boolean hasToldOfWait;

    JobWatch(Process command, ProcessTree tree, Signals signals, GroupWitness witness, Consumer<String> notices) {
        this.command = command;
        this.tree = tree;
        this.signals = signals;
        this.witness = witness;
        this.notices = notices;
    }

    /**
     * Waits for the end of the job. An interrupt counts as SIGTERM, and is set again afterwards.
     *
     * @return false if the condition has ended the wait
     */
    boolean awaitEnd(BooleanSupplier goesOn) {
        boolean interrupted = false;
        boolean hasEnded = false;
        while (!hasEnded && goesOn.getAsBoolean()) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(POLL_MILLIS));
            if (Thread.interrupted()) {
                interrupted = true;
                end(false, true);
            }
            takeSignals();
            runTimers();
            hasEnded = hasEnded();
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return hasEnded;
    }

    private void takeSignals() {
        witness.look(System.nanoTime());
        wasSignalled |= witness.hasSeenAny();
        signals.waiting().removeIf(this::take);
    }

    /** Returns false while it is unknown whether the job has got the signal, too. A second one would disturb its cleanup. */
    private boolean take(Caught signal) {
        if (signal.kind() == Signals.Kind.SUSPEND) {
            if (signal.name().equals("TSTP")) {
                notices.accept("the command holds a lock, so it cannot be suspended; Ctrl-C ends it");
            }
            resume.set(RESUME_MILLIS);
            return true;
        }
        wasSignalled = true;
        boolean groupHasIt = witness.hasSeen(signal);
        if (!groupHasIt && !witness.knowsAllUpTo(signal.time() + TimeUnit.MILLISECONDS.toNanos(SPREAD_MILLIS))) {
            return false;
        }
        if (signal.kind() == Signals.Kind.END) {
            end(groupHasIt, signal.name().equals("TERM"));
        } else if (!groupHasIt && command.isAlive()) {
            ProcessTree.send(signal.name(), List.of(command.toHandle()));
        }
        return true;
    }

    private void end(boolean groupHasIt, boolean isTerm) {
        wasSignalled = true;
        if (groupHasIt && !isTerm) {
            terminate.set(GRACE_MILLIS);
        } else if (!isEnding) {
            isEnding = true;
            tree.terminate(process -> !groupHasIt || ProcessFacts.isInOtherGroup(process));
            kill.set(GRACE_MILLIS);
        }
    }

    private void runTimers() {
        if (terminate.fires()) {
            end(false, true);
        }
        if (kill.fires()) {
            var unused = tree.kill(); // The lease is renewed for those that this user may not kill.
            kill.set(SEARCH_MILLIS);
        }
        search.set(SEARCH_MILLIS);
        if (search.fires()) {
            tree.follow();
        }
        if (resume.fires()) {
            ProcessTree.send("CONT", tree.processes());
        }
    }

    private boolean hasEnded() {
        if (command.isAlive()) {
            return false;
        }
        lateSignal.set(SPREAD_MILLIS);
        if (tree.hasEnded()) {
            return true;
        } else if (!lateSignal.hasPassed()) {
            return false;
        } else if (!wasSignalled && signals.waiting().isEmpty() && !hasKilledCommandLeftWork()) {
            return witness.knowsAllUpTo(lateSignal.due.orElseThrow());
        }
        if (!hasToldOfWait && signals.ending().isEmpty()) {
            hasToldOfWait = true;
            notices.accept("the command has ended after a signal; the lock is held until these processes have ended: "
                    + tree.processes());
        }
        return false;
    }

    /** A process in a session of its own is a daemon, for which the command would not have waited. */
    private boolean hasKilledCommandLeftWork() {
        return command.exitValue() == ENDED_BY_SIGKILL
                && !tree.hasEnded(process -> !ProcessFacts.isInOtherSession(process));
    }
}
