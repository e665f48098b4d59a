package io.quorate.system.compatibility.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * A cluster that {@code restore --copy} has made.
 *
 * @param inBackup the content of the original cluster
 * @param inLog the content that the copy has added
 */
record RestoredCopy(Cluster cluster, StoredContent inBackup, StoredContent inLog) {
    /** Restores and starts n1 and n2 in the process that has run the original, and n3 in a process that may be another one. */
    static RestoredCopy make(Cluster copy, Path directory, HostProcess process, HostProcess ofThird)
            throws IOException {
        Cluster original = Cluster.create(directory, "original", copy.protocol());
        original.start(process);
        original.awaitService();
        StoredContent inBackup = StoredContent.write(original, original.node(1), "a");
        String backup = directory.resolve("original.backup").toString();
        process.ask(List.of("quorate", "admin", "--connect", original.node(1).address(), "backup", backup));
        original.stop();

        for (Node node : copy.nodes()) {
            HostProcess host = node == copy.node(3) ? ofThird : process;
            host.ask(List.of(
                    "quorate",
                    "restore",
                    backup,
                    "--copy",
                    "--config",
                    node.file().toString()));
            assertThat(StoredLog.of(node).contains("quorate.copy"))
                    .as("%s is marked as a copy", node)
                    .isTrue();
            node.start(host);
        }
        copy.nodes().forEach(Node::assertServes);
        return new RestoredCopy(copy, inBackup, StoredContent.write(copy, copy.node(1), "b"));
    }

    /** Asserts that n3 has all content, and the same state as the others. */
    void assertIsComplete() {
        cluster.nodes().forEach(Node::assertServes);
        Node third = cluster.node(3);
        inBackup.assertIsIn(third);
        inLog.assertIsIn(third);
        inLog.assertSessionContinues(cluster, third);
        cluster.assertStatesAreEqual(third.host(), 1);
    }
}
