package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Replica;
import io.quorate.api.StateMachine;
import io.quorate.testkit.FreePorts;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows "Try a migration on a copy" in docs/versions.md. */
@Tag("slow")
class MigrationOnACopyTest {
    static final class Shelf {
        String text = "";
        int number;
    }

    record Put(String text) implements Command<Shelf, String> {
        @Override
        public String apply(Shelf shelf, Context context) {
            shelf.text = text;
            return text;
        }
    }

    private static final StateMachine<Shelf> FIRST = StateMachine.of(Shelf::new).command(1, Put.class);
    private static final StateMachine<Shelf> FAULTY =
            FIRST.version(2).migration((shelf, context) -> shelf.number = Integer.parseInt(shelf.text));
    private static final StateMachine<Shelf> CORRECTED =
            FIRST.version(2).migration((shelf, context) -> shelf.number = Integer.parseInt(shelf.text.strip()));

    @TempDir
    private Path directory;

    @Test
    void aCopyShowsTheFailureAndANewCopyTriesTheSameVersionAgain() throws IOException {
        String address = FreePorts.address();
        String backup = directory.resolve("shop.backup").toString();
        try (Replica<Shelf> original = Quorate.start(file("shop", address), FIRST)) {
            await(() -> original.status().canServe());
            original.propose(new Put(" 7")).join().orThrow();
            run("admin", "--connect", address, "backup", backup);

            try (Replica<Shelf> copy = Quorate.start(copy(backup, "first-try"), FAULTY)) {
                await(() -> copy.health().detail().contains("the migration to version 2 has failed"));
            }
            try (Replica<Shelf> copy = Quorate.start(copy(backup, "second-try"), CORRECTED)) {
                await(() -> copy.status().version() == 2);
                assertThat(copy.read(shelf -> shelf.number).join().orThrow()).isEqualTo(7);
            }
            assertThat(original.status().version()).isEqualTo(1);
        }
    }

    private Path copy(String backup, String cluster) throws IOException {
        Path file = file(cluster, FreePorts.address());
        run("restore", backup, "--copy", "--config", file.toString());
        return file;
    }

    private Path file(String cluster, String address) throws IOException {
        String log = directory.resolve(cluster).toString().replace('\\', '/');
        return Files.writeString(
                directory.resolve(cluster + ".conf"),
                "quorate { cluster = " + cluster + ", node = n1, members.n1 = \"" + address
                        + "\", storage-file.directory = \"" + log + "\", protocol = raft }");
    }

    private static void run(String... words) {
        StringWriter text = new StringWriter();
        PrintWriter both = new PrintWriter(text, true);
        assertThat(Main.commandLine().setOut(both).setErr(both).execute(words))
                .as("%s", text)
                .isEqualTo(ExitCode.OK);
    }

    private static void await(Callable<Boolean> done) {
        Awaitility.await().atMost(AdminNodes.TIMEOUT).until(done);
    }
}
