package io.quorate.system.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.testkit.FreePorts;
import java.io.File;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.exceptions.JedisException;

/** Takes all memory or all file descriptors that real processes have. */
@Timeout(180)
@Tag("process")
@Tag("search")
class ExhaustionTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    /** An idle node uses a descriptor for each jar, and about 30 others. */
    private static final int DESCRIPTORS =
            70 + Pattern.compile(File.pathSeparator).split(System.getProperty("java.class.path")).length;

    private static final int CLIENTS = 12;
    private static final int VALUES = 50;
    private static final String LARGE = "x".repeat(500_000);

    @TempDir
    Path root;

    private KvCluster cluster(List<String> launcher) {
        List<Integer> ports = Stream.generate(FreePorts::next)
                .limit(2 * KvCluster.NODES.size())
                .toList();
        Map<String, KvHost> hosts = new TreeMap<>();
        for (String node : KvCluster.NODES) {
            int first = 2 * hosts.size();
            hosts.put(node, new KvHost(root, "127.0.0.1", ports.get(first), ports.get(first + 1), launcher, Map.of()));
        }
        return new KvCluster(root, "omnipaxos", "", hosts);
    }

    private static void servesEverywhere(KvCluster cluster) {
        cluster.awaitServing(TIMEOUT);
    }

    /**
     * The clients send 300 MB at once to a node with a heap of 256 MB. With much higher limits than the default ones, it
     * would run out of memory.
     */
    @Test
    void aBurstOfLargeWritesDoesNotTakeTheWholeHeap() {
        try (KvCluster cluster = cluster(List.of())) {
            cluster.startAll();
            servesEverywhere(cluster);
            List<Thread> clients = IntStream.range(0, CLIENTS)
                    .mapToObj(client -> new Thread(() -> burst(cluster, "k" + client)))
                    .toList();
            clients.forEach(Thread::start);
            clients.forEach(ExhaustionTest::join);
            servesEverywhere(cluster);
            assertThat(cluster.outputs()).doesNotContain("OutOfMemoryError");
        }
    }

    /** Overwrites one key. The server may answer with errors or close the connection. */
    private static void burst(KvCluster cluster, String key) {
        try (Jedis client = cluster.client("n1");
                Pipeline pipeline = client.pipelined()) {
            for (int i = 0; i < VALUES; i++) {
                pipeline.set(key, LARGE);
            }
            pipeline.sync();
        } catch (JedisException e) {
            assertThat(cluster.isUp("n1")).as(e.getMessage()).isTrue();
        }
    }

    private static void join(Thread thread) {
        try {
            thread.join();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Opens more connections than the node has descriptors. Stops early if the node has ended. */
    private static List<Socket> connections(KvHost host) throws IOException {
        List<Socket> sockets = new ArrayList<>();
        try {
            for (int i = 0; i < DESCRIPTORS; i++) {
                sockets.add(new Socket(InetAddress.getLoopbackAddress(), host.redis()));
                sockets.add(new Socket(InetAddress.getLoopbackAddress(), host.transport()));
            }
        } catch (ConnectException e) {
            // The node has ended.
        }
        return sockets;
    }

    /** The node may also end while it is asked. */
    private static boolean servesOrHasEnded(KvCluster cluster, String node) {
        try (Jedis client = cluster.client(node)) {
            return "OK".equals(client.set("ready", node));
        } catch (JedisException e) {
            return !cluster.isUp(node);
        }
    }

    /** A node without descriptors may end, and its supervisor restarts it. It must not hang. */
    @Test
    void aNodeWithoutFileDescriptorsServesAgainOrEnds() throws Exception {
        List<String> limited = List.of("sh", "-c", "ulimit -n " + DESCRIPTORS + "; exec \"$@\"", "sh");
        try (KvCluster cluster = cluster(limited)) {
            cluster.startAll();
            servesEverywhere(cluster);
            List<Socket> sockets = connections(cluster.host("n1"));
            await().atMost(TIMEOUT).until(() -> cluster.serves("n2") && cluster.serves("n3"));
            for (Socket socket : sockets) {
                socket.close();
            }
            await().atMost(TIMEOUT).until(() -> servesOrHasEnded(cluster, "n1"));
            cluster.startAll();
            servesEverywhere(cluster);
        }
    }
}
