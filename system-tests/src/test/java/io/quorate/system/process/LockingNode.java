package io.quorate.system.process;

import io.quorate.api.StateMachine;
import io.quorate.cli.ExitCode;
import io.quorate.coordination.Coordination;
import io.quorate.coordination.Lease;
import io.quorate.examples.kv.KvNode;
import io.quorate.examples.kv.KvStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Runs a node of the store. Its process also competes for a lock, and writes to a {@link GuardedFile} while it believes to
 * hold the lock.
 */
final class LockingNode {
    /** The environment variable with the path of the file. */
    static final String FILE = "GUARDED_FILE";

    static final StateMachine<KvStore> MACHINE =
            KvStore.MACHINE.query(20, KvCall.Get.class).with(100, Coordination.MACHINE);

    private static final Duration LEASE = Duration.ofSeconds(2);
    /** Some writers use the lock for longer than a lease. They are late if a fault keeps them from renewing it. */
    private static final int MANY_WRITES = 120;

    private static final int FEW_WRITES = 10;

    private LockingNode() {}

    /**
     * Runs the node until it halts.
     *
     * @param args the same as for {@code ./quorate}: {@code kv --config FILE}
     */
    public static void main(String[] args) {
        KvNode node = KvNode.start(Path.of(args[2]), System.out, MACHINE);
        startWriter(
                Coordination.of(node.replica()), node.replica().status().node().toString());
        System.out.println("the replica has stopped itself: " + node.halted().join());
        System.exit(ExitCode.HALTED);
    }

    /** Starts the thread that competes for the lock. */
    static void startWriter(Coordination cluster, String name) {
        GuardedFile file = new GuardedFile(Path.of(System.getenv(FILE)));
        Thread writer = new Thread(() -> compete(cluster, file, name), "writer");
        writer.setDaemon(true);
        writer.start();
    }

    private static void compete(Coordination cluster, GuardedFile file, String name) {
        for (int turn = 0; true; turn++) {
            int writes = turn % 3 == 0 ? MANY_WRITES : FEW_WRITES;
            try (Lease lease = cluster.lock("file").acquire(LEASE)) {
                for (int i = 0; i < writes; i++) {
                    // Does not ask if the lease still holds: the file must refuse a writer that has been paused.
                    file.write(lease.number(), name);
                    pass(20);
                }
            } catch (IllegalStateException e) {
                pass(500); // This node is not a member at the moment.
            } catch (IOException | InterruptedException e) {
                throw new AssertionError(e);
            }
        }
    }

    private static void pass(long millis) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(millis));
    }
}
