package io.quorate.system.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Keeps {@code tools/scripts/mutants.txt} in step with the sources, in the builds that do not try the mistakes. */
@Tag("slow")
class MistakeListTest {
    static List<Mistake> mistakes() throws IOException {
        return MistakeList.read();
    }

    @Test
    void eachMistakeHasItsOwnName() throws IOException {
        assertThat(mistakes()).extracting(Mistake::name).isNotEmpty().doesNotHaveDuplicates();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("mistakes")
    void aMistakeMatchesItsSourceOnceAndNamesExistingTests(Mistake mistake) throws IOException {
        assertThat(mistake.patchedSource()).as(mistake.name()).isNotEqualTo(Files.readString(mistake.source()));
        for (NamedTest test : mistake.namedTests()) {
            String source = Files.readString(test.source());
            test.nestedClass()
                    .ifPresent(nested -> assertThat(source.contains("class " + nested + " "))
                            .as("%s: %s has a class %s", mistake, test.source(), nested)
                            .isTrue());
            String methods = source + sourceOfSuperclass(test, source);
            test.method()
                    .ifPresent(method -> assertThat(methods.contains("void " + method + "("))
                            .as("%s: %s has a method %s", mistake, test.source(), method)
                            .isTrue());
        }
    }

    /** Returns an empty text if the test has no superclass in this repository. */
    private static String sourceOfSuperclass(NamedTest test, String source) throws IOException {
        String name = test.binaryName().replaceFirst(".*[.$]", "");
        Optional<Path> file = Pattern.compile("class " + name + " extends (\\w+)")
                .matcher(source)
                .results()
                .findFirst()
                .flatMap(superclass -> SourceFiles.nearest(test.module(), superclass.group(1)));
        return file.isPresent() ? Files.readString(file.get()) : "";
    }
}
