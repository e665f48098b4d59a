package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.quorate.coordination.Coordination;
import io.quorate.coordination.Lease;
import io.quorate.testkit.FreePorts;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@code quorate locks} against a node in this process. The simulator has the long watches. */
@Timeout(90)
@Tag("slow")
class LocksCommandTest {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final String THIS_PROCESS =
            "process " + ProcessHandle.current().pid();

    @TempDir
    private Path directory;

    private final String address = FreePorts.address();

    private Coordination start(String right) {
        return Coordination.start(ConfigFactory.parseMap(Map.of(
                        "cluster",
                        "locks",
                        "node",
                        "n1",
                        "protocol",
                        "raft",
                        "members.n1",
                        address,
                        "storage-file.directory",
                        directory.toString(),
                        "clients.allow.anonymous",
                        List.of(right)))
                .atKey("quorate"));
    }

    private String locks(int exitCode, String options) {
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output);
        String[] arguments =
                ("locks --connect " + address + " " + options).strip().split(" ", -1);
        assertThat(Main.commandLine().setOut(writer).setErr(writer).execute(arguments))
                .as("%s", output)
                .isEqualTo(exitCode);
        return output.toString();
    }

    @Test
    void aClientThatMayOnlyListSeesHoldersAndEndsNothing() throws InterruptedException {
        try (Coordination node = start("HeldLocks")) {
            Lease lease = node.lock("backup").acquire(HOUR);
            node.lock("x\n\u001b[2Jlock/forged").acquire(HOUR);

            assertThat(locks(0, "").lines())
                    .hasSize(4)
                    .anyMatch(line -> line.matches("lock/backup +" + lease.number() + " +" + THIS_PROCESS + "\\b.* 0"))
                    .anyMatch(line -> line.startsWith("lock/x??[2Jlock/forged"));
            assertThat(locks(0, "--limit 1")).contains("more locks are held").doesNotContain("forged");
            assertThat(locks(0, "--prefix role/")).isEqualTo("no lock is held\n");
            Config first = ConfigFactory.parseString(locks(0, "--json"))
                    .getConfigList("locks")
                    .get(0);
            assertThat(first.getAnyRef("number")).isEqualTo(Long.toString(lease.number()));
            assertThat(first.getLong("process"))
                    .isEqualTo(ProcessHandle.current().pid());
            assertThat(locks(2, "--end lock/backup --number " + lease.number())).contains("lacks the right");
        }
    }

    @Test
    void aLivingHolderKeepsItsLeaseUntilItIsStopped() throws InterruptedException {
        try (Coordination node = start("coordination")) {
            Lease lease = node.lock("backup").acquire(Duration.ofSeconds(6));
            String end = "--end lock/backup --number ";

            assertThat(locks(1, end + lease.number())).contains(THIS_PROCESS, "is alive");
            assertThat(locks(1, end + (lease.number() + 1))).contains("is held with the number " + lease.number());
            assertThat(lease.held()).isTrue();

            lease.close();
            assertThat(locks(0, end + lease.number())).contains("lock/backup is not held");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "--end lock/a, needs --number",
        "--end a --number 1, beginning with lock/",
        "--force, need --end",
        "--end lock/a --number 1 --prefix a, leave it out",
        "--limit 0, between 1 and",
        "--part 0, above 0"
    })
    void wrongOptionsAreRefused(String options, String advice) {
        assertThat(locks(2, options)).contains(advice);
    }
}
