package io.quorate.internal.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import io.quorate.spi.EntryBlock;
import io.quorate.spi.LogStorage;
import io.quorate.spi.LogWrite;
import io.quorate.spi.Recovery;
import io.quorate.spi.SnapshotStore;
import io.quorate.spi.disk.ForeignData;
import io.quorate.spi.disk.TableStorage;
import io.quorate.spi.logging.ForeignText;
import io.quorate.spi.plugin.SettingException;
import io.quorate.spi.plugin.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;

/** Keeps a node from starting empty while the setting {@code directory} of any storage leads to data. */
final class EarlierStorage {
    private static final String FILE = "storage-file";

    private EarlierStorage() {}

    /**
     * Looks for data in the directories of the other storages.
     *
     * @param config the section {@code quorate}, merged with the defaults
     * @param chosen the section of the chosen storage
     * @param hasFiles true if the chosen storage may have files. These can lie in the directory of {@code file}, for instance
     *     after a failed first start, so only a log counts there
     * @return the reason to refuse that storage if it is new
     */
    static Optional<String> find(Config config, String chosen, boolean hasFiles) {
        Optional<Path> own = directory(config, chosen);
        return config.root().keySet().stream()
                .filter(section -> section.startsWith("storage-") && !section.equals(chosen))
                .sorted()
                .flatMap(section -> directory(config, section)
                        .flatMap(other -> describe(
                                section,
                                other,
                                hasFiles && section.equals(FILE)
                                        ? ForeignData::provesLog
                                        : name -> !isNeighbour(other.resolve(name), own)))
                        .stream())
                .findFirst();
    }

    /** Returns a storage whose recovery fails if it is new, although there is earlier data. */
    static LogStorage guard(LogStorage storage, Config config, String chosen, boolean hasFiles) {
        boolean checksItself = chosen.equals(FILE) || storage instanceof TableStorage;
        return find(config, chosen, hasFiles)
                .or(() -> directory(config, chosen)
                        .filter(own -> !checksItself)
                        .flatMap(own -> describe(chosen, own, ForeignData::provesLog)))
                .<LogStorage>map(reason -> new Guarded(storage, reason))
                .orElse(storage);
    }

    /** In a directory above that of this node, the folders are those of this node and of other nodes. */
    private static boolean isNeighbour(Path file, Optional<Path> own) {
        Path parent = file.getParent();
        return Files.isDirectory(file)
                && own.filter(path -> path.startsWith(parent) && !path.equals(parent))
                        .isPresent();
    }

    private static Optional<Path> directory(Config config, String section) {
        try {
            return Optional.of(new Settings(config)
                    .directory(section + ".directory")
                    .toAbsolutePath()
                    .normalize());
        } catch (SettingException | ConfigException e) {
            return Optional.empty(); // A storage that is not chosen needs no valid directory.
        }
    }

    private static Optional<String> describe(String section, Path directory, Predicate<String> isData) {
        Optional<String> finding;
        try {
            finding = ForeignData.names(directory).stream()
                    .filter(isData)
                    .findFirst()
                    .map(name -> "has data, such as " + ForeignText.line(name));
        } catch (IOException e) {
            finding = Optional.of("cannot be read, and may have data");
        }
        return finding.map(text -> "the chosen storage is empty, but " + directory + " (" + section + ".directory) "
                + text + ". " + ForeignData.ADVICE);
    }

    /** Only the recovery tells if a storage is new. A node that has already run with it keeps starting. */
    private record Guarded(LogStorage storage, String reason) implements LogStorage {
        @Override
        public Recovery recover() throws IOException {
            return unlessNew(storage.recover());
        }

        @Override
        public Recovery recover(ObjLongConsumer<EntryBlock> entries) throws IOException {
            return unlessNew(storage.recover(entries));
        }

        private Recovery unlessNew(Recovery found) throws IOException {
            if (found.cells().isEmpty()) {
                throw new IOException(reason);
            }
            return found;
        }

        @Override
        public Optional<byte[]> peekIdentity() {
            return storage.peekIdentity();
        }

        @Override
        public void write(LogWrite write) throws IOException {
            storage.write(write);
        }

        @Override
        public EntryBlock read(long from, long to, int maxBytes) throws IOException {
            return storage.read(from, to, maxBytes);
        }

        @Override
        public Optional<byte[]> readTypes() throws IOException {
            return storage.readTypes();
        }

        @Override
        public boolean writeTypes(byte[] types) throws IOException {
            return storage.writeTypes(types);
        }

        @Override
        public SnapshotStore snapshots() {
            return storage.snapshots();
        }

        @Override
        public void close() throws IOException {
            storage.close();
        }
    }
}
