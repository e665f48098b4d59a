package io.quorate.system.compatibility.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Commands that the leader has refused without a trial, because the failures of their caller delayed another caller. They work in
 * a process with a corrected application, so a build that ignores a refusal adds their notes.
 *
 * <p>The caller is a session. Whether a leader also refuses commands without a session depends on the speed of the machine, so only
 * the recorded bytes have that kind of refusal.
 *
 * @param notes the application's own state afterwards
 * @param lines the ledger, which has the commands of the other caller
 */
record RefusedCommands(String notes, List<Line> lines) implements WrittenData {
    /** Starts a new cluster. Only a leader takes snapshots after failures, so a follower keeps the refusals in its log. */
    static RefusedCommands writeIntoLog(Cluster cluster, HostProcess writer) throws IOException {
        FailedEntries.begin(cluster, writer);
        RefusedCommands refused = write(cluster, cluster.node(1));
        assertThat(cluster.nodes()).extracting(node -> node.status().snapshot()).contains(0L);
        return refused;
    }

    /** Lets the commands of a session fail beside those of n2, until the leader refuses the session. That takes about a second. */
    static RefusedCommands write(Cluster cluster, Node leader) {
        cluster.nodes().forEach(node -> node.ask("add-bugs", 0));
        leader.lead();
        long session = leader.number("open-session");
        CompletableFuture<String> flood = leader.send("flood", session);
        leader.await("has a refusal in its log").until(() -> {
            assertThat(flood).isNotDone();
            cluster.node(2).ask("append", "beside.flood");
            return StoredLog.of(leader).refuses(session);
        });
        leader.ask("end-flood");
        flood.join();

        RefusedCommands written = new RefusedCommands(leader.ask("notes"), leader.lines());
        assertThat(written.notes).doesNotContain(".corrected");
        written.assertHaveNoEffectIn(cluster);
        return written;
    }

    void assertHaveNoEffectIn(Cluster cluster) {
        for (Node node : cluster.nodes()) {
            node.assertServes();
            assertThat(node.ask("notes")).as("the notes of %s", node).isEqualTo(notes);
            assertThat(node.lines()).as("the ledger of %s", node).startsWith(lines.toArray(Line[]::new));
        }
    }

    @Override
    public void assertOpens(Cluster cluster, HostProcess reader) {
        cluster.start(reader);
        assertHaveNoEffectIn(cluster);
        cluster.nodes().forEach(node -> node.ask("append", "upgraded." + node.name()));
        cluster.assertStatesAreEqual(reader, 1);
    }
}
