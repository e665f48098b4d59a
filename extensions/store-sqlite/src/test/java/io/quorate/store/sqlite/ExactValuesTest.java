package io.quorate.store.sqlite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Command;
import io.quorate.api.CommandFailedException;
import io.quorate.api.Consistency;
import io.quorate.api.Context;
import io.quorate.api.StateMachine;
import io.quorate.api.Store;
import io.quorate.testkit.StateMachineCheck;
import io.quorate.testkit.TestCluster;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** NaN and half of a surrogate pair, which SQLite would turn into other values. */
class ExactValuesTest extends OpenStore {
    private static final String CUT = "bob\ud83d";
    private static final List<String> NODES = List.of("n1", "n2", "n3");
    private static final StateMachine<Sql> BANK = bank(SqliteStore::open);

    /** Has no trials, like the store of release 0.9.0. */
    private static final StateMachine<Sql> EARLIER = bank(ExactValuesTest::openWithoutTrials);

    record Deposit(String account, double amount) implements Command<Sql, Boolean> {
        @Override
        public Boolean apply(Sql db, Context context) {
            try {
                return db.update(
                                "insert into account values(?1, ?2) on conflict do update set balance = balance + ?2",
                                account,
                                amount)
                        == 1;
            } catch (RuntimeException e) {
                return false;
            }
        }
    }

    record Interest(double rate) implements Command<Sql, Long> {
        @Override
        public Long apply(Sql db, Context context) {
            return db.update("update account set balance = balance * ?", rate);
        }
    }

    record CarefulInterest(double rate) implements Command<Sql, Long> {
        CarefulInterest {
            if (!(rate >= 0 && rate < 2)) {
                throw new IllegalArgumentException("not a rate");
            }
        }

        @Override
        public Long apply(Sql db, Context context) {
            return new Interest(rate).apply(db, context);
        }
    }

    private static StateMachine<Sql> bank(Store.Opener<Sql> opener) {
        return StateMachine.stored(opener)
                .migration((db, context) -> db.update("create table account(id text primary key, balance real)"))
                .command(1, Deposit.class)
                .command(2, Interest.class)
                .command(3, CarefulInterest.class);
    }

