package io.quorate.store.sqlite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.quorate.api.Store.View;
import io.quorate.testkit.internal.platform.Linux;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ReportViewTest extends OpenStore {
    @Test
    void aViewNeitherReadsWithoutADeletedLogNorPreventsItsRenewal() throws IOException {
        Linux.assume("the deletion of an open file");
        db.update("create table sale as select 1 as amount");
        store.commit(POSITION);
        View<Sql> before = store.view().orElseThrow();
        Files.delete(directory.resolve("state.db-wal"));
        assertThatIOException().isThrownBy(store::view).withMessageContaining("deleted or replaced");
        store.commit(POSITION);
        before.close();
        try (View<Sql> after = store.view().orElseThrow()) {
            assertThat(after.state().one(Long.class, "select amount from sale")).isEqualTo(1);
        }
    }

    @Test
    void aLargeLogRefusesViewsOnlyIfItGrowsWhileOthersAreOpen() throws IOException {
        db.update("create table sale(item blob)");
        load();
        for (int i = 0; i < 4; i++) {
            assertThat(store.view()).isPresent();
        }
        load();
        load();
        assertThat(store.view()).isEmpty();
    }

    private void load() throws IOException {
        for (int i = 0; i < 70; i++) {
            db.update("insert into sale values(zeroblob(1000000))");
        }
        store.commit(POSITION);
    }
}
