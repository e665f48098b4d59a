package io.quorate.testkit.internal.life;

import io.quorate.internal.admin.AdminRequest;
import io.quorate.internal.admin.BackupFile;
import io.quorate.internal.recovery.RestoredDirectory;
import io.quorate.internal.recovery.SurvivingDirectory;
import io.quorate.spi.support.Randomness;
import io.quorate.spi.wire.WireOutput;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimDirectories;
import io.quorate.testkit.sim.SimNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.CRC32C;

/**
 * Lets a whole simulated cluster lose history, and continue at the same addresses. Its storages must be in memory. The oracles
 * of the nodes end with the first loss, so the test must judge what its clients see.
 */
public final class SimDisasters {
    /** The position of the description in a backup, after its first line and its length. */
    private static final int DESCRIPTION = 15 + Integer.BYTES;

    private static final long FIXED_TIME = 1_700_000_000_000L;

    private final SimCluster cluster;

    /**
     * Creates an object that has done nothing yet.
     *
     * @param cluster the cluster
     */
    public SimDisasters(SimCluster cluster) {
        this.cluster = cluster;
    }

    /**
     * Takes a backup as an operator does. The cluster runs meanwhile.
     *
     * @param node the name of a node that runs
     * @param file the backup; it is replaced
     * @return the last index that it contains
     */
    public long backUp(String node, Path file) {
        return backUp(node, file, true);
    }

    /** Only a backup that is not local has all acknowledged writes. */
    long backUp(String node, Path file, boolean isLocal) {
        try {
            BackupFile backup = SimOperator.at(cluster, node)
                    .backup(new AdminRequest.Backup(isLocal), file, true, (done, all) -> {});
            fixTime(file, backup.time().toEpochMilli());
            return backup.snapshot().mark().index();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The identity of a restored cluster follows from the time of the backup, and a seed must give the same run each time. */
    private static void fixTime(Path file, long realTime) throws IOException {
        String content = Files.readString(file, StandardCharsets.ISO_8859_1);
        ByteBuffer bytes = ByteBuffer.wrap(content.getBytes(StandardCharsets.ISO_8859_1));
        bytes.put(content.indexOf(new String(number(realTime), StandardCharsets.ISO_8859_1)), number(FIXED_TIME));
        int length = bytes.getInt(DESCRIPTION - Integer.BYTES);
        CRC32C checksum = new CRC32C();
        checksum.update(bytes.slice(DESCRIPTION, length));
        Files.write(
                file,
                bytes.putInt(DESCRIPTION + length, (int) checksum.getValue()).array());
    }

    private static byte[] number(long value) {
        return new WireOutput(Long.SIZE).number(value).toBytes();
    }

    /**
     * Kills all nodes, restores a backup into new directories, and starts them.
     *
     * @param file the backup
     * @param name the name of the new cluster
     */
    public void restore(Path file, String name) {
        stopAll();
        cluster.name = name;
        Randomness random = Randomness.of(cluster.world.setup.seed(), "restore " + cluster.nowMillis());
        for (String node : cluster.names()) {
            SimNode next = cluster.node(node).inCluster(name);
            restore(file, next, random, false);
            start(next);
        }
    }

    /** Restores a backup into the empty directory of one machine. */
    static void restore(Path file, SimNode machine, Randomness random, boolean asCopy) {
        try (RestoredDirectory directory =
                new RestoredDirectory(machine.directory(random), file, BackupFile.read(file))) {
            var unused = asCopy ? directory.restoreAsCopy() : directory.restore();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Kills all nodes, and recovers the cluster from one of them. Only that node starts again.
     *
     * @param survivor the name of a voter; there must be others
     * @return the last index that the cluster keeps
     */
    public long recover(String survivor) {
        stopAll();
        Randomness random = Randomness.of(cluster.world.setup.seed(), "recovery " + cluster.nowMillis());
        SurvivingDirectory directory =
                SurvivingDirectory.open(cluster.node(survivor).directory(random));
        try {
            directory.recover();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        cluster.directories().restore(survivor, cluster.directories().image(survivor));
        return directory.last();
    }

    /**
     * Restarts all nodes with the settings of {@code storage = memory}, so that their clients follow a later {@link #wipe}. The
     * simulated disks still survive a crash.
     */
    public void declareLogsInMemory() {
        cluster.world.forgetsLogs = true;
        cluster.names().forEach(cluster::crash);
        cluster.names().forEach(cluster::restart);
    }

    /**
     * Kills all nodes, and starts them with empty directories.
     *
     * @param name the name of the new cluster; it may be the present one
     */
    public void wipe(String name) {
        stopAll();
        cluster.names().forEach(node -> start(cluster.node(node).inCluster(name)));
    }

    /**
     * Makes images of all directories at one moment.
     *
     * @return kills all nodes, and starts them with these images; for the cluster that runs now
     */
    public Runnable images() {
        Map<String, SimDirectories.Image> images = new TreeMap<>();
        cluster.names().forEach(node -> images.put(node, cluster.directories().image(node)));
        return () -> {
            stopAll();
            images.forEach(cluster.directories()::restore);
        };
    }

    private void stopAll() {
        cluster.directories().loseData();
        cluster.names().forEach(cluster::crash);
    }

    private void start(SimNode machine) {
        cluster.replace(machine);
        cluster.world.safety.begins(machine.id);
        cluster.directories().start(machine);
    }
}
