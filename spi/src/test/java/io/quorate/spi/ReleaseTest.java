package io.quorate.spi;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

class ReleaseTest {
    private static final Release OLD = new Release("0.1", 1, 3);
    private static final Release NEW = new Release("0.2", 3, 4);
    private static final Release LATER = new Release("0.3", 4, 5);

    /** Maven sets the property. The tests of this module run on its class directory, which has no manifest. */
    @Test
    @EnabledIfSystemProperty(named = "tests.version", matches = ".+")
    void thePresentReleaseHasTheVersionOfTheBuild() {
        assertThat(Release.PRESENT.version()).isEqualTo(System.getProperty("tests.version"));
    }

    @Test
    void twoReleasesUseTheNewestFormatThatBothKnow() {
        assertThat(OLD.common(NEW)).hasValue(3);
        assertThat(NEW.common(OLD)).hasValue(3);
        assertThat(NEW.common(LATER)).hasValue(4);
        assertThat(OLD.common(OLD)).hasValue(3);
        assertThat(OLD.common(LATER)).isEmpty();
        assertThat(LATER.common(OLD)).isEmpty();
    }

    @Test
    void theReleaseOfARefusingNodeIsReadFromItsSentence() {
        NodeId n2 = NodeId.of("n2");
        assertThat(Release.ofMismatch(n2, OLD.mismatch("n2", "n1", LATER))).contains(OLD);
        assertThat(Release.ofMismatch(n2, OLD.mismatch("n3", "n1", LATER))).isEmpty();
        assertThat(Release.ofMismatch(n2, "it belongs to cluster billing, not to orders"))
                .isEmpty();
    }

    @Test
    void whoeverIsOlderIsUpgradedFirst() {
        assertThat(OLD.mismatch("n1", "n2", LATER))
                .isEqualTo(
                        "n1 runs release 0.1 (formats 1 to 3), n2 runs release 0.3 (formats 4 to 5); upgrade n1 first, to a"
                                + " release that also knows format 4");
        assertThat(LATER.mismatch("n1", "n2", OLD))
                .endsWith("; upgrade n2 first, to a release that also knows format 4");
    }
}
