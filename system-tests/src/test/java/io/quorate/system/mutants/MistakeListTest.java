package io.quorate.system.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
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
            test.method()
                    .ifPresent(method -> assertThat(source.contains("void " + method + "("))
                            .as("%s: %s declares a method %s", mistake, test.source(), method)
                            .isTrue());
        }
    }
}
