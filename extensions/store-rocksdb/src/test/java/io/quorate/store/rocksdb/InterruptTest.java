package io.quorate.store.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.quorate.api.Store;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class InterruptTest {
    private static final byte[] COMMITTED = {1};
    private static final byte[] ADDED = {2};

    @TempDir
    Path directory;

    @Test
    void eachKindOfCallThrowsUntilTheRollback() throws IOException {
        try (Store<KeyValues> store = withOneKey()) {
            KeyValues db = store.state();
            for (Runnable call : List.<Runnable>of(
                    () -> db.get(COMMITTED),
                    () -> db.put(ADDED, ADDED),
                    () -> db.delete(COMMITTED),
                    () -> db.scan(new byte[] {9}, (key, value) -> true))) {
                db.put(ADDED, ADDED);
                store.interrupt();
                store.check();
                assertThatIllegalStateException().isThrownBy(call::run).withMessageContaining("interrupted");
                assertThatIllegalStateException().isThrownBy(call::run);
                assertFailedUntilRollback(store);
            }
        }
    }

    /** A scan holds the lock of the store. */
    @Test
    void anotherThreadEndsARunningScan() throws IOException {
        try (Store<KeyValues> store = withOneKey()) {
            store.state().put(ADDED, ADDED);
            assertThatIllegalStateException()
                    .isThrownBy(() -> store.migrate(() -> store.state().scan(COMMITTED, (key, value) -> {
                        assertThat(key).isEqualTo(COMMITTED);
                        CompletableFuture.runAsync(store::interrupt).join();
                        return true;
                    })));
            assertFailedUntilRollback(store);
        }
    }

    private Store<KeyValues> withOneKey() throws IOException {
        Store<KeyValues> store = RocksStore.open(directory);
        store.state().put(COMMITTED, COMMITTED);
        store.commit(COMMITTED);
        return store;
    }

    private static void assertFailedUntilRollback(Store<KeyValues> store) throws IOException {
        assertThatIllegalStateException().isThrownBy(store::check);
        assertThat(store.rollback()).isTrue();
        store.check();
        assertThat(store.state().get(COMMITTED)).isPresent();
        assertThat(store.state().get(ADDED)).isEmpty();
    }
}
