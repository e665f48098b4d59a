package io.quorate.transport.tcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.NodeId;
import io.quorate.spi.logging.WarningLimiter;
import io.quorate.testkit.FreePorts;
import io.quorate.testkit.contract.TransportNode;
import io.quorate.testkit.internal.platform.Linux;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.NoRouteToHostException;
import java.net.ServerSocket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests nodes whose addresses contain names, with a name service that the test controls. */
final class NameLookupTest extends TcpCase {
    private final Map<String, InetAddress[]> names = new ConcurrentHashMap<>();
    /** Completes when the name service answers. */
    private CompletableFuture<Void> service = CompletableFuture.completedFuture(null);

    private final List<Thread> lookups = new CopyOnWriteArrayList<>();
    /** The number of threads that the system refuses to start. */
    private final AtomicInteger refusals = new AtomicInteger();

    private TransportNode other;
    /** Records the events of the transport under test. Its own transport is never started. */
    private TransportNode receiver;

    private TransportContext transport;

    @BeforeEach
    void startOther() throws IOException {
        other = start(N2, new Settings());
        receiver = node(N1, FreePorts.address(), new Settings().build());
        TransportLoop loop = TransportLoop.start(SocketTypes.best(), "names");
        transport = new TransportContext(
                new Settings().build(),
                receiver.hello(),
                loop,
                new Resolver(this::thread, this::find),
                new ConcurrentHashMap<>(),
                new GuardedReceiver(receiver),
                new WarningLimiter(line -> {}),
                new TcpCounters(),
                Optional.empty());
    }

    @AfterEach
    void close() {
        transport.close();
    }

    private Thread thread(Runnable task) {
        if (refusals.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
            throw new OutOfMemoryError("unable to create a thread, says a test");
        }
        Thread thread = new Thread(task);
        lookups.add(thread);
        return thread;
    }

    private InetAddress[] find(String name) throws UnknownHostException {
        service.join();
        InetAddress[] found = names.get(name);
        if (found == null) {
            throw new UnknownHostException(name);
        }
        return found;
    }

    private static InetAddress address(int last) throws UnknownHostException {
        return InetAddress.getByAddress(new byte[] {127, 0, 0, (byte) last});
    }

    private String named() {
        return other.hello().address().replaceFirst(".*:", "two:");
    }

    private void dial() {
        PeerLink link = new PeerLink(transport, N2, named());
        transport.loop().execute(link::dial);
    }

    /** A node can have two networks, of which one is down. */
    @Test
    void aProbeTriesAllAddressesOfAName() throws IOException {
        Linux.assume(Linux.LOOPBACK_NETWORK);
        names.put("two", new InetAddress[] {address(2), address(1)});
        assertThat(Probe.of(transport, named()).toCompletableFuture())
                .succeedsWithin(TIMEOUT)
                .isEqualTo(other.hello());
    }

    /** A new directory must know which failures may come from the cache of the JVM. */
    @Test
    void aProbeTellsAFailedLookupFromAnAbsentNode() throws IOException {
        other.close();
        assertThatThrownBy(Probe.of(transport, named()).toCompletableFuture()::join)
                .hasCauseExactlyInstanceOf(UnknownHostException.class);
        names.put("two", new InetAddress[] {address(1)});
        assertThatThrownBy(Probe.of(transport, named()).toCompletableFuture()::join)
                .hasCauseExactlyInstanceOf(IOException.class);
    }

    /** Only a refusal shows that the process of a leader has ended. */
    @Test
    void aProbeTellsThatNothingListens() throws IOException {
        other.close();
        names.put("two", new InetAddress[] {address(1)});
        assertThatThrownBy(Probe.of(transport, named()).toCompletableFuture()::join)
                .hasRootCauseInstanceOf(ConnectException.class);
    }

    @Test
    void anAddressWithoutARouteDoesNotHideAClosedPort() throws IOException {
        IOException closed = new ConnectException("Connection refused");
        IOException noNetwork = new SocketException("Network is unreachable");
        assertThat(probeFailing(closed, noNetwork)).hasRootCause(closed);
        assertThat(probeFailing(new NoRouteToHostException(), closed)).hasRootCause(closed);
        assertThat(probeFailing(noNetwork, noNetwork)).hasRootCauseInstanceOf(NoRouteToHostException.class);
    }

    @Test
    void aPortIsNotClosedWhileOneOfItsAddressesIsSilent() throws IOException {
        assertThat(probeFailing(new ConnectException(), new SocketTimeoutException()))
                .hasRootCauseInstanceOf(SocketTimeoutException.class);
    }

    /** Probes a name with two addresses, through sockets that fail without using the network. */
    private Throwable probeFailing(IOException first, IOException second) throws IOException {
        names.put("two", new InetAddress[] {address(1), address(2)});
        Iterator<IOException> failures = List.of(first, second).iterator();
        return Probe.of(transport, named(), () -> new VisitorSocket(OptionalInt.empty()) {
                    @Override
                    public void connect(SocketAddress address, int millis) throws IOException {
                        throw failures.next();
                    }
                })
                .handle((hello, failure) -> failure)
                .toCompletableFuture()
                .join();
    }

    /** The first address may be that of the asking node. Chance fails this test once in 2^63 runs. */
    @Test
    void repeatedProbesFindEveryNodeOfAName() throws IOException {
        Linux.assume(Linux.LOOPBACK_NETWORK);
        TransportNode twin = node(N1, named().replace("two", "127.0.0.2"), new Settings().build())
                .start();
        names.put("two", new InetAddress[] {address(2), address(1)});
        assertThat(Stream.generate(() -> Probe.of(transport, named())
                                .toCompletableFuture()
                                .join())
                        .limit(64)
                        .distinct()
                        .limit(2))
                .containsExactlyInAnyOrder(other.hello(), twin.hello());
    }

    @Test
    void aPeerIsFoundAgainWhileTheNameServiceFails() throws IOException {
        names.put("two", new InetAddress[] {address(1)});
        dial();
        receiver.awaitConnected(N2);
        names.clear();
        other.close();
        receiver.awaitDisconnected(N2);
        node(N2, other.hello().address(), new Settings().build()).start();
        receiver.awaitConnected(N2);
    }

    @Test
    void aPeerIsDialedAgainAfterTheSystemHadNoThread() throws IOException {
        names.put("two", new InetAddress[] {address(1)});
        refusals.set(2);
        dial();
        receiver.awaitConnected(N2);
        assertThat(refusals).hasValue(0);
    }

    /** A member can be removed while its name is looked up. */
    @Test
    void aRemovedMemberIsNotDialedWhenItsAddressArrives() throws Exception {
        names.put("two", new InetAddress[] {address(1)});
        service = new CompletableFuture<>();
        try (ServerSocket server = new ServerSocket(0, 2, InetAddress.getLoopbackAddress())) {
            server.setSoTimeout((int) TIMEOUT.toMillis());
            PeerLink removed = new PeerLink(transport, N2, "two:" + server.getLocalPort());
            CompletableFuture.runAsync(removed::dial, transport.loop()::execute).join();
            transport.loop().execute(removed::close);
            service.complete(null);
            await(
                    "the thread has passed on the address and waits for the next lookup",
                    () -> lookups.get(0).getState().equals(Thread.State.TIMED_WAITING));
            PeerLink next = new PeerLink(transport, NodeId.of("n3"), "127.0.0.1:" + server.getLocalPort());
            transport.loop().execute(next::dial);
            try (RawSocket first = new RawSocket(server.accept())) {
                assertThat(first.expected()).isEqualTo(next.peer());
            }
        }
    }
}
