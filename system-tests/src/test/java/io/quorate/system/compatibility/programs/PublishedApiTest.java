package io.quorate.system.compatibility.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.system.Repository;
import io.quorate.system.compatibility.Baseline;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A program that uses only the documented names of the baseline still compiles and links. */
class PublishedApiTest {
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
    void noFurtherInternalTypeEntersTheSignaturesOfADocumentedType() throws IOException {
        try (Build present = Build.present()) {
            assertThat(documented(present).exposedInternals())
                    .as("internal types in signatures; use a published type, or make the member package-private")
                    .containsOnlyKeys(
                            "io.quorate.internal.catchup.TransferSettings",
                            "io.quorate.internal.config.ReplicaBuilder",
                            "io.quorate.internal.data.ReplicaLimits",
                            "io.quorate.internal.session.SessionBounds",
                            "io.quorate.internal.state.SnapshotPolicy");
        }
    }

    private static PublishedTypes documented(Build present) throws IOException {
        return new PublishedTypes(present, new Manual(Repository.ROOT));
    }
}
