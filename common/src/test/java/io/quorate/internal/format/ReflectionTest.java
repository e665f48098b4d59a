package io.quorate.internal.format;

import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.lang.reflect.Field;
import org.junit.jupiter.api.Test;

final class ReflectionTest {
    @Test
    void aPackageThatIsNotOpenGetsTheLineThatOpensIt() throws NoSuchFieldException {
        Field closed = Integer.class.getDeclaredField("value");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Reflection.open(closed))
                .withMessageStartingWith("java.lang.Integer is stored by reflection")
                .withMessageEndingWith("module-info.java of module java.base: opens java.lang;");
    }
}
