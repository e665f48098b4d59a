package io.quorate.system.sim.life;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Quorate;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.StateMachine;
import io.quorate.store.rocksdb.KeyValues;
import io.quorate.store.rocksdb.RocksStore;
import io.quorate.store.sqlite.Sql;
import io.quorate.store.sqlite.SqliteStore;
import io.quorate.system.sim.Level;
import io.quorate.testkit.sim.LifeSearch;
import io.quorate.testkit.sim.SimFailure;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The search through the life of a service whose state is in a real database. */
@Tag("slow")
class StoredLifeTest {
    private static final AtomicLong CALLS = new AtomicLong();

    record Add(int amount) implements Command<Sql, Long> {
        @Override
        public Long apply(Sql db, Context context) {
            context.emit(this);
            return db.update("update stock set count = count + ?", amount);
        }
    }

    /** Uses something that differs between the replicas. */
    record Stamp() implements Command<Sql, Long> {
        @Override
        public Long apply(Sql db, Context context) {
            return db.update("update stock set count = ?", CALLS.incrementAndGet());
        }
    }

    record Put(byte key) implements Command<KeyValues, Void> {
        @Override
        public Void apply(KeyValues db, Context context) {
            db.put(new byte[] {key}, new byte[] {(byte) context.index()});
            return null;
        }
    }

    private final LifeSearch search = LifeSearch.of(Quorate.with().protocol("raft"));
    private final long from = Long.getLong("quorate.seed", 1);
    private final Set<Path> directories = ConcurrentHashMap.newKeySet();
    private final StateMachine<Sql> first = StateMachine.stored(directory -> SqliteStore.open(noted(directory)))
            .failingAlone()
            .migration((db, context) -> {
                db.update("create table stock(count integer)");
                db.update("insert into stock values(0)");
            })
            .command(1, Add.class)
            .event(Add.class, 1_000)
            .command(2, Stamp.class);

    private Path noted(Path directory) {
        directories.add(directory);
        return directory;
    }

    @AfterEach
    void allDatabasesAreRemoved() {
        assertThat(directories).isNotEmpty().allSatisfy(path -> assertThat(path).doesNotExist());
    }

    @Test
    void releasesInSqliteSurvive() {
        var second = first.version(2).migration((db, context) -> db.update("alter table stock add column note text"));

        LifeSearch.Reach reach = search.running(
                        List.of(first, second), (release, random) -> new Add(random.nextInt(100)))
                .run(from, Level.seeds(1, 3, 100));

        assertThat(reach.situations()).containsKey("Add Decided");
    }

    @Test
    void aReleaseInRocksDbSurvives() {
        var machine = StateMachine.stored(directory -> RocksStore.open(noted(directory)))
                .command(1, Put.class);

        LifeSearch.Reach reach = search.running(List.of(machine), (release, random) -> new Put((byte) random.nextInt()))
                .run(from, Level.seeds(1, 1, 30));

        assertThat(reach.situations()).containsKey("Put Decided");
    }

    @Test
    void databasesThatDifferAreFound() {
        LifeSearch wrong = search.running(List.of(first), (release, random) -> new Stamp());

        assertThatThrownBy(() -> wrong.repeat(2, Set.of()))
                .isInstanceOf(SimFailure.class)
                .hasMessageContaining("differ");
    }
}
