package io.quorate.system.process;

import io.quorate.spi.support.Randomness;
import io.quorate.system.history.History;
import io.quorate.system.process.RemoteWorker.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/** Clients that send random commands to all nodes and record the answers: Redis clients, and remote ones. */
final class Clients {
    private static final int CLIENTS = 6;
    /** More than one, so that a session has several open commands. */
    private static final int CALLERS_PER_WORKER = 2;

    private static final long LONGEST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(80);
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    /** Some clients give up before the node does, which ends a command after 5 s. */
    private static final int SHORTEST_TIMEOUT_MILLIS = 1_000;

    private static final int LONGEST_TIMEOUT_MILLIS = 7_000;

    private static final int BALLAST_WRITES = 16;
    private static final int BALLAST_BYTES = 16_384;

    private final KvCluster cluster;
    private final History<KvCall, String> history = new History<>();
    private final List<Thread> threads = new ArrayList<>();
    private final List<WorkerProcess> workers;
    private final LongAdder remoteAnswers = new LongAdder();
    private volatile boolean stopping;

    Clients(KvCluster cluster, List<WorkerProcess> workers, long seed) {
        this.cluster = cluster;
        this.workers = workers;
        for (WorkerProcess worker : workers) {
            for (int i = 1; i <= CALLERS_PER_WORKER; i++) {
                String name = worker.name() + "." + i;
                threads.add(new Thread(() -> run(name, worker, Randomness.of(seed, name)), name));
            }
        }
        for (int i = 1; i <= CLIENTS; i++) {
            String name = "client " + i;
            threads.add(new Thread(() -> run(name, Randomness.of(seed, name)), name));
        }
    }

    void start() {
        threads.forEach(Thread::start);
    }

    void stop() throws InterruptedException {
        stopping = true;
        for (Thread thread : threads) {
            thread.join();
        }
    }

    History<KvCall, String> history() {
        return history;
    }

    List<WorkerProcess> workers() {
        return workers;
    }

    /** Returns the number of calls of workers that were answered. */
    long remoteAnswers() {
        return remoteAnswers.sum();
    }

    private void run(String name, WorkerProcess worker, Randomness random) {
        for (int written = 1; !stopping; written++) {
            call(name, worker, KvCall.random(random, name + "." + written + " "));
            LockSupport.parkNanos(random.below(LONGEST_PAUSE_NANOS));
        }
    }

    /** Sends a command. Returns false if the worker got no answer. */
    private boolean call(String name, WorkerProcess worker, KvCall command) {
        History<KvCall, String>.Call call = history.begin(name, command);
        WorkerProcess.Answer answer = worker.call(command);
        if (answer.verdict() == Verdict.ANSWERED) {
            call.answered(answer.text());
            remoteAnswers.increment();
        } else if (answer.verdict() == Verdict.REFUSED) {
            call.refused();
        }
        return answer.verdict() == Verdict.ANSWERED;
    }

    /** Writes and reads all keys through one worker. Returns false if a command got no answer. */
    boolean isServed(WorkerProcess worker) {
        return KvCall.ofAllKeys().allMatch(command -> call(worker.name(), worker, command));
    }

    private void run(String name, Randomness random) {
        int written = 0;
        while (!stopping) {
            String node = cluster.names().get((int) random.below(cluster.names().size()));
            int timeout = (int) random.between(SHORTEST_TIMEOUT_MILLIS, LONGEST_TIMEOUT_MILLIS);
            try (Jedis client = cluster.client(node, timeout)) {
                boolean served = true;
                while (!stopping && served) {
                    String value = name.charAt(name.length() - 1) + "." + ++written + " ";
                    served = call(name + " at " + node, client, KvCall.random(random, value));
                    LockSupport.parkNanos(random.below(LONGEST_PAUSE_NANOS));
                }
            } catch (JedisConnectionException e) {
                LockSupport.parkNanos(RETRY_NANOS);
            }
        }
    }

    /** Sends a command. Returns false if the node could not serve it. */
    private boolean call(String name, Jedis client, KvCall command) {
        History<KvCall, String>.Call call = history.begin(name, command);
        try {
            call.answered(command.send(client));
            return true;
        } catch (JedisDataException e) {
            // All other errors promise that the command has no effect.
            if (!e.getMessage().startsWith("UNKNOWN ")) {
                call.refused();
            }
            return false;
        }
    }

    /** Writes data that is not checked, so that the logs of all nodes need more space. */
    void sendBallast(String node) {
        try (Jedis client = cluster.client(node, SHORTEST_TIMEOUT_MILLIS)) {
            for (int i = 0; i < BALLAST_WRITES; i++) {
                client.set("ballast", "b".repeat(BALLAST_BYTES));
            }
        } catch (JedisException e) {
            FaultRound.note("no more ballast: " + e.getMessage());
        }
    }

    /** Writes and reads all keys through one node. Returns false if it could not serve a command. */
    boolean serves(String node) {
        try (Jedis client = cluster.client(node)) {
            return KvCall.ofAllKeys().allMatch(command -> call("visitor at " + node, client, command));
        } catch (JedisConnectionException e) {
            return false;
        }
    }
}
