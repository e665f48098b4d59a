package io.quorate.examples.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Command;
import io.quorate.examples.recipes.Channels.Count;
import io.quorate.examples.recipes.Channels.Create;
import io.quorate.examples.recipes.Channels.Delete;
import io.quorate.examples.recipes.Channels.Post;
import io.quorate.store.sqlite.Sql;
import io.quorate.testkit.TestCluster;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class ChannelsTest {
    private final TestCluster<Sql> cluster = TestCluster.of(1, Channels.MACHINE);

    private <R> R propose(Command<Sql, R> command) {
        return cluster.replica("n1").propose(command).join().orThrow();
    }

    private long storedMessages() {
        return cluster.replica("n1")
                .read(db -> db.one(Long.class, "select count(*) from message"))
                .join()
                .orThrow();
    }

    @Test
    void aChannelVanishesAtOnceAndItsMessagesGoInStepsAcrossARestart() {
        long large = propose(new Create());
        long other = propose(new Create());
        propose(new Post(other, List.of("stays")));
        propose(new Post(large, Collections.nCopies(2500, "goes")));

        propose(new Delete(large));
        cluster.advance(Duration.ZERO);
        assertThat(storedMessages()).as("after one step").isEqualTo(1501);
        assertThat(cluster.replica("n1").query(new Count(large)).join().orThrow())
                .isZero();
        assertThat(propose(new Post(large, List.of("late")))).isFalse();

        cluster.restart("n1");
        cluster.advance(Duration.ofSeconds(2));
        assertThat(storedMessages()).isEqualTo(1);
        assertThat(cluster.replica("n1").query(new Count(other)).join().orThrow())
                .isEqualTo(1);
    }
}
