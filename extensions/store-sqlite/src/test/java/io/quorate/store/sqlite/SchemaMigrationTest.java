package io.quorate.store.sqlite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SchemaMigrationTest extends OpenStore {
    @BeforeEach
    void createEventsWithSeats() throws IOException {
        run(
                db,
                "create table event(id integer primary key)",
                "create table seat(id integer primary key, event integer references event on delete cascade)",
                "insert into event values (1), (2)",
                "insert into seat values (10, 1), (20, 2)");
        store.commit(POSITION);
    }

    private void rebuildEvents(String condition) {
        run(
                db,
                "create table event_new(id integer primary key, name text)",
                "insert into event_new(id) select id from event where " + condition,
                "drop table event",
                "alter table event_new rename to event");
    }

    private void assertSeatsRemainAndCascade() {
        assertThat(db.list(Long.class, "select id from seat")).containsExactly(10L, 20L);
        db.update("delete from event where id = 1");
        assertThat(db.list(Long.class, "select id from seat")).containsExactly(20L);
    }

    @Test
    void aRebuiltTableKeepsItsChildren() throws IOException {
        store.migrate(() -> rebuildEvents("true"));
        byte[] migrated = export(store);
        assertSeatsRemainAndCascade();
        store.clear();
        store.load(new ByteArrayInputStream(migrated));
        assertSeatsRemainAndCascade();
    }

    @Test
    void aViewIsCreatedAgainAfterTheRebuild() throws IOException {
        String view = "create view events as select id from event";
        db.update(view);
        store.commit(POSITION);
        store.migrate(() -> {
            db.update("drop view events");
            rebuildEvents("true");
            db.update(view);
        });
        store.commit(POSITION);
        assertThat(db.list(Long.class, "select id from events")).containsExactly(1L, 2L);
    }

    @Test
    void aMissingParentFailsTheMigration() throws IOException {
        byte[] before = export(store);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> store.migrate(() -> rebuildEvents("id = 1")))
                .withMessageContaining("the row 20 of the table seat refers to a row that the table event lacks");
        assertThatIllegalStateException().isThrownBy(store::check);
        store.rollback();
        assertThat(export(store)).isEqualTo(before);
        assertSeatsRemainAndCascade();
    }

    @Test
    void aRowWithoutARowIdIsNamedByItsForeignKey() throws IOException {
        for (String parent : new String[] {"event", "event(id)", "missing"}) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> store.migrate(() -> run(
                            db,
                            "create table note(id primary key, event references " + parent + ") without rowid",
                            "insert into note values (1, 2), (2, null), (3, 17)")))
                    .withMessageContaining("the row with the foreign key (17) of the table note");
            store.rollback();
        }
    }

    @Test
    void aForeignKeyWithoutAUniqueParentIsAMistake() throws IOException {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> store.migrate(() -> db.update("create table note(a references seat(event))")))
                .withMessageContaining("foreign key mismatch");
        store.rollback();
        assertSeatsRemainAndCascade();
    }

    @Test
    void aMigrationNeverDropsEarlierChanges() {
        db.update("insert into event values (3)");
        assertThatIOException().isThrownBy(() -> store.migrate(() -> {})).withMessageContaining("directly follow");
    }
}
