package io.quorate.system.compatibility.data.strain;

import static java.util.concurrent.TimeUnit.MICROSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.quorate.api.Client;
import io.quorate.api.Outcome;
import io.quorate.client.Clients;
import io.quorate.client.internal.ClientDialer;
import io.quorate.coordination.Coordination;
import io.quorate.coordination.LeaseLock;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds a lease in each group, sends commands through remote clients with the default deadline, and logs the result.
 *
 * <p>The arguments are the seconds of load, the clients of each group, the commands a second of each client (0 for an import), and
 * optionally the directory of a certificate. The first input line has the addresses of each group, with semicolons between the groups.
 */
public final class LoadProgram {
    /** Precedes the numbers of requests, failed requests and lost leases, the slowest request in ms, and the most searches of a client. */
    public static final String RESULT = "the load has ended with";

    private static final Duration LEASE = Duration.ofSeconds(10);
    private static final int CONNECTING_AT_ONCE = 20;
    private static final int IMPORT_WINDOW = 256;
    private static final int MAX_IN_FLIGHT = 1_000_000;
    private static final Tally.Add ROW = new Tally.Add("r".repeat(1_000));
    private static final Tally.Add ORDER = new Tally.Add("o".repeat(100));
    private static final Logger LOG = LoggerFactory.getLogger(LoadProgram.class);

    private final AtomicLong requests = new AtomicLong();
    private final AtomicLong failed = new AtomicLong();
    private final AtomicLong lostLeases = new AtomicLong();
    private final AtomicLong slowestMillis = new AtomicLong();
    private final int seconds;
    private final int clientsPerGroup;
    private final int rate;
    private final int window;
    private final Semaphore places;

    private record User(Client<Tally> client, Searches searches) {}

    private LoadProgram(int seconds, int clientsPerGroup, int rate) {
        this.seconds = seconds;
        this.clientsPerGroup = clientsPerGroup;
        this.rate = rate;
        window = rate == 0 ? IMPORT_WINDOW : MAX_IN_FLIGHT;
        places = new Semaphore(window);
    }

    public static void main(String[] args) throws IOException {
        LoadProgram load =
                new LoadProgram(Integer.parseInt(args[0]), Integer.parseInt(args[1]), Integer.parseInt(args[2]));
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        List<Clients> groups = List.of(input.readLine().split(";")).stream()
                .map(Clients::to)
                .map(plain -> args.length > 3 ? plain.tls(Path.of(args[3])) : plain)
                .toList();
        var unused = CompletableFuture.runAsync(() -> load.run(groups), task -> new Thread(task).start())
                .exceptionally(failure -> {
                    LOG.error("the load has failed", failure);
                    Runtime.getRuntime().halt(1);
                    return null;
                });
        input.readLine(); // The input ends with the test's process, so the load does not outlive it.
        Runtime.getRuntime().halt(0);
    }

    private void run(List<Clients> groups) {
        groups.stream()
                .map(group -> hold(Coordination.of(group.open(Tally.MACHINE)).lock("job")))
                .toList()
                .forEach(CompletableFuture::join);
        List<User> clients = connect(groups);
        if (rate == 0) {
            importRows(clients.get(0));
        } else {
            sendSteadily(clients);
        }
        places.acquireUninterruptibly(window);
        LOG.info(
                "{} {} {} {} {} {}.",
                RESULT,
                requests.get(),
                failed.get(),
                lostLeases.get(),
                slowestMillis.get(),
                clients.stream().mapToInt(user -> user.searches().count()).max().orElseThrow());
    }

    private CompletableFuture<Void> hold(LeaseLock lock) {
        return lock.request(LEASE)
                .thenAccept(lease -> lease.lost().thenRun(() -> {
                    lostLeases.incrementAndGet();
                    lease.close();
                    var unused = hold(lock);
                }));
    }

    /** A watch has no deadline, so it waits for as long as the handshakes take. */
    private List<User> connect(List<Clients> groups) {
        List<User> clients = new ArrayList<>();
        Semaphore connecting = new Semaphore(CONNECTING_AT_ONCE);
        for (int i = 0; i < groups.size() * clientsPerGroup; i++) {
            connecting.acquireUninterruptibly();
            Searches searches = new Searches();
            Client<Tally> client = groups.get(i % groups.size())
                    .dialer(searches.watching(new ClientDialer()))
                    .open(Tally.MACHINE);
            var unused = client.watch(new Tally.Total()).whenComplete((total, failure) -> connecting.release());
            clients.add(new User(client, searches));
        }
        connecting.acquireUninterruptibly(CONNECTING_AT_ONCE);
        return clients;
    }

    private void importRows(User user) {
        long end = System.nanoTime() + SECONDS.toNanos(seconds);
        while (System.nanoTime() - end < 0) {
            send(user, ROW);
        }
    }

    /** The clients take turns. A fixed delay sends no burst after a pause of this process. */
    private void sendSteadily(List<User> clients) {
        ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
        long micros = SECONDS.toMicros(1) / ((long) rate * clients.size());
        var sending = clock.scheduleWithFixedDelay(
                () -> send(clients.get((int) (requests.get() % clients.size())), ORDER), 0, micros, MICROSECONDS);
        CompletableFuture.runAsync(
                        () -> sending.cancel(false), CompletableFuture.delayedExecutor(seconds, SECONDS, clock))
                .join();
    }

    private void send(User user, Tally.Add command) {
        places.acquireUninterruptibly();
        requests.incrementAndGet();
        long began = System.nanoTime();
        var unused = user.client().propose(command).whenComplete((outcome, failure) -> {
            slowestMillis.accumulateAndGet((System.nanoTime() - began) / 1_000_000, Math::max);
            if (outcome instanceof Outcome.Decided) {
                user.searches().decided(began);
            } else if (failed.incrementAndGet() == 1) {
                LOG.info("the first failed request has ended with {}", outcome, failure);
            }
            places.release();
        });
    }
}
