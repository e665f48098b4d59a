package io.quorate.examples.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("process")
@Tag("search")
@Order(1)
class MigrateTest {
    @TempDir
    private Path directory;

    @Test
    void aRaftClusterBecomesAnotherOneWhileClientsWrite() throws Exception {
        migrate("raft");
    }

    @Test
    void anOmniPaxosClusterBecomesAnotherOneWhileClientsWrite() throws Exception {
        migrate("omnipaxos");
    }

    private void migrate(String protocol) throws Exception {
        ByteArrayOutputStream shown = new ByteArrayOutputStream();
        Scenario.Result result;
        try (PrintStream out = new PrintStream(shown, true, StandardCharsets.UTF_8);
                Scenario scenario = new Scenario(out, directory, protocol, 8, 200)) {
            result = Migrate.run(out, scenario, protocol);
        }
        String text = shown.toString(StandardCharsets.UTF_8);
        assertThat(result.isGood()).as(text).isTrue();
        assertThat(result.steps()).hasSize(4);
        assertThat(text).contains("redis-benchmark -p ", "switch to ", "0 lost, 0 applied twice");
        // The new node of the first step downloads the whole state while the others serve.
        Scenario.Step replaced = result.steps().get(0);
        assertThat(replaced.before().rate()).isPositive();
        assertThat(replaced.during().rate()).isPositive();
        assertThat(replaced.during().seconds()).isPositive();
    }
}
