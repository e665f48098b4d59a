package io.quorate.examples.lock;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.coordination.Coordination;
import io.quorate.testkit.TestCluster;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class LockInTestClusterTest {
    @Test
    void theLockOfAnIsolatedNodeGoesToTheNextCandidate() throws InterruptedException {
        // @start region=test
        var cluster = TestCluster.of(3, Coordination.MACHINE);
        try (var node = Coordination.of(cluster.replica("n1"));
                var worker = Coordination.of(cluster.client())) {
            var lease = node.lock("report").acquire(Duration.ofSeconds(10));
            var next = worker.lock("report").request(Duration.ofSeconds(10));
            cluster.isolate("n1");
            cluster.advance(Duration.ofSeconds(15));
            assertFalse(lease.held());
            assertTrue(next.join().held());
        }
        // @end region=test
    }
}
