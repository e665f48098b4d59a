package io.quorate.system.limits;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Change;
import io.quorate.api.Client;
import io.quorate.api.NodeId;
import io.quorate.cli.Main;
import io.quorate.client.Clients;
import io.quorate.internal.admin.AdminClient;
import io.quorate.internal.admin.AdminRequest;
import io.quorate.internal.admin.StateCheck;
import io.quorate.internal.change.ChangeRequest;
import io.quorate.system.limits.TenantNode.Count;
import io.quorate.system.limits.TenantNode.Import;
import io.quorate.system.limits.TenantNode.Layout;
import io.quorate.system.limits.TenantNode.Tenants;
import io.quorate.testkit.FreePorts;
import io.quorate.testkit.internal.platform.Child;
import io.quorate.transport.tcp.TcpDialer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** One nested collection fills most of a heap of 256 MB, in processes that exit when their heap is full. */
@Tag("process")
class LargeTenantTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String[] JVM = {"-Xmx256m", "-Xmn24m", "-XX:+ExitOnOutOfMemoryError", "-Dquorate.log=INFO"};
    private static final int IMPORTS = 50;

    private static final String SETTINGS = """
            quorate {
              cluster = %s, protocol = raft, node = %s, address = "%s", members.n1 = "%s"
              storage-file.directory = "%s/log"
              %s
              clients.allow.anonymous = [tenants]
              limits.deadline = 2m
              snapshots { margin-entries = 0, margin-bytes = 0, transfer-rate = 1GiB }
            }
            """;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private final String first = FreePorts.address();
    private final String second = FreePorts.address();
    private final AdminClient admin = new AdminClient(new TcpDialer(), first, TIMEOUT);

    @Test
    void documentsAreSavedUndoneSentToANewMemberComparedBackedUpAndRestored() throws Exception {
        passThroughEverySnapshotPath(Layout.DOCUMENTS);
    }

    @ParameterizedTest
    @EnumSource(names = "DOCUMENTS", mode = EnumSource.Mode.EXCLUDE)
    @Tag("search")
    void otherLayoutsPassThroughTheSamePaths(Layout layout) throws Exception {
        passThroughEverySnapshotPath(layout);
    }

    @Test
    void aDocumentThatCannotBeEncodedFailsTheSnapshotWithItsField() throws IOException {
        try (Child unused = start(settings("tenants", "n1", Layout.DOCUMENTS), Layout.DOCUMENTS)) {
            useClient(Layout.DOCUMENTS, client -> {
                client.propose(new Import(1, 100_000_000, false)).join().orThrow();

                assertThatThrownBy(admin::snapshot).hasMessageContaining("no room to save field all");

                assertThat(client.query(new Count()).join().orThrow()).isEqualTo(1);
            });
        }
    }

    private void passThroughEverySnapshotPath(Layout layout) throws Exception {
        Path backup = directory.resolve("backup");
        Path n1 = settings("tenants", "n1", layout);
        try (Child node = start(n1, layout)) {
            useClient(layout, client -> fill(client, layout));
            admin.snapshot();
            useClient(
                    layout,
                    client -> assertThat(client.propose(new Import(1, 1, true)))
                            .failsWithin(TIMEOUT)
                            .withThrowableThat()
                            .withMessageContaining("the import fails"));
            assertHasAllDocuments(layout);
            addMemberAndCompare(layout);
            admin.backup(new AdminRequest.Backup(false), backup, false, (done, all) -> {});
            assertThat(node.isAlive()).isTrue();
        }
        try (Child unused = start(n1, layout)) {
            assertHasAllDocuments(layout);
        }

        Path restored = settings("restored", "n1", layout);
        Child.Result restore = Child.java(Main.class, JVM)
                .add("restore", backup.toString(), "--config", restored.toString())
                .run();
        assertThat(restore.exitCode()).as(restore.output()).isZero();
        try (Child unused = start(restored, layout)) {
            assertHasAllDocuments(layout);
        }
    }

    private static void fill(Client<Tenants> client, Layout layout) {
        for (int i = 0; i < IMPORTS; i++) {
            client.propose(new Import(layout.documents / IMPORTS, layout.documentBytes, false))
                    .join()
                    .orThrow();
        }
    }

    private void addMemberAndCompare(Layout layout) throws IOException {
        try (Child learner = start(settings("tenants", "n2", layout), layout)) {
            await(() -> !admin.status().status().waiting().isEmpty());
            assertThat(admin.change(new ChangeRequest.AddLearner(NodeId.of("n2"), true), progress -> {}))
                    .isInstanceOf(Change.Result.Done.class);
            awaitServing(second);
            assertThat(learner.output()).contains("fetches the snapshot");
            StateCheck check = admin.check();
            assertThat(check.isComplete() && check.isEqual()).as("%s", check).isTrue();
        }
    }

    private void assertHasAllDocuments(Layout layout) {
        useClient(
                layout,
                client -> assertThat(client.query(new Count()).join().orThrow()).isEqualTo(layout.documents));
    }

    private void useClient(Layout layout, Consumer<Client<Tenants>> user) {
        awaitServing(first);
        try (Client<?> client = Clients.to(first).deadline(TIMEOUT).connect(layout.machine())) {
            user.accept(client.part(TenantNode.TENANTS));
        }
    }

    private static void awaitServing(String address) {
        AdminClient node = new AdminClient(new TcpDialer(), address, TIMEOUT);
        await(() -> node.status().status().canServe());
    }

    private static void await(Callable<Boolean> condition) {
        Awaitility.await()
                .atMost(TIMEOUT)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(condition);
    }

    private Path settings(String cluster, String node, Layout layout) throws IOException {
        Path home = directory.resolve(cluster + "-" + node);
        String address = node.equals("n1") ? first : second;
        String database = layout.machine().store().isPresent() ? "state.directory = \"" + home + "/state\"" : "";
        return Files.writeString(
                directory.resolve(cluster + "-" + node + ".conf"),
                String.format(Locale.ROOT, SETTINGS, cluster, node, address, first, home, database));
    }

    private static Child start(Path settings, Layout layout) throws IOException {
        return Child.java(TenantNode.class, JVM)
                .add(settings.toString(), layout.name())
                .start(Path.of(settings + ".log"));
    }
}
