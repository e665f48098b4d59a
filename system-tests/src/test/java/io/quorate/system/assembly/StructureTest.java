package io.quorate.system.assembly;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.quorate.system.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Keeps the library easy to find one's way in. */
@Tag("slow")
class StructureTest {
    private static final Path ROOT = Repository.ROOT;
    private static final List<String> LIBRARY = List.of(
            "api",
            "spi",
            "common",
            "runtime",
            "client",
            "testkit",
            "extensions/coordination",
            "extensions/metrics-micrometer",
            "tools/cli",
            "leader-election-ble",
            "protocol-omnipaxos",
            "protocol-raft",
            "storage-file",
            "transport-tcp");

    private static final Pattern ROW_OF_PACKAGE = Pattern.compile("(?m)^\\| \\[`(\\w+)`]\\((?:runtime|common)/");
    private static final Pattern INTERNAL_PACKAGE = Pattern.compile("io\\.quorate\\.internal\\.(\\w+)");
    private static final Pattern COMMENT = Pattern.compile("(?s)/\\*\\*.*?\\*/");

    private static List<Path> sources(String module) throws IOException {
        try (Stream<Path> files = Files.walk(ROOT.resolve(module).resolve("src/main/java"))) {
            return files.filter(file -> file.toString().endsWith(".java")
                            && !file.toString().endsWith("-info.java"))
                    .toList();
        }
    }

    @Test
    void aTypeNameIsUsedOnceInTheLibrary() throws IOException {
        List<Path> names = new ArrayList<>();
        for (String module : LIBRARY) {
            sources(module).forEach(file -> names.add(file.getFileName()));
        }
        assertThat(names).hasSizeGreaterThan(400).doesNotHaveDuplicates();
    }

    @Test
    void eachModuleHasANameAndPackagesOfItsOwn() throws IOException {
        List<Path> packages = new ArrayList<>();
        for (String module : LIBRARY) {
            assertThat(ROOT.resolve(module).resolve("pom.xml")).content().contains("<module.name>io.quorate");
            Path root = ROOT.resolve(module).resolve("src/main/java");
            sources(module).stream()
                    .map(file -> root.relativize(file.getParent()))
                    .distinct()
                    .forEach(packages::add);
        }
        assertThat(packages).hasSizeGreaterThan(30).doesNotHaveDuplicates();
    }

    @Test
    void aPackageOfTheRuntimeUsesOnlyThoseBelowItInTheArchitecture() throws IOException {
        List<String> order = matches(ROW_OF_PACKAGE, Files.readString(ROOT.resolve("ARCHITECTURE.md")));
        List<Path> internal = Stream.concat(sources("runtime").stream(), sources("common").stream())
                .filter(file -> file.getParent().getParent().endsWith("internal"))
                .toList();
        assertThat(internal.stream().map(StructureTest::packageOf).distinct())
                .as("the packages, compared with the table in ARCHITECTURE.md")
                .containsExactlyInAnyOrderElementsOf(order);
        for (Path file : internal) {
            String code = COMMENT.matcher(Files.readString(file)).replaceAll("");
            assertThat(matches(INTERNAL_PACKAGE, code))
                    .as("the packages that %s uses", ROOT.relativize(file))
                    .isSubsetOf(order.subList(order.indexOf(packageOf(file)), order.size()));
        }
    }

    private static String packageOf(Path file) {
        return file.getParent().getFileName().toString();
    }

    private static List<String> matches(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1)).toList();
    }

    /** The logging backend belongs to the application, and may block or throw. */
    @Test
    void theThreadsOfAReplicaLogOnlyThroughTheGuardedLogger() throws IOException {
        for (String module : List.of("common", "runtime", "client", "storage-file", "transport-tcp")) {
            assertThat(sources(module))
                    .allSatisfy(file -> assertThat(file).content(UTF_8).doesNotContain("org.slf4j"));
        }
    }

    /**
     * Only the examples that operate a cluster use the client for administrators. All may use the builder that
     * {@code Quorate.with} returns.
     */
    @Test
    void applicationsDoNotUseTheInsideOfAReplica() {
        noClasses()
                .that()
                .resideOutsideOfPackage("io.quorate.examples.cluster")
                .should()
                .dependOnClassesThat(describe(
                        "are inside of a replica",
                        type -> type.getPackageName().startsWith("io.quorate.internal")
                                && !type.getSimpleName().equals("ReplicaBuilder")))
                .check(new ClassFileImporter()
                        .withImportOption(new ImportOption.DoNotIncludeTests())
                        .importPackages("io.quorate.examples"));
    }
}
