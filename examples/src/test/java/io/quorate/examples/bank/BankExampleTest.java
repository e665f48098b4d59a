package io.quorate.examples.bank;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.Quorate;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Replica;
import io.quorate.api.StateMachine;
import io.quorate.examples.bank.BankConversion.Accounts;
import io.quorate.examples.bank.BankExample.Deposit;
import io.quorate.store.sqlite.Sql;
import io.quorate.testkit.FreePorts;
import io.quorate.testkit.StateMachineCheck;
import io.quorate.testkit.TestCluster;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class BankExampleTest {
    private final Map<String, String> members = Map.of("n1", "127.0.0.1:" + FreePorts.next());

    @TempDir
    Path directory;

    /** The earlier release. */
    static final class InMemory {
        private InMemory() {}

        record Deposit(String account, long amount) implements Command<Accounts, Boolean> {
            @Override
            public Boolean apply(Accounts accounts, Context context) {
                long balance = accounts.balances.computeIfAbsent(account, id -> 0L) + amount;
                return balance >= 0 && accounts.balances.put(account, balance) != null;
            }
        }
    }

    private static boolean deposit(Replica<Sql> bank, String account, long amount) {
        return bank.propose(new Deposit(account, amount)).join().orThrow();
    }

    private static List<String> accounts(Replica<Sql> bank) {
        return bank.read(db -> db.list(String.class, "select id || ' ' || balance from account order by id"))
                .join()
                .orThrow();
    }

    @Test
    void anAccountIsNeverOverdrawn() {
        try (var bank = Quorate.start("n1", members, directory, BankExample.MACHINE)) {
            assertThat(deposit(bank, "alice", 30)).isTrue();
            assertThat(deposit(bank, "alice", -31)).isFalse();
            assertThat(deposit(bank, "alice", Long.MAX_VALUE)).isFalse();
            assertThat(deposit(bank, "alice", -10)).isTrue();
            assertThat(accounts(bank)).containsExactly("alice 20");
        }
    }

    @Test
    void theTableExistsBeforeTheFirstCommand() {
        assertThat(accounts(TestCluster.of(1, BankExample.MACHINE).replica("n1")))
                .isEmpty();
    }

    @Test
    void allReplicasStayEqual() {
        var commands = List.of(new Deposit("alice", 30), new Deposit("alice", -31));
        StateMachineCheck.run(BankExample.MACHINE, commands);
        StateMachineCheck.run(BankConversion.MACHINE, commands);
    }

    @Test
    void theBankMovesIntoTheDatabaseNodeByNode() {
        var memory = TestCluster.of(3, StateMachine.of(Accounts::new).command(1, InMemory.Deposit.class));
        var stored = memory.as(BankConversion.MACHINE);
        memory.replica("n1").propose(new InMemory.Deposit("alice", 30)).join().orThrow();
        memory.restartFromSnapshot("n1");

        stored.restart("n1", BankConversion.MACHINE); // Converts its snapshot.
        assertThat(deposit(stored.replica("n1"), "bob", 12)).isTrue();
        stored.restart("n2", BankConversion.MACHINE); // Has no snapshot, and repeats the log.
        memory.replica("n3").propose(new InMemory.Deposit("alice", -10)).join().orThrow();
        memory.restartFromSnapshot("n3");
        stored.restart("n3", BankConversion.MACHINE);
        stored.advance(Duration.ofSeconds(2));

        for (String node : List.of("n1", "n2", "n3")) {
            assertThat(accounts(stored.replica(node))).containsExactly("alice 20", "bob 12");
            assertThat(stored.replica(node).status().version()).isEqualTo(1);
        }
    }

    @Test
    void theBankContinuesFromASnapshotOfTheAccountsInMemory() {
        var earlier = StateMachine.of(Accounts::new).command(1, InMemory.Deposit.class);
        try (var bank = Quorate.start("n1", members, directory, earlier)) {
            bank.propose(new InMemory.Deposit("alice", 30)).join().orThrow();
            bank.snapshot().join();
            bank.propose(new InMemory.Deposit("bob", 12)).join().orThrow();
        }
        try (var bank = Quorate.start("n1", members, directory, BankConversion.MACHINE)) {
            assertThat(accounts(bank)).containsExactly("alice 30", "bob 12");
        }
    }

    @Test
    @Tag("process")
    void theProgramSqlite3ReadsTheFileWhileTheNodeRuns() {
        assumeTrue(
                Pattern.compile(File.pathSeparator)
                        .splitAsStream(System.getenv("PATH"))
                        .anyMatch(entry -> Files.isExecutable(Path.of(entry, "sqlite3"))),
                "sqlite3 is not on the PATH");
        try (var bank = Quorate.start("n1", members, directory, BankExample.MACHINE)) {
            deposit(bank, "alice", 30);
            await().untilAsserted(
                            () -> assertThat(sqlite3("select * from account")).isEqualTo("alice|30"));
            assertThat(deposit(bank, "alice", 12)).isTrue();
        }
    }

    private String sqlite3(String sql) throws IOException, InterruptedException {
        String file = directory.resolve("state/state.db").toString();
        Process process = new ProcessBuilder("sqlite3", "-readonly", file, sql)
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        process.waitFor();
        return output.strip();
    }
}
