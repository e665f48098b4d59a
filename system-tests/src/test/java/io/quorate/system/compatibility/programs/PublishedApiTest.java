package io.quorate.system.compatibility.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.system.Repository;
import io.quorate.system.compatibility.Baseline;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Member;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A program that uses only the documented names of the baseline still compiles and links. */
class PublishedApiTest {
    private static final Pattern HIDDEN = Pattern.compile("@hidden\\b.*?\\*/([^{;=]*)", Pattern.DOTALL);

    @Test
    @Tag(Baseline.TAG)
    void thePresentBuildKeepsTheDocumentedNamesOfTheBaseline(@TempDir Path sources) throws IOException {
        try (Build release = Build.of(Baseline.newest());
                Build present = Build.present()) {
            Manual manual = Manual.of(Baseline.newest(), sources);

            DeliberateBreaks.listed()
                    .requireExactly(DeliberateBreaks.JAVA, ApiComparison.breaks(release, manual, present));
        }
    }

    @Test
    @Tag("slow")
    void everyPublicTypeOfTheApiIsDocumented() throws IOException {
        try (Build present = Build.present()) {
            List<Class<?>> api = present.artifacts().stream()
                    .filter(artifact -> artifact.id().equals("quorate-api"))
                    .flatMap(artifact -> artifact.classNames().stream())
                    .<Class<?>>map(name -> present.type(name).orElseThrow())
                    .filter(type -> type.getDeclaringClass() == null && Modifier.isPublic(type.getModifiers()))
                    .toList();

            assertThat(api).isNotEmpty().isSubsetOf(documented(present).all());
        }
    }

    @Test
    @Tag("slow")
    void noVisibleMemberOfADocumentedTypeNamesAnInternalType() throws IOException {
        try (Build present = Build.present()) {
            List<String> visible = new ArrayList<>();
            for (var exposed : documented(present).exposedInternals().entrySet()) {
                if (!isHidden(present, exposed.getKey(), exposed.getValue())) {
                    visible.add(PublishedTypes.declaration(exposed.getKey()));
                }
            }

            assertThat(visible)
                    .as(
                            "members that name internal types; use a published type, or make them package-private or @hidden")
                    .isEmpty();
        }
    }

    /** Covers internal supertypes, and the types in the signatures of {@code AdminClient} and {@code ChangeRequest}. */
    @Test
    @Tag("slow")
    void theRuntimeExportsOnlyTheInternalPackagesOfDocumentedTypes() throws IOException {
        List<String> exported = Pattern.compile("exports ([\\w.]+);")
                .matcher(Files.readString(Repository.ROOT.resolve("runtime/src/main/java/module-info.java")))
                .results()
                .map(export -> export.group(1))
                .filter(PublishedTypes::isInternal)
                .toList();
        try (Build present = Build.present()) {
            assertThat(documented(present).all().stream()
                            .map(Class::getPackageName)
                            .filter(PublishedTypes::isInternal)
                            .distinct())
                    .containsExactlyInAnyOrderElementsOf(exported)
                    .containsExactlyInAnyOrder("io.quorate.internal.admin", "io.quorate.internal.change");
        }
    }

    /** Reads the source, because class files have no Javadoc. The internal types tell overloads apart. */
    private static boolean isHidden(Build build, Member member, List<String> internals) throws IOException {
        Class<?> owner = member.getDeclaringClass();
        String name = member instanceof Constructor ? owner.getSimpleName() : member.getName();
        String file = Artifact.fileOf(owner.getNestHost().getName());
        Artifact artifact = build.artifacts().stream()
                .filter(candidate -> candidate.files().containsKey(file))
                .findFirst()
                .orElseThrow();
        Path source = artifact.pom().directory().resolve("src/main/java").resolve(file.replace(".class", ".java"));
        return HIDDEN.matcher(Files.readString(source))
                .results()
                .map(declaration -> List.of(declaration.group(1).strip().split("\\W+")))
                .anyMatch(words -> words.equals(List.of("public", name)) // A record's compact constructor.
                        || (words.contains(name)
                                && internals.stream().allMatch(type -> words.contains(type.replaceAll(".*[.$]", "")))));
    }

    private static PublishedTypes documented(Build present) throws IOException {
        return new PublishedTypes(present, new Manual(Repository.ROOT));
    }
}
