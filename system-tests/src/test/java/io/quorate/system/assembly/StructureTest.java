package io.quorate.system.assembly;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.library.Architectures.LayeredArchitecture;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import io.quorate.system.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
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
            "extensions/leader-election-pulse",
            "extensions/metrics-micrometer",
            "extensions/storage-memory",
            "extensions/transport-grpc",
            "tools/cli",
            "leader-election-ble",
            "protocol-omnipaxos",
            "protocol-raft",
            "storage-file",
            "transport-tcp");

    private static final String INTERNAL = "io.quorate.internal";

    /** The packages of the runtime, from top to bottom. */
    private static final List<String> LAYERS = List.of(
            "config",
            "replica",
            "recovery",
            "database",
            "clients",
            "admin",
            "autopilot",
            "health",
            "join",
            "verdict",
            "apply",
            "change",
            "peers",
            "epoch",
            "setup",
            "catchup",
            "snapshot",
            "state",
            "request",
            "command",
            "read",
            "wire",
            "log",
            "component",
            "session",
            "format",
            "shape",
            "data",
            "messages",
            "flow",
            "lanes",
            "plugin");

    private static final JavaClasses RUNTIME = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages(INTERNAL);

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
    void aPackageOfTheRuntimeUsesOnlyThoseBelowItInTheArchitecture() {
        LayeredArchitecture rule = layeredArchitecture().consideringOnlyDependenciesInLayers();
        for (int i = 0; i < LAYERS.size(); i++) {
            String layer = LAYERS.get(i);
            String[] itselfAndAbove = LAYERS.subList(0, i + 1).toArray(String[]::new);
            rule = rule.layer(layer).definedBy(INTERNAL + "." + layer);
            rule = rule.whereLayer(layer).mayOnlyBeAccessedByLayers(itselfAndAbove);
        }
        rule.ensureAllClassesAreContainedInArchitecture().check(RUNTIME);
    }

    @Test
    void theArchitectureListsTheLayersInTheirOrder() {
        assertThat(ROOT.resolve("ARCHITECTURE.md"))
                .content(UTF_8)
                .containsSubsequence(
                        LAYERS.stream().map(layer -> "| [`" + layer + "`](").toList());
    }

    @Test
    void theClassesOfAMembershipChangeFormNoCycle() {
        slices().assignedFrom(new SliceAssignment() {
                    @Override
                    public SliceIdentifier getIdentifierOf(JavaClass type) {
                        return type.getPackageName().equals(INTERNAL + ".change")
                                ? SliceIdentifier.of(type.getName().replaceAll("\\$.*", ""))
                                : SliceIdentifier.ignore();
                    }

                    @Override
                    public String getDescription() {
                        return "the top-level classes of the package change";
                    }
                })
                .should()
                .beFreeOfCycles()
                .check(RUNTIME);
    }

    @Test
    void thePartsForPluginsDoNotLogPastSlf4j() throws IOException {
        assertThat(sources("spi"))
                .allSatisfy(file -> assertThat(file).content(UTF_8).doesNotContain("System.getLogger"));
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
     * Only the examples that operate a cluster use the client for administrators. The launcher also asks the runtime's
     * builder for a protocol's usual spelling.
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
