package io.quorate.storage.file.plugin;

import io.quorate.spi.plugin.Plugin;
import io.quorate.spi.plugin.Settings;
import io.quorate.storage.file.FileLogStorage;
import io.quorate.storage.file.FileSettings;

/** The plugin for a log in a directory. {@code reference.conf} describes its settings. */
public final class FileStoragePlugin extends Plugin {
    /** Creates the plugin. */
    public FileStoragePlugin() {
        super(Role.STORAGE, "file", SPI_VERSION, settings -> new FileLogStorage(read(settings)));
    }

    private static FileSettings read(Settings settings) {
        return new FileSettings(
                settings.directory("directory"),
                settings.bytes("segment-bytes", FileSettings.MIN_SEGMENT, FileSettings.MAX_SEGMENT),
                settings.bytes("spare-bytes", 0, FileSettings.MAX_SPARES),
                settings.config().getBoolean("direct-writes"));
    }
}
