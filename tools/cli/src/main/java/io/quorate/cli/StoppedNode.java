package io.quorate.cli;

import io.quorate.api.ConfigurationException;
import io.quorate.internal.config.NodeDialer;
import io.quorate.internal.config.NodeModules;
import io.quorate.internal.config.ReplicaBuilder;
import io.quorate.internal.recovery.NodeDirectory;
import io.quorate.internal.recovery.StoredLog;
import io.quorate.internal.setup.ReplicaSettings;
import io.quorate.spi.LogStorage;
import io.quorate.spi.disk.FileErrors;
import io.quorate.spi.plugin.Dialer;
import io.quorate.spi.plugin.StorageInspector;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Opens the storage of a node for the command {@code log}, unless the node runs or has no storage yet.
 *
 * @param builder the builder from which the node starts
 * @param file the configuration file of the node
 * @param directory the existing directory of its storage; empty if none is known
 */
record StoppedNode(ReplicaBuilder builder, Path file, Optional<Path> directory) {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /** Reads a part of a log. */
    interface Reader<T> {
        T read(StoredLog log) throws IOException;
    }

    /** Opens the storage, reads it, and closes it. */
    <T> T read(Reader<T> reader) throws IOException {
        NodeDirectory node = checked();
        ReplicaSettings settings = node.settings();
        try (LogStorage storage = node.storage()) {
            Optional<StoredLog> log = open(settings, storage);
            return reader.read(log.orElseThrow(() -> new UsageException("the storage that " + file
                    + " names is empty, so there is nothing to check. If " + settings.node()
                    + " has run before, check that the settings name its storage")));
        }
    }

    /** Returns the node if its storage may be recovered. The caller closes the storage. */
    NodeDirectory checked() throws IOException {
        NodeDirectory node = builder.directory(file);
        ReplicaSettings settings = node.settings();
        UsageException.check(
                !answers(settings),
                settings.node() + " runs at " + settings.address() + ", so its storage was not checked. Stop the"
                        + " node first. This storage can be read only while no node uses it");
        if (!files().isEmpty()) {
            checkNoOtherOwner(directory.orElseThrow());
        }
        return node;
    }

    /**
     * The recovery would put the files of a new storage beside those of the other one. Entries are the proof, because an
     * inspector may also claim a directory without a log.
     */
    private void checkNoOtherOwner(Path used) throws IOException {
        for (StorageInspector inspector : new NodeModules(builder).services(StorageInspector.class)) {
            UsageException.check(
                    inspector.ownership(used) != StorageInspector.Ownership.OWN
                            || inspector.entries(used, 1, 1).isEmpty(),
                    used + " may belong to another storage than the one in " + file
                            + ", so it was not checked. Name the directory instead of --config");
        }
    }

    /** The lock of a storage also finds a running node, but its error does not differ from that for damage. */
    private boolean answers(ReplicaSettings settings) {
        try {
            Optional<Dialer> dialer = NodeDialer.of(builder, file);
            if (dialer.isEmpty()) {
                return false;
            }
            try (Dialer.Conversation visit = dialer.get().dial(settings.address(), TIMEOUT)) {
                return visit.host().node().equals(settings.node())
                        && visit.host()
                                .cluster()
                                .equals(settings.initialCluster().cluster());
            }
        } catch (Dialer.RefusedException e) {
            return true;
        } catch (IOException | ConfigurationException e) {
            return false;
        }
    }

    private static Optional<StoredLog> open(ReplicaSettings settings, LogStorage storage) {
        try {
            return StoredLog.open(settings, storage);
        } catch (IOException e) {
            throw new UsageException("the storage of " + settings.node()
                    + " does not open, so it was not checked. If the node runs, stop it first. The storage reports: "
                    + FileErrors.explain(e));
        }
    }

    /** Lists the files in the directory, without hidden ones, which other programs leave there. */
    private List<Path> files() throws IOException {
        if (directory.isEmpty()) {
            return List.of();
        }
        try (Stream<Path> all = Files.list(directory.get())) {
            return all.filter(path -> Files.isRegularFile(path)
                            && !path.getFileName().toString().startsWith("."))
                    .toList();
        }
    }
}
