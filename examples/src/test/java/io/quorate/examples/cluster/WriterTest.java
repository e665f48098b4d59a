package io.quorate.examples.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.examples.cluster.Writer.Verdict;
import io.quorate.examples.kv.KvNode;
import io.quorate.examples.kv.KvStore;
import io.quorate.testkit.FreePorts;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** Checks that the migration example finds lost writes and writes that were applied twice. */
class WriterTest {
    private static final PrintStream SILENT =
            new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8);

    @TempDir
    private Path directory;

    @Test
    void everyWriteThatIsLostOrAppliedTwiceIsFound() throws Exception {
        List<Integer> ports = List.of(FreePorts.next(), FreePorts.next());
        try (KvNode node = KvNode.start(settings(ports), SILENT, KvStore.MACHINE);
                Load load = new Load(2, List.of(ports.get(1)))) {
            load.start();
            long answers = 0;
            while (answers < 100) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(5));
                answers += load.meter.window().answers();
            }
            load.stop();
            Verdict good = load.check();
            assertThat(good.acknowledged()).isGreaterThanOrEqualTo(100);
            assertThat(good).isEqualTo(new Verdict(good.acknowledged(), 0, 0, 0));

            try (Jedis client = Load.client(ports.get(1))) {
                client.incrBy("writer:0:0", 4);
                assertThat(load.check().twice()).isEqualTo(1);
                client.incrBy("writer:0:0", -8);
                assertThat(load.check()).isEqualTo(new Verdict(good.acknowledged(), 0, 1, 0));
                client.del("writer:0:0");
                assertThat(load.check().lost()).isGreaterThan(1);
            }
        }
    }

    private Path settings(List<Integer> ports) throws IOException {
        return Files.writeString(
                directory.resolve("n1.conf"),
                String.format(Locale.ROOT, """
                quorate {
                  cluster = one, node = n1, protocol = raft
                  members { n1 = "127.0.0.1:%d" }
                  storage-file.directory = "%s"
                }
                kv.redis = "127.0.0.1:%d"
                """, ports.get(0), directory.resolve("log"), ports.get(1)));
    }
}
