package io.quorate.system.compatibility.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The data of a cluster that has kept its log from the first entry on. n3 has nothing else, so it replays the log. n1 has a
 * snapshot or a database of the writing build, whose bytes the replay must reach.
 *
 * @param trace the commands up to the index {@code last}, with the results that the writing build gave
 * @param failed the entries with a verdict; empty unless the application's commands fail alone
 */
record WholeLog(long last, List<String> trace, StoredContent content, List<FailedEntries> failed)
        implements WrittenData {
    private static final int SESSIONS = 16;

    /** The margins keep the whole log, also after a commit of a database. */
    static final String SETTINGS =
            "quorate { snapshots { margin-entries = 1000000, margin-bytes = 1GiB }, sessions.max = " + SESSIONS
                    + " }\n";

    /** Fills a new cluster that has {@link #SETTINGS}. Leaves n1 and n2 running, so that the caller can kill them. */
    static WholeLog write(Cluster cluster, HostProcess writer) throws IOException {
        Node first = cluster.node(1);
        List<FailedEntries> failed = new ArrayList<>();
        StoredContent content;
        if (cluster.application().failsAlone()) {
            FailedEntries.begin(cluster, writer);
            failed.add(FailedEntries.write(cluster, first, "a"));
            content = StoredContent.write(cluster, first, "b");
        } else {
            content = writeCommands(cluster, writer);
        }
        long last = mark(first);
        List<String> trace = first.trace(last);
        first.ask("snapshot");
        discardState(cluster);
        return new WholeLog(last, trace, content, failed);
    }

    /** The reader has a corrected application, so only the verdicts let it skip most of the failed entries. */
    @Override
    public void assertOpens(Cluster cluster, HostProcess reader) {
        cluster.start(reader);
        Node third = cluster.node(3);
        assertTraceIs(third, last, trace);
        cluster.assertStatesAreEqual(reader, 1);
        for (FailedEntries entries : failed) {
            entries.assertAreLastIn(cluster);
            entries.assertSessionContinues(third);
        }
        content.assertIsIn(third);
        content.assertSessionContinues(cluster, third);
    }

    /** Starts a new cluster, and fills its log with every kind of command. */
    static StoredContent writeCommands(Cluster cluster, HostProcess writer) throws IOException {
        cluster.start(writer);
        cluster.awaitService();
        Node first = cluster.node(1);
        first.await("has the newest version", status -> status.version() == 3);
        overfillSessions(cluster, first);
        first.ask("coordinate");
        StoredContent content = StoredContent.write(cluster, cluster.caller(1, writer), "a");
        if (cluster.application() == Application.GROUP) {
            cluster.assertGroupIsStored();
        }
        assertThat(first.trace(mark(first)))
                .extracting(line -> line.split(" ")[1])
                .as("the commands in the log; add a missing one to CoordinationScript")
                .contains(first.ask("coordination-commands").split(" "));
        return content;
    }

    /** Lets the cluster evict used and unused sessions, and refuse commands for each reason. */
    private static void overfillSessions(Cluster cluster, Node node) {
        List<Long> sessions = new ArrayList<>();
        for (int i = 0; i < 2 * SESSIONS; i++) {
            sessions.add(node.number("open-session"));
            if (i % 3 != 0) {
                offer(cluster, sessions.get(i), 1, "opened." + i);
                offer(cluster, sessions.get(1), 1, "opened.1"); // A retry counts as a use.
            }
        }
        List<String> answers = new ArrayList<>();
        for (long session : sessions) {
            answers.add(offer(cluster, session, 2, "later." + session));
        }
        assertThat(answers).contains("Applied", "Forgotten");

        long kept = sessions.get(1);
        assertThat(offer(cluster, kept, 2, "another command")).isNotEqualTo("Applied");
        assertThat(offer(cluster, kept, 1, "opened.1")).isNotEqualTo("Applied");
        assertThat(offer(cluster, kept, 9, "after.abandoned")).isEqualTo("Applied");
    }

    private static String offer(Cluster cluster, long session, long sequence, String name) {
        return cluster.node(1).ask("offer-in-session", cluster.name(), session, sequence, name);
    }

    /** Closes n3 and removes its snapshots and its database, so that all of its state has to come from the entries. */
    static void discardState(Cluster cluster) throws IOException {
        Node third = cluster.node(3);
        third.lines(); // Its own log now has all entries.
        third.stop();
        if (cluster.application().isStored()) {
            Path node = third.directory();
            Path unused = Files.createTempDirectory(node.getParent(), "unused");
            Files.move(Application.database(node), unused.resolve("database"));
        }
        // A node that has led during failures may have taken snapshots by itself.
        try (DirectoryStream<Path> snapshots = Files.newDirectoryStream(third.directory(), "*.snap")) {
            for (Path snapshot : snapshots) {
                Files.delete(snapshot);
            }
        }
    }

    /** Asserts that a node applies the same commands up to an index as the writing build. Stored traces also list results. */
    static void assertTraceIs(Node node, long last, List<String> expected) {
        node.await("applies index " + last).until(() -> {
            node.assertServes();
            return node.status().applied() >= last;
        });
        List<String> actual = node.trace(last);
        // Line by line, because the first difference is the cause of the later ones.
        for (int i = 0; i < Math.min(actual.size(), expected.size()); i++) {
            assertThat(actual.get(i))
                    .as("a command of %s, compared with the release", node)
                    .isEqualTo(expected.get(i).split(" -> ", 2)[0]);
        }
        assertThat(actual).hasSameSizeAs(expected);
    }

    /** Appends a line, and returns its index. */
    static long mark(Node node) {
        return Line.parse(node.ask("append", "mark")).index();
    }
}
