package io.quorate.examples.storage.plugin;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.api.NodeId;
import io.quorate.examples.storage.JdbcTables;
import io.quorate.spi.LogStorage;
import io.quorate.spi.disk.TableStorage;
import io.quorate.spi.plugin.Plugin;
import io.quorate.spi.plugin.Settings;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.inject.Provider;
import java.nio.file.Path;
import java.util.UUID;
import javax.sql.DataSource;

/** The storage {@code jdbc}, which keeps the log in the database of the application. */
public final class JdbcStoragePlugin extends Plugin {
    /** Creates the plugin. */
    public JdbcStoragePlugin() {
        super(Role.STORAGE, "jdbc", SPI_VERSION, Storage.class);
    }

    static final class Storage implements Provider<LogStorage> {
        private final DataSource database;
        private final String name;
        private final Path snapshots;

        @Inject
        Storage(DataSource database, @Named("quorate.cluster") String cluster, NodeId node, Settings settings) {
            this.database = database;
            this.name = cluster + "/" + node;
            // The database locks only the rows of a node, so each node has a directory of its own.
            this.snapshots = settings.directory("directory")
                    .resolve(UUID.nameUUIDFromBytes(name.getBytes(UTF_8)).toString());
        }

        @Override
        public LogStorage get() {
            return new TableStorage(snapshots, unused -> new JdbcTables(database, name));
        }
    }
}
