package io.quorate.examples.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.examples.recipes.Settings.Write;
import io.quorate.testkit.TestCluster;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LargeCommandTest {
    private static final Write LARGE = new Write("schema", Optional.of("x".repeat(3 << 20)));

    @Test
    void aTestClusterSaysHowToRaiseItsLimit() {
        Replica<Settings> replica = TestCluster.of(1, Settings.MACHINE).replica("n1");

        assertThat(replica.propose(LARGE).join()).asString().contains("TestCluster.withCommandBytes");
        assertThat(replica.session().join().propose(LARGE).join()).asString().contains("TestCluster.withCommandBytes");
    }

    @Test
    void aRaisedLimitAdmitsALargeCommandOnEachNode() {
        TestCluster<Settings> cluster = TestCluster.withCommandBytes(3, Settings.MACHINE, 4 << 20);

        for (String node : new String[] {"n1", "n2", "n3"}) {
            assertThat(cluster.replica(node).propose(LARGE).join()).isInstanceOf(Outcome.Decided.class);
        }
        assertThatThrownBy(() -> TestCluster.withCommandBytes(3, Settings.MACHINE, 0))
                .hasMessageContaining("between 1 and");
    }
}
