package io.quorate.system.stored;

import static io.quorate.system.stored.BankFiles.TIMEOUT;
import static io.quorate.system.stored.Operator.quorate;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import io.quorate.Quorate;
import io.quorate.api.Client;
import io.quorate.api.ConfigurationException;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaStatus.Health;
import io.quorate.api.StateMachine;
import io.quorate.benchmarks.stored.Database;
import io.quorate.benchmarks.stored.Table;
import io.quorate.coordination.Coordination;
import io.quorate.testkit.internal.platform.Linux;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Does the work of an operator on clusters with real logs and real databases. */
class StoredOperationsTest {
    private static final String STATE = "quorate.state.directory";
    private static final String LOG = "quorate.storage-file.directory";
    private static final Path PRLIMIT = Path.of("/usr/bin/prlimit");

    private final List<Replica<Table>> running = new ArrayList<>();

    @TempDir
    private Path directory;

    @AfterEach
    void stopAll() {
        running.forEach(Replica::close);
        running.clear();
    }

    @Tag("slow")
    @ParameterizedTest
    @EnumSource
    void aBackupBecomesANewClusterButNotWithTheOldDatabase(Database database) throws IOException {
        BankFiles old = cluster("old", "raft", 1);
        Tellers tellers = fill(start(database, old));
        Path backup = directory.resolve("bank.backup");
        quorate("admin", "--connect", old.address("n1"), "backup", backup);
        stopAll();

        BankFiles copy = cluster("copy", "raft", 2);
        quorate("restore", backup, "--config", copy.file("n1"), "--config", copy.file("n2"));
        assertRefused(database, with(copy, STATE, old.state("n1")), "before a restore", "name an empty one");
        tellers.openSessions(start(database, copy).get(0));
        assertAllGoOn(tellers, copy);

        stopAll();
        tellers.moveTo(start(database, copy).get(1));
        assertAllGoOn(tellers, copy);
    }

    @Tag("search")
    @ParameterizedTest
    @CsvSource({"SQLITE, omnipaxos", "SQLITE, raft", "ROCKSDB, omnipaxos", "ROCKSDB, raft"})
    void aClusterIsRecoveredFromOneSurvivor(Database database, String protocol) throws IOException {
        BankFiles bank = cluster("bank", protocol, 3);
        Tellers tellers = fill(start(database, bank));
        tellers.awaitBalances(running.get(2));
        stopAll();
        for (String lost : List.of("n1", "n2")) {
            Directories.delete(bank.log(lost));
            Directories.delete(bank.state(lost));
        }

        quorate("recover", "--config", bank.file("n3"), "--yes");
        Replica<Table> survivor = start(database, bank.file("n3"));
        tellers.awaitBalances(survivor);
        tellers.moveTo(survivor);
        tellers.deposit(100);

        start(database, bank.file("n1"));
        start(database, bank.file("n2"));
        until(() -> survivor.status().waiting().size() == 2);
        quorate("admin", "--connect", bank.address("n3"), "reconfigure", "--voters", "n1,n2,n3");
        assertAllGoOn(tellers, bank);
    }

    @Tag("search")
    @ParameterizedTest
    @EnumSource
    void theProtocolChangesThereAndBack(Database database) throws IOException {
        BankFiles bank = cluster("bank", "omnipaxos", 3);
        Tellers tellers = fill(start(database, bank));
        for (String protocol : List.of("raft", "omnipaxos")) {
            quorate("admin", "--connect", bank.address("n1"), "reconfigure", "--protocol", protocol);
            assertAllGoOn(tellers, bank);
            stopAll();
            tellers.moveTo(start(database, bank).get(0));
            assertThat(running)
                    .extracting(replica ->
                            replica.status().configuration().orElseThrow().protocol())
                    .containsOnly(protocol);
        }
        assertAllGoOn(tellers, bank);
    }

    @Tag("slow")
    @ParameterizedTest
    @EnumSource
    void aDatabaseThatDoesNotFitTheLogIsRefusedWithAdvice(Database database) throws IOException {
        BankFiles other = cluster("other", "raft", 1);
        fill(start(database, other));
        BankFiles bank = cluster("bank", "raft", 1);
        stopAll();
        Tellers tellers = fill(start(database, bank));
        stopAll();
        Path oldState = Directories.copy(bank.state("n1"), directory.resolve("old-state"));
        Path oldLog = Directories.copy(bank.log("n1"), directory.resolve("old-log"));
        Replica<Table> replica = start(database, bank).get(0);
        long oldEnd = replica.status().last();
        tellers.moveTo(replica);
        depositUntil(tellers, () -> replica.status().base() > oldEnd);
        stopAll();

        Path nowhere = directory.resolve("not-mounted");
        assertRefused(database, with(bank, STATE, nowhere), "is missing or empty", "its disk is mounted");
        assertRefused(database, with(bank, STATE, oldState), "is too old", "reconfigure --replace");
        assertRefused(database, with(bank, LOG, oldLog), "is too new", "two directories that belong together");
        assertRefused(database, with(bank, STATE, other.state("n1")), "another cluster", "belongs to this log");
        Config newLog = with(bank, LOG, directory.resolve("new-log"));
        assertRefused(database, newLog, "has content, but the log is new", "give it an empty directory");
        assertRefused(database, newLog, "has content, but the log is new", "give it an empty directory");

        tellers.moveTo(start(database, bank).get(0));
        assertAllGoOn(tellers, bank);
    }

