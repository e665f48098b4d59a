package etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.testkit.FreePorts;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs a real control plane on the example, through a crash and through the planned operations of the README. */
@Tag("programs")
class KubernetesTest {
    private static final String ADMIN = "quorate admin --connect 127.0.0.1:2380";

    @AutoClose
    private final Programs programs = new Programs();

    @Test
    void noListIsStaleNoEventIsLostAndPlannedOperationsCauseNoError() {
        programs.startNodes(1, 2, 3);
        programs.start("kubernetes", "exec \"$EXAMPLE/kubernetes\"");
        programs.awaitOutput("kubernetes", "Kubernetes is ready");
        programs.run("kubectl create deployment web --image=web --replicas=2");
        awaitPods(2);
        int proxy = FreePorts.next();
        programs.start("proxy", "exec kubectl proxy --port " + proxy);
        programs.awaitOutput("proxy", "Starting to serve");

        try (ChainedUpdates updates = new ChainedUpdates(proxy)) {
            updates.awaitProgress();
            int leader = Programs.leader(Programs.EXAMPLE_PORTS);
            programs.kill("n" + leader);
            updates.awaitProgress();
            programs.startNodes(leader);
            System.out.println("errors after the kill: " + updates.errors);
            updates.errors.clear();

            for (Runnable operation : List.<Runnable>of(
                    () -> restartFromSnapshot(1),
                    () -> restartFromSnapshot(2),
                    () -> restartFromSnapshot(3),
                    this::replaceAMember,
                    this::switchProtocol)) {
                operation.run();
                updates.awaitProgress();
                assertThat(updates.errors).isEmpty();
            }
            System.out.println("updates: " + updates.assertEachEventCameOnceAndInOrder());
        }

        programs.run("kubectl scale deployment web --replicas=3");
        awaitPods(3);
        programs.run(ADMIN + "1 check");
        assertThat(programs.output("n1")).doesNotContain("snapshots-do-not-restore");
    }

    /** The controller manager creates the pods, and the scheduler finds no machine for them. */
    private void awaitPods(int count) {
        await().pollInterval(Duration.ofSeconds(1))
                .atMost(Connection.TIMEOUT)
                .untilAsserted(() -> assertThat(programs.run("kubectl get pods -o jsonpath={..reason}")
                                .split(" "))
                        .hasSize(count)
                        .containsOnly("Unschedulable"));
    }

    private void restartFromSnapshot(int node) {
        programs.run(ADMIN + node + " snapshot");
        programs.stop("n" + node);
        programs.startNodes(node);
    }

    private void replaceAMember() {
        programs.launchNode(4);
        await().atMost(Connection.TIMEOUT)
                .until(() -> programs.run(ADMIN + "1 status").contains("waits to join"));
        programs.run(ADMIN + "1 reconfigure --add n4 --remove n3 --retain");
        new Connection(Programs.EXAMPLE_PORTS + 4).awaitService().close();
        programs.stop("n3");
        programs.run(ADMIN + "1 remove-learner n3");
    }

    private void switchProtocol() {
        programs.run(ADMIN + "1 reconfigure --protocol omnipaxos");
        assertThat(programs.run(ADMIN + "4 status")).contains("omnipaxos");
    }
}
