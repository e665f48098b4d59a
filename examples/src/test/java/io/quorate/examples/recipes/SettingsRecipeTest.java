package io.quorate.examples.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Client;
import io.quorate.examples.recipes.Settings.ChangesAfter;
import io.quorate.examples.recipes.Settings.Write;
import io.quorate.testkit.TestCluster;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class SettingsRecipeTest {
    @Test
    void oneWatchFollowsThousandsOfKeysThroughAFailover() {
        TestCluster<Settings> cluster = TestCluster.of(3, Settings.MACHINE);
        Client<Settings> writer = cluster.client();
        Client<Settings> reader = cluster.client();
        IntStream.range(0, 3_000)
                .mapToObj(i -> writer.propose(new Write("key" + i, Optional.of("first"))))
                .toList()
                .forEach(outcome -> outcome.join().orThrow());
        Map<String, String> copy = new HashMap<>();

        long version = 0;
        for (int pages = 1; pages <= 3; pages++) {
            version = Settings.followOnce(reader, version, copy);
            assertThat(copy).hasSize(pages * 1_000);
        }
        var idle = reader.watch(new ChangesAfter(version));
        cluster.stop(cluster.leader());
        cluster.advance(Duration.ofSeconds(1));
        assertThat(idle).isNotDone();
        writer.propose(new Write("key1", Optional.of("second"))).join().orThrow();
        writer.propose(new Write("key2", Optional.empty())).join().orThrow();
        assertThat(idle.join().get(0).key()).isEqualTo("key1");
        reader.query(new ChangesAfter(version)).join().orThrow(); // The reader's node now has both writes.
        Settings.followOnce(reader, version, copy);

        assertThat(copy).hasSize(2_999).containsEntry("key1", "second").doesNotContainKey("key2");
    }
}
