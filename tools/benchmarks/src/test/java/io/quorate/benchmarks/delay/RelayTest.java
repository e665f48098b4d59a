package io.quorate.benchmarks.delay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.quorate.testkit.FreePorts;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class RelayTest {
    private static final Duration DELAY = Duration.ofMillis(1);

    private final AtomicLong now = new AtomicLong();
    private final AtomicInteger readings = new AtomicInteger();
    private ServerSocket server;

    @BeforeEach
    void listen() throws IOException {
        server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    }

    @AfterEach
    void stopListening() throws IOException {
        server.close();
    }

    private static Socket dial(Relay relay) throws IOException {
        return new Socket(InetAddress.getLoopbackAddress(), relay.port());
    }

    private long virtualTime() {
        long time = now.get();
        readings.incrementAndGet();
        return time;
    }

    @Test
    void bothDirectionsHoldTheirBytesUntilTheDelayHasPassed() throws IOException {
        try (Relay relay = Relay.to(server.getLocalPort(), DELAY, this::virtualTime);
                Socket caller = dial(relay);
                Socket callee = server.accept()) {
            arrivesAfterTheDelay(caller, callee);
            arrivesAfterTheDelay(callee, caller);
        }
    }

    private void arrivesAfterTheDelay(Socket from, Socket to) throws IOException {
        from.getOutputStream().write(7);
        awaitReadings();
        now.addAndGet(DELAY.toNanos() - 1);
        awaitReadings();
        assertThat(to.getInputStream().available()).isZero();
        now.incrementAndGet();
        assertThat(to.getInputStream().read()).isEqualTo(7);
    }

    /** The relay reads the clock again and again while it holds a byte. */
    private void awaitReadings() {
        int before = readings.get();
        await().until(() -> readings.get() > before + 5);
    }

    @Test
    void aLongStreamArrivesWholeBeforeItsEndAndTheOtherDirectionStaysOpen() throws Exception {
        byte[] sent = new byte[4 << 20];
        new Random(1).nextBytes(sent);
        try (Relay relay = Relay.to(server.getLocalPort(), DELAY);
                Socket caller = dial(relay);
                Socket callee = server.accept()) {
            FutureTask<byte[]> received = new FutureTask<>(callee.getInputStream()::readAllBytes);
            new Thread(received).start();
            caller.getOutputStream().write(sent);
            caller.shutdownOutput();
            assertThat(received.get()).isEqualTo(sent);
            callee.getOutputStream().write(7);
            assertThat(caller.getInputStream().read()).isEqualTo(7);
        }
    }

    @Test
    void aConnectionIsClosedIfTheTargetDoesNotListen() throws IOException {
        try (Relay relay = Relay.to(FreePorts.next(), DELAY);
                Socket caller = dial(relay)) {
            assertThat(caller.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void closingEndsTheConnectionsThePortAndTheThreads() throws IOException {
        Relay relay = Relay.to(server.getLocalPort(), DELAY);
        try (Socket caller = dial(relay);
                Socket callee = server.accept()) {
            relay.close();
            for (Socket end : List.of(caller, callee)) {
                assertThat(end.getInputStream().read()).isEqualTo(-1);
            }
        }
        assertThatThrownBy(() -> dial(relay).close()).isInstanceOf(ConnectException.class);
        await().until(() -> Thread.getAllStackTraces().keySet().stream()
                .noneMatch(thread -> thread.getName().equals(Relay.THREADS)));
    }
}
