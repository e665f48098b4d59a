package io.quorate.system.client;

import io.quorate.client.Clients;
import io.quorate.coordination.Coordination;
import java.nio.file.Path;
import java.time.Duration;

/** A program that {@link CoordinationClientArtifactTest} runs without the classes of a node. */
public final class LockingWorker {
    private LockingWorker() {}

    /** Takes a lock at the address in the first argument, and then tries to start a node in the second. */
    public static void main(String[] args) throws InterruptedException {
        try (var client = Clients.to(args[0]).deadline(Duration.ofSeconds(30)).connect(Coordination.MACHINE);
                var cluster = Coordination.of(client);
                var lease = cluster.lock("report").acquire(Duration.ofSeconds(30))) {
            System.out.println("held: " + lease.held());
            System.out.println(
                    "count: " + cluster.counter("reports").add(1).join().orThrow());
            System.out.println("reflection: " + (Coordination.class.getDeclaredMethods().length > 0));
            Coordination.start(Path.of(args[1]));
        } catch (IllegalStateException e) {
            System.out.println(e.getMessage());
        }
    }
}
