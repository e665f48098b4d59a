package io.quorate.examples;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.quorate.Quorate;
import io.quorate.api.Change.Result.Refused;
import io.quorate.api.Configuration;
import io.quorate.api.Replica;
import io.quorate.examples.counter.CounterExample;
import io.quorate.examples.counter.CounterExample.Add;
import io.quorate.testkit.FreePorts;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a cluster with the custom storage, election and policy of this module, chosen by name in the configuration. */
class CustomModulesTest {
    @TempDir
    Path directory;

    private Replica<CounterExample> start(String node, String members) {
        return Quorate.start(
                ConfigFactory.parseString(String.format(Locale.ROOT, """
                quorate {
                  cluster = custom, node = %s, protocol = omnipaxos
                  storage = mvstore, leader-election = pulse, reconfiguration = floor
                  members { %s }
                  storage-mvstore.directory = "%s"
                  leader-election-pulse.term = 200ms
                }""", node, members, directory.resolve(node))),
                CounterExample.MACHINE);
    }

    @Test
    void theyRunAClusterAndKeepWhatItDecided() throws Exception {
        String members = String.format(
                Locale.ROOT,
                "n1 = \"%s\", n2 = \"%s\", n3 = \"%s\"",
                FreePorts.address(),
                FreePorts.address(),
                FreePorts.address());
        for (long life = 1; life <= 2; life++) {
            try (Replica<CounterExample> n1 = start("n1", members);
                    Replica<CounterExample> n2 = start("n2", members);
                    Replica<CounterExample> n3 = start("n3", members)) {
                assertThat(n1.propose(new Add(40)).join().orThrow()).isEqualTo(42 * life - 2);
                assertThat(n2.propose(new Add(2)).join().orThrow()).isEqualTo(42 * life);
                assertThat(n3.propose(new Add(0)).join().orThrow()).isEqualTo(42 * life);
                Configuration now = n1.status().configuration().orElseThrow();
                assertThat(n1.reconfigure(now.withVoters("n1", "n2"))
                                .result()
                                .toCompletableFuture()
                                .join())
                        .isEqualTo(
                                new Refused("policy floor: of 3 voters, only [n1, n2] would remain; name at least 3"));
            }
        }
    }
}
