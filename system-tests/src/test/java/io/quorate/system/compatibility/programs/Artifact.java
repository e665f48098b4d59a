package io.quorate.system.compatibility.programs;

import io.quorate.system.Pom;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Stream;

/**
 * A published module, read from a jar or from a directory of classes.
 *
 * @param moduleName its name on the module path
 * @param files its classes and resources, by their names in the jar
 */
record Artifact(Pom pom, String moduleName, Map<String, byte[]> files) {
    static final String MODULE_NAME = "Automatic-Module-Name";

    private static final String CLASS = ".class";

    static Artifact ofJar(String id, Path jar) throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(jar)) {
            Map<String, byte[]> files = read(zip.getPath("/"));
            Manifest manifest = new Manifest(new ByteArrayInputStream(files.get(JarFile.MANIFEST_NAME)));
            return new Artifact(
                    Pom.read(zip.getPath("META-INF/maven/io.quorate", id, "pom.xml")),
                    manifest.getMainAttributes().getValue(MODULE_NAME),
                    files);
        }
    }

    static Artifact ofDirectory(Pom pom, String moduleName, Path classes) throws IOException {
        return new Artifact(pom, moduleName, Files.exists(classes) ? read(classes) : Map.of());
    }

    static String fileOf(String className) {
        return className.replace('.', '/') + CLASS;
    }

    String id() {
        return pom.artifactId();
    }

    List<String> classNames() {
        return files.keySet().stream()
                .filter(file -> file.endsWith(CLASS) && !file.endsWith("-info" + CLASS))
                .map(file -> file.substring(0, file.length() - CLASS.length()).replace('/', '.'))
                .toList();
    }

    private static Map<String, byte[]> read(Path root) throws IOException {
        Map<String, byte[]> files = new TreeMap<>();
        try (Stream<Path> paths = Files.walk(root)) {
            for (Path file : paths.filter(Files::isRegularFile).toList()) {
                files.put(root.relativize(file).toString().replace('\\', '/'), Files.readAllBytes(file));
            }
        }
        return files;
    }
}
