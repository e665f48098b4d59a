package io.quorate.system.compatibility.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The data of a 0.3.0 cluster that was killed after a command had thrown, and before its log got a verdict. That release wrote
 * no marker. The command is named {@code undecided.corrected}, and each log has the line {@code after.undecided} behind it.
 *
 * @param notes the application's own state before the command
 */
record UndecidedFailure(StoredContent content, List<Line> notes) implements WrittenData {
    /** Starts the cluster with the application that throws, and returns the command's index from the advice in the health. */
    static String assertDegrades(Cluster cluster, HostProcess reader) throws IOException {
        Path bugs = Files.createFile(cluster.node(1).file().resolveSibling("has-bugs"));
        cluster.start(reader);
        Files.delete(bugs);
        Set<String> indexes = new HashSet<>();
        for (Node node : cluster.nodes()) {
            String health = node.await("is degraded", status -> status.health().contains("DEGRADED"))
                    .health();
            assertThat(health).contains("a bug in undecided.corrected", "Deploy a release in which it does not throw");
            Matcher advice = Pattern.compile("admin skip (\\d+)").matcher(health);
            assertThat(advice.find()).as(health).isTrue();
            indexes.add(advice.group(1));
        }
        assertThat(indexes).hasSize(1);
        return indexes.iterator().next();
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
