package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.spi.plugin.Dialer;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.NoRouteToHostException;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** A recovery needs evidence that the other members are absent. */
final class RunningMemberCheckTest {
    private static final Duration TIMEOUT = Duration.ofMillis(200);

    private static Optional<String> obstacle(Optional<Dialer> dialer, String address) {
        Member other = new Member(NodeId.of("n2"), new UUID(1, 1), address);
        return new RunningMemberCheck(dialer, TIMEOUT).obstacle(List.of(other));
    }

    private static Optional<String> obstacle(IOException failure) {
        return obstacle(
                Optional.of((address, timeout) -> {
                    throw failure;
                }),
                "n2:7400");
    }

    private static Optional<String> servingMember(Optional<Dialer> dialer, String address) {
        Member other = new Member(NodeId.of("n2"), new UUID(1, 1), address);
        return new RunningMemberCheck(dialer, TIMEOUT).servingMember("orders", List.of(other));
    }

    @Test
    void theFlagPassesAMemberThatCannotBeAsked() {
        Dialer refusing = (address, timeout) -> {
            throw new Dialer.RefusedException("no certificate");
        };
        assertThat(servingMember(Optional.of(refusing), "n2:7400")).isEmpty();
        assertThat(servingMember(Optional.empty(), "n2:7400")).isEmpty();
    }

    @Test
    void aMemberIsAbsentIfNoConnectionIsMade() {
        assertThat(List.of(
                        new ConnectException(),
                        new NoRouteToHostException(),
                        new UnknownHostException(),
                        new SocketTimeoutException("Connect timed out"),
                        new IOException(new ConnectException())))
                .allSatisfy(failure -> assertThat(obstacle(failure)).isEmpty());
    }

    @Test
    void aMemberThatRefusesTheVisitorRuns() {
        assertThat(obstacle(new Dialer.RefusedException("no certificate")).orElseThrow())
                .contains("n2 still answers at n2:7400");
    }

    @Test
    void anyOtherFailureNeedsTheFlag() {
        assertThat(obstacle(new IOException("Permission denied")).orElseThrow())
                .contains("cannot tell if n2 runs", "Permission denied", "--force");
    }

    /** The operating system accepts connections for a process that is paused. */
    @Test
    void aMemberThatAcceptsTheConnectionAndIsSilentNeedsTheFlag() throws IOException {
        try (ServerSocket paused = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            Optional<Dialer> tcp = ServiceLoader.load(Dialer.class).findFirst();
            assertThat(obstacle(tcp, "127.0.0.1:" + paused.getLocalPort()).orElseThrow())
                    .contains("cannot tell if n2 runs", "--force");
            assertThat(servingMember(tcp, "127.0.0.1:" + paused.getLocalPort())).isEmpty();
        }
    }

    @Test
    void aTransportThatCannotAskNeedsTheFlagUnlessAllMembersAreNamed() {
        assertThat(obstacle(Optional.empty(), "n2:7400").orElseThrow()).contains("cannot ask [n2]", "--force");
        assertThat(new RunningMemberCheck(Optional.empty(), TIMEOUT).obstacle(List.of()))
                .isEmpty();
    }
}
