package io.quorate.system.host;

import io.quorate.api.Replica;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/** Commits a mischief once, when the replica reaches a place. */
final class Trap {
    final CompletableFuture<Void> entered = new CompletableFuture<>();
    final CompletableFuture<Void> left = new CompletableFuture<>();
    final CompletableFuture<Void> unblocked = new CompletableFuture<>();

    private final Place place;
    private final Mischief mischief;
    private final Replica<Host.Count> replica;
    private final Thread test = Thread.currentThread();
    private final AtomicBoolean isArmed = new AtomicBoolean(true);

    Trap(Place place, Mischief mischief, Replica<Host.Count> replica) {
        this.place = place;
        this.mischief = mischief;
        this.replica = replica;
    }

    /** Does nothing on the test's thread, which runs a callback itself if the future was faster. */
    void reach(Place reached) {
        if (reached == place && Thread.currentThread() != test && isArmed.getAndSet(false)) {
            entered.complete(null);
            try {
                commit();
            } finally {
                left.complete(null);
            }
        }
    }

    private void commit() {
        switch (mischief) {
            case BLOCKS -> unblocked.join();
            case THROWS_AN_ERROR -> throw new OutOfMemoryError("thrown by the test");
            case SETS_THE_INTERRUPT_FLAG -> Thread.currentThread().interrupt();
            case WAITS_FOR_A_COMMAND -> replica.propose(new Host.Add()).join();
            case CLOSES_THE_REPLICA -> replica.close();
        }
    }
}
