package metadata;

import io.quorate.Quorate;
import io.quorate.api.Replica;
import io.quorate.api.StateMachine;
import java.nio.file.Path;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs one node. The argument is its configuration file. */
public final class Node {
    private static final Logger LOG = LoggerFactory.getLogger(Node.class);

    private Node() {}

    public static void main(String[] args) throws InterruptedException {
        run(Path.of(args[0]), Metadata.MACHINE);
    }

    static void run(Path file, StateMachine<Table> machine) throws InterruptedException {
        Replica<Table> replica = Quorate.start(file, machine);
        Runtime.getRuntime().addShutdownHook(new Thread(replica::close));
        var collector = new TrashCollector(replica, (info, token) -> LOG.info("deleting {}", info.getPath()));
        var changes = new Semaphore(0);
        replica.onChange(status -> changes.release()); // A listener must not block, so it only wakes this thread.
        while (replica.status().isAlive()) {
            try {
                collector.collect();
            } catch (RuntimeException e) {
                LOG.warn("cannot empty the trash; trying again", e);
            }
            changes.tryAcquire(1, TimeUnit.SECONDS);
        }
        System.exit(3); // A supervisor restarts a node that has halted.
    }
}
