package io.quorate.system.assembly;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A new node with {@code members} and {@code join}, whose probes another node refuses. */
@Tag("slow")
final class RefusedJoinTest extends StorageCluster {
    private void startAlone(int node, String address, String settings) {
        firstMembers = 0;
        start(
                node,
                storage("file", "n" + node)
                        + String.format(Locale.ROOT, "address = \"%s\", members.n%d = \"%s\"%n", address, node, address)
                        + settings);
    }

    private String joinFirst() {
        return "join = [\"" + addresses.get(0) + "\"]";
    }

    @Test
    void theHealthNamesTheMissingNumberOfTheGroup() {
        startAlone(1, addresses.get(0) + "/7", "");
        startAlone(2, addresses.get(1) + "/7", joinFirst());
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(nodes.get(2).status().health().detail())
                        .contains(addresses.get(0) + " of join", "add the number of the group"));
    }

    @Test
    void aNodeOfAnotherClusterDoesNotBlockANewOne() {
        startAlone(1, addresses.get(0), "cluster = other");
        startAlone(2, addresses.get(1), joinFirst());
        awaitService();
    }
}
