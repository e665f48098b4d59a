package io.quorate.testkit.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.management.UnixOperatingSystemMXBean;
import io.quorate.api.NodeId;
import io.quorate.spi.Hello;
import io.quorate.spi.Transport;
import io.quorate.spi.support.HostPort;
import io.quorate.testkit.FreePorts;
import java.io.Closeable;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.ref.WeakReference;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;

/** The common part of transport tests: nodes that are closed after each test, and methods that wait. */
@ExtendWith(ClauseFailure.class)
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
abstract class TransportCase implements Extension {
    /** The first node of each test. */
    protected static final NodeId N1 = NodeId.of("n1");
    /** The second node. */
    protected static final NodeId N2 = NodeId.of("n2");
    /** The third node. */
    protected static final NodeId N3 = NodeId.of("n3");

    private static final long MAX_GROWTH = 4 << 20;
    private static final Set<Thread.State> RESTING =
            EnumSet.of(Thread.State.WAITING, Thread.State.TIMED_WAITING, Thread.State.TERMINATED);

    private final List<TransportNode> nodes = new ArrayList<>();
    private final List<Closeable> silent = new ArrayList<>();

    /**
     * Creates a transport without starting it. All transports of one test can reach each other.
     *
     * @return a new transport
     */
    protected abstract Transport transport();

    /**
     * Creates a transport with a short timeout for a listener that never answers. Does not start it.
     *
     * @return by default the same as {@link #transport()}
     */
    protected Transport impatientTransport() {
        return transport();
    }

    /**
     * Returns an address at which no node listens.
     *
     * @return by default a free port of 127.0.0.1
     */
    protected String freeAddress() {
        return FreePorts.address();
    }

    /**
     * Listens at an address, but never answers.
     *
     * @param address a free address
     * @return the listener; closed after the test
     * @throws IOException if it cannot listen
     */
    protected Closeable silentListener(String address) throws IOException {
        HostPort place = HostPort.ofNode(address);
        return new ServerSocket(place.port(), 1, InetAddress.getByName(place.host()));
    }

    /** Returns what the nodes did in this test, and which calls they received. */
    final String story() {
        return nodes.stream().map(TransportNode::story).collect(Collectors.joining("\n"));
    }

    /** Returns the address of a new silent listener. */
    final String silentAddress() throws IOException {
        String address = freeAddress();
        silent.add(silentListener(address));
        return address;
    }

    /**
     * Returns the size of the largest frame that the transport can send. For a transport without a limit, it is the
     * largest size that the clauses try.
     *
     * @return the number of bytes
     */
    protected int maxFrameBytes() {
        return 16 << 20;
    }

    /**
     * Returns the maximum number of bytes that all buffers hold for a node that does not read.
     *
     * @return the number of bytes
     */
    protected long maxWaitingBytes() {
        return 128L << 20;
    }

    /**
     * Returns the longest time to wait for an event that must happen.
     *
     * @return long enough for a busy machine
     */
    protected Duration patience() {
        return Duration.ofSeconds(20);
    }

    /**
     * True if the test must run a thread that polls each transport.
     *
     * @return false by default; true is for transports that can be {@linkplain Transport#polled polled}
     */
    protected boolean polls() {
        return false;
    }

    @AfterEach
    final void closeAll() throws IOException {
        nodes.forEach(TransportNode::release);
        nodes.forEach(TransportNode::close);
        for (Closeable listener : silent) {
            listener.close();
        }
    }

    /**
     * Creates and starts a node of cluster {@code orders} at a free address.
     *
     * @param id the name of the node
     * @return the node; closed after the test
     * @throws IOException if it cannot listen
     */
    protected final TransportNode start(NodeId id) throws IOException {
        return node(id, "orders", freeAddress(), 1).start();
    }

    /**
     * Creates a node.
     *
     * @param id the name of the node
     * @param cluster the name of its cluster
     * @param address the address at which it will listen
     * @param start the number of its starts
     * @return the node, not started; closed after the test
     */
    protected final TransportNode node(NodeId id, String cluster, String address, long start) {
        return node(id, cluster, address, start, transport());
    }

    final TransportNode node(NodeId id, String cluster, String address, long start, Transport transport) {
        UUID incarnation = UUID.nameUUIDFromBytes(id.text().getBytes(StandardCharsets.UTF_8));
        Hello hello = new Hello(
                cluster, id, incarnation, new Hello.Start(start, start, start), address, List.of("omnipaxos", "raft"));
        if (polls()) {
            work(transport.polled().orElseThrow());
        }
        TransportNode node = new TransportNode(hello, transport, patience());
        nodes.add(node);
        return node;
    }

    private static void work(Transport.Poll poll) {
        long timeout = Duration.ofSeconds(1).toNanos();
        Thread worker = new Thread(
                () -> {
                    boolean open = true;
                    while (open) {
                        open = poll.poll(timeout);
                    }
                },
                "polls");
        worker.setDaemon(true);
        worker.start();
    }

