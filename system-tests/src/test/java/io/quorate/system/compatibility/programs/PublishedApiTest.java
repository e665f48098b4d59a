package io.quorate.system.compatibility.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.system.compatibility.Baseline;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A program that was written against a release still compiles and links. */
class PublishedApiTest {
    /** The internal types that programs can reach, with their nested types. They keep their names and packages. */
    private static final Set<String> PUBLISHED_INTERNALS = Set.of(
            "io.quorate.internal.admin.AdminClient",
            "io.quorate.internal.admin.AdminRequest$Backup",
            "io.quorate.internal.admin.BackupFile",
            "io.quorate.internal.admin.NodeView",
            "io.quorate.internal.admin.StateCheck",
            "io.quorate.internal.catchup.TransferSettings",
            "io.quorate.internal.change.ChangeRequest",
            "io.quorate.internal.change.DryRun",
            "io.quorate.internal.config.ReplicaBuilder",
            "io.quorate.internal.data.ReplicaLimits",
            "io.quorate.internal.session.SessionBounds",
            "io.quorate.internal.state.SnapshotPolicy");

    /** The newest release has passed this comparison with all earlier ones, so the gate needs to build only that one. */
    @Tag(Baseline.TAG)
    @ParameterizedTest
    @MethodSource("io.quorate.system.compatibility.Baseline#atThisLevel")
    void thePresentBuildKeepsTheApiOfARelease(Baseline baseline) throws IOException {
        try (Build release = Build.of(baseline);
                Build present = Build.present()) {
            List<String> breaks = ApiComparison.breaks(release, present);

            assertThat(breaks)
                    .withFailMessage("""
                    These changes break programs that were written against release %s:
                      %s
                    Restore each of them, and add the new form beside the old one. The old one may be @Deprecated. \
                    Give a new method of an interface or of an abstract class a default implementation.""", baseline, String.join("\n  ", breaks))
                    .isEmpty();
        }
    }

    @Test
    @Tag("slow")
    void noFurtherInternalTypeEntersAPublishedSignature() throws IOException {
        try (Build present = Build.present()) {
            Map<String, String> internal = new PublishedTypes(present).internal();
            List<String> further = internal.keySet().stream()
                    .filter(type -> !PUBLISHED_INTERNALS.contains(type))
                    .filter(type -> !PUBLISHED_INTERNALS.contains(type.replaceAll("\\$.*", "")))
                    .map(type -> type + " through " + internal.get(type))
                    .toList();

            assertThat(further)
                    .withFailMessage("""
                    Programs can reach these internal types, so the next release would freeze them:
                      %s
                    Use a published type in the signature, or make the member package-private.""", String.join("\n  ", further))
                    .isEmpty();
            assertThat(internal).containsKeys(PUBLISHED_INTERNALS.toArray(String[]::new));
        }
    }
}
