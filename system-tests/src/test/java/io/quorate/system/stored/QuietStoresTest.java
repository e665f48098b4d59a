package io.quorate.system.stored;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.quorate.api.SnapshotFormat.Frozen;
import io.quorate.api.Store;
import io.quorate.store.rocksdb.RocksStore;
import io.quorate.store.sqlite.SqliteStore;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Operators act on warnings, so a store that nobody disturbs logs none. */
@Tag("slow")
class QuietStoresTest {
    private final Logger logger = (Logger) LoggerFactory.getLogger("io.quorate.store");
    private final Warnings warnings = new Warnings();

    /** Keeps the warnings of one thread, because other tests use stores at the same time. */
    private static final class Warnings extends AppenderBase<ILoggingEvent> {
        final List<String> lines = new ArrayList<>();
        volatile Thread watched;

        @Override
        protected void append(ILoggingEvent event) {
            if (Thread.currentThread().equals(watched)) {
                lines.add(event.getFormattedMessage());
            }
        }
    }

    @BeforeEach
    void listen() {
        warnings.start();
        logger.addAppender(warnings);
        logger.setLevel(Level.WARN);
    }

    @AfterEach
    void stopListening() {
        logger.setLevel(null);
        logger.detachAppender(warnings);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anExportAndItsImportLogNoWarning(boolean isSqlite, @TempDir Path directory) throws IOException {
        warnings.watched = Thread.currentThread();
        try (Store<?> store = isSqlite ? SqliteStore.open(directory) : RocksStore.open(directory)) {
            store.commit(new byte[] {1});
            ByteArrayOutputStream image = new ByteArrayOutputStream();
            try (Frozen view = store.freeze()) {
                view.save(image);
            }
            store.clear();
            store.load(new ByteArrayInputStream(image.toByteArray()));
            store.commit(new byte[] {2});
        }
        assertThat(warnings.lines).isEmpty();
    }
}
