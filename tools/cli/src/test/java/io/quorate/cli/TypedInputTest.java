package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.testkit.FreePorts;
import io.quorate.testkit.internal.platform.Linux;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Types commands as operators do, checks that the exit code tells the kind of trouble, and follows the advice. */
class TypedInputTest {
    @TempDir
    private Path directory;

    private static String run(int exitCode, Object... args) {
        StringWriter text = new StringWriter();
        PrintWriter writer = new PrintWriter(text, true);
        String[] words = Stream.of(args).map(Object::toString).toArray(String[]::new);
        assertThat(Main.commandLine().setOut(writer).setErr(writer).execute(words))
                .as("%s", text)
                .isEqualTo(exitCode);
        assertThat(text.toString()).doesNotContain("[reason=", "Exception");
        return text.toString();
    }

    private AdminNodes cluster() throws IOException {
        AdminNodes nodes = new AdminNodes(directory, "raft");
        Stream.of("n1", "n2", "n3").forEach(nodes::start);
        nodes.write("n1");
        return nodes;
    }

    @ParameterizedTest
    @CsvSource({
        "30, PT30S",
        "+30, PT30S",
        "030, PT30S",
        "0.5, PT0.5S",
        "30s, PT30S",
        "500ms, PT0.5S",
        "5m, PT5M",
        "1h30m, PT1H30M",
        "'2 Hours', PT2H",
        "1d, PT24H",
        "PT10S, PT10S"
    })
    void aDurationHasAUnitOrMeansSeconds(String typed, Duration meant) {
        assertThat(new TypedDuration.Seconds().convert(typed)).isEqualTo(meant);
        assertThat(new TypedDuration.Seconds().convert(TypedDuration.text(meant)))
                .isEqualTo(meant);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "s", "soon", "1M", "1,5s", "30x"})
    void anythingElseIsNoDuration(String typed) {
        assertThatThrownBy(() -> new TypedDuration.Seconds().convert(typed)).hasMessageContaining("not a duration");
    }

    @Test
    void certificatesTakeUnitsAndLists() throws IOException {
        assertThat(new TypedDuration.Days().convert("90")).isEqualTo(Duration.ofDays(90));
        Path certs = directory.resolve("certs");
        run(0, "certs", certs, "n1,n2", "--admin", "anna, ben,", "--days", "12h", "--cluster", "c");
        assertThat(Stream.of("n1", "n2", "anna", "ben").map(certs::resolve)).allMatch(Files::isDirectory);
        assertThat(run(2, "certs", certs, "--days", "1m")).contains("at least 1h");
        Files.delete(certs.resolve("n2/ca.pem"));
        assertThat(run(2, "certs", certs)).contains("ca.pem is missing", "remove this part");
        Files.move(certs.resolve("n2"), directory.resolve("removed"));
        run(0, "certs", certs, "n2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--client worker, audit",
                "--client=worker ,audit",
                "--client worker audit",
                "--json --client worker audit",
                "n1 n2 --client worker audit",
                "--client worker audit --days 3 n1"
            })
    void aStraySpaceGivesNoClientTheCertificateOfANode(String names) {
        Path certs = directory.resolve("certs");
        Stream<Object> start = Stream.of("certs", certs, "--cluster", "c");

        assertThat(run(2, Stream.concat(start, Stream.of(names.split(" "))).toArray()))
                .contains("would get the certificate of a node", "--client worker,audit");

        assertThat(directory).isEmptyDirectory();
        assertThat(run(0, "certs", certs, "n1", "--client", "worker,audit", "--cluster", "c"))
                .contains("quorate://c/client/audit, for a client", "quorate://c/node/n1, for a node");
    }

    @Test
    void onlyExistingNamesMayFollowAnAdministrator() {
        Path certs = directory.resolve("certs");
        assertThat(run(2, "certs", certs, "--cluster", "c", "--admin", "anna", "n1", "n2"))
                .contains("[n1, n2] would get the certificate of a node", "name all nodes directly after DIR");
        run(0, "certs", certs, "n1", "n2", "--cluster", "c", "--admin", "anna");

        assertThat(run(0, "certs", certs, "--admin", "anna", "n1")).contains("n1, for a node");
        assertThat(run(0, "certs", "--admin", "ben,", certs, "n3")).contains("n3, for a node");
        assertThat(run(0, "certs", certs, "--admin", "anna", "ben", "--days", "2"))
                .contains("ben, for an administrator");
        assertThat(run(2, "certs", certs, "--admin", "anna", "ben", "carol")).contains("--admin anna,ben,carol");
        assertThat(run(2, "certs", certs, "--admin", "anna", "bob")).contains("--admin anna,bob");
        assertThat(certs.resolve("bob")).doesNotExist();
    }

    @Test
    void anAddressAfterASpaceIsRefusedWithTheCause() {
        assertThat(run(2, "admin", "--connect", "a:1,", "b:1", "status")).contains("without spaces: --connect a:1,b:1");
        assertThat(run(2, "admin", "reconfigure", "--voters", "n1,", "n2,", "n4", "--dry-run"))
                .contains("--voters n1,n2,n4");
        assertThat(run(2, "admin", "--connect", "a:1", "staus")).contains("did you mean 'status'?");
    }

    @Test
    @Tag("slow")
    void aRepeatedDryRunChangesNothingAndAProtocolMayBeInCapitals() throws IOException {
        try (AdminNodes nodes = cluster()) {
            String address = nodes.address("n1");
            String change = "reconfigure --protocol OmniPaxos";
            AdminRun.of(address, "--dry-run " + change + " --dry-run").ended(0);
            AdminRun.of(address, "--dry-run=true " + change + " --dry-run").ended(0);
            assertThat(AdminRun.of(address, "status").ended(0)).contains("raft").doesNotContain("omnipaxos");

            assertThat(AdminRun.of(address, change).ended(0)).contains("omnipaxos");
        }
    }

    @Test
    void aMissingBackupIsNoDamagedOne() throws IOException {
        Path file = directory.resolve("monday");
        assertThat(run(2, "restore", file, "--inspect")).contains(file + " does not exist");
        assertThat(run(2, "restore", directory, "--inspect", "--json")).contains("is a directory", "unusable");
        assertThat(run(1, "restore", Files.writeString(file, "quorate backup\n"), "--inspect"))
                .contains("is damaged");
    }

    @Test
    void aSimulationLogsItsPlannedHaltsOnlyWhenDebugging() {
        assertThat(Main.logLevel(List.of("sim", "--seeds", "3"))).isEqualTo("OFF");
        assertThat(Main.logLevel(List.of("sim", "--debug"))).isEqualTo("DEBUG");
        assertThat(Main.logLevel(List.of("admin", "status"))).isEqualTo("ERROR");
    }

    @Test
    void aBackupGoesNeitherToTheStandardOutputNorToADevice() {
        Linux.assume("the device /dev/null");
        for (String place : List.of("-", "/dev/null", "/dev/stdout", "/dev/fd/99")) {
            assertThat(run(2, "admin", "--connect", FreePorts.address(), "backup", "--force", place))
                    .contains("pipes, devices and the standard output are not supported");
        }
    }

    @Test
    @Tag("slow")
    void aBackupIsRefusedWhereItCannotOrMustNotLie() throws IOException {
        try (AdminNodes nodes = cluster()) {
            String all = FreePorts.address() + ", " + nodes.address("n2") + " " + nodes.address("n3") + ",";
            assertThat(run(0, "admin", "--connect", all, "--timeout", "1m", "members"))
                    .contains("n3");
            Path own = directory.resolve("n1");
            assertThat(run(2, "admin", "--connect", all, "backup", own.resolve("monday")))
                    .contains("is the directory of a node");
            assertThat(run(2, "certs", own.resolve("certs"), "n1", "--cluster", "c"))
                    .contains("is the directory of a node");
            nodes.stop("n1");
            nodes.start("n1");
            nodes.write("n2");

            Path later = directory.resolve("backups/monday");
            assertThat(run(2, "admin", "--connect", all, "backup", later)).contains("create it");
            Files.createDirectory(later.getParent());
            String advised = run(2, "admin", "--connect", all, "backup", later.getParent())
                    .replaceFirst("(?s).*for instance ([^\r\n]*).*", "$1");
            run(0, "admin", "--connect", all, "backup", advised);
            assertThat(run(2, "admin", "--connect", all, "backup", advised)).contains("--force");
            run(0, "admin", "--connect", all, "backup", advised, "--force");
            run(0, "restore", advised, "--inspect");
        }
        run(4, "admin", "--connect", FreePorts.address() + "," + FreePorts.address(), "status");
        run(2, "admin", "--connect", " , ", "status");
    }

    @Test
    @Tag("slow")
    void aClusterThatIsStillFormingIsPassingTrouble() throws IOException {
        try (AdminNodes nodes = new AdminNodes(directory, "raft")) {
            nodes.start("n1");
            run(6, "admin", "--connect", nodes.address("n1"), "reconfigure", "--voters", "n1 n2");
            run(6, "admin", "--connect", nodes.address("n1"), "transfer", "n2");
            run(6, "admin", "--connect", nodes.address("n1"), "snapshot");
        }
    }

    @Tag("search")
    @ParameterizedTest
    @ValueSource(strings = {"add-learner n3", "reconfigure --learners n3"})
    void theAdvisedCommandMakesAVoterALearner(String attempt) throws IOException {
        try (AdminNodes nodes = cluster()) {
            String refusal = run(1, (Object[]) ("admin --connect " + nodes.address("n1") + " " + attempt).split(" "));
            String advised = refusal.replaceFirst("(?s).*?quorate (admin [^;\r\n]*).*", "$1");
            assertThat(run(0, (Object[]) advised.split(" "))).contains("voters [n1, n2], learners [n3]");
        }
    }

    @Test
    @Tag("search")
    void theCommandThatARecoveryAdvisesWorksOnceTheNodesHaveStarted() throws IOException {
        try (AdminNodes nodes = cluster()) {
            Stream.of("n1", "n2", "n3").forEach(nodes::stop);
            String[] advised = run(0, "recover", "--config", nodes.file("n1"), "--yes")
                    .replaceFirst("(?s).*quorate (admin [^\r\n]*).*", "$1")
                    .split(" ");
            nodes.start("n1");
            nodes.write("n1");
            run(6, (Object[]) advised);
            nodes.startEmpty("n2");
            nodes.startEmpty("n3");
            Awaitility.await().atMost(AdminNodes.TIMEOUT).untilAsserted(() -> run(0, (Object[]) advised));
        }
    }

    @Test
    @Tag("search")
    void aMissingQuorumIsPassingTrouble() throws IOException {
        try (AdminNodes nodes = cluster()) {
            String address = nodes.address("n1");
            Path file = directory.resolve("monday");
            nodes.stop("n2");
            nodes.stop("n3");
            assertThat(run(6, "admin", "--connect", address, "backup", file)).contains("--local");
            run(6, "admin", "--connect", address, "check");
            run(0, "admin", "--connect", address, "backup", file, "--local");
            nodes.start("n2");
            nodes.start("n3");
            nodes.write("n1");
            run(0, "admin", "--connect", address, "backup", file, "--force");
        }
    }

    @Test
    @Tag("search")
    void aSilentAddressDoesNotHideTheNextOne() throws IOException {
        try (AdminNodes nodes = cluster();
                ServerSocket silent = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"))) {
            String paused = "127.0.0.1:" + silent.getLocalPort();
            assertThat(run(0, "admin", "--connect", paused + "," + nodes.address("n1"), "status"))
                    .startsWith("n1 of");
            run(4, "admin", "--connect", paused + "," + FreePorts.address(), "--timeout", "2s", "status");
        }
    }
}
