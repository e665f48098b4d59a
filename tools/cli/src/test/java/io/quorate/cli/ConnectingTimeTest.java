package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.internal.admin.AdminClient;
import io.quorate.spi.plugin.Dialer;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** The time that {@code admin} gives a node for the handshake. */
final class ConnectingTimeTest {
    private final List<Duration> limits = new ArrayList<>();

    private final Dialer dialer = (address, limit) -> {
        if (!address.equals("paused:1")) {
            throw new ConnectException("Connection refused");
        }
        limits.add(limit);
        throw new SocketTimeoutException("does not introduce itself");
    };

    @ParameterizedTest
    @CsvSource({
        "admin status, 15",
        "admin backup file, 15",
        "admin --timeout 600 status, 600",
        "admin status --timeout 10m, 600",
        "admin reconfigure --timeout=2, 2"
    })
    void onlyAGivenTimeoutCountsForConnecting(String words, long seconds) {
        CommandLine line = Main.commandLine();
        line.parseArgs(words.split(" ", -1));
        AdminCommand admin = line.getSubcommands().get("admin").getCommand();
        assertThat(admin.connecting()).hasSeconds(seconds);
    }

    @Test
    void theAttemptsEndWithTheTimeForConnecting() {
        Dialer limited = new ReportingDialer(
                dialer,
                new PrintWriter(Writer.nullWriter()),
                Duration.ofSeconds(12),
                () -> limits.stream().mapToLong(Duration::toNanos).sum());
        assertThatThrownBy(new AdminClient(limited, "paused:1", Duration.ofDays(1))::status)
                .isExactlyInstanceOf(IOException.class)
                .hasMessage("does not introduce itself");
        assertThat(limits).containsExactly(Duration.ofSeconds(5), Duration.ofSeconds(7));
    }

    /** No attempt takes any time here, so the rounds end when their limit exceeds the share of a node. */
    @Test
    void absentNodesLeaveTheirTimeToASlowOne() {
        List<String> addresses = List.of("a:1", "b:1", "c:1", "d:1", "e:1", "paused:1");
        assertThatThrownBy(new AdminTarget(dialer, addresses, Duration.ofMinutes(1))::choose)
                .isInstanceOf(IOException.class);
        assertThat(limits).anyMatch(limit -> limit.toSeconds() > 60 / addresses.size());
    }
}
