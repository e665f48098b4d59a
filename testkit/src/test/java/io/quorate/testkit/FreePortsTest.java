package io.quorate.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.testkit.mutant.ReloadingLoader;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FreePortsTest {
    /** More than one block. Without reservations, eight such series nearly always have a port in common. */
    private static final int PORTS = 600;

    /** A class that is loaded again shares only the operating system with the first one, as another process does. */
    private static Method nextOfAnotherProcess() throws ReflectiveOperationException {
        ClassLoader loader = new ReloadingLoader(FreePorts.class.getClassLoader()) {
            @Override
            protected boolean isOurs(String name) {
                return name.equals(FreePorts.class.getName());
            }
        };
        return loader.loadClass(FreePorts.class.getName()).getMethod("next");
    }

    @Test
    void processesNeverGetTheSamePort() throws ReflectiveOperationException {
        List<Method> processes = new ArrayList<>();
        List<Object> ports = new ArrayList<>();
        for (int process = 0; process < 8; process++) {
            processes.add(nextOfAnotherProcess());
        }
        for (int i = 0; i < PORTS; i++) {
            for (Method next : processes) {
                ports.add(next.invoke(null));
            }
        }

        assertThat(ports.stream().distinct().count()).as("different ports").isEqualTo(ports.size());
    }
}
