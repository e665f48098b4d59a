package io.quorate.internal.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.spi.ReplicaObserver;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class GuardedObserverTest {
    /** Finds the methods by reflection, so that this test also checks a new one. */
    static Stream<Method> methods() {
        return Arrays.stream(ReplicaObserver.class.getMethods())
                .filter(method -> !Modifier.isStatic(method.getModifiers()));
    }

    @ParameterizedTest
    @MethodSource("methods")
    void passesOnEachCallAndSurvivesItsFailure(Method method) throws ReflectiveOperationException {
        List<List<Object>> calls = new ArrayList<>();
        Object observer = Proxy.newProxyInstance(
                ReplicaObserver.class.getClassLoader(),
                new Class<?>[] {ReplicaObserver.class},
                (self, called, values) -> {
                    calls.add(List.of(called, Arrays.asList(values)));
                    throw new AssertionError("the observer fails");
                });
        Object[] values = Arrays.stream(method.getParameterTypes())
                .map(type -> type == long.class ? 42L : null)
                .toArray();
        method.invoke(new GuardedObserver((ReplicaObserver) observer), values);
        assertThat(calls).containsExactly(List.of(method, Arrays.asList(values)));
    }
}
