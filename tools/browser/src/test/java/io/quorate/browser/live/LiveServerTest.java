package io.quorate.browser.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("search")
class LiveServerTest {
    private final LiveServer server = new LiveServer(0, false);
    private final List<Socket> sockets = new ArrayList<>();

    LiveServerTest() throws IOException {}

    @AfterEach
    void close() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
        server.close();
    }

    /** Asks for a run. Returns the first line of the answer with a prefix, and keeps the connection. */
    private String ask(String headers, String prefix) throws IOException {
        return ask("/events?at=0&nodes=3", headers, prefix);
    }

    private String ask(String target, String headers, String prefix) throws IOException {
        Socket socket =
                new Socket(InetAddress.getLoopbackAddress(), server.address().getPort());
        sockets.add(socket);
        socket.setSoTimeout(60_000);
        socket.getOutputStream()
                .write(("GET " + target + " HTTP/1.0\r\n" + headers + "\r\n\r\n").getBytes(StandardCharsets.UTF_8));
        return new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8))
                .lines()
                .filter(line -> line.startsWith(prefix))
                .findFirst()
                .orElse("");
    }

    @Test
    void otherSitesCannotStartARun() throws IOException {
        assertThat(ask("Host: localhost.example.org", "HTTP")).contains("403");
        assertThat(ask("Host: localhost\r\nSec-Fetch-Site: cross-site", "HTTP")).contains("403");
    }

    @Test
    void aMalformedAddressGetsThePageAndAnExplanation() throws IOException {
        assertThat(ask("/?nodes=%zz|", "Host: localhost", "HTTP")).contains("200");
        assertThat(ask("/events?nodes=%zz|", "Host: localhost", "data")).contains("nodes must be a number", "%zz|");
        assertThat(ask("/%zz", "Host: localhost", "there is")).endsWith("open " + server.address());
    }

    @Test
    void runsAreLimitedAndEndWithTheirPages() throws IOException {
        for (int i = 0; i < LiveServer.MAX_RUNS; i++) {
            assertThat(ask("Host: localhost", "event: view")).isNotEmpty();
        }
        assertThat(ask("Host: localhost", "data")).contains("4 pages are open already");
        sockets.get(0).close();
        await().atMost(Duration.ofMinutes(1))
                .until(() -> !ask("Host: localhost", "event: view").isEmpty());
    }
}
