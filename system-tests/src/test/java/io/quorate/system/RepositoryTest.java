package io.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares the list of modules with the directories, so that no build, script or test skips a module unnoticed. */
class RepositoryTest {
    /** Returns the directories with a project file below a directory, at any depth. */
    private static List<Path> projectsBelow(Path parent) throws IOException {
        List<Path> projects = new ArrayList<>();
        try (Stream<Path> entries = Files.list(parent)) {
            for (Path directory : entries.filter(RepositoryTest::mayHoldModules).toList()) {
                if (Files.exists(directory.resolve("pom.xml"))) {
                    projects.add(directory);
                }
                projects.addAll(projectsBelow(directory));
            }
        }
        return projects;
    }

    private static boolean mayHoldModules(Path entry) {
        return Files.isDirectory(entry)
                && !entry.getFileName().toString().matches("\\..*|src|target")
                && !entry.equals(Repository.APPLICATIONS);
    }

    @Test
    void everyProjectIsAModule() throws IOException {
        assertThat(Repository.MODULES)
                .as("the modules in the root pom.xml")
                .containsExactlyInAnyOrderElementsOf(projectsBelow(Repository.ROOT));
    }

    /** The shell scripts read the root project file line by line, and follow no module to further modules. */
    @Test
    void everyModuleHasItsOwnLineInTheRootProject() throws IOException {
        List<String> lines = Files.readAllLines(Repository.ROOT.resolve("pom.xml")).stream()
                .filter(line -> line.contains("<module>"))
                .toList();
        assertThat(lines).hasSameSizeAs(Repository.MODULES);
    }

    /** {@code ./quorate test} and the list of mutants name a module without its folder. */
    @Test
    void theShortNamesOfTheModulesDiffer() {
        assertThat(Repository.MODULES).extracting(Path::getFileName).doesNotHaveDuplicates();
    }

    /** Otherwise Maven may take an older parent from the local repository. */
    @Test
    void everyParentIsTheRootProject() throws IOException {
        for (Path module : Repository.MODULES) {
            Pom pom = Pom.read(module.resolve("pom.xml"));
            if (pom.text("parent").isPresent()) {
                Path parent = module.resolve(pom.text("parent/relativePath").orElse("../pom.xml"));
                assertThat(parent.normalize())
                        .as("the parent of %s", module)
                        .isEqualTo(Repository.ROOT.resolve("pom.xml"));
            }
        }
    }
}
