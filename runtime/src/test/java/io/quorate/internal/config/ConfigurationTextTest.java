package io.quorate.internal.config;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.commons.io.ByteOrderMark;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConfigurationTextTest {
    private static final List<String> ENCODINGS = List.of("UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE");

    /** Each round loads the classes again, because only the first reads of a JVM can damage what the library shares. */
    @Test
    void nodesThatStartTogetherRecognizeEveryEncoding(@TempDir Path directory) throws Exception {
        for (String encoding : ENCODINGS) {
            Files.writeString(directory.resolve(encoding), "\ufeffa = 1", Charset.forName(encoding));
        }
        URL[] classPath = {
            locationOf(ConfigurationText.class), locationOf(Config.class), locationOf(ByteOrderMark.class)
        };
        ExecutorService threads = Executors.newFixedThreadPool(2);
        try {
            for (int round = 0; round < 50; round++) {
                try (URLClassLoader loader = new URLClassLoader(classPath, null)) {
                    Method read =
                            loader.loadClass(ConfigurationText.class.getName()).getDeclaredMethod("read", Path.class);
                    read.setAccessible(true);
                    CyclicBarrier start = new CyclicBarrier(2);
                    Callable<Void> node = () -> {
                        start.await();
                        for (String encoding : ENCODINGS) {
                            assertThat(read.invoke(null, directory.resolve(encoding)))
                                    .asString()
                                    .contains("text=a = 1,");
                        }
                        return null;
                    };
                    for (Future<Void> result : threads.invokeAll(List.of(node, node))) {
                        result.get();
                    }
                }
            }
        } finally {
            threads.shutdownNow();
        }
    }

    private static URL locationOf(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation();
    }
}
