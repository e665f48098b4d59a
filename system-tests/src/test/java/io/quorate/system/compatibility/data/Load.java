package io.quorate.system.compatibility.data;

import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Appends lines with unique names through every node of a cluster, and remembers the acknowledged ones. */
final class Load implements AutoCloseable {
    /** The rate is limited, so that the load leaves processor time for the processes that start meanwhile. */
    private static final long INTERVAL_MILLIS = 50;

    private static final int OPEN_PER_NODE = 3;
    private static final int WRITES_PER_STEP = 3;

    private final Cluster cluster;
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
    private final AtomicLong numbers = new AtomicLong();
    private final Map<Node, Queue<String>> acknowledged = new ConcurrentHashMap<>();

    Load(Cluster cluster) {
        this.cluster = cluster;
    }

    void start() {
        for (Node node : cluster.nodes()) {
            Semaphore slots = new Semaphore(OPEN_PER_NODE);
            acknowledged.put(node, new ConcurrentLinkedQueue<>());
            clock.scheduleWithFixedDelay(() -> append(node, slots), 0, INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    /** A write fails while its node is down. It is not repeated, and may or may not be applied. */
    private void append(Node node, Semaphore slots) {
        if (slots.tryAcquire()) {
            String name = node.name() + "." + numbers.incrementAndGet();
            node.send("append", name).whenComplete((result, failure) -> {
                if (failure == null) {
                    acknowledged.get(node).add(result);
                }
                slots.release();
            });
        }
    }

    /** Waits until each of the nodes has acknowledged some writes that were sent after this call. */
    void awaitWrites(List<Node> nodes) {
        List<Integer> before =
                nodes.stream().map(node -> acknowledged.get(node).size()).toList();
        for (int i = 0; i < nodes.size(); i++) {
            Queue<String> results = acknowledged.get(nodes.get(i));
            int goal = before.get(i) + OPEN_PER_NODE + WRITES_PER_STEP;
            nodes.get(i).await("acknowledges writes").until(results::size, count -> count >= goal);
        }
    }

    List<Line> acknowledged() {
        return acknowledged.values().stream()
                .flatMap(Queue::stream)
                .map(Line::parse)
                .toList();
    }

    @Override
    public void close() {
        clock.shutdownNow();
    }
}