    @SuppressWarnings("unchecked")
    private static Store<Sql> openWithoutTrials(Path directory) throws IOException {
        SqliteStore real = SqliteStore.open(directory);
        return (Store<Sql>) Proxy.newProxyInstance(
                Store.class.getClassLoader(), new Class<?>[] {Store.class}, (proxy, method, arguments) -> {
                    try {
                        return method.getName().equals("onTrial") ? null : method.invoke(real, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    private static void assertAccounts(TestCluster<Sql> cluster, String... expected) {
        cluster.advance(Duration.ofSeconds(1));
        for (String node : NODES) {
            assertThat(cluster.replica(node)
                            .read(
                                    db -> db.list(
                                            String.class,
                                            "select id || ' ' || quote(balance) from account order by id"),
                                    Consistency.LOCAL)
                            .join()
                            .orThrow())
                    .as(node)
                    .containsExactly(expected);
        }
    }

    private static boolean deposit(TestCluster<Sql> cluster, String account, double amount) {
        return cluster.replica(cluster.leader())
                .propose(new Deposit(account, amount))
                .join()
                .orThrow();
    }

    /** Lets the followers run another release than the leader. */
    private static TestCluster<Sql> mixed(StateMachine<Sql> ofLeader, StateMachine<Sql> ofFollowers) {
        TestCluster<Sql> cluster = TestCluster.of(3, ofLeader.failingAlone());
        String leader = cluster.leader();
        NODES.stream()
                .filter(node -> !node.equals(leader))
                .forEach(node -> cluster.restart(node, ofFollowers.failingAlone()));
        assertThat(cluster.leader()).isEqualTo(leader);
        return cluster;
    }

    @Test
    void aTrialAndAReadRefuseWhatSqliteWouldChange() throws IOException {
        for (Object value : List.of(Double.NaN, Float.NaN, Optional.of(Double.NaN), CUT, "\ude00\ud83d", "a\ude00")) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> reads.one(String.class, "select quote(?)", value))
                    .withMessageContainingAll("value 1", "which SQLite would turn into");
            store.onTrial(true);
            assertThatIllegalArgumentException().isThrownBy(() -> db.one(String.class, "select quote(?)", value));
            assertThatIllegalStateException().isThrownBy(store::check);
            store.onTrial(false);
            store.rollback();
        }
        assertThatIllegalArgumentException()
                .isThrownBy(() -> reads.one(String.class, "select '" + CUT + "'"))
                .withMessageStartingWith("the statement contains half");
    }

    /** Otherwise the command would succeed with another effect than on a replica that does not check. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCaughtRefusalOutlastsTheTrialEvenForACachedStatement(boolean isFailingAlone) throws IOException {
        db.update("create table t(a)");
        store.commit(POSITION);
        store.failingAlone(isFailingAlone);
        Runnable value = () -> db.update("insert or ignore into t values (?)", Double.NaN);
        Runnable text = () -> db.update("insert or ignore into t values ('" + CUT + "')");
        Runnable query = () -> db.list(String.class, "select a from t where a = ?", CUT);
        for (Runnable statement : List.of(value, text, query)) {
            statement.run();
            store.onTrial(true);
            assertThatIllegalArgumentException().isThrownBy(statement::run);
            store.onTrial(false);
            assertThatIllegalStateException().isThrownBy(() -> db.update("delete from t"));
            assertThatIllegalStateException().isThrownBy(store::check);
            assertThatIllegalStateException().isThrownBy(() -> store.commit(POSITION));
            store.rollback();
        }
    }

    @Test
    void aTrialKeepsOtherUnusualValues() {
        store.onTrial(true);
        db.update("create table unusual(value)");
        for (Object value : List.of("a\0b", "\ud83d\ude00", "\uffff", '\0', -0.0, Float.NEGATIVE_INFINITY)) {
            db.update("replace into unusual(rowid, value) values(1, ?)", value);
            assertThat(db.<Object>list(cast(value.getClass()), "select value from unusual"))
                    .containsExactly(value);
        }
    }

    @SuppressWarnings("unchecked")
    private static Class<Object> cast(Class<?> type) {
        return (Class<Object>) type;
    }

    @Test
    @Tag("slow")
    void aCommandFailsAloneOnAllReleasesEvenIfItCatchesTheRefusal() {
        TestCluster<Sql> cluster = mixed(BANK, EARLIER);
        deposit(cluster, "bob?", 100);

        assertThatThrownBy(() -> deposit(cluster, "bob?", Double.NaN)).hasCauseInstanceOf(CommandFailedException.class);
        assertThatThrownBy(() -> deposit(cluster, CUT, 5)).hasCauseInstanceOf(CommandFailedException.class);
        deposit(cluster, "bob?", 1);
        assertAccounts(cluster, "bob? 101.0");
    }

    @Test
    @Tag("slow")
    void whatAnEarlierLeaderHasAppliedKeepsItsEffectOnFollowersAndInReplays() {
        TestCluster<Sql> cluster = mixed(EARLIER, BANK);
        assertThat(deposit(cluster, CUT, Double.NaN)).isTrue();
        assertAccounts(cluster, "bob? NULL");

        // Undoing a failed command replays the entries since the last commit.
        cluster.changeLeader();
        assertThatThrownBy(() -> deposit(cluster, CUT, 5)).hasCauseInstanceOf(CommandFailedException.class);
        NODES.forEach(node -> cluster.restart(node, BANK.failingAlone()));
        assertAccounts(cluster, "bob? NULL");
    }

    /** A test cluster reports each exception of such a program, where a real one only fails the command. */
    @Test
    @Tag("slow")
    void withoutFailingAloneACommandAlsoThrowsEvenIfItCatchesTheRefusal() {
        TestCluster<Sql> cluster = TestCluster.of(3, BANK);
        assertThat(deposit(cluster, "bob", 1)).isTrue();
        assertThatThrownBy(() -> deposit(cluster, "bob", Double.NaN))
                .hasMessageContainingAll("a command has thrown", "value 2 is NaN");
    }

    @Test
    @Tag("slow")
    void extremesFindsBothValuesWithoutFailingAlone() {
        assertThatThrownBy(() -> StateMachineCheck.extremes(BANK, List.of(new Deposit("ann", 1))))
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll("cannot keep", "half of a surrogate pair");
        assertThatThrownBy(() -> StateMachineCheck.extremes(BANK, List.of(new Interest(1))))
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll("Interest[rate=NaN]", "cannot keep");
        StateMachineCheck.extremes(BANK, List.of(new CarefulInterest(1)));
    }
}
