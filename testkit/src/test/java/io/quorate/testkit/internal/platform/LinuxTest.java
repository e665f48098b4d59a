package io.quorate.testkit.internal.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.opentest4j.TestAbortedException;

class LinuxTest {
    private final List<String> lines = new ArrayList<>();

    @Test
    void anotherSystemSkipsWithOneLineForEachReason() {
        Linux mac = new Linux("Mac OS X", false, lines::add);
        for (String feature : List.of("gcc", "/proc", "gcc")) {
            assertThatThrownBy(() -> mac.check(feature, true)).isInstanceOf(TestAbortedException.class);
        }
        assertThat(lines)
                .containsExactly(
                        "Tests that need Linux with gcc are SKIPPED on this Mac OS X",
                        "Tests that need Linux with /proc are SKIPPED on this Mac OS X");
    }

    @Test
    void theGateFailsInsteadOfSkipping() {
        Linux gate = new Linux("Linux", true, lines::add);
        assertThat(catchThrowable(() -> gate.check("gcc", true))).isNull();
        assertThatThrownBy(() -> gate.check("gcc", false))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("linux.required");
    }
}
