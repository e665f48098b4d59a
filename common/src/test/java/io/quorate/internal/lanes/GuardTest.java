package io.quorate.internal.lanes;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class GuardTest {
    /** Without file descriptors the JVM cannot load a class, and its error has only the name of the class as its message. */
    @Test
    void theReasonOfAnErrorNamesItsType() {
        assertThat(Guard.reason(new NoClassDefFoundError("io/quorate/Spares")))
                .isEqualTo("java.lang.NoClassDefFoundError: io/quorate/Spares");
        assertThat(Guard.reason(new IllegalStateException("the disk is full"))).isEqualTo("the disk is full");
        assertThat(Guard.reason(new IllegalStateException())).isEqualTo("java.lang.IllegalStateException");
    }
}
