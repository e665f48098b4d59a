package io.quorate.store.sqlite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.quorate.api.Client;
import io.quorate.api.Command;
import io.quorate.api.CommandFailedException;
import io.quorate.api.Context;
import io.quorate.api.StateMachine;
import io.quorate.api.Store;
import io.quorate.testkit.StateMachineCheck;
import io.quorate.testkit.TestCluster;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An application with migrations, tested as its developer would. */
@Tag("slow")
class TestkitMigrationsTest {
    private static final List<String> NODES = List.of("n1", "n2", "n3");
    private static final String SEATS = "create table seat(id integer primary key, owner text)";
    private static final String REFUNDS = "alter table seat add column refund integer";
    private static final StateMachine<Sql> FIRST = StateMachine.stored(SqliteStore::open)
            .failingAlone()
            .migration((db, context) -> db.update(SEATS))
            .command(1, Run.class);
    private static final StateMachine<Sql> SECOND = second(REFUNDS);
    private static final Run RESERVE = run("insert into seat(owner) values('alice')");
    private static final Run WRONG = run("insert into seat(owner) values('undone')", "delete from missing");

    record Run(List<String> statements) implements Command<Sql, Integer> {
        @Override
        public Integer apply(Sql db, Context context) {
            statements.forEach(db::update);
            return context.version();
        }
    }

    record Refund() implements Command<Sql, Boolean> {
        @Override
        public Boolean apply(Sql db, Context context) {
            return db.update("update seat set refund = 1") > 0;
        }
    }

    private static Run run(String... statements) {
        return new Run(List.of(statements));
    }

    private static StateMachine<Sql> second(String migration) {
        return FIRST.version(2).migration((db, context) -> db.update(migration)).command(2, Refund.class);
    }

    private static void assertFinds(StateMachine<Sql> machine, List<Command<Sql, ?>> commands, String... words) {
        assertThatThrownBy(() -> StateMachineCheck.run(machine, commands))
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll(words);
    }

    @Test
    void theCheckAcceptsCommandsAndReadsThatFitTheirSchema() {
        String checksum = StateMachineCheck.run(
                SECOND, List.of(RESERVE, new Refund(), RESERVE), db -> db.list(Long.class, "select refund from seat"));
        assertThat(checksum).hasSize(8);
    }

    @Test
    void theCheckFindsAMigrationThatBreaksAnOldCommand() {
        assertFinds(
                SECOND, List.of(run("insert into seat values(1, 'alice')")), "(command 1) throws", "earlier versions");
    }

    @Test
    void theCheckFindsAnOldCommandThatNeedsTheNewSchema() {
        assertFinds(
                SECOND,
                List.of(new Refund(), run("update seat set refund = 0")),
                "(command 2) throws",
                "began in version 1",
                "context.version()");
    }

    @Test
    void theCheckFindsAMigrationThatFailsOnlyWithData() {
        assertFinds(
                second("create unique index owners on seat(owner)"),
                List.of(run("insert or ignore into seat(owner) values('alice'), ('alice')")),
                "The migration of version 2 throws",
                "the commands [1]");
    }

    @Test
    void theCheckRunsAMigrationWithoutForeignKeysAndChecksThemAfterwards() {
        StateMachine<Sql> parents = FIRST.migration((db, context) -> db.update(
                "create table ticket(id integer primary key, seat integer references seat on delete cascade)"));
        assertFinds(
                parents.version(2).migration((db, context) -> db.update("delete from seat")),
                List.of(RESERVE, run("insert into ticket values(1, 1)")),
                "The migration of version 2 throws",
                "ticket");
    }

    @Test
    void theCheckFindsAMigrationThatIsNotDeterministic() {
        String insert = "insert into seat(owner) values(?)";
        assertFinds(
                FIRST.migration((db, context) -> db.update(insert, System.nanoTime())),
                List.of(),
                "The migration of version 1 has another effect");
        assertFinds(
                FIRST.version(2).migration((db, context) -> db.update("update seat set owner = ?", System.nanoTime())),
                List.of(RESERVE),
                "The migration of version 2 has another effect");
    }

    @Test
    void theCheckReportsExceptionsThatWouldFailAlone() {
        assertFinds(FIRST, List.of(WRONG), "(command 1) throws", "missing", "would fail alone");
        assertFinds(FIRST.migration((db, context) -> db.update(SEATS)), List.of(), "The migration of version 1 throws");
    }

    @Test
    void theCheckFiresTheTimerOfAMigration() {
        assertFinds(
                FIRST.migration((db, context) -> context.after(Duration.ZERO, WRONG)),
                List.of(RESERVE),
                "(a timer) throws");
    }

    @Test
    void theCheckFindsAConversionThatCreatesTheTableOfAMigration() {
        class Memory {}
        assertFinds(
                FIRST.convertingFrom(StateMachine.of(Memory::new), (memory, db) -> db.update(SEATS)),
                List.of(),
                "convertingFrom",
                "already exists");
    }

