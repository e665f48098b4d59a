package io.quorate.system.compatibility.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;

/**
 * The data of a 0.3.0 cluster that was killed after a command had thrown, and before its log got a verdict. That release wrote
 * no marker. The command is named {@code undecided.corrected}, and each log has the line {@code after.undecided} behind it.
 *
 * @param notes the application's own state before the command
 */
record UndecidedFailure(StoredContent content, List<Line> notes) implements WrittenData {
    static UndecidedFailure write(Cluster cluster, HostProcess writer) throws IOException {
        FailedEntries.begin(cluster, writer);
        Node first = cluster.node(1);
        StoredContent content = StoredContent.write(cluster, first, "a");
        first.ask("note", "before");
        first.await("echo").until(() -> first.ask("notes").contains("before.echo"));
        List<Line> notes = Line.parseAll(first.ask("notes"));
        first.ask("add-bugs", 0);
        first.ask("stall");
        first.send("note", "undecided.corrected");
        first.await("stalls").until(() -> first.number("stall") >= 3);
        first.send("append", "after.undecided");
        for (Node node : cluster.nodes()) {
            node.await("logs").until(() -> StoredLog.of(node).contains("after.undecided"));
        }
        return new UndecidedFailure(content, notes);
    }

    /** The reader has a corrected application, so it applies the command. */
    @Override
    public void assertOpens(Cluster cluster, HostProcess reader) {
        cluster.start(reader);
        assertIsIn(cluster, List.of("undecided.corrected", "undecided.corrected.echo"));
    }

    /** Asserts that all nodes have everything before and after the command, and these notes of the command itself. */
    void assertIsIn(Cluster cluster, List<String> ofCommand) {
        Node first = cluster.node(1);
        first.await("serves", Node.Status::serves);
        content.assertIsIn(first);
        content.assertSessionContinues(cluster, first);
        for (Node node : cluster.nodes()) {
            node.await("serves", Node.Status::serves);
            assertThat(node.lines()).extracting(Line::name).containsOnlyOnce("after.undecided");
            List<Line> now = Line.parseAll(node.ask("notes"));
            assertThat(now).as("the notes of %s", node).startsWith(notes.toArray(Line[]::new));
            assertThat(now.subList(notes.size(), now.size()))
                    .extracting(Line::name)
                    .isEqualTo(ofCommand);
        }
        cluster.assertStatesAreEqual(first.host(), 1);
    }
}
