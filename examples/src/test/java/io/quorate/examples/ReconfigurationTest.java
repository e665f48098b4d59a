package io.quorate.examples;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.quorate.Quorate;
import io.quorate.api.Change;
import io.quorate.api.Configuration;
import io.quorate.api.Replica;
import io.quorate.examples.counter.CounterExample;
import io.quorate.examples.counter.CounterExample.Add;
import io.quorate.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReconfigurationTest {
    @Test
    void oneCallChangesVotersAndProtocol(@TempDir Path directory) throws IOException {
        String config = String.format(Locale.ROOT, """
                quorate {
                  cluster = counter, node = n1, protocol = omnipaxos
                  members { n1 = "127.0.0.1:%d" }
                  storage-file.directory = "%s"
                }""", FreePorts.next(), directory.resolve("n1"));
        try (Replica<CounterExample> replica =
                Quorate.start(ConfigFactory.parseString(config), CounterExample.MACHINE)) {
            replica.propose(new Add(42)).join().orThrow();

            // @start region=change
            Configuration current = replica.status().configuration().orElseThrow();
            Configuration next = current.withVoters("n1").withProtocol("raft").withLeader("n1");
            Change change = replica.reconfigure(next);
            change.onProgress(progress -> System.out.println(progress.step() + " " + progress.detail()));
            Change.Result result = change.result().toCompletableFuture().join();
            // @end region=change

            assertThat(result).isInstanceOf(Change.Result.Done.class);
            assertThat(replica.propose(new Add(0)).join().orThrow()).isEqualTo(42);
        }
    }
}
