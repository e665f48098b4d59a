package io.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Maven Central requires a jar of sources and one of Javadoc beside each jar. Both plugins silently make none if they find
 * nothing to pack, so this test checks the project files for these cases.
 */
class CentralFilesTest {
    private static final String RELEASE_PLUGINS = "profiles/profile/build/plugins/plugin/";

    private static Pom root() throws IOException {
        return Pom.read(Repository.ROOT.resolve("pom.xml"));
    }

    private static boolean hasPublicType(Pom module) throws IOException {
        Path sources = module.directory().resolve("src/main/java");
        if (!Files.isDirectory(sources)) {
            return false;
        }
        try (Stream<Path> files = Files.walk(sources)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (Files.readString(file).contains("\npublic ")) {
                    return true;
                }
            }
        }
        return false;
    }

    @Test
    void aModuleWithoutSourcesGetsAJarOfSources() throws IOException {
        assertThat(root().text("build/pluginManagement/plugins/plugin/configuration/forceCreation"))
                .as("forceCreation of maven-source-plugin")
                .hasValue("true");
    }

    @Test
    void everyPublishedModuleGetsAJarOfJavadoc() throws IOException {
        List<String> published = root().published();
        assertThat(root().modules())
                .filteredOn(module -> published.contains(module.artifactId()))
                .isNotEmpty()
                .allSatisfy(module -> {
                    assertThat(module.text("properties/maven.javadoc.skip")).isEmpty();
                    assertThat(module.text("properties/maven.source.skip")).isEmpty();
                    assertThat(module.text(RELEASE_PLUGINS + "executions/execution/configuration/classifier"))
                            .as("the empty jar that %s needs if it has no public type", module.artifactId())
                            .isEqualTo(hasPublicType(module) ? Optional.empty() : Optional.of("javadoc"));
                });
    }
}
