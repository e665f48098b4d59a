package io.quorate.system.compatibility.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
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

    private final Map<Node, Queue<String>> ofThrowing = new ConcurrentHashMap<>();

    /** The highest index that a write or a read has returned, and the answers that contradict it. */
    private final AtomicLong seen = new AtomicLong();

    private final Queue<String> stale = new ConcurrentLinkedQueue<>();
    private final AtomicLong reads = new AtomicLong();

    Load(Cluster cluster) {
        this.cluster = cluster;
    }

    void start() {
        for (Node node : cluster.nodes()) {
            Semaphore slots = new Semaphore(OPEN_PER_NODE);
            acknowledged.put(node, new ConcurrentLinkedQueue<>());
            clock.scheduleWithFixedDelay(
                    () -> send(node, "append", "", slots, acknowledged.get(node)),
                    0,
                    INTERVAL_MILLIS,
                    TimeUnit.MILLISECONDS);
        }
    }

    /** Also reads on each node as soon as another one has acknowledged a write. */
    void startWithReads() {
        start();
        List<Node> nodes = cluster.nodes();
        Semaphore slots = new Semaphore(OPEN_PER_NODE);
        AtomicInteger turns = new AtomicInteger();
        clock.scheduleWithFixedDelay(
                () -> {
                    int turn = turns.incrementAndGet();
                    if (slots.tryAcquire()) {
                        writeThenRead(nodes.get(turn % nodes.size()), nodes.get(turn / nodes.size() % nodes.size()))
                                .whenComplete((done, failure) -> slots.release());
                    }
                },
                0,
                2 * INTERVAL_MILLIS,
                TimeUnit.MILLISECONDS);
    }

    private CompletableFuture<Void> writeThenRead(Node writer, Node reader) {
        return observe(writer, "append", "read." + numbers.incrementAndGet())
                .thenCompose(written -> observe(reader, "lines"))
                .thenRun(reads::incrementAndGet);
    }

    /** The last line of an answer must not precede any line that was seen before its request. */
    private CompletableFuture<Void> observe(Node node, String operation, Object... args) {
        long before = seen.get();
        return node.send(operation, args).thenAccept(answer -> {
            long index = answer.isEmpty()
                    ? 0
                    : Line.parse(answer.substring(answer.lastIndexOf(' ') + 1)).index();
            if (index < before) {
                stale.add(operation + " at " + node + " has index " + index + " after " + before);
            }
            seen.accumulateAndGet(index, Math::max);
        });
    }

    void assertNoAnswerIsStale() {
        assertThat(reads).as("the reads").hasPositiveValue();
        assertThat(stale).isEmpty();
    }

    /** Also proposes commands that always throw, through every node. */
    void addFailures() {
        for (Node node : cluster.nodes()) {
            Semaphore slot = new Semaphore(1);
            ofThrowing.put(node, new ConcurrentLinkedQueue<>());
            clock.scheduleWithFixedDelay(
                    () -> send(node, "note", ".always", slot, ofThrowing.get(node)),
                    0,
                    2 * INTERVAL_MILLIS,
                    TimeUnit.MILLISECONDS);
        }
    }

    /** A write fails while its node is down. It is not repeated, and may or may not be applied. */
    private void send(Node node, String operation, String suffix, Semaphore slots, Queue<String> answers) {
        if (slots.tryAcquire()) {
            String name = node.name() + "." + numbers.incrementAndGet() + suffix;
            node.send(operation, name).whenComplete((result, failure) -> {
                if (failure == null) {
                    answers.add(result);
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

    /** Waits until each node has answered a throwing command that was sent after this call. All must have failed. */
    void awaitFailures() {
        ofThrowing.forEach((node, answers) -> {
            int goal = answers.size() + 2;
            node.await("answers commands that throw").until(answers::size, count -> count >= goal);
            assertThat(List.copyOf(answers)).allMatch(answer -> answer.startsWith("failed at "));
        });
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
