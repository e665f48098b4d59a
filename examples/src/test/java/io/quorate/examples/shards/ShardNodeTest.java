package io.quorate.examples.shards;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import io.quorate.client.Clients;
import io.quorate.examples.shards.Counters.Add;
import io.quorate.examples.shards.Counters.Count;
import io.quorate.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ShardNodeTest {
    private static final int GROUPS = 2;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final String address = FreePorts.address();
    private final Map<String, String> alone = Map.of("n1", address);

    @TempDir
    private Path directory;

    private ShardNode<Counters> node() {
        return node(GROUPS);
    }

    private ShardNode<Counters> node(int groups) {
        var settings = Map.of(
                "cluster",
                "shop",
                "node",
                "n1",
                "protocol",
                "raft",
                "address",
                address,
                "storage-file.directory",
                directory.toString(),
                "clients.allow.anonymous",
                List.of("Add", "Count"));
        return new ShardNode<>(ConfigFactory.parseMap(settings).atKey("quorate"), groups, Counters.MACHINE);
    }

    @Test
    void aNodeRefusesAnotherNumberOfGroups() {
        try (var node = node()) {
            node.form(alone);
        }
        assertThatThrownBy(() -> node(GROUPS - 1)).hasMessageContaining("cannot change to 1");
        assertThatThrownBy(() -> node(GROUPS + 1)).hasMessageContaining("cannot change to 3");
    }

    @Test
    void aWrongListChangesNoReplica() throws IOException {
        String second = FreePorts.address();
        String third = FreePorts.address();
        try (var node = node()) {
            node.place(Map.of("n1", address, "n2", second, "n3", third));
            var before = node.replicas();
            for (Map<String, String> wrong : List.of(
                    Map.<String, String>of(),
                    Map.of("n2", second, "n3", third),
                    Map.of("n1", address, "n2", second, "n3", second),
                    Map.of("n1", address, "n2", second, "n3", "127.0.0.1"),
                    Map.of("m1", address, "n2", second, "n3", third))) {
                assertThatThrownBy(() -> node.place(wrong), "%s", wrong).isInstanceOf(IllegalArgumentException.class);
            }
            assertThat(node.replicas()).hasSize(GROUPS).isEqualTo(before);
        }
    }

    @Test
    void aRestartedNodeReopensReplicasThatItNoLongerOwnsAndEachKeyIsInItsGroup() throws IOException {
        List<String> keys = List.of("a", "b", "c", "d", "e", "f");
        try (var node = node();
                var client = new ShardClient<>(alone.values(), GROUPS, Counters.MACHINE)) {
            assertThat(node.isReady()).as("before any replica has started").isFalse();
            node.form(alone);
            node.place(alone);
            await().atMost(TIMEOUT).until(node::isReady);
            keys.forEach(key -> client.of(key).propose(new Add(key, 1)).join().orThrow());
        }
        try (var node = node()) {
            node.place(Map.of("n2", FreePorts.address()));
            await().atMost(TIMEOUT).until(node::isReady);
            for (int group = 0; group < GROUPS; group++) {
                try (var client = Clients.to(address + "/" + group).connect(Counters.MACHINE)) {
                    for (String key : keys) {
                        assertThat(client.query(new Count(key)).join().orThrow())
                                .as("%s in group %d", key, group)
                                .isEqualTo(Placement.group(key, GROUPS) == group ? 1 : 0);
                    }
                }
            }
        }
    }
}
