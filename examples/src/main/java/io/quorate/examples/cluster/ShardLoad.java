package io.quorate.examples.cluster;

import io.quorate.api.Outcome;
import io.quorate.examples.shards.Counters;
import io.quorate.examples.shards.Counters.Add;
import io.quorate.examples.shards.Counters.Count;
import io.quorate.examples.shards.ShardClient;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/** Clients that write to all groups. Each write adds 1 to a new key, so its counter shows how often it was applied. */
final class ShardLoad implements AutoCloseable {
    private static final int CLIENTS = 4;
    private static final int OPEN_QUERIES = 500;

    private final ShardClient<Counters> client;
    private final Map<String, Outcome<Long>> outcomes = new ConcurrentHashMap<>();
    private final AtomicLong keys = new AtomicLong();
    private final List<Thread> writers = Stream.generate(() -> new Thread(this::write, "writer"))
            .limit(CLIENTS)
            .toList();
    private volatile boolean ended;

    ShardLoad(List<String> addresses, int groups) {
        client = new ShardClient<>(addresses, groups, Counters.MACHINE);
    }

    void start() {
        writers.forEach(Thread::start);
    }

    private void write() {
        while (!ended) {
            String key = "key-" + keys.incrementAndGet();
            outcomes.put(key, client.of(key).propose(new Add(key, 1)).join());
            NodeProcesses.pass(50);
        }
    }

    long acknowledged() {
        return outcomes.values().stream()
                .filter(Outcome.Decided.class::isInstance)
                .count();
    }

    long failed() {
        return outcomes.values().stream()
                .filter(outcome -> !(outcome instanceof Outcome.Decided))
                .count();
    }

    /** Stops the clients, and compares the outcome of each write with its counter. */
    Tally check() throws InterruptedException {
        ended = true;
        for (Thread writer : writers) {
            writer.join();
        }
        List<String> all = List.copyOf(outcomes.keySet());
        Tally tally = new Tally();
        for (int from = 0; from < all.size(); from += OPEN_QUERIES) {
            List<String> some = all.subList(from, Math.min(all.size(), from + OPEN_QUERIES));
            List<CompletableFuture<Outcome<Long>>> counts = some.stream()
                    .map(key -> client.of(key).query(new Count(key)))
                    .toList();
            for (int i = 0; i < some.size(); i++) {
                tally.add(outcomes.get(some.get(i)), counts.get(i).join().orThrow());
            }
        }
        return tally;
    }

    /** The numbers of writes by their fate. */
    static final class Tally {
        long acknowledged;
        long lost;
        long twice;

        void add(Outcome<Long> outcome, long count) {
            if (outcome instanceof Outcome.Decided) {
                acknowledged++;
                lost += count == 0 ? 1 : 0;
            }
            twice += count > 1 ? 1 : 0;
        }

        boolean isGood() {
            return acknowledged > 0 && lost == 0 && twice == 0;
        }
    }

    @Override
    public void close() {
        ended = true;
        client.close();
    }
}
