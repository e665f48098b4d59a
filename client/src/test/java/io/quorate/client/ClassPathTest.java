package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;

/** Checks what an application gets with the dependency {@code quorate-client}. Maven writes the list. */
class ClassPathTest {
    private static final Path TARGET = Path.of(System.getProperty("tests.root"), "client", "target");
    private static final long MAX_BYTES = 1_750_000;

    /** Before the phase {@code package}, the modules of this build are directories. */
    private static String artifact(Path entry) {
        return Files.isDirectory(entry)
                ? "quorate-" + entry.getParent().getParent().getFileName()
                : entry.getFileName().toString().replaceFirst("-\\d.*", "");
    }

    private static long jarBytes(Path entry) throws IOException {
        if (!Files.isDirectory(entry)) {
            return Files.size(entry);
        }
        ByteArrayOutputStream jar = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(jar);
                Stream<Path> files = Files.walk(entry)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                zip.putNextEntry(new ZipEntry(entry.relativize(file).toString()));
                Files.copy(file, zip);
            }
        }
        return jar.size();
    }

    @Test
    void theClientNeedsSixSmallJars() throws IOException {
        String classPath = TARGET.resolve("classes")
                + File.pathSeparator
                + Files.readString(TARGET.resolve("runtime-class-path.txt"));
        Map<String, Long> sizes = new TreeMap<>();
        for (String entry : classPath.split(File.pathSeparator, -1)) {
            sizes.put(artifact(Path.of(entry)), jarBytes(Path.of(entry)));
        }

        assertThat(sizes)
                .containsOnlyKeys(
                        "quorate-client", "quorate-common", "quorate-spi", "quorate-api", "kryo5", "slf4j-api");
        assertThat(sizes.values().stream().mapToLong(Long::longValue).sum())
                .as("the bytes of %s", sizes)
                .isLessThanOrEqualTo(MAX_BYTES);
    }
}
