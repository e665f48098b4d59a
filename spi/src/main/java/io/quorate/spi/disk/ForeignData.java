package io.quorate.spi.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Recognizes the files of logs. A storage that ignores the log of another one looks new, and its nodes form an empty
 * cluster. The methods change nothing, and may block.
 */
public final class ForeignData {
    /** Tells an operator what to do about the log of another storage. */
    public static final String ADVICE = "No storage reads the data of another one, so choose the earlier storage again."
            + " To change the storage, replace one node after the other while the cluster runs: start the node with the"
            + " new storage and only empty directories in its settings, and run quorate admin --connect HOST:PORT"
            + " reconfigure --replace NODE (in Java, Configuration.withReplaced); see docs/storages.md";

    /** The file in which {@link TableStorage} names its tables, whose own files may have any name or be on a server. */
    static final String TABLES = "quorate-tables";

    private static final Pattern SEGMENT = Pattern.compile("segment-\\p{Nd}{10}\\.log");
    private static final Pattern SNAPSHOT = Pattern.compile("snapshot-\\p{Nd}+\\.snap|snapshot\\.tmp");
    private static final Pattern NO_DATA = Pattern.compile("\\..*|.*~|LOCK|lost\\+found|state|spare.*\\.tmp");

    private ForeignData() {}

    /**
     * Lists the files and folders that may hold a log. Leaves out hidden files, locks, and the folder of a stored state.
     *
     * @param directory any path
     * @return the sorted names; empty if the path is no directory
     * @throws IOException if the directory cannot be read
     */
    public static List<String> names(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(NO_DATA.asMatchPredicate().negate())
                    .sorted()
                    .toList();
        }
    }

    /**
     * Tells if a file proves that a directory has a log.
     *
     * @param name the name of the file
     * @return true if it marks a log of the storage {@code file} or of a {@link TableStorage}
     */
    public static boolean provesLog(String name) {
        return name.equals(TABLES) || SEGMENT.matcher(name).matches();
    }

    static boolean isOfFileStorage(String name) {
        return SEGMENT.matcher(name).matches() || SNAPSHOT.matcher(name).matches();
    }
}
