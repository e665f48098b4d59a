package io.quorate.system.compatibility.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

/**
 * The data of a 0.3.0 cluster that was killed after a command had thrown, and before its log got a verdict. That release wrote
 * no marker. The command is named {@code undecided.corrected}, and each log has the line {@code after.undecided} behind it.
 *
 * @param notes the application's own state before the command
 */
record UndecidedFailure(StoredContent content, List<Line> notes) implements WrittenData {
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
