package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** A command must have ended before the cluster can give its lock to another holder. */
@Tag("process")
@Tag("search")
@Isolated("The kill at 95 % of the lease leaves only about one second")
class LockLossTest extends LockCommandCase {
    @Test
    void aLostLeaseEndsAllProcessesBeforeItsEnd() throws Exception {
        start();
        Path file = directory.resolve("child");
        lock(0, "other -- true"); // Loads the classes.
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(20); // The cluster begins to count later.
        CompletableFuture<Integer> exitCode = CompletableFuture.supplyAsync(
                () -> execute(arguments("--lease 20 a -- sh -c", STUBBORN, file.toString())),
                task -> new Thread(task).start());
        ProcessHandle child = awaitChild(file);
        node.close();

        Awaitility.await()
                .atMost(Duration.ofNanos(end - System.nanoTime()))
                .pollInterval(Duration.ofMillis(10))
                .until(() -> !runs(child));
        assertThat(directory.resolve("child.term")).exists();
        assertThat(exitCode.get()).isEqualTo(76);
        assertThat(output.toString()).contains("the lock is lost");
    }
}
