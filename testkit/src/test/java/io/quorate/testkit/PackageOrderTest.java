package io.quorate.testkit;

import static com.tngtech.archunit.library.Architectures.layeredArchitecture;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The simulator uses its oracles and its engine, and neither of them depends on what users call. */
@Tag("slow")
class PackageOrderTest {
    private static final String KIT = "io.quorate.testkit";

    @Test
    void eachPackageUsesOnlyThePackagesBelowIt() {
        layeredArchitecture()
                .consideringOnlyDependenciesInAnyPackage(KIT + "..")
                .ensureAllClassesAreContainedInArchitecture()
                .layer("applications")
                .definedBy(KIT)
                .layer("check")
                .definedBy(KIT + ".internal.check")
                .layer("fake")
                .definedBy(KIT + ".internal.fake")
                .layer("contract")
                .definedBy(KIT + ".contract")
                .layer("sim")
                .definedBy(KIT + ".sim")
                .layer("oracle")
                .definedBy(KIT + ".internal.oracle")
                .layer("engine")
                .definedBy(KIT + ".internal.engine")
                .layer("model")
                .definedBy(KIT + ".model")
                .layer("tools")
                .definedBy(
                        KIT + ".(arch|core|disk|election|history|mutant|toy)",
                        KIT + ".internal.(platform|variant|verdict)")
                .whereLayer("check")
                .mayOnlyAccessLayers("tools")
                .whereLayer("fake")
                .mayNotBeAccessedByAnyLayer()
                .whereLayer("contract")
                .mayNotBeAccessedByAnyLayer()
                .whereLayer("sim")
                .mayOnlyBeAccessedByLayers("applications", "contract")
                .whereLayer("oracle")
                .mayOnlyBeAccessedByLayers("sim")
                .whereLayer("oracle")
                .mayOnlyAccessLayers("engine", "model")
                .whereLayer("engine")
                .mayOnlyBeAccessedByLayers("sim", "oracle")
                .whereLayer("engine")
                .mayNotAccessAnyLayer()
                .whereLayer("model")
                .mayNotAccessAnyLayer()
                .whereLayer("tools")
                .mayOnlyAccessLayers("model")
                .check(new ClassFileImporter()
                        .withImportOption(new ImportOption.DoNotIncludeTests())
                        .importPackages(KIT));
    }
}
