package io.quorate.system.compatibility.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;

/**
 * One of each kind of entry that gets a verdict, with the answers that the writing release gave. The applications of the
 * package {@code program.third} have such entries. In their clusters, the settings of n2 hold back the version.
 *
 * @param label the beginning of all names, so that a cluster can hold several of these
 * @param version the version that stays in force, because the migration of the next one has failed
 * @param count the number of all entries of the cluster that have failed
 * @param notes the application's own state afterwards
 * @param sessionFailure the answer to the session's second command, which the client has not confirmed
 */
record FailedEntries(String label, int version, long count, List<Line> notes, long session, String sessionFailure) {
    /** Makes sessions, timers and parts larger than the 64 KiB that a position of format 1 holds. */
    private static final String LARGE_LINE = "x".repeat(70_000);

    /** Starts a new cluster, which runs the migrations of the versions 1 and 2. */
    static void begin(Cluster cluster, HostProcess process) throws IOException {
        cluster.node(2).limitVersion(2);
        cluster.start(process);
        assertMigratesTo(cluster, 2);
        // A database may have cut its log already. Its position then has the marker.
        if (!cluster.application().isStored()) {
            cluster.node(1).await("has the marker in its log").until(() -> StoredLog.hasMarker(cluster.node(1)));
        }
        cluster.node(1).ask("append", LARGE_LINE);
    }

    /** Lets the next migration and several commands fail. A node proposes the commands, and leads. */
    static FailedEntries write(Cluster cluster, Node node, String label) throws IOException {
        int version = node.status().version();
        long before = node.number("failures");
        cluster.nodes().forEach(each -> each.ask("add-bugs", version + 1));
        offer(cluster, version + 1);
        awaitFailures(cluster, before + 1);

        node.lead();

        fail(node, "note", label + ".always");
        fail(node, "note", label + ".corrected");
        fail(node, "note-in-ledger", label + ".part.corrected");
        node.ask("note-by-timer", label + ".timer.corrected");
        awaitFailures(cluster, before + 5);
        long session = node.number("open-session");
        node.ask("note-in-session", session, 1, label + ".session");
        String failure = fail(node, "note-in-session", session, 2, label + ".session.corrected");
        awaitNote(node, label + ".session.echo");

        FailedEntries written = new FailedEntries(label, version, before + 6, notes(node), session, failure);
        written.assertAreLastIn(cluster);
        return written;
    }

    private static String fail(Node node, String operation, Object... args) {
        String answer = node.ask(operation, args);
        assertThat(answer).startsWith("failed at ").endsWith("a bug in " + args[args.length - 1]);
        return answer;
    }

    /** Asserts that all nodes have skipped these entries and no later ones, and that none has left an effect. */
    void assertAreLastIn(Cluster cluster) {
        for (Node node : cluster.nodes()) {
            node.assertServes();
            assertThat(notes(node)).as("the notes of %s", node).isEqualTo(notes);
            assertThat(node.status().version()).as("the version of %s", node).isEqualTo(version);
            assertThat(node.lines()).extracting(Line::name).noneMatch(name -> name.contains(".corrected"));
        }
        assertThat(notes).extracting(Line::name).noneMatch(name -> name.matches(".*\\.(always|corrected).*"));
        assertThat(notes).allMatch(note -> note.version() <= version);
        awaitFailures(cluster, count);
        cluster.nodes()
                .forEach(node -> assertThat(node.adminStatus()).contains("a bug in " + label + ".session.corrected"));
        // The other nodes offer a later version, and name the member that lacks it instead.
        assertThat(cluster.node(2).adminStatus()).contains("a bug in version " + (version + 1));
    }

    /** Asserts that a retry gets the stored failure, also in a process in which the command works. */
    void assertSessionContinues(Node node) {
        assertThat(node.ask("note-in-session", session, 2, label + ".session.corrected"))
                .as("the answer to a retry")
                .isEqualTo(sessionFailure);
        assertThat(node.ask("append-in-session", node.cluster(), session, 3, label + ".after.failure"))
                .startsWith(label + ".after.failure,");
    }

    /** Corrects the failed migration, and offers the next version. One switch must run both migrations. */
    void correctMigration(Cluster cluster) throws IOException {
        cluster.nodes().forEach(node -> node.ask("add-bugs", 0));
        offer(cluster, version + 2);
        assertMigratesTo(cluster, version + 2);
    }

    private static void assertMigratesTo(Cluster cluster, int version) {
        for (Node node : cluster.nodes()) {
            node.assertServes();
            node.await("has version " + version, status -> status.version() == version);
            List<Line> migrations = notes(node).stream()
                    .filter(note -> note.name().equals("migration"))
                    .toList();
            assertThat(migrations).as("the migrations of %s", node).hasSize(version);
            if (version > 2) {
                assertThat(migrations.get(version - 2).index())
                        .as("the index of the corrected migration")
                        .isEqualTo(migrations.get(version - 1).index());
            }
        }
    }

    private static void offer(Cluster cluster, int version) throws IOException {
        Node second = cluster.node(2);
        second.limitVersion(version);
        second.restart();
    }

    private static void awaitFailures(Cluster cluster, long count) {
        for (Node node : cluster.nodes()) {
            node.await("counts " + count + " failures").until(() -> node.number("failures"), now -> now == count);
        }
    }

    private static void awaitNote(Node node, String name) {
        node.await("has the note " + name)
                .until(() -> notes(node).stream().anyMatch(note -> note.name().equals(name)));
    }

    private static List<Line> notes(Node node) {
        return Line.parseAll(node.ask("notes"));
    }
}
