package io.quorate.spi.plugin;

import io.quorate.api.EntryKind;
import io.quorate.spi.LogStorage;
import io.quorate.spi.ProposalId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Inspects the directory of a storage without opening it as a replica. {@link java.util.ServiceLoader} finds it. An
 * author of a storage can provide one, and the command line prints its report.
 *
 * <p>{@code quorate log --config} uses an inspector only if it lies in or below the package of the storage or of its
 * plugin, and if the plugin has the setting {@code directory}.
 */
public interface StorageInspector {
    /**
     * The result of an inspection.
     *
     * @param report the report for operators, several lines
     * @param values the report for programs: texts, numbers, and lists and maps of them, which become JSON
     * @param problem the first problem; empty if there is none
     */
    record Inspection(String report, Map<String, ?> values, Optional<String> problem) {}

    /**
     * One entry of the log.
     *
     * @param index its index
     * @param kind its kind
     * @param round its round
     * @param proposal the command that it contains; empty if the framework created the entry
     * @param bytes the size of its payload
     * @param checksum the checksum of its payload
     */
    record EntrySummary(
            long index, EntryKind kind, long round, Optional<ProposalId> proposal, int bytes, int checksum) {}

    /** The answer to the question if a directory belongs to the storage of an inspector. */
    enum Ownership {
        /** This storage has made the directory, which may be damaged. */
        OWN,
        /** The directory belongs to something else. */
        FOREIGN,
        /** The inspector cannot tell. It judges the directory only if all other inspectors call it foreign. */
        UNKNOWN
    }

    /**
     * Tells if this inspector may judge a directory. The files of another storage would look like damage to it. Changes
     * nothing.
     *
     * @param directory an existing directory
     * @return {@link Ownership#UNKNOWN} unless the method is overridden
     * @throws IOException if the directory cannot be read
     */
    default Ownership ownership(Path directory) throws IOException {
        return Ownership.UNKNOWN;
    }

    /**
     * Reads the whole directory and changes nothing. Takes no lock, because a replica may use the directory. An
     * unfinished write of that replica is not a problem.
     *
     * @param directory the directory of one node
     * @return its content
     * @throws IOException if the directory does not exist
     */
    Inspection inspect(Path directory) throws IOException;

    /**
     * Describes single entries of the log, to compare the logs of two nodes. Changes nothing.
     *
     * @param directory the directory of one node
     * @param from the index of the first entry
     * @param count the maximum number of entries
     * @return the existing entries
     * @throws IOException if the directory does not exist or is damaged
     */
    List<EntrySummary> entries(Path directory, long from, int count) throws IOException;

    /**
     * Returns a view of a directory that takes no lock and changes nothing, so a replica may use the directory. The view
     * has the log that its {@link LogStorage#recover} has found. Every change fails with an {@link IOException}, and so
     * does a read of data that the replica has removed since. Without a view, tools need a stopped node.
     *
     * @param directory the directory of one node
     * @return the view, which the caller recovers and closes; empty unless the method is overridden
     * @throws IOException if the directory does not exist
     */
    default Optional<LogStorage> openToRead(Path directory) throws IOException {
        return Optional.empty();
    }
}
