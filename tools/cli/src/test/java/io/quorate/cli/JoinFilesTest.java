package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests nodes and commands with files that have {@code join}, but neither members nor a protocol. */
class JoinFilesTest {
    private static final List<String> NODES = List.of("n1", "n2", "n3");
    private static final String AUTOPILOT = "autopilot.voters = 3\n";

    @TempDir
    private Path directory;

    /** Returns all output of a command. */
    private static String quorate(int exitCode, Object... args) {
        StringWriter output = new StringWriter();
        int found = Main.commandLine()
                .setOut(new PrintWriter(output))
                .setErr(new PrintWriter(output))
                .execute(Stream.of(args).map(Object::toString).toArray(String[]::new));
        assertThat(found).as(output.toString()).isEqualTo(exitCode);
        return output.toString();
    }

    @Test
    @Tag("slow")
    void aClusterGrowsByJoinAndItsDirectoriesOpenWithEitherKindOfFile() throws IOException {
        try (AdminNodes nodes = new AdminNodes(directory, "raft")) {
            String members = AUTOPILOT + "protocol = raft, members.n1 = \"" + nodes.address("n1") + "\"";
            String join = AUTOPILOT + "join = \"" + nodes.address("n2") + ", " + nodes.address("n1") + "\"";
            nodes.startWith("n2", join);
            nodes.startWith("n3", join);
            nodes.startWith("n1", members);
            await().atMost(AdminNodes.TIMEOUT)
                    .until(() -> NODES.stream()
                            .map(nodes::status)
                            .allMatch(status -> status.canServe()
                                    && status.configuration()
                                                    .orElseThrow()
                                                    .voters()
                                                    .size()
                                            == 3));
            nodes.write("n3");
            long sum = nodes.sum("n3");

            NODES.forEach(nodes::stop);
            nodes.startWith("n1", join);
            nodes.startWith("n2", members);
            nodes.startWith("n3", join);
            NODES.forEach(nodes::write);
            assertThat(nodes.sum("n3")).isGreaterThanOrEqualTo(sum + NODES.size());

            Path backup = directory.resolve("orders.backup");
            quorate(ExitCode.OK, "admin", "--connect", nodes.address("n3"), "backup", backup);
            Path copy = Files.createDirectory(directory.resolve("copy"));
            try (AdminNodes restored = new AdminNodes(copy, "copy", "raft")) {
                assertThat(quorate(ExitCode.UNUSABLE, "restore", backup, "-c", restored.fileWith("n1", join)))
                        .contains("Add protocol and the first members");
                quorate(ExitCode.OK, "restore", backup, "-c", restored.file("n1"));
            }
            aSurvivorIsRecovered(nodes, join);
        }
    }

    private static void aSurvivorIsRecovered(AdminNodes nodes, String join) {
        long sum = nodes.sum("n3");
        NODES.forEach(nodes::stop);
        quorate(ExitCode.OK, "recover", "-c", nodes.fileWith("n3", join), "--yes");
        nodes.startWith("n3", join);
        nodes.write("n3");
        assertThat(nodes.sum("n3")).isGreaterThan(sum);
    }

    @Test
    void theCheckOfAFileKnowsWhatLimitsTheAutopilot() throws IOException {
        try (AdminNodes nodes = new AdminNodes(directory, "omnipaxos")) {
            String joint = AUTOPILOT + "join = [\"orders:7400\"], reconfiguration = joint\n";
            assertThat(check(nodes.fileWith("n1", joint + "protocol = omnipaxos")))
                    .contains("write reconfiguration = automatic");
            assertThat(check(nodes.fileWith("n1", joint + "protocol = raft"))).doesNotContain("reconfiguration");

            String first = AUTOPILOT + "protocol = omnipaxos, members { a = \"a:1\", b = \"b:1\", c = \"c:1\" }\n";
            assertThat(check(nodes.fileWith("n1", first))).doesNotContain("flexible quorums");
            assertThat(check(nodes.fileWith("n1", first + "quorums { prepare = 1, accept = 3 }")))
                    .contains("with flexible quorums, the autopilot keeps standbys, but replaces no voter");
        }
    }

    private static String check(Path file) {
        StringWriter output = new StringWriter();
        Main.commandLine()
                .setOut(new PrintWriter(output))
                .setErr(new PrintWriter(output))
                .execute("config", "check", file.toString());
        return output.toString();
    }
}
