package io.quorate.examples.storage.plugin;

import io.quorate.examples.storage.MvTables;
import io.quorate.spi.disk.TableStorage;
import io.quorate.spi.plugin.Plugin;

// @start region=plugin
/** Makes the storage {@code mvstore} available in configuration files. {@code reference.conf} describes its settings. */
public final class MvStoragePlugin extends Plugin {
    /** Creates the plugin. */
    public MvStoragePlugin() {
        super(
                Role.STORAGE,
                "mvstore",
                SPI_VERSION,
                settings -> new TableStorage(settings.directory("directory"), MvTables::new));
    }
}
// @end region=plugin
