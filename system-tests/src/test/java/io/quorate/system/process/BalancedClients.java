package io.quorate.system.process;

import io.quorate.spi.support.Randomness;
import io.quorate.system.history.History;
import io.quorate.system.process.Machines.Service;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/** Redis clients behind a load balancer: they use the {@link Machines} that are in service, and never retry a command. */
final class BalancedClients implements AutoCloseable {
    private static final int CLIENTS = 4;
    private static final int CALLS_PER_CONNECTION = 20;
    private static final int TIMEOUT_MILLIS = 10_000;
    private static final long LONGEST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(40);

    final History<KvCall, String> history = new History<>();
    /** The failed commands of nodes that stayed in service. */
    final List<String> failures = new CopyOnWriteArrayList<>();

    private final LongAccumulator slowest = new LongAccumulator(Math::max, 0);
    private final Machines machines;
    private final List<Thread> threads;
    private volatile boolean stopping;

    BalancedClients(Machines machines) {
        this.machines = machines;
        this.threads = IntStream.range(0, CLIENTS)
                .mapToObj(number -> new Thread(() -> run("c" + number), "client-" + number))
                .toList();
        threads.forEach(Thread::start);
    }

    private void run(String name) {
        Randomness random = Randomness.of(1, name);
        int written = 0;
        while (!stopping) {
            List<Service> services = machines.inService();
            Service service = services.get((int) random.below(services.size()));
            try (Jedis client = connect(service.node())) {
                for (int i = 0; i < CALLS_PER_CONNECTION && machines.inService().contains(service); i++) {
                    call(name + " at " + service.node(), client, KvCall.random(random, name + "." + ++written + " "));
                    LockSupport.parkNanos(random.below(LONGEST_PAUSE_NANOS));
                }
            } catch (JedisException e) {
                if (machines.inService().contains(service)) {
                    failures.add(service.node() + ": " + e.getMessage());
                }
                LockSupport.parkNanos(LONGEST_PAUSE_NANOS);
            }
        }
    }

    private Jedis connect(String node) {
        return new Jedis(
                new HostAndPort(Machines.ip(node), machines.redis),
                DefaultJedisClientConfig.builder()
                        .autoNegotiateProtocol(false)
                        .timeoutMillis(TIMEOUT_MILLIS)
                        .build());
    }

    private void call(String name, Jedis client, KvCall command) {
        long begin = System.nanoTime();
        History<KvCall, String>.Call call = history.begin(name, command);
        call.answered(command.send(client));
        slowest.accumulate(System.nanoTime() - begin);
    }

    Duration slowest() {
        return Duration.ofNanos(slowest.get());
    }

    void stop() throws InterruptedException {
        stopping = true;
        for (Thread thread : threads) {
            thread.join();
        }
    }

    @Override
    public void close() {
        stopping = true;
    }
}
