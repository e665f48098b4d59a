package io.quorate.system.compatibility.programs;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.system.Repository;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A break of the first promise is listed with its gain and its upgrade step, and nothing else is listed. */
class DeliberateBreaksTest {
    private static final DeliberateBreaks ONE = DeliberateBreaks.parse("""
            # A comment.

            Api loses a method
            gain: No result is wrong.
            step: Call the other method.
            java: Api#m(): method removed
            item: setting a = 1
            """);

    @Test
    void theReleaseNotesRepeatEachUpgradeStep() throws IOException {
        String page = "docs/releases/" + System.getProperty("tests.version").replaceAll("-.*", "") + ".md";

        DeliberateBreaks.listed().requireStepsIn(page, Repository.read(Repository.ROOT.resolve(page)));
    }

    @Test
    void aPageWithoutAStepFails() {
        ONE.requireStepsIn("notes.md", "1. Call the\n   [other method](api.md#other).");

        assertThatThrownBy(() -> ONE.requireStepsIn("notes.md", "Call a method."))
                .hasMessageContainingAll("notes.md", "Api loses a method", "Call the other method.");
    }

    @Test
    void anEntryExcusesOnlyItsOwnChange() {
        ONE.requireExactly(DeliberateBreaks.JAVA, List.of("Api#m(): method removed"));
        ONE.requireExactly(DeliberateBreaks.ITEM, List.of("setting a = 1"));

        assertThatThrownBy(() -> ONE.requireExactly(DeliberateBreaks.ITEM, List.of("setting a = 1", "setting b = 2")))
                .hasMessageContaining("documents:\nitem: setting b = 2\nRestore");
    }

    @Test
    void anEntryForAnUnchangedNameFails() {
        assertThatThrownBy(() -> ONE.requireExactly(DeliberateBreaks.JAVA, List.of()))
                .hasMessageContaining("Remove these lines:\njava: Api#m(): method removed");
    }

    @ParameterizedTest
    @ValueSource(strings = {"gain: a", "step: b", "gain: a\nstep: ", "gain: a\nstep: b\njav: c"})
    void anIncompleteEntryFails(String lines) {
        assertThatThrownBy(() -> DeliberateBreaks.parse("A title\n" + lines))
                .hasMessageContaining("'A title' needs one line");
    }
}
