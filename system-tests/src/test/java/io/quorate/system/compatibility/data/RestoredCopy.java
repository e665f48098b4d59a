package io.quorate.system.compatibility.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The data of a cluster that {@code restore --copy} has made.
 *
 * @param ofOriginal the contents that the copy has from the original cluster
 * @param inLog the content that the copy has added
 */
record RestoredCopy(List<StoredContent> ofOriginal, StoredContent inLog) implements WrittenData {
    private static final String MISTAKE = "mistake";

    /** Restores and starts n1 and n2 in the process that has run the original, and n3 in a process that may be another one. */
    static RestoredCopy make(Cluster copy, HostProcess process, HostProcess ofThird) throws IOException {
        Cluster original = startOriginal(copy.parent(), copy.protocol(), process);
        StoredContent inBackup = StoredContent.write(original, original.node(1), "a");
        original.takeBackup(1, process);
        original.stop();
        for (Node node : copy.nodes()) {
            restoreAndStart(original, node, node == copy.node(3) ? ofThird : process);
        }
        return addContent(copy, List.of(inBackup));
    }

    /** Rolls the backup forward with the original's log, up to the entry before a mistake. */
    static WrittenCluster makeAtPoint(Path parent, String protocol, HostProcess process) throws IOException {
        Cluster original = startOriginal(parent, protocol, process);
        Node source = original.node(1);
        StoredContent inBackup = StoredContent.write(original, source, "a");
        original.takeBackup(1, process);
        StoredContent inLog = StoredContent.write(original, source, "b");
        String until = Long.toString(Line.parse(source.ask("append", MISTAKE)).index() - 1);
        source.ask("append", "later");
        original.stop();
        Cluster copy = new Cluster("copy", protocol, Application.POINT, List.of(singleNode(original)));
        restoreAndStart(original, copy.node(1), process, "--log", source.file().toString(), "--until", until);
        return new WrittenCluster(copy, addContent(copy, List.of(inBackup, inLog)));
    }

    /** Writes the settings for a copy at a point, which has one node. */
    static Node singleNode(Cluster original) throws IOException {
        Application application = original.application();
        String address = application.newAddress();
        Path data = Files.createDirectory(original.parent().resolve("copy")).resolve("n1");
        String settings = "quorate { cluster = copy, node = n1, protocol = " + original.protocol() + ", members.n1 = \""
                + address + "\", limits.deadline = 60s, storage-file.segment-bytes = 1MiB, storage-file.directory = \""
                + data + "\" }\n" + application.settings(data);
        return new Node("n1", address, data.resolveSibling("n1.conf"), settings, application);
    }

    private static Cluster startOriginal(Path parent, String protocol, HostProcess process) throws IOException {
        Cluster original = Cluster.create(parent, "original", protocol, Application.LEDGER, WholeLog.SETTINGS);
        original.start(process);
        original.awaitService();
        return original;
    }

    private static void restoreAndStart(Cluster original, Node node, HostProcess host, String... options)
            throws IOException {
        List<String> command = new ArrayList<>(List.of(
                "quorate",
                "restore",
                original.backup().toString(),
                "--copy",
                "--config",
                node.file().toString()));
        command.addAll(List.of(options));
        host.ask(command);
        assertThat(StoredLog.of(node).contains("quorate.copy"))
                .as("%s is marked as a copy", node)
                .isTrue();
        node.start(host);
    }

    private static RestoredCopy addContent(Cluster copy, List<StoredContent> ofOriginal) {
        copy.nodes().forEach(Node::assertServes);
        return new RestoredCopy(ofOriginal, StoredContent.write(copy, copy.node(1), "c"));
    }

    @Override
    public void assertOpens(Cluster cluster, HostProcess reader) {
        cluster.start(reader);
        assertIsIn(cluster);
    }

    /** Asserts that the last node has all content, and the same state as the others. */
    void assertIsIn(Cluster cluster) {
        cluster.nodes().forEach(Node::assertServes);
        Node last = cluster.node(cluster.nodes().size());
        ofOriginal.forEach(content -> content.assertIsIn(last));
        assertThat(last.lines()).extracting(Line::name).doesNotContain(MISTAKE);
        inLog.assertIsIn(last);
        inLog.assertSessionContinues(cluster, last);
        cluster.assertStatesAreEqual(last.host(), 1);
    }
}
