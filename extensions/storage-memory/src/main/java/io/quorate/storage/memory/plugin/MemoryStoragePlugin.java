package io.quorate.storage.memory.plugin;

import io.quorate.spi.plugin.Plugin;
import io.quorate.spi.plugin.Plugin.Role;
import io.quorate.storage.memory.internal.MemoryLog;

/** The plugin for {@code storage = memory}: a log and snapshots that end with their replica. It has no settings. */
public final class MemoryStoragePlugin extends Plugin {
    /** Creates the plugin. */
    public MemoryStoragePlugin() {
        super(Role.STORAGE, "memory", SPI_VERSION, settings -> new MemoryLog());
    }

    @Override
    public boolean forgetsAtRestart() {
        return true;
    }
}
