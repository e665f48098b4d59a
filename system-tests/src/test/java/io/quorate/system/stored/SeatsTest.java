package io.quorate.system.stored;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.quorate.Quorate;
import io.quorate.api.Command;
import io.quorate.api.CommandFailedException;
import io.quorate.api.Context;
import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.api.StateMachine;
import io.quorate.cli.Main;
import io.quorate.store.sqlite.Sql;
import io.quorate.store.sqlite.SqliteStore;
import io.quorate.system.stored.Seats.Refund;
import io.quorate.system.stored.Seats.Reserve;
import io.quorate.testkit.FreePorts;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the page about failures and migrations, with real threads, files and sockets. */
@Tag("slow")
class SeatsTest {
    private final String address = FreePorts.address();
    private final StringWriter printed = new StringWriter();

    @TempDir
    private Path directory;

    /** Is no part of the snapshots, so it stands for the code of a release. */
    static final class Release {
        transient boolean hasBug;
    }

    record Touch() implements Command<Release, Void> {
        @Override
        public Void apply(Release release, Context context) {
            if (release.hasBug) {
                throw new IllegalArgumentException("a new bug");
            }
            return null;
        }
    }

    /** Deletes all seats, and then counts without end. */
    record Count() implements Command<Sql, Long> {
        @Override
        public Long apply(Sql db, Context context) {
            db.update("delete from seat");
            return db.one(
                    Long.class,
                    "with recursive n(i) as (select 1 union all select i + 1 from n) select count(*) from n");
        }
    }

    /** Deletes all seats, and then fills the heap, which degrades the replica. */
    record Hoard() implements Command<Sql, Long> {
        @Override
        public Long apply(Sql db, Context context) {
            db.update("delete from seat");
            throw new OutOfMemoryError("Java heap space");
        }
    }

    private <S> Replica<S> start(StateMachine<S> machine) {
        return Quorate.start("n1", Map.of("n1", address), directory.resolve("n1"), machine);
    }

    private int admin(String... words) {
        printed.getBuffer().setLength(0);
        return Main.commandLine()
                .setOut(new PrintWriter(printed, true))
                .setErr(new PrintWriter(printed, true))
                .execute(Stream.concat(Stream.of("admin", "--connect", address), Stream.of(words))
                        .toArray(String[]::new));
    }

    @Test
    void aWrongCommandFailsAloneAndTheNextReleaseMigrates() {
        try (Replica<Sql> node = start(Seats.FIRST)) {
            node.propose(new Reserve(1, "ann")).join().orThrow();
            assertThatThrownBy(node.propose(new Reserve(1, "bob"))::join)
                    .hasCauseInstanceOf(CommandFailedException.class);
            // A node that has just started answers commands a few ticks before it reports that it serves.
            await().atMost(Duration.ofMinutes(1)).until(() -> node.status().canServe());
            assertThat(admin("status")).as(printed::toString).isZero();
            assertThat(printed.toString()).contains("the command Reserve at index", "Seats.java:", "UNIQUE");
        }
        try (Replica<Sql> node = start(Seats.SECOND)) {
            assertThat(node.read(db -> db.one(Long.class, "select count(refund) from seat"))
                            .join()
                            .orThrow())
                    .isZero();
            assertThat(node.propose(new Refund(1, 50)).join().orThrow()).isEqualTo(1);
        }
    }

    @Test
    void aDegradedNodeGivesABackupThatIsRestoredAndServesItsFirstCommand() throws Exception {
        StateMachine<Sql> plain = StateMachine.stored(SqliteStore::open)
                .migration(Seats.FIRST.migrations().get(1))
                .command(1, Reserve.class)
                .command(9, Hoard.class);
        String backup = directory.resolve("backup").toString();
        try (Replica<Sql> node = start(plain)) {
            node.propose(new Reserve(1, "ann")).join().orThrow();
            assertThat(node.propose(new Hoard()).join()).isInstanceOf(Outcome.Unknown.class);
            assertThat(admin("backup", backup)).isNotZero();
            assertThat(printed.toString()).contains("--local");
            assertThat(admin("backup", backup, "--local")).as(printed::toString).isZero();
        }
        BankFiles copy = new BankFiles(directory.resolve("copy"), "raft", 1);
        assertThat(Main.commandLine()
                        .execute("restore", backup, "--config", copy.file("n1").toString()))
                .isZero();
        try (Replica<Sql> node = Quorate.start(Quorate.read(copy.file("n1")).withoutPath("quorate.clients"), plain)) {
            node.propose(new Reserve(2, "cy")).join().orThrow();
            assertThat(node.read(db -> db.list(String.class, "select owner from seat"))
                            .join()
                            .orThrow())
                    .containsExactly("ann", "cy");
        }
    }

    @Test
    void skipEndsACommandThatRunsForEver() {
        try (Replica<Sql> node = start(Seats.FIRST.failingAlone().command(9, Count.class))) {
            node.propose(new Reserve(1, "ann")).join().orThrow();
            var unused = node.propose(new Count());
            skip(node, "the command");
            assertThat(owners(node)).containsExactly("ann");
        }
    }

    @Test
    void skipEndsAMigrationThatRunsForEverAndTheEarlierVersionServesOn() {
        try (Replica<Sql> node = start(Seats.FIRST)) {
            node.propose(new Reserve(1, "ann")).join().orThrow();
        }
        try (Replica<Sql> node = start(Seats.FIRST.version(2).migration(new Count()::apply))) {
            skip(node, "the migration");
            node.propose(new Reserve(2, "bob")).join().orThrow();
            assertThat(owners(node)).containsExactly("ann", "bob");
            assertThat(node.status().version()).isOne();
        }
    }

    /** Follows the advice in the health of a node. */
    private void skip(Replica<Sql> node, String subject) {
        await().atMost(Duration.ofMinutes(1)).until(() -> node.health().detail().contains(" skip "));
        assertThat(node.health().detail()).contains("busy", subject + " at log index");
        String index = node.health().detail().replaceAll(".* skip ", "");
        assertThat(admin("skip", index)).isNotZero();
        assertThat(printed.toString()).contains(subject, "--yes");
        assertThat(admin("skip", index, "--yes")).as(printed::toString).isZero();
        await().atMost(Duration.ofMinutes(1)).until(() -> node.status().canServe());
    }

    private static List<String> owners(Replica<Sql> node) {
        return node.read(db -> db.list(String.class, "select owner from seat order by id"))
                .join()
                .orThrow();
    }

    @Test
    void aNodeThatThrowsAtAnAcknowledgedCommandNeedsTheRightRelease() {
        try (Replica<Release> node = start(release(false))) {
            node.propose(new Touch()).join().orThrow();
        }
        try (Replica<Release> node = start(release(true))) {
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> node.health().detail().contains("a new bug"));
            String index = node.health().detail().replaceAll(".*at index ([0-9]+):.*", "$1");
            assertThat(admin("skip", index, "--yes")).isNotZero();
        }
        try (Replica<Release> node = start(release(false))) {
            node.propose(new Touch()).join().orThrow();
        }
    }

    private static StateMachine<Release> release(boolean hasBug) {
        return StateMachine.of(() -> {
                    Release release = new Release();
                    release.hasBug = hasBug;
                    return release;
                })
                .failingAlone()
                .command(1, Touch.class);
    }
}
