package io.quorate.transport.tcp;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.quorate.api.NodeId;
import io.quorate.spi.support.HostPort;
import io.quorate.spi.tls.Credentials;
import io.quorate.testkit.FreePorts;
import io.quorate.testkit.contract.TransportNode;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the cipher of a TLS connection, and the bytes that both ends allocate for a frame. The JDK needs about 3 KB for each record. */
@Tag("slow")
@ResourceLock(Resources.SYSTEM_PROPERTIES)
final class TlsCostsTest extends TcpCase {
    private static final NodeId SENDER = NodeId.of("tls-costs-sender");
    private static final NodeId RECEIVER = NodeId.of("tls-costs-receiver");
    private static final String COMPILERS = "java.vm.info";
    private static final int ROUNDS = 5;
    private static final int FRAMES = 20;

    private final String compilers = System.getProperty(COMPILERS);

    /** Tests run without the C2 compiler, which changes the cipher. */
    @BeforeEach
    void claimBothCompilers() {
        System.setProperty(COMPILERS, "mixed mode, sharing");
    }

    @AfterEach
    void restoreCompilers() {
        System.setProperty(COMPILERS, compilers);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"mixed mode, sharing | TLS_AES_", "mixed mode, emulated-client, sharing | TLS_CHACHA20_"})
    void aNodeChoosesTheCipherThatItsCompilerMakesFast(String present, String cipher, @TempDir Path directory)
            throws IOException {
        System.setProperty(COMPILERS, present);
        TlsCase certificates = new TlsCase(directory);
        HostPort node = HostPort.ofNode(start(RECEIVER, certificates).hello().address());

        try (SSLSocket socket = Credentials.read(certificates.node("n2")).over(new Socket(node.host(), node.port()))) {
            assertThat(socket.getSession().getCipherSuite()).startsWith(cipher);
        }
    }

    /** Measured: 3.6 KB and 100 KB. The larger frame just exceeds the receiver's first buffer. */
    @ParameterizedTest
    @CsvSource({"128, 5000", "66000, 104000"})
    void aFrameAllocatesLittleBesideItself(int size, long bound, @TempDir Path directory) throws IOException {
        TlsCase certificates = new TlsCase(directory);
        TransportNode sender = start(SENDER, certificates);
        TransportNode receiver = start(RECEIVER, certificates);
        sender.dial(receiver);
        sender.awaitConnected(RECEIVER);
        List<ByteBuffer> frame = List.of(ByteBuffer.allocate(size));

        long min = Long.MAX_VALUE; // The first round loads classes and fills the pools.
        for (int round = 0; round < ROUNDS; round++) {
            long before = allocated();
            for (int i = 1; i <= FRAMES; i++) {
                sender.transport().send(RECEIVER, frame);
                receiver.awaitArrivals(round * FRAMES + i);
            }
            min = Math.min(min, (allocated() - before) / FRAMES);
        }

        assertThat(min).isBetween((long) size, bound);
    }

    private TransportNode start(NodeId id, TlsCase certificates) throws IOException {
        Settings settings = new Settings().tls(certificates.node(id.text()), false);
        settings.keepAlive = LONG.dividedBy(10);
        return node(id, FreePorts.address(), settings.build()).start();
    }

    private static long allocated() {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().contains("tls-costs-"))
                .mapToLong(thread -> threads.getThreadAllocatedBytes(thread.getId()))
                .sum();
    }
}
