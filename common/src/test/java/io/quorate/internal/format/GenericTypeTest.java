package io.quorate.internal.format;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Command;
import java.lang.reflect.GenericArrayType;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class GenericTypeTest {
    static class Base<K, V> {
        Map<K, List<? extends V[]>> inherited;
    }

    static class Middle<T> extends Base<String, T> {}

    static class Leaf extends Middle<Long> {
        Map<String, List<? extends Long[]>> written;
    }

    interface Write<R> extends Command<Leaf, List<R>> {}

    interface Put extends Write<byte[]> {}

    @Test
    void aMemberGetsTheArgumentsOfAllSubclasses() throws NoSuchFieldException {
        GenericType inherited = GenericType.of(Leaf.class)
                .resolve(Base.class.getDeclaredField("inherited").getGenericType());
        assertThat(inherited)
                .isEqualTo(GenericType.of(Leaf.class.getDeclaredField("written").getGenericType()))
                .hasToString("java.util.Map<java.lang.String, java.util.List<? extends java.lang.Long[]>>");
        assertThat(inherited.raw()).isEqualTo(Map.class);
    }

    @Test
    void theResultOfACommandIsFoundThroughInterfaces() {
        assertThat(CommandFormat.resultOf(Put.class)).hasToString("java.util.List<byte[]>");
        assertThat(CommandFormat.resultOf(Command.class).raw()).isEqualTo(Object.class);
    }

    @Test
    void arraysHaveOneForm() {
        assertThat(GenericType.of(byte[][].class).type()).isInstanceOf(GenericArrayType.class);
        assertThat(GenericType.of(byte[][].class).raw()).isEqualTo(byte[][].class);
    }
}
