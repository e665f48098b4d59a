package io.quorate.examples.lock;

import io.quorate.coordination.Coordination;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/** Three nodes write a report, but never at the same time. */
public final class LockExample {
    private LockExample() {}

    /** Writes the report while this node holds the lock. */
    static void writeReport(String node, Coordination cluster) throws InterruptedException {
        // @start region=lock
        try (var lease = cluster.lock("report").acquire(Duration.ofSeconds(10))) {
            System.out.println(node + " writes the report with number " + lease.number());
        }
        // @end region=lock
    }

    /** Runs all nodes in this process. */
    public static void main(String[] args) throws Exception {
        Path data = Files.createTempDirectory("reports");
        var members = Map.of("n1", "127.0.0.1:7431", "n2", "127.0.0.1:7432", "n3", "127.0.0.1:7433");
        try (var n1 = Coordination.start("n1", members, data.resolve("n1"));
                var n2 = Coordination.start("n2", members, data.resolve("n2"));
                var n3 = Coordination.start("n3", members, data.resolve("n3"))) {
            writeReport("n1", n1);
            writeReport("n2", n2);
            writeReport("n3", n3);
        }
    }
}
