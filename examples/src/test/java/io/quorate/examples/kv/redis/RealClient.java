package io.quorate.examples.kv.redis;

import io.lettuce.core.RedisException;
import io.lettuce.core.RedisFuture;
import io.lettuce.core.ScanIterator;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.api.sync.RedisCommands;
import io.quorate.testkit.internal.platform.Child;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.Response;
import redis.clients.jedis.exceptions.JedisException;

/**
 * The clients of others, with their default settings. Each can do two tasks, and returns the results as text:
 *
 * <ul>
 *   <li>{@code tour}: single commands, a pipeline, a transaction and a scan. See {@link #TOUR}.
 *   <li>{@code incr}: one INCR of the key n. It returns the number or the error.
 * </ul>
 */
enum RealClient {
    REDIS_CLI,
    REDIS_PY,
    JEDIS,
    LETTUCE,
    IOREDIS,
    NODE_REDIS;

    /** The results of SET k v, GET k, a read of a missing key (0), DECRBY n 2; INCR n twice; INCR n and GET k; SCAN. */
    static final String TOUR = "OK v 0 -2 -1 0 1 v k n";

    private static final String HOST = "127.0.0.1";
    private static final Path SCRIPTS = Programs.ROOT.resolve("examples/src/test/redis-clients");
    private static final Path INSTALLED = Programs.ROOT.resolve(".quorate/redis-clients");
    private static final String INSTALL = "; run examples/src/test/redis-clients/install";

    String run(String task, int port) throws IOException {
        boolean tour = task.equals("tour");
        return switch (this) {
            case REDIS_CLI -> tour ? cliTour(port) : cli(port, "", "incr", "n");
            case REDIS_PY -> python(task, port);
            case JEDIS -> jedis(tour, port);
            case LETTUCE -> lettuce(tour, port);
            case IOREDIS -> node("ioredis", task, port);
            case NODE_REDIS -> node("redis", task, port);
        };
    }

    static String cli(int port, String input, String... args) throws IOException {
        List<String> command = new ArrayList<>(
                List.of(Programs.find("redis-cli", "redis-tools"), "-h", HOST, "-p", Integer.toString(port)));
        command.addAll(List.of(args));
        return Programs.run(Child.command(command), input).replace('\n', ' ');
    }

    private static String cliTour(int port) throws IOException {
        String single = cli(port, "set k v\nget k\nexists x\ndecrby n 2\n");
        // With --pipe, redis-cli only counts the replies.
        String piped = cli(port, "incr n\r\nincr n\r\n", "--pipe").replaceFirst(".*errors: 0, replies: 2", "-1 0");
        String transaction = cli(port, "multi\nincr n\nget k\nexec\n").replace("OK QUEUED QUEUED ", "");
        return String.join(" ", single, piped, transaction, cli(port, "", "--scan"));
    }

    private static String python(String task, int port) throws IOException {
        Path python = Path.of(System.getProperty(
                "redis.python", INSTALLED.resolve("python/bin/python").toString()));
        Programs.require(Files.isExecutable(python), "redis-py is missing" + INSTALL);
        return Programs.run(
                Child.command(python.toString(), SCRIPTS.resolve("client.py").toString(), task, Integer.toString(port)),
                "");
    }

    private static String node(String library, String task, int port) throws IOException {
        Path modules = INSTALLED.resolve("npm/node_modules");
        Programs.require(
                Files.isDirectory(modules.resolve(library)), "the npm package " + library + " is missing" + INSTALL);
        Child.Command node = Child.command(
                        Programs.find("node", "nodejs"),
                        SCRIPTS.resolve("client.js").toString())
                .add(library, task, Integer.toString(port))
                .with(Map.of("NODE_PATH", modules.toString()));
        return Programs.run(node, "");
    }

    private static String jedis(boolean tour, int port) {
        try (var client = redis.clients.jedis.RedisClient.create(HOST, port)) {
            if (!tour) {
                return Long.toString(client.incr("n"));
            }
            List<Object> results = new ArrayList<>(List.of(
                    client.set("k", "v"), client.get("k"), client.get("x") == null ? 0 : 1, client.decrBy("n", 2)));
            try (AbstractPipeline pipeline = client.pipelined()) {
                List<Response<Long>> sums = List.of(pipeline.incr("n"), pipeline.incr("n"));
                pipeline.sync();
                sums.forEach(sum -> results.add(sum.get()));
            }
            try (AbstractTransaction transaction = client.multi()) {
                transaction.incr("n");
                transaction.get("k");
                results.addAll(transaction.exec());
            }
            results.addAll(client.scan("0").getResult());
            return text(results);
        } catch (JedisException e) {
            return e.getMessage();
        }
    }

    private static String lettuce(boolean tour, int port) {
        try (var client = io.lettuce.core.RedisClient.create("redis://" + HOST + ":" + port);
                StatefulRedisConnection<String, String> connection = client.connect()) {
            RedisCommands<String, String> sync = connection.sync();
            if (!tour) {
                return sync.incr("n").toString();
            }
            List<Object> results = new ArrayList<>(
                    List.of(sync.set("k", "v"), sync.get("k"), sync.get("x") == null ? 0 : 1, sync.decrby("n", 2)));
            List<RedisFuture<Long>> sums =
                    List.of(connection.async().incr("n"), connection.async().incr("n"));
            sums.forEach(sum -> results.add(sum.toCompletableFuture().join()));
            sync.multi();
            sync.incr("n");
            sync.get("k");
            sync.exec().forEach(results::add);
            ScanIterator.scan(sync).forEachRemaining(results::add);
            return text(results);
        } catch (RedisException e) {
            return e.getMessage();
        }
    }

    private static String text(List<Object> results) {
        return results.stream().map(String::valueOf).collect(Collectors.joining(" "));
    }
}
