package io.quorate.examples.kv.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.testkit.FreePorts;
import io.quorate.testkit.internal.platform.Child;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sends the same random requests to a node and to a Redis server that the test starts, and compares all replies. */
@Tag("search")
@Timeout(180)
class RedisComparisonTest {
    private static final int SEEDS = 100;
    private static final int REQUESTS = 500;

    private static final List<String> KEYS = List.of("a", "b", "ab", "", "a b", "\r\n", "\0", "\377\376", "*", "[a]");
    private static final List<String> NUMBERS = List.of(
            "0",
            "1",
            "-1",
            "42",
            "9223372036854775807",
            "9223372036854775806",
            "-9223372036854775808",
            "-9223372036854775807",
            "9223372036854775808",
            "+1",
            "01",
            "-0",
            " 1",
            "1.5",
            "");
    private static final List<String> TEXTS = List.of("text", "\0\377\r\n$1", "\303\244", "x".repeat(3_000));
    private static final List<String> PATTERNS =
            List.of("*", "a*", "?", "*b", "[ab]", "[^a]", "[a-c]*", "\\*", "\377?");

    /** In these forms, k is a key, v a value, n a number and p a pattern. The last ones have mistakes. */
    private static final List<String> EVERYWHERE = List.of(
            "GET k",
            "get k",
            "MGET k k k",
            "EXISTS k k",
            "DBSIZE",
            "SET k v",
            "SET k n",
            "SET k v NX",
            "SET k v xx",
            "GETSET k v",
            "DEL k",
            "DEL k k k",
            "INCR k",
            "DECR k",
            "INCRBY k n",
            "DECRBY k n",
            "APPEND k v",
            "MSET k v k v",
            "PING",
            "PING v",
            "ECHO v",
            "SELECT 0",
            "UNWATCH",
            "MULTI",
            "MULTI",
            "EXEC",
            "EXEC",
            "EXEC",
            "DISCARD",
            "SET k v NX XX",
            "MSET k v k",
            "PING v v",
            "SELECT 1",
            "GET",
            "NOPE a");

    private static final List<String> OUTSIDE_TRANSACTIONS =
            List.of("KEYS p", "SCAN 0 MATCH p COUNT 1000", "CONFIG GET databases", "CLIENT GETNAME");

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void randomRequestsGetTheRepliesOfRedis(int protocol) throws IOException {
        int redisPort = FreePorts.next();
        Child.Command command = Child.command(Programs.find("redis-server", "redis-server"))
                .add("--bind", "127.0.0.1", "--port", Integer.toString(redisPort), "--save", "", "--databases", "1")
                .in(directory);
        try (Child server = command.start(directory.resolve("redis.log"));
                SingleNode node = new SingleNode(directory)) {
            await().atMost(Duration.ofSeconds(30))
                    .untilAsserted(() -> assertThat(directory.resolve("redis.log"))
                            .content(StandardCharsets.ISO_8859_1)
                            .contains("Ready to accept connections"));
            for (int seed = 0; seed < SEEDS; seed++) {
                try (Wire redis = new Wire(redisPort);
                        Wire kv = new Wire(node.port())) {
                    assertThat(List.of(redis.ask("HELLO " + protocol), kv.ask("HELLO " + protocol)))
                            .allMatch(reply -> reply.contains("proto :" + protocol));
                    compare(seed, redis, kv);
                }
            }
        }
    }

    /** Sends pipelines of random lengths. The keys stay from one seed to the next. */
    private static void compare(int seed, Wire redis, Wire kv) throws IOException {
        Random random = new Random(seed);
        List<List<String>> requests = requests(random);
        for (int from = 0; from < requests.size(); ) {
            int to = Math.min(requests.size(), from + 1 + random.nextInt(30));
            String pipeline =
                    requests.subList(from, to).stream().map(Wire::request).collect(Collectors.joining());
            redis.send(pipeline);
            kv.send(pipeline);
            for (; from < to; from++) {
                List<String> request = requests.get(from);
                assertThat(reply(kv, request).replace(Transaction.OTHERS_APPLIED, ""))
                        .as("seed %s, request %s: %s", seed, from, request)
                        .isEqualTo(reply(redis, request));
            }
        }
    }

    /** Redis returns keys in any order. */
    private static String reply(Wire wire, List<String> request) throws IOException {
        return switch (request.get(0)) {
            case "KEYS" -> sortedItems(wire);
            case "SCAN" -> wire.line() + wire.reply() + sortedItems(wire);
            default -> wire.reply();
        };
    }

    private static String sortedItems(Wire wire) throws IOException {
        return wire.items(wire.line()).stream().sorted().toList().toString();
    }

    private static List<List<String>> requests(Random random) {
        List<List<String>> requests = new ArrayList<>();
        boolean inMulti = false;
        while (requests.size() < REQUESTS) {
            String form = any(random, !inMulti && random.nextInt(10) == 0 ? OUTSIDE_TRANSACTIONS : EVERYWHERE);
            inMulti = form.equals("MULTI") || (inMulti && !form.equals("EXEC") && !form.equals("DISCARD"));
            requests.add(Arrays.stream(form.split(" "))
                    .map(word -> fill(random, word))
                    .toList());
        }
        return requests;
    }

    private static String fill(Random random, String word) {
        return switch (word) {
            case "k" -> any(random, KEYS);
            case "v" -> any(random, random.nextBoolean() ? NUMBERS : TEXTS);
            case "n" -> any(random, NUMBERS);
            case "p" -> any(random, PATTERNS);
            default -> word;
        };
    }

    private static String any(Random random, List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
