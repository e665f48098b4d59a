package io.quorate.testkit;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.quorate.testkit.sim.LifeSearch;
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
                .layer("search")
                .definedBy(KIT + ".internal.search")
                .layer("life")
                .definedBy(KIT + ".internal.life")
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
                .definedBy(KIT + ".(arch|core|disk|election|mutant|toy)", KIT + ".internal.(platform|variant|verdict)")
                .whereLayer("check")
                .mayOnlyAccessLayers("tools")
                .whereLayer("search")
                .mayOnlyBeAccessedByLayers("applications")
                .whereLayer("life")
                .mayNotBeAccessedByAnyLayer()
                .whereLayer("contract")
                .mayNotBeAccessedByAnyLayer()
                .whereLayer("sim")
                .mayOnlyBeAccessedByLayers("applications", "contract", "life", "search")
                .whereLayer("oracle")
                .mayOnlyBeAccessedByLayers("sim", "life", "search")
                .whereLayer("oracle")
                .mayOnlyAccessLayers("engine", "model")
                .whereLayer("engine")
                .mayOnlyBeAccessedByLayers("sim", "life", "search", "oracle")
                .whereLayer("engine")
                .mayNotAccessAnyLayer()
                .whereLayer("model")
                .mayNotAccessAnyLayer()
                .whereLayer("tools")
                .mayOnlyAccessLayers("model")
                // The only cycle: users call LifeSearch in sim, and its implementation builds on sim.
                .ignoreDependency(belongToAnyOf(LifeSearch.class), resideInAPackage(KIT + ".internal.life"))
                .check(new ClassFileImporter()
                        .withImportOption(new ImportOption.DoNotIncludeTests())
                        .importPackages(KIT));
    }
}
