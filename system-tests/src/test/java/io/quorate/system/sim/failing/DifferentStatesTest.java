package io.quorate.system.sim.failing;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.api.Metric;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.StateMachine;
import io.quorate.internal.admin.StateCheck;
import io.quorate.system.sim.failing.LibraryChangeTest.Round;
import io.quorate.system.sim.failing.Shop.Release;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Follows "States that differ" in docs/troubleshooting.md, with a state in a database. */
class DifferentStatesTest {
    private static final StateMachine<Shop> RIGHT = with(Release.FIXED);

    private final ShopCluster cluster =
            new ShopCluster(SimSetup.of(Quorate.with().protocol("raft"), 1), RIGHT);
    private final SimCluster sim = cluster.sim;

    private static StateMachine<Shop> with(Release release) {
        return StateMachine.<Shop>stored(directory -> new ShopStore(directory, new Shop(release)))
                .command(1, Round.class);
    }

    private void round() {
        cluster.untilAllServe();
        cluster.result(cluster.replica("n3").propose(new Round()));
    }

    private StateCheck spoilThirdNode() throws IOException {
        round();
        cluster.upgrade("n3", with(Release.BUGGY));
        round();
        assertThat(alerting()).isEmpty();
        StateCheck check = cluster.admin("n1").check();
        cluster.until("the alert", () -> alerting().equals(sim.names()));
        return check;
    }

    private List<String> alerting() {
        return sim.names().stream()
                .filter(node -> cluster.replica(node).metrics().value(Metric.STATES_DIFFER) == 1)
                .toList();
    }

    private void restart(String node) {
        cluster.upgrade(node, RIGHT);
        cluster.untilAllServe();
    }

    @Test
    void theAlertEndsWhenTheWrongReplicaIsReplaced() throws IOException {
        var digests = spoilThirdNode().digests();
        assertThat(digests.get(NodeId.of("n1")))
                .isEqualTo(digests.get(NodeId.of("n2")))
                .isNotEqualTo(digests.get(NodeId.of("n3")));

        restart("n3");
        sim.directories().delete("n3");
        Replica<Shop> first = cluster.replica("n1");
        cluster.until(
                "n3 waits",
                () -> first.status().canServe() && !first.status().waiting().isEmpty());
        assertThat(alerting()).contains("n1", "n2");
        first.reconfigure(first.status().configuration().orElseThrow().withReplaced("n3"));
        cluster.untilAllServe();
        cluster.until("the end of the alert", () -> alerting().isEmpty());

        StateCheck check = cluster.admin("n1").check();
        assertThat(check.isComplete()).isTrue();
        assertThat(check.isEqual()).isTrue();
    }

    @Test
    void theAlertOutlastsARestartOfTheWrongReplica() throws IOException {
        spoilThirdNode();
        restart("n3");
        sim.runFor(10_000);
        assertThat(alerting()).contains("n1", "n2");
    }

    @Test
    void afterARestartOfAllNodesTheNextCheckRaisesTheAlertAgain() throws IOException {
        spoilThirdNode();
        sim.names().forEach(this::restart);
        assertThat(cluster.admin("n1").check().isEqual()).isFalse();
        cluster.until("the alert", () -> alerting().equals(sim.names()));
    }
}
