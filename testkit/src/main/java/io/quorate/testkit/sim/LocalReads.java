package io.quorate.testkit.sim;

import io.quorate.api.Consistency;
import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.spi.SnapshotStore;
import io.quorate.spi.support.Invariant;
import io.quorate.spi.support.Randomness;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Asks each process for its own state, at its start and shortly afterwards. Checks that the state of a node never goes back
 * behind a snapshot that it had on disk, and that a local read returns the state at its index.
 *
 * @hidden
 */
public final class LocalReads {
    private static final long SOON_MICROS = 3_000_000;

    private final SimWorld world;
    private final Randomness random;

    public LocalReads(SimWorld world) {
        this.world = world;
        this.random = Randomness.of(world.setup.seed(), "local reads");
    }

    /** Plans the questions to a process that has just started. */
    public void started(SimNode node) {
        long oldest = node.files.isPresent() ? 0 : ownSnapshot(node.disk);
        SimNode.Life life = node.life().orElseThrow();
        Replica<Ledger> replica = node.replica().orElseThrow();
        ask(node, replica, oldest);
        world.scheduler.after(random.below(SOON_MICROS), () -> {
            if (node.life().filter(life::equals).isPresent()) {
                ask(node, replica, oldest);
            }
        });
    }

    /** Returns the end of the newest snapshot that the node has taken, or that has replaced the beginning of its log. */
    private static long ownSnapshot(MemoryStorage disk) {
        long newest = Math.max(disk.base().index(), disk.committed());
        for (SnapshotStore.Published one : disk.snapshots.published()) {
            newest = Math.max(newest, one.fetched() ? 0 : one.snapshot().mark().index());
        }
        return newest;
    }

    private void ask(SimNode node, Replica<Ledger> replica, long oldest) {
        CompletionStage<Outcome<Ledger.View>> read = replica.read(Ledger::view, Consistency.LOCAL);
        read.thenAccept(outcome -> {
            if (outcome instanceof Outcome.Decided<Ledger.View> answer) {
                world.judged(() -> world.applied.read(answer.index(), answer.result()));
                check(node, answer.result(), oldest);
            }
        });
        CompletionStage<Ledger.View> awaited = replica.await(ledger -> Optional.of(ledger.view()));
        awaited.thenAccept(view -> check(node, view, oldest));
    }

    private void check(SimNode node, Ledger.View view, long oldest) {
        world.judged(() -> Invariant.check(
                view.count() >= world.applied.viewAt(oldest).count(),
                () -> node.id + " answers with " + view + ", which is older than its snapshot at " + oldest));
    }
}
