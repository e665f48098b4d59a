package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.testsupport.fake.Relay;
import io.quorate.testsupport.fake.Relay.Stall;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The command {@code admin} waits for a slow handshake, but not after a refusal. */
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
final class SlowHandshakeTest {
    @TempDir
    Path directory;

    private AdminNodes nodes;

    private record Ended(int exitCode, String out, String err) {}

    @BeforeEach
    void createNodes() throws IOException {
        nodes = new AdminNodes(directory, "raft");
    }

    @AfterEach
    void closeNodes() {
        nodes.close();
    }

    private static Ended quorate(List<String> args) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int exitCode = Main.commandLine()
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .execute(args.toArray(new String[0]));
        return new Ended(exitCode, out.toString(), err.toString());
    }

    /** Creates the certificates of a cluster, and returns the options of its administrator. */
    private List<String> certify(String name) {
        Path place = directory.resolve(name);
        Ended made = quorate(List.of("certs", place.toString(), "n1", "--admin", "anna", "--cluster", "orders"));
        assertThat(made.exitCode()).as(made.err()).isZero();
        return List.of("--tls", place.resolve("anna").toString());
    }

    private List<String> startNode(boolean hasTls) {
        List<String> options = List.of();
        if (hasTls) {
            options = certify("certs");
            nodes.encrypt(directory.resolve("certs"), "refused");
        }
        nodes.start("n1");
        return options;
    }

    private static Ended members(String address, List<String> options, int seconds) {
        List<String> args = new ArrayList<>(List.of("admin", "--connect", address, "--timeout=" + seconds));
        args.addAll(options);
        args.add("members");
        return quorate(args);
    }

    @ParameterizedTest
    @CsvSource({
        "false, SILENT",
        "true, SILENT",
        "true, SILENT_AFTER_TLS",
        "false, CLOSED",
        "true, CLOSED",
        "false, RESET",
        "true, RESET"
    })
    void aCommandConnectsAgainIfTheFirstHandshakeStalls(boolean hasTls, Stall stall) throws IOException {
        List<String> options = startNode(hasTls);
        try (Relay proxy = new Relay(nodes.address("n1"), stall)) {
            Ended ended = members(proxy.address(), options, 120);
            assertThat(ended.exitCode()).as(ended.err()).isEqualTo(ExitCode.OK);
            assertThat(proxy.connections()).isGreaterThan(1);
            if (stall == Stall.SILENT || stall == Stall.SILENT_AFTER_TLS) {
                assertThat(ended.err()).contains("does not introduce itself", "trying again");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aNodeThatStaysSilentIsUnreachableAfterTheTimeout(boolean hasTls) throws IOException {
        try (ServerSocket paused = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"))) {
            Ended ended = members("127.0.0.1:" + paused.getLocalPort(), hasTls ? certify("certs") : List.of(), 2);
            assertThat(ended.exitCode()).as(ended.err()).isEqualTo(ExitCode.UNREACHABLE);
            assertThat(ended.err()).contains("does not introduce itself");
        }
    }

    /** With the limit of ten minutes, the command would exceed the timeout of the test. */
    @Tag("search")
    @Timeout(120)
    @ParameterizedTest
    @ValueSource(strings = {"admin --connect % status", "admin --connect %,% snapshot", "locks --connect %"})
    void aPausedNodeIsUnreachableWithoutATimeout(String command) throws IOException {
        try (ServerSocket paused = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"))) {
            Ended ended = quorate(List.of(
                    command.replace("%", "127.0.0.1:" + paused.getLocalPort()).split(" ", -1)));
            assertThat(ended.exitCode()).as(ended.err()).isEqualTo(ExitCode.UNREACHABLE);
        }
    }

    @Test
    void aCertificateOfAnotherAuthorityIsRefusedWithoutWaiting() {
        startNode(true);
        assertRefused(certify("others"), "is not from a CA");
    }

    @Test
    void aMissingCertificateIsRefusedWithoutWaiting() {
        startNode(true);
        assertRefused(List.of(), "Add --tls with your certificate");
    }

    @Test
    void aCertificateForANodeWithoutTlsIsRefusedWithoutWaiting() {
        nodes.usePlaintext();
        startNode(false);
        assertRefused(certify("certs"), "perhaps it runs without TLS");
    }

    /** A command that waited for its timeout would exceed that of the test. */
    private void assertRefused(List<String> options, String reason) {
        Ended ended = members(nodes.address("n1"), options, 24 * 3600);
        assertThat(ended.exitCode()).as(ended.err()).isEqualTo(ExitCode.FAILED);
        assertThat(ended.err()).contains(reason);
    }
}
