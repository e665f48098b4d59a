package io.quorate.examples.jobs;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.typesafe.config.ConfigFactory;
import io.quorate.Quorate;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Query;
import io.quorate.api.Replica;
import io.quorate.api.StateMachine;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.function.Predicate;

/** Lends jobs to workers, which use HTTP or are remote clients. If a worker falls silent, another one can get its job. */
public final class JobService {
    private static final int HTTP_LOAN_SECONDS = 30;

    /** A job. Its first token is its number, and each loan has a higher one. */
    record Job(String text, long token, long lentUntil) {}

    private final TreeMap<Long, Job> jobs = new TreeMap<>();
    private long notedTime;

    /** Adds a job, and returns its number. */
    record Create(String text) implements Command<JobService, Long> {
        @Override
        public Long apply(JobService service, Context context) {
            service.jobs.put(context.index(), new Job(text, context.index(), 0));
            return context.index();
        }
    }

    /** Lends the oldest job that no worker has. */
    record Claim(int seconds) implements Command<JobService, Optional<Job>> {
        @Override
        public Optional<Job> apply(JobService service, Context context) {
            return service.lend(job -> job.lentUntil <= context.time(), context.index(), seconds, context);
        }
    }

    /** Extends a loan. The result is empty if another worker has got it, or if it is done. */
    record Renew(long token, int seconds) implements Command<JobService, Optional<Job>> {
        @Override
        public Optional<Job> apply(JobService service, Context context) {
            return service.lend(job -> job.token == token, token, seconds, context);
        }
    }

    /** Removes a job. The result is false if another worker has got it, or if it is done already. */
    record Done(long token) implements Command<JobService, Boolean> {
        @Override
        public Boolean apply(JobService service, Context context) {
            return service.jobs.values().removeIf(job -> job.token == token);
        }
    }

    /** Answers with the number of a job that no worker has. */
    record FreeJob() implements Query<JobService, Optional<Long>> {
        @Override
        public Optional<Long> ask(JobService service) {
            return service.jobs.entrySet().stream()
                    .filter(job -> job.getValue().lentUntil <= service.notedTime)
                    .map(Map.Entry::getKey)
                    .findFirst();
        }
    }

    /** A timer applies this at the end of each loan, because a watch sees only changes of the state, and has no clock. */
    record NoteTime() implements Command<JobService, Void> {
        @Override
        public Void apply(JobService service, Context context) {
            service.notedTime = context.time();
            return null;
        }
    }

    static final StateMachine<JobService> MACHINE = StateMachine.of(JobService::new)
            .command(1, Create.class)
            .command(2, Claim.class)
            .command(3, Renew.class)
            .command(4, Done.class)
            .command(5, NoteTime.class)
            .query(10, FreeJob.class)
            .value(20, Job.class);

    private Optional<Job> lend(Predicate<Job> which, long token, int seconds, Context context) {
        var found = jobs.entrySet().stream()
                .filter(job -> which.test(job.getValue()))
                .findFirst();
        found.ifPresent(job -> {
            job.setValue(new Job(job.getValue().text, token, context.time() + seconds * 1_000L));
            context.after(Duration.ofSeconds(seconds), new NoteTime());
        });
        return found.map(Map.Entry::getValue);
    }

    /** Answers a request such as {@code /claim} or {@code /done/17}. */
    private static Object answer(Replica<JobService> replica, String[] path, String body) {
        return switch (path[1]) {
            case "create" -> replica.propose(new Create(body)).join().orThrow();
            case "claim" -> replica.propose(new Claim(HTTP_LOAN_SECONDS)).join().orThrow();
            case "renew" ->
                replica.propose(new Renew(Long.parseLong(path[2]), HTTP_LOAN_SECONDS))
                        .join()
                        .orThrow();
            case "done" ->
                replica.propose(new Done(Long.parseLong(path[2]))).join().orThrow();
            default -> replica.read(service -> service.jobs.toString()).join().orThrow();
        };
    }

    private static void handle(HttpExchange exchange, Replica<JobService> replica) throws IOException {
        String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        int status = 200;
        Object answer;
        try {
            answer = answer(replica, exchange.getRequestURI().getPath().split("/", -1), body);
        } catch (RuntimeException e) { // For instance, this node reaches no majority.
            status = 503;
            answer = e;
        }
        byte[] bytes = (answer + "\n").getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(status, bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }

    /** Starts the HTTP server of a node. */
    static HttpServer serve(Replica<JobService> replica, int port) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
        server.setExecutor(Executors.newFixedThreadPool(20));
        server.createContext("/", exchange -> handle(exchange, replica));
        server.start();
        return server;
    }

    /** Starts a node that admits workers on this machine. They may borrow and finish jobs, but not create them. */
    static Replica<JobService> start(String node, Map<String, String> members, Path data) {
        Map<String, Object> settings = Map.ofEntries(
                Map.entry("cluster", "quorate"),
                Map.entry("node", node),
                Map.entry("protocol", "omnipaxos"),
                Map.entry("members", members),
                Map.entry("storage-file.directory", data.resolve(node).toString()),
                Map.entry("clients.allow.anonymous", List.of("FreeJob", "Claim", "Renew", "Done")));
        return Quorate.start(ConfigFactory.parseMap(settings).atKey("quorate"), MACHINE);
    }

    /** Runs three nodes in this process. They answer on the ports 8081 to 8083. */
    public static void main(String[] args) throws IOException {
        Path data = Files.createTempDirectory("jobs");
        var members = Map.of("n1", "127.0.0.1:7451", "n2", "127.0.0.1:7452", "n3", "127.0.0.1:7453");
        for (int i = 1; i <= 3; i++) {
            serve(start("n" + i, members, data), 8080 + i);
        }
    }
}
