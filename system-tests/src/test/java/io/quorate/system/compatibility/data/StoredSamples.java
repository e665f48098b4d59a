package io.quorate.system.compatibility.data;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quorate.system.Repository;
import java.io.BufferedInputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.module.ModuleDescriptor;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.tukaani.xz.LZMA2Options;
import org.tukaani.xz.XZInputStream;
import org.tukaani.xz.XZOutputStream;

/**
 * The archive with the samples of one release. A sample is a folder with the directories and the backup of one cluster, as the
 * release's real code has left them, and with the answers that the release gave.
 *
 * <p>The archive is an uncompressed zip file inside xz, which compresses the nearly equal files of the replicas together.
 */
public record StoredSamples(String release) {
    private static final Path ARCHIVES = Repository.ROOT.resolve("system-tests/src/test/samples");

    private static final String SUFFIX = ".zip.xz";
    private static final String DESCRIPTION = "sample.json";
    private static final String DIRECTORY = "@DIRECTORY@";

    /** Fails for a missing or an unknown field, so that a renamed component cannot disable a check. */
    private static final ObjectMapper JSON =
            new ObjectMapper().enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES);

    private record Description(
            String cluster, String protocol, Application application, List<StoredNode> nodes, WrittenData data) {}

    private record StoredNode(String name, String address, String settings, int newestVersion) {}

    /** Returns the names of all releases, beginning with the first one. */
    public static List<String> releases() throws IOException {
        try (Stream<Path> files = Files.list(ARCHIVES)) {
            return files.map(file -> file.getFileName().toString().replace(SUFFIX, ""))
                    .sorted(Comparator.comparing(ModuleDescriptor.Version::parse))
                    .toList();
        }
    }

    Path file() {
        return ARCHIVES.resolve(release + SUFFIX);
    }

    String checksum() throws IOException {
        CRC32C checksum = new CRC32C();
        checksum.update(Files.readAllBytes(file()));
        return HexFormat.of().toHexDigits((int) checksum.getValue());
    }

    /** Creates the archive from clusters whose nodes no longer run. Each sample is named after its cluster's parent directory. */
    void pack(List<WrittenCluster> all) throws IOException {
        try (OutputStream file = Files.newOutputStream(file(), StandardOpenOption.CREATE_NEW);
                ZipOutputStream zip = new ZipOutputStream(new XZOutputStream(file, new LZMA2Options()))) {
            zip.setLevel(Deflater.NO_COMPRESSION);
            for (WrittenCluster written : all) {
                pack(written, zip);
            }
        }
    }

    private static void pack(WrittenCluster written, ZipOutputStream zip) throws IOException {
        Cluster cluster = written.cluster();
        Path parent = cluster.parent();
        List<StoredNode> nodes = new ArrayList<>();
        for (Node node : cluster.nodes()) {
            String settings = node.settings().replace(parent.toString(), DIRECTORY);
            nodes.add(new StoredNode(node.name(), node.address(), settings, node.newestVersion()));
            pack(node.directory(), parent, zip);
        }
        if (Files.exists(cluster.backup())) {
            pack(cluster.backup(), parent, zip);
        }
        Description description =
                new Description(cluster.name(), cluster.protocol(), cluster.application(), nodes, written.data());
        pack(Files.write(parent.resolve(DESCRIPTION), JSON.writeValueAsBytes(description)), parent, zip);
    }

    private static void pack(Path tree, Path parent, ZipOutputStream zip) throws IOException {
        try (Stream<Path> paths = Files.walk(tree)) {
            for (Path path : paths.sorted().toList()) {
                String name = parent.getParent().relativize(path).toString().replace(File.separatorChar, '/');
                if (Files.isDirectory(path)) {
                    zip.putNextEntry(new ZipEntry(name + "/"));
                } else if (!name.matches(".*/LOG(\\.old\\.\\d+)?")) { // RocksDB's diagnostics describe the machine.
                    zip.putNextEntry(new ZipEntry(name));
                    Files.copy(path, zip);
                }
            }
        }
    }

    /**
     * Unpacks the samples with the chosen names, and starts nothing. The nodes use Unix domain sockets, so their stored
     * addresses are only file names, and no port needs to be free.
     *
     * @param sockets a directory with a short path, which no other release uses
     */
    List<WrittenCluster> unpack(Predicate<String> chosen, Path directory, Path sockets) throws IOException {
        Set<String> names = new TreeSet<>();
        try (InputStream file = new BufferedInputStream(Files.newInputStream(file()));
                ZipInputStream zip = new ZipInputStream(new XZInputStream(file))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                String name = entry.getName().substring(0, entry.getName().indexOf('/'));
                if (chosen.test(name)) {
                    names.add(name);
                    Path path = directory.resolve(entry.getName());
                    if (entry.isDirectory()) {
                        Files.createDirectories(path);
                    } else {
                        Files.copy(zip, path);
                    }
                    keepPrivate(path);
                }
            }
        }
        List<WrittenCluster> all = new ArrayList<>();
        for (String name : names) {
            all.add(read(directory.resolve(name), sockets));
        }
        return all;
    }

    private static WrittenCluster read(Path parent, Path sockets) throws IOException {
        Description stored = JSON.readValue(parent.resolve(DESCRIPTION).toFile(), Description.class);
        List<Node> nodes = new ArrayList<>();
        for (StoredNode node : stored.nodes()) {
            Path file = parent.resolve(stored.cluster()).resolve(node.name() + ".conf");
            String settings = node.settings().replace(DIRECTORY, parent.toString());
            Node unpacked = new Node(node.name(), node.address(), file, settings, stored.application());
            unpacked.limitVersion(node.newestVersion());
            unpacked.useTransport("quorate { transport = unix, transport-unix.directory = \"" + sockets + "\" }\n");
            // The number of a group follows a slash.
            Files.createDirectories(
                    sockets.resolve(node.address().replace(':', '-')).getParent());
            nodes.add(unpacked);
        }
        return new WrittenCluster(
                new Cluster(stored.cluster(), stored.protocol(), stored.application(), nodes), stored.data());
    }

    /** A node refuses files that are open to other users. */
    private static void keepPrivate(Path path) throws IOException {
        if (path.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            String permissions = Files.isDirectory(path) ? "rwx------" : "rw-------";
            Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(permissions));
        }
    }
}
