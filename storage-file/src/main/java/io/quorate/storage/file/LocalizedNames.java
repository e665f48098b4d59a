package io.quorate.storage.file;

import io.quorate.spi.logging.GuardedLogger;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Understands the names that the first release gave to segments and snapshots under a default locale with other digits
 * than 0 to 9, such as Arabic.
 */
final class LocalizedNames {
    private static final GuardedLogger LOG = new GuardedLogger(LocalizedNames.class);

    private LocalizedNames() {}

    /** Returns all files under the names that they should have. A file keeps its name if the other one is in use. */
    static SortedMap<String, Path> files(Path directory) throws IOException {
        SortedMap<String, Path> named = new TreeMap<>();
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.toList()) {
                String name = file.getFileName().toString();
                String ascii = name.chars().allMatch(c -> c < 128) ? name : inAscii(file);
                boolean isFree = !ascii.equals(name)
                        && !named.containsKey(ascii)
                        && Files.notExists(directory.resolve(ascii), LinkOption.NOFOLLOW_LINKS);
                named.put(isFree ? ascii : name, file);
            }
        }
        return named;
    }

    /** Returns the name of a segment or snapshot with the digits 0 to 9, and any other name as it is. */
    private static String inAscii(Path file) {
        // Under LANG=C, only the URI keeps the bytes of the name. It decodes them as UTF-8.
        String path = file.toUri().getPath();
        StringBuilder name = new StringBuilder();
        path.substring(path.lastIndexOf('/') + 1)
                .codePoints()
                .forEach(c -> name.appendCodePoint(Character.isDigit(c) ? '0' + Character.digit(c, 10) : c));
        String ascii = name.toString();
        return SegmentHeader.number(ascii) > 0 || SnapshotHeader.index(ascii) > 0
                ? ascii
                : file.getFileName().toString();
    }

    /**
     * Renames the files of a locked directory. After a crash, the next start renames the rest.
     *
     * @return true if a name has changed
     */
    static boolean rename(Path directory) throws IOException {
        boolean changed = false;
        for (Map.Entry<String, Path> file : files(directory).entrySet()) {
            if (!file.getKey().equals(file.getValue().getFileName().toString())) {
                Files.move(file.getValue(), directory.resolve(file.getKey()));
                LOG.info("{}: renamed to {}, with the digits 0 to 9", file.getValue(), file.getKey());
                changed = true;
            }
        }
        return changed;
    }
}
