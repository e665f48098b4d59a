package io.quorate.system;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Lists the libraries that the published artifacts add to an application's build. A new library can change that build's
 * versions or tests, and removing one breaks the builds that rely on it. No test framework may be among them, because
 * Surefire then skips the tests that were written for another one.
 */
class PublishedDependenciesTest {
    private static String libraries(Pom module) {
        return module.dependencies().stream()
                .filter(library -> !library.groupId().equals("io.quorate") && !library.optional())
                .filter(library -> !Set.of("test", "provided").contains(library.scope()))
                .map(Pom.Dependency::artifactId)
                .distinct()
                .sorted()
                .collect(joining(" "));
    }

    @Test
    void theArtifactsBringOnlyTheKnownLibraries() throws IOException {
        Pom root = Pom.read(Repository.ROOT.resolve("pom.xml"));
        List<String> published = root.published();
        assertThat(root.modules().stream()
                        .filter(module -> published.contains(module.artifactId()))
                        .filter(module -> !libraries(module).isEmpty())
                        .map(module -> module.artifactId() + ": " + libraries(module)))
                .as("after a change, update \"Shared libraries\" in docs/builds.md")
                .containsExactlyInAnyOrder(
                        "quorate-cli: gson logback-classic picocli",
                        "quorate-coordination: slf4j-api",
                        "quorate-coordination-client: config",
                        "quorate-metrics-micrometer: micrometer-core",
                        "quorate-runtime: commons-io config guava guice jakarta.inject-api",
                        "quorate-spi: config guava guice jakarta.inject-api kryo5 slf4j-api",
                        "quorate-spring-boot-starter: spring-boot-autoconfigure",
                        "quorate-store-rocksdb: rocksdbjni slf4j-api",
                        "quorate-store-sqlite: slf4j-api sqlite-jdbc",
                        "quorate-testkit: archunit assertj-core",
                        "quorate-transport-grpc: grpc-api grpc-netty-shaded grpc-util",
                        "quorate-transport-tcp: netty-handler netty-transport-classes-epoll netty-transport-native-epoll");
    }
}