    /**
     * Dials nodes and waits until they are connected.
     *
     * @param from the dialer
     * @param others the only nodes that it dials
     */
    protected final void connect(TransportNode from, TransportNode... others) {
        from.dial(others);
        for (TransportNode other : others) {
            from.awaitConnected(other.id());
        }
    }

    /** Sends a hundred frames and runs an action before each. This gives unwanted events time to happen. */
    static void chat(TransportNode from, TransportNode to, Runnable before) {
        for (int i = 0; i < 100; i++) {
            before.run();
            from.send(to.id(), "chat " + i);
            to.awaitText("chat " + i);
        }
    }

    /** Repeats a frame until it arrives, because some frames may be lost. */
    final void sendUntilItArrives(TransportNode from, TransportNode to, String text) {
        long deadline = System.nanoTime() + patience().toNanos();
        do {
            assertThat(System.nanoTime())
                    .withFailMessage("not within %s: the repeated frame '%s' arrives at %s", patience(), text, to.id())
                    .isLessThan(deadline);
            from.send(to.id(), text);
        } while (!to.hasText(text, Duration.ofMillis(50)));
    }

    /** Fails if an action blocks or throws. */
    final void within(String what, Runnable action) throws InterruptedException {
        FutureTask<Void> task = new FutureTask<>(action, null);
        Thread thread = new Thread(task, what);
        thread.setDaemon(true);
        thread.start();
        try {
            task.get(patience().toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw new AssertionError("not within " + patience() + ": " + what, e);
        } catch (ExecutionException e) {
            throw new AssertionError(what + ", but throws " + e.getCause(), e.getCause());
        }
    }

    /** False if JUnit runs several tests at the same time. Then each thread and file may belong to any of them. */
    private boolean isAlone = true;

    private boolean looksForLeaks;

    @RegisterExtension
    final BeforeEachCallback parallel = context -> isAlone = context.getRequiredTestClass()
                    .isAnnotationPresent(Isolated.class)
            || !context.getConfigurationParameter("junit.jupiter.execution.parallel.enabled", Boolean::parseBoolean)
                    .orElse(false);

    /** Reports a clause as skipped if it could not look for leaks. Its other checks have run, and their failures count. */
    @AfterEach
    final void reportSkippedLeaks() {
        assumeTrue(
                isAlone || !looksForLeaks,
                "leaks were not checked, because JUnit runs other tests at the same time; annotate the class with @Isolated");
    }

    /** Counts the threads and open files of this process. */
    static long threadsAndFiles() {
        long files = ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
                ? system.getOpenFileDescriptorCount()
                : 0;
        return files + ManagementFactory.getThreadMXBean().getThreadCount();
    }

    /** Waits until the process holds at most this many threads and open files. Skipped if other tests run. */
    final void awaitAtMost(long max) {
        looksForLeaks = true;
        long deadline = System.nanoTime() + patience().toNanos();
        for (long now = threadsAndFiles(); isAlone && now > max; now = threadsAndFiles()) {
            assertThat(System.nanoTime())
                    .withFailMessage(
                            "not within %s: at most %d threads and open files; there are %d", patience(), max, now)
                    .isLessThan(deadline);
            LockSupport.parkNanos(10_000_000);
        }
    }

    /** Returns the used heap after a garbage collection; 0 if this process cannot measure it. */
    final long usedHeap() {
        WeakReference<Object> garbage = new WeakReference<>(new Object());
        long min = Long.MAX_VALUE;
        // The serial collector may leave garbage in place, except in each fourth collection.
        for (int i = 0; i < 4 && isAlone; i++) {
            ManagementFactory.getMemoryMXBean().gc();
            min = Math.min(
                    min,
                    ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed());
        }
        return isAlone && garbage.refersTo(null) ? min : 0;
    }

    /** Fails if the heap has grown by several MiB. Correct transports differ by much less. */
    final void assertNoLeak(long before, String done) {
        assertThat(usedHeap() - before)
                .as("%s; the growth of the used heap in bytes", done)
                .isLessThan(MAX_GROWTH);
    }

    /** Closes a node in a new thread. Returns when this thread waits or has ended. */
    static Thread closing(TransportNode node) {
        Thread closer = new Thread(node::close, "closes " + node.id());
        closer.setDaemon(true);
        closer.start();
        while (!RESTING.contains(closer.getState())) {
            LockSupport.parkNanos(100_000);
        }
        return closer;
    }

    final Hello probed(TransportNode from, String address) throws Exception {
        return from.transport()
                .probe(address)
                .toCompletableFuture()
                .get(patience().toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Fails if a node has lost its connection to the second node. If the test was slow, the loss may be correct. */
    static void assertStillConnected(TransportNode node, long begin, int maxSeconds) {
        if (System.nanoTime() - begin < TimeUnit.SECONDS.toNanos(maxSeconds)) {
            assertThat(node.events()).as("one connection, which stays open").containsExactly("+n2");
        }
    }

    static ByteBuffer buffer(String text) {
        return ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
    }

    static byte[] pattern(int length) {
        byte[] bytes = new byte[length];
        for (int i = 0; i < length; i++) {
            bytes[i] = (byte) (i * 31 + (i >>> 8));
        }
        return bytes;
    }
}
