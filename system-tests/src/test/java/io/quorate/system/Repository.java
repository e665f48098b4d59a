package io.quorate.system;

import java.nio.file.Path;

/** The files of this repository, for tests that read documents or the sources of other modules. */
public final class Repository {
    /** The top of the repository. Maven sets the property; an editor runs tests in the directory of their module. */
    public static final Path ROOT =
            Path.of(System.getProperty("tests.root", "..")).toAbsolutePath().normalize();

    private Repository() {}

    /** Returns the root of the main sources of a module, such as {@code runtime}. */
    public static Path sources(String module) {
        return ROOT.resolve(module).resolve("src/main/java");
    }
}
