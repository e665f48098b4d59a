package io.quorate.system.compatibility.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;

/**
 * The events of a cluster whose state has plain objects in several places.
 *
 * @param inSnapshot the events in the snapshots and the backup, with their positions
 * @param all the events at the end, of which the last one follows the backup
 */
record WrittenEvents(String inSnapshot, String all) implements WrittenData {
    static WrittenEvents write(Cluster cluster, HostProcess writer) {
        cluster.start(writer);
        cluster.awaitService();
        Node first = cluster.node(1);
        first.ask("order", "tea");
        long written = first.number("order", "milk");
        first.ask("append", "end");
        String inSnapshot = first.ask("events");
        cluster.takeBackup(1, writer);
        cluster.nodes().forEach(node -> node.cutLogAfter(written));

        first.ask("order", "sugar");
        String all = first.ask("events");
        assertThat(all).startsWith(inSnapshot).containsSubsequence("tea", "milk", "sugar");
        cluster.nodes().forEach(node -> assertThat(node.ask("events")).isEqualTo(all));
        return new WrittenEvents(inSnapshot, all);
    }

    @Override
    public void assertOpens(Cluster cluster, HostProcess reader) throws IOException {
        Cluster restored = cluster.restore(reader);
        cluster.start(reader);
        restored.start(reader);
        assertContinues(cluster, reader, all, "[tea, milk, sugar, rum]");
        assertContinues(restored, reader, inSnapshot, "[tea, milk, rum]");
        restored.stop();
    }

    private static void assertContinues(Cluster cluster, HostProcess reader, String events, String items) {
        for (Node node : cluster.nodes()) {
            node.assertServes();
            assertThat(node.ask("events")).as("the events of %s", node).isEqualTo(events);
        }
        cluster.node(1).ask("order", "rum");
        for (Node node : cluster.nodes()) {
            assertThat(node.ask("linked")).as("the linked orders of %s", node).isEqualTo(items);
            assertThat(node.ask("events")).startsWith(events).contains("rum");
        }
        cluster.assertStatesAreEqual(reader, 1);
    }
}
