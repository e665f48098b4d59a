package io.quorate.store.sqlite;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.sqlite.ProgressHandler;

/**
 * The work that the store adds to a statement does not grow with the tables and rows that the statement leaves alone. SQLite
 * itself scans {@code sqlite_schema} and {@code sqlite_sequence}, so the steps of a plain connection are subtracted.
 */
@Tag("slow")
class StatementCostsTest {
    private static final String TENANT = """
            create table t#(id integer primary key autoincrement, up references tenant on delete cascade, a, b)
            create unique index i# on t#(json_array(a, b))
            create view v# as select * from t#
            create trigger r# after delete on t# begin update t# set a = json('[]') where b like 'x%'; end
            insert into t#(a) values (1)
            """;

    private static final String LARGE_TABLES = """
            create table stock(id integer primary key autoincrement, a, b, amount, doc default (json('{}')))
            create unique index once on stock(json_array(a, b))
            create table kept(id integer primary key, a, amount, g as (json_array(a)) stored unique) without rowid
            create table paper(id integer primary key, doc, amount, kind as (json_extract(doc, '$.k')))
            create index parsed on paper(json_array(doc ->> 'a', json(doc)))
            create table chain(id integer primary key, doc, amount, kind as (json_extract(doc, '$.k')))
            create index chained on chain(json_array(kind))
            create view stocks as select * from stock
            create trigger adds instead of insert on stocks begin insert into stock(a, b) values (new.a, new.b); end
            with recursive n(i) as (select 1 union all select i + 1 from n limit #) insert into stock(a) select i from n
            insert into kept select id, a, 0 from stock
            insert into paper select id, a, 0 from stock
            insert into chain select id, a, 0 from stock
            create table grown as select id from stock
            alter table grown add m not null default (+null)
            create unique index nulls on grown(m)
            create table filled(id integer primary key, m not null default (+null) unique)
            insert into filled select id, id from stock
            """;

    /** Leaves the database as it has found it, but for some values. */
    private static final List<String> MEASURED = """
            create table new(id integer primary key autoincrement, up references tenant on delete cascade, a unique)
            create table if not exists new(a)
            insert into new(a) values (1)
            insert or ignore into new(a) values (1)
            insert into new(a) values (1) on conflict do update set a = 2
            update new set a = 3
            create index of_new on new(json_array(a))
            create view all_new as select * from new
            create trigger on_new after delete on new begin update stock set amount = 0 where id = 1; end
            create table copy as select * from all_new
            alter table new add column b
            alter table new rename column b to c
            alter table new drop column c
            alter table copy rename to moved
            delete from new
            drop trigger on_new
            drop view all_new
            drop index of_new
            drop table moved
            drop table new
            drop table if exists new
            insert into t1(a) values (2)
            update t1 set up = null
            insert into tenant values (null)
            update stock set amount = amount - 1 where id = 1 and amount > 0
            update stock set b = 'red' where id = 1
            update stock set doc = json('[]'), b = b || 'x' where id = 1 returning json_object('id', id)
            insert into stock(a, b, doc) values (-1, 0, json('[]'))
            insert into stock(a, b) select -2, amount from stock where id = 1
            insert into stock values (1, 1, 1, 1, json('1')) on conflict do update set b = excluded.b, doc = excluded.doc
            insert or ignore into stock(id) values (1)
            replace into stock(id, a) values (2, 2)
            insert into stocks(a, b) values (-3, 0)
            delete from stock where id in (select id from stock order by id desc limit 3)
            update kept set amount = 1 where id = 1
            update kept set a = -a where id = 1
            replace into kept select 2, 2, 0
            replace into paper values (1, json('{"a":1}'), 0)
            update paper set doc = json_set(doc, '$.a', 2) where id = 1
            update chain set amount = 1 where id = 1
            delete from t1 where a = 2
            insert into grown select 0, max(rowid) from grown
            update grown set id = 0 where rowid = 1
            update filled set m = -m where id = 1
            """.lines().toList();

    private record Cost(long steps, long bytes) {}

    private interface Runner {
        void run(String sql) throws SQLException, IOException;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStatementPaysOnlyForWhatItWrites(boolean isFailingAlone) throws SQLException, IOException {
        List<Cost> small = addedCosts(2, 10, isFailingAlone);
        List<Cost> large = addedCosts(100, 2_000, isFailingAlone);
        SoftAssertions softly = new SoftAssertions();
        for (int i = 0; i < MEASURED.size(); i++) {
            softly.assertThat(large.get(i).steps)
                    .as("steps of %s", MEASURED.get(i))
                    .isLessThanOrEqualTo(small.get(i).steps + 10);
            // The JIT compiler changes the bytes a little.
            softly.assertThat(large.get(i).bytes)
                    .as("bytes of %s", MEASURED.get(i))
                    .isLessThan(2 * small.get(i).bytes + 10_000);
        }
        softly.assertAll();
        assertThat(small.get(0).steps).as("the steps are counted").isPositive();
    }

    private static List<Cost> addedCosts(int tenants, int rows, boolean isFailingAlone)
            throws SQLException, IOException {
        try (Database plain = filled(tenants, rows);
                Database database = filled(tenants, rows)) {
            Transaction transaction = new Transaction(database, Duration.ofMinutes(1));
            transaction.failingAlone(isFailingAlone);
            Sql commands = new Sql(transaction, false);
            List<Cost> ofStore = costs(database, sql -> {
                commands.update(sql);
                transaction.end(() -> database.run("commit"));
            });
            List<Cost> ofSqlite = costs(plain, plain::run);
            List<Cost> added = new ArrayList<>();
            for (int i = 0; i < MEASURED.size(); i++) {
                added.add(new Cost(ofStore.get(i).steps - ofSqlite.get(i).steps, ofStore.get(i).bytes));
            }
            return added;
        }
    }

    private static Database filled(int tenants, int rows) throws SQLException {
        StringBuilder script =
                new StringBuilder("pragma foreign_keys = on\ncreate table tenant(id integer primary key)\n");
        for (int i = 0; i < tenants; i++) {
            script.append(TENANT.replace("#", Integer.toString(i)));
        }
        script.append(LARGE_TABLES.replace("#", Integer.toString(rows)));
        Database database = Database.inMemory();
        for (String sql : script.toString().lines().toList()) {
            database.run(sql);
        }
        return database;
    }

    /** The first round pays for what the store reads once after its start. */
    private static List<Cost> costs(Database database, Runner runner) throws SQLException, IOException {
        for (String sql : MEASURED) {
            runner.run(sql);
        }
        long[] steps = {0};
        ProgressHandler.setHandler(database.connection(), 1, new ProgressHandler() {
            @Override
            protected int progress() {
                steps[0]++;
                return 0;
            }
        });
        ThreadMXBean thread = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        List<Cost> costs = new ArrayList<>();
        for (String sql : MEASURED) {
            steps[0] = 0;
            long bytes = thread.getCurrentThreadAllocatedBytes();
            runner.run(sql);
            costs.add(new Cost(steps[0], thread.getCurrentThreadAllocatedBytes() - bytes));
        }
        return costs;
    }
}
