package io.quorate.examples.kv.redis;

import static org.awaitility.Awaitility.await;

import io.quorate.examples.kv.KvNode;
import io.quorate.examples.kv.KvTransaction;
import io.quorate.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;

/** A real cluster of one node on free ports, which is ready for commands. */
final class SingleNode implements AutoCloseable {
    private final int port = FreePorts.next();
    private final KvNode node;

    SingleNode(Path directory) throws IOException {
        String settings = String.format(Locale.ROOT, """
                quorate { cluster = kv, node = n1, protocol = omnipaxos, members.n1 = "127.0.0.1:%d" }
                quorate.storage-file.directory = "%s"
                kv.redis = "127.0.0.1:%d"
                """, FreePorts.next(), directory.resolve("n1"), port);
        node = KvNode.start(
                Files.writeString(directory.resolve("n1.conf"), settings), System.out, KvTransaction.MACHINE);
        await().atMost(Duration.ofSeconds(30))
                .until(() -> node.replica().status().version() == 2);
    }

    int port() {
        return port;
    }

    @Override
    public void close() {
        node.close();
    }
}
