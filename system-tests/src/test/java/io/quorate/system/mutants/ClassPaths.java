package io.quorate.system.mutants;

import io.quorate.system.Repository;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The class paths of the modules, as the Maven profile {@code deep} writes them. */
final class ClassPaths {
    /** The system property that tells the tests that this build has written the class paths. */
    static final String WRITTEN = "mutants.class-paths";

    private ClassPaths() {}

    static String ofTests(String module) throws IOException {
        Path target = Repository.module(module).resolve("target");
        return String.join(
                File.pathSeparator,
                target.resolve("test-classes").toString(),
                target.resolve("classes").toString(),
                Files.readString(target.resolve("test-class-path.txt")).strip());
    }

    /** Returns the jar or the directory from which a class was loaded. */
    static Path locationOf(Class<?> type) throws IOException {
        try {
            return Path.of(
                    type.getProtectionDomain().getCodeSource().getLocation().toURI());
        } catch (URISyntaxException e) {
            throw new IOException(e);
        }
    }
}
