package io.quorate.examples.paging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import io.quorate.Quorate;
import io.quorate.api.Client;
import io.quorate.api.Replica;
import io.quorate.client.Clients;
import io.quorate.examples.paging.Documents.Append;
import io.quorate.testkit.FreePorts;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
@Tag("slow")
class PagedCopyTest {
    private final String address = FreePorts.address();
    private final Map<String, String> expected = new ConcurrentHashMap<>();

    @TempDir
    private Path directory;

    private Replica<Documents> start() {
        Map<String, Object> settings = Map.ofEntries(
                Map.entry("cluster", "quorate"),
                Map.entry("node", "n1"),
                Map.entry("protocol", "omnipaxos"),
                Map.entry("members", Map.of("n1", address)),
                Map.entry("storage-file.directory", directory.toString()),
                Map.entry("clients.allow.anonymous", List.of("Page", "subscribe")));
        return Quorate.start(ConfigFactory.parseMap(settings).atKey("quorate"), Documents.MACHINE);
    }

    private void append(Replica<Documents> replica, String name, String text) {
        expected.merge(name, text, String::concat);
        replica.propose(new Append(name, text)).join().orThrow();
    }

    /** Returns a client that runs some code before each of its queries. */
    @SuppressWarnings("unchecked") // The proxy passes all calls to a client of this type.
    private static Client<Documents> beforeEachQuery(Client<Documents> client, Runnable code) {
        return (Client<Documents>) Proxy.newProxyInstance(
                Client.class.getClassLoader(), new Class<?>[] {Client.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("query")) {
                        code.run();
                    }
                    return method.invoke(client, arguments);
                });
    }

    @Test
    void theCopyOfAStateAbove4MiBHasEachCommandOnceAlthoughCommandsComeBetweenThePages() {
        try (var replica = start()) {
            for (char name = 'a'; name <= 'j'; name++) {
                append(replica, String.valueOf(name), "x".repeat(500_000));
            }
            replica.snapshot().join(); // After the restart, a subscriber at the index 0 is behind.
        }
        try (var replica = start();
                var client =
                        Clients.to(address).deadline(Duration.ofSeconds(60)).connect(Documents.MACHINE)) {
            PagedCopy copy = new PagedCopy(beforeEachQuery(client, () -> {
                append(replica, "a", "+");
                append(replica, "j", "+");
            }));
            client.subscribe(0, copy);
            await().atMost(Duration.ofSeconds(120)).until(() -> !copy.texts().isEmpty());
            Append tooLong = new Append("a", "x".repeat(Documents.TEXT_CHARACTERS - 500_000));
            assertThat(replica.propose(tooLong).join().orThrow()).isFalse();
            append(replica, "last", "command");
            await().atMost(Duration.ofSeconds(120)).until(() -> copy.texts().containsKey("last"));

            assertThat(expected.get("a")).as("changed between the pages").endsWith("+++");
            assertThat(copy.texts()).hasSameSizeAs(expected);
            copy.texts()
                    .forEach((name, text) -> assertThat(text.length())
                            .as("the length of %s", name)
                            .isEqualTo(expected.get(name).length()));
        }
    }
}
