package io.quorate.system.compatibility.data.program.third;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.StateMachine;
import io.quorate.store.sqlite.Sql;
import io.quorate.store.sqlite.SqliteStore;
import java.util.List;

/** Keeps the notes in a table, to which each migration adds a column. */
public final class NotesInSqlite extends FailingService<Sql> {
    record Add(Note note) implements Command<Sql, String> {
        @Override
        public String apply(Sql db, Context context) {
            return note.apply(line -> add(db, line), context, Add::new);
        }
    }

    @Override
    StateMachine<Sql> machine() {
        return StateMachine.<Sql>stored(directory -> opened(SqliteStore.open(directory)))
                .command(1, Add.class);
    }

    @Override
    Command<Sql, String> command(Note note) {
        return new Add(note);
    }

    @Override
    void migrate(Sql db, int version, String line) {
        db.update(
                version == 1
                        ? "create table note(id integer primary key autoincrement, line text)"
                        : "alter table note add column since_" + version + " integer default " + version);
        add(db, line);
    }

    @Override
    List<String> notes(Sql db) {
        return db.list(String.class, "select line from note order by id");
    }

    private static void add(Sql db, String line) {
        db.update("insert into note(line) values(?)", line);
    }
}