    /** Throws unless its store has been told the rules of the command's version. */
    record ExpectRules() implements Command<Sql, Boolean> {
        static final Map<Sql, Boolean> TOLD = new WeakHashMap<>();

        @Override
        public Boolean apply(Sql db, Context context) {
            assertThat(TOLD.get(db)).isEqualTo(context.version() >= 2);
            return true;
        }
    }

    @Test
    void theCheckTellsEachStoreTheRulesOfTheVersion() {
        Store.Opener<Sql> opener = directory -> noting(SqliteStore.open(directory));
        StateMachineCheck.run(
                StateMachine.stored(opener)
                        .command(1, ExpectRules.class)
                        .version(2)
                        .failingAlone(),
                List.of(new ExpectRules()));
    }

    @SuppressWarnings("unchecked") // The proxy passes all calls on.
    private static Store<Sql> noting(Store<Sql> store) {
        return (Store<Sql>) Proxy.newProxyInstance(
                Store.class.getClassLoader(), new Class<?>[] {Store.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("failingAlone")) {
                        ExpectRules.TOLD.put(store.state(), (Boolean) arguments[0]);
                    }
                    return method.invoke(store, arguments);
                });
    }

    private static void assertFails(Client<Sql> client) {
        assertThatThrownBy(() -> client.propose(WRONG).join())
                .isInstanceOf(CompletionException.class)
                .cause()
                .isInstanceOf(CommandFailedException.class)
                .hasMessageContaining("missing");
    }

    private static void assertOwners(TestCluster<Sql> cluster, String... owners) {
        for (String node : NODES) {
            var read = cluster.replica(node).read(db -> db.list(String.class, "select owner from seat order by id"));
            assertThat(read.join().orThrow()).containsExactly(owners);
        }
    }

    @Test
    void aCommandFailsAloneInATestCluster() {
        TestCluster<Sql> cluster = TestCluster.of(3, FIRST);
        assertOwners(cluster);
        assertFails(cluster.replica("n2"));
        assertFails(cluster.client());
        cluster.replica("n3").propose(RESERVE).join().orThrow();
        assertOwners(cluster, "alice");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aNodeIsUpgradedOrStoppedDirectlyAfterAFailure(boolean atOrigin) {
        TestCluster<Sql> cluster = TestCluster.of(3, FIRST);
        for (String node : NODES) {
            assertThat(cluster.replica(node).propose(RESERVE).join().orThrow()).isEqualTo(1);
            assertFails(cluster.replica(atOrigin ? node : NODES.get((NODES.indexOf(node) + 1) % 3)));
            cluster.restart(node, SECOND);
        }
        cluster.advance(Duration.ofSeconds(2));
        assertThat(cluster.replica("n1").propose(new Refund()).join().orThrow()).isTrue();

        String leader = cluster.leader();
        assertFails(cluster.replica(leader));
        cluster.stop(leader);
        assertFails(cluster.replica(cluster.leader()));
        cluster.restart(leader);
        assertOwners(cluster, "alice", "alice", "alice");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theOriginOfAFailingCommandIsStoppedAtAnyTimeBeforeItsAnswer(boolean leads) {
        TestCluster<Sql> cluster = TestCluster.of(3, FIRST);
        int steps = 0;
        for (boolean isAnswered = false; !isAnswered; steps++) {
            int leader = NODES.indexOf(cluster.leader());
            String origin = NODES.get(leads ? leader : (leader + 1) % 3);
            isAnswered = endsWithin(cluster.replica(origin).propose(WRONG), 400 * steps);
            cluster.stop(origin);
            cluster.advance(Duration.ZERO);
            cluster.replica(cluster.leader()).propose(run()).join().orThrow();
            cluster.restart(origin);
        }
        assertThat(steps).as("the number of stops").isGreaterThan(2);
        assertOwners(cluster);
    }

    private static boolean endsWithin(Future<?> future, int micros) {
        return !(catchThrowable(() -> future.get(micros, TimeUnit.MICROSECONDS)) instanceof TimeoutException);
    }

    @Test
    void aTestClusterServesOnAfterAWrongMigrationAndTakesItsCorrection() {
        TestCluster<Sql> cluster = TestCluster.of(3, FIRST);
        NODES.forEach(node -> cluster.restart(node, second("delete from missing")));
        cluster.advance(Duration.ofSeconds(2));
        assertThat(cluster.replica("n1").propose(RESERVE).join().orThrow()).isEqualTo(1);

        NODES.forEach(node -> cluster.restart(node, SECOND.version(3)));
        cluster.advance(Duration.ofSeconds(2));
        assertThat(cluster.replica("n1").propose(new Refund()).join().orThrow()).isTrue();
    }
}
