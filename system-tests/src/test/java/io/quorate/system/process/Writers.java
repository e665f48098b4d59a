package io.quorate.system.process;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/** Clients that write one new key after the other and remember the acknowledged ones. */
final class Writers {
    private static final int CLIENTS = 4;
    /** Leaves processor time for nodes that start. */
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private final KvCluster cluster;
    private final String prefix;
    private final Set<String> acknowledged = new ConcurrentSkipListSet<>();
    private final AtomicLong next = new AtomicLong();
    private final List<Thread> threads = new ArrayList<>();
    /** The latest start time of an acknowledged write. */
    private final AtomicLong lastAsked = new AtomicLong(Long.MIN_VALUE);

    private volatile boolean stopping;

    Writers(KvCluster cluster, String prefix) {
        this.cluster = cluster;
        this.prefix = prefix;
    }

    void start() {
        for (int i = 0; i < CLIENTS; i++) {
            int home = i;
            Thread thread = new Thread(() -> write(home), "writer-" + i);
            threads.add(thread);
            thread.start();
        }
    }

    private void write(int home) {
        for (int hop = home; !stopping; hop++) {
            String node = KvCluster.NODES.get(hop % KvCluster.NODES.size());
            try (Jedis client = cluster.client(node)) {
                while (!stopping) {
                    long asked = System.nanoTime();
                    String key = prefix + next.incrementAndGet();
                    if ("OK".equals(client.set(key, "v-" + key))) {
                        acknowledged.add(key);
                        lastAsked.accumulateAndGet(asked, Math::max);
                    }
                    LockSupport.parkNanos(PAUSE_NANOS);
                }
            } catch (JedisException e) {
                LockSupport.parkNanos(RETRY_NANOS);
            }
        }
    }

    int count() {
        return acknowledged.size();
    }

    /** True if a write that started after the given time was acknowledged. */
    boolean acknowledgedAfter(long nanoTime) {
        return lastAsked.get() > nanoTime;
    }

    Set<String> stop() throws InterruptedException {
        stopping = true;
        for (Thread thread : threads) {
            thread.join();
        }
        return acknowledged;
    }
}