    @Test
    void theDirectoryOfTheStateIsSetExactlyIfTheStateIsStored() throws IOException {
        BankFiles bank = cluster("bank", "raft", 1);
        Config config = Quorate.read(bank.file("n1"));
        StateMachine<Table> stored = Bank.machine(Database.SQLITE);

        assertThatThrownBy(
                        () -> Quorate.start(config.withoutPath(STATE), stored).close())
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContainingAll(STATE, "needs a directory of its own");
        assertThatThrownBy(() -> Quorate.start(config.withoutPath("quorate.clients"), Coordination.MACHINE)
                        .close())
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContainingAll(STATE, "is in memory", "otherwise remove");
        assertThat(bank.log("n1")).doesNotExist();
        assertThat(bank.state("n1")).doesNotExist();
    }

    /** A limit on the size of files stands for the full disk. Only the files of the database grow beyond it. */
    @Tag("process")
    @Tag("search")
    @ParameterizedTest
    @EnumSource
    void aFullDiskDegradesItsNodeAndNothingIsLostOrDoubled(Database database) throws Exception {
        Linux.assume("prlimit", Files.isExecutable(PRLIMIT));
        BankFiles bank = cluster("bank", "omnipaxos", 3);
        try (BankProcesses processes = new BankProcesses(database, bank)) {
            processes.start();
            processes.awaitServing();
            List<Long> balances;
            try (Client<Table> client = processes.connect();
                    Customers customers = new Customers(client)) {
                String leader = processes.status("n1").leader().orElseThrow().toString();
                Process limit = new ProcessBuilder(
                                PRLIMIT.toString(), "--pid=" + processes.pid(leader), "--fsize=300000")
                        .start();
                assertThat(limit.waitFor()).isZero();
                processes.await(
                        "the node is degraded",
                        () -> processes.status(leader).health().state() == Health.State.DEGRADED);
                assertThat(processes.status(leader).health().detail())
                        .contains("the database failed", "free space of " + STATE, "start this node again");

                long before = customers.deposits();
                processes.await("the others go on", () -> customers.deposits() > before + 100);
                processes.kill(List.of(leader));
                processes.start();
                processes.awaitServing();
                balances = customers.finish().balances();
            }
            processes.assertAllDatabasesHave(balances);
        }
    }

    private BankFiles cluster(String name, String protocol, int members) throws IOException {
        return new BankFiles(directory.resolve(name), protocol, members);
    }

    private List<Replica<Table>> start(Database database, BankFiles bank) {
        List<Replica<Table>> replicas = bank.nodes().stream()
                .map(node -> start(database, bank.file(node)))
                .toList();
        until(() -> replicas.stream().allMatch(replica -> replica.status().canServe()));
        return replicas;
    }

    private Replica<Table> start(Database database, Path file) {
        Replica<Table> replica = Quorate.start(file, Bank.machine(database));
        running.add(replica);
        return replica;
    }

    /** Makes deposits until only the databases have the first ones. Some timers have not fired yet. */
    private static Tellers fill(List<Replica<Table>> replicas) {
        Tellers tellers = Tellers.ofNewBank(replicas.get(0)).withShortTimers();
        depositUntil(
                tellers,
                () -> replicas.stream().allMatch(replica -> replica.status().base() > 0));
        return tellers;
    }

    private static void depositUntil(Tellers tellers, Callable<Boolean> condition) {
        until(() -> {
            tellers.deposit(100);
            return condition.call();
        });
    }

    private static void until(Callable<Boolean> condition) {
        await().pollInSameThread()
                .pollInterval(Duration.ofMillis(10))
                .atMost(TIMEOUT)
                .until(condition);
    }

    private void assertAllGoOn(Tellers tellers, BankFiles bank) {
        tellers.deposit(100);
        running.forEach(tellers::awaitBalances);
        quorate("admin", "--connect", bank.address("n1"), "check");
    }

    private static Config with(BankFiles bank, String setting, Path value) {
        return Quorate.read(bank.file("n1")).withValue(setting, ConfigValueFactory.fromAnyRef(value.toString()));
    }

    private static void assertRefused(Database database, Config config, String cause, String advice) {
        assertThatThrownBy(() -> Quorate.start(config, Bank.machine(database)).close())
                .hasMessageContainingAll(STATE, cause, advice);
    }
}
