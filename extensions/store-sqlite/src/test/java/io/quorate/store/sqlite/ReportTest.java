package io.quorate.store.sqlite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import io.quorate.Quorate;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Metric;
import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.api.Report;
import io.quorate.store.sqlite.Sales.Sell;
import io.quorate.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs reports on a replica with real threads and files. */
@Tag("slow")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ReportTest {
    private static final Semaphore BEGUN = new Semaphore(0);
    private static final Semaphore ENDED = new Semaphore(0);
    private static final List<Semaphore> MAY_END =
            Stream.generate(() -> new Semaphore(0)).limit(7).toList();

    @TempDir
    Path directory;

    private Replica<Sql> replica;

    record Endless() implements Report<Sql, Long> {
        @Override
        public Long ask(Sql db) {
            BEGUN.release();
            try {
                return db.one(
                        Long.class,
                        "with recursive n(i) as (select 1 union all select i + 1 from n) select max(i) from n");
            } finally {
                ENDED.release();
            }
        }
    }

    record Held(int number) implements Report<Sql, Long> {
        @Override
        public Long ask(Sql db) {
            BEGUN.release();
            MAY_END.get(number).acquireUninterruptibly();
            return db.one(Long.class, "select count(*) from sale");
        }
    }

    record Any(String sql) implements Report<Sql, Long> {
        @Override
        public Long ask(Sql db) {
            return db.one(Long.class, sql);
        }
    }

    record Fill(int mebibytes) implements Command<Sql, Long> {
        @Override
        public Long apply(Sql db, Context context) {
            return db.update("insert into sale values(0, zeroblob(?))", mebibytes << 20);
        }
    }

    @BeforeEach
    void start() {
        Stream.of(BEGUN, ENDED).forEach(Semaphore::drainPermits);
        var machine = Sales.MACHINE
                .query(3, Endless.class)
                .query(4, Held.class)
                .query(5, Any.class)
                .command(6, Fill.class);
        // A report must begin within the deadline, also behind a large checkpoint on a slow disk.
        var settings = ConfigFactory.parseMap(Map.of(
                "cluster", "sales",
                "node", "n1",
                "protocol", "omnipaxos",
                "members.n1", FreePorts.address(),
                "storage-file.directory", directory.toString(),
                "state.directory", directory.resolve("state").toString(),
                "limits.deadline", "60s"));
        replica = Quorate.start(settings.atKey("quorate"), machine);
        sell();
    }

    @AfterEach
    void close() {
        replica.close();
    }

    private void sell() {
        replica.propose(new Sell(2020, 5)).join().orThrow();
    }

    private CompletableFuture<Outcome<Long>> begin(Report<Sql, Long> report) {
        var answer = replica.query(report);
        BEGUN.acquireUninterruptibly();
        return answer;
    }

    @Test
    void commandsPassAReportWhoseStatementEndsWithItsFutureOrItsReplica() {
        var cancelled = begin(new Endless());
        var closed = begin(new Endless());
        sell();
        assertThat(Sales.turnover(replica, 2020)).isEqualTo(10);
        cancelled.cancel(false);
        ENDED.acquireUninterruptibly();
        assertThat(closed).isNotDone();
        replica.close();
        assertThat(closed.join()).isInstanceOf(Outcome.Dropped.class);
        ENDED.acquireUninterruptibly();
    }

    @Test
    void aReportHasTheRulesOfAReadAndFailsAlone() {
        assertThatThrownBy(replica.query(new Any("select random()"))::join).hasMessageContaining("not deterministic");
        assertThatThrownBy(replica.query(new Any("delete from sale returning 1"))::join)
                .hasCauseInstanceOf(IllegalArgumentException.class);
        sell();
        assertThat(Sales.turnover(replica, 2020)).isEqualTo(10);
    }

    /** Without the store's refusal, or without the commit between two views, the log would have all 144 MiB. */
    @Test
    void overlappingReportsLetTheWriteAheadLogBeginAnew() throws IOException {
        Path wal;
        try (Stream<Path> files = Files.walk(directory)) {
            wal = files.filter(file -> file.endsWith("state.db-wal")).findAny().orElseThrow();
        }
        Deque<CompletableFuture<Outcome<Long>>> reports = new ArrayDeque<>();
        reports.add(begin(new Held(0)));
        for (int round = 0; round < 6; round++) {
            replica.propose(new Fill(24)).join().orThrow();
            reports.add(replica.query(new Held(round + 1)));
            if (round < 2) {
                BEGUN.acquireUninterruptibly();
            } else {
                awaitCommit();
            }
            assertThat(Files.size(wal)).as("the log in round %s", round).isLessThan(110 << 20);
            MAY_END.get(round).release();
            assertThat(reports.remove().join().orThrow()).isEqualTo(round + 1);
            if (round >= 2) {
                BEGUN.acquireUninterruptibly();
            }
        }
        MAY_END.get(6).release();
    }

    /** The report before this call has its commit afterwards, and has been offered to the store. */
    private void awaitCommit() {
        long index = replica.read(db -> 0).join() instanceof Outcome.Decided<Integer> read ? read.index() : -1;
        while (replica.metrics().value(Metric.STATE_COMMITTED) < index) {
            replica.read(db -> 0).join();
        }
    }
}
