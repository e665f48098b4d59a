package io.quorate.transport.tcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.netty.channel.epoll.Epoll;
import io.quorate.spi.Transport;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The applications in {@code examples/applications/platforms} run on real jars of other versions. */
final class SocketChoiceTest {
    private static final String NATIVE = "netty-transport-native-epoll";
    private static final ClassLoader PRESENT = SocketChoiceTest.class.getClassLoader();

    private final Map<String, String> versions =
            new HashMap<>(NettyVersions.of(PRESENT).byArtifact());

    @Test
    void epollIsUsedWhereItWorks() {
        assumeTrue(Epoll.isAvailable(), "this system has no epoll");
        assertThat(SocketTypes.best()).isEqualTo(SocketTypes.EPOLL);
    }

    @Test
    void aNativeLibraryOfAnotherVersionIsNotUsed() {
        versions.put(NATIVE, "4.2.0.Final");
        assertThat(SocketChoice.choose(new NettyVersions(versions))).isEqualTo(SocketTypes.NIO);
    }

    @Test
    void aNativeLibraryOfAnUnknownVersionIsNotUsed() {
        versions.remove(NATIVE);
        assertThat(SocketChoice.choose(new NettyVersions(versions))).isEqualTo(SocketTypes.NIO);
    }

    @Test
    void theFirstOfTwoEqualArtifactsGivesTheVersion(@TempDir Path directory) throws IOException {
        URL[] jars = {common(directory, "4.2.2.Final"), common(directory, "4.2.1.Final")};
        try (URLClassLoader loader = new URLClassLoader(jars, null)) {
            assertThat(NettyVersions.of(loader)).hasToString("netty-common 4.2.2.Final");
        }
    }

    @Test
    void aShadedCopyDoesNotGiveTheVersion(@TempDir Path directory) throws IOException {
        URL[] jars = {common(directory, "4.1.100.Final"), common(directory, "4.2.1.Final")};
        Files.createFile(Files.createDirectories(directory.resolve("4.2.1.Final/io/netty/util"))
                .resolve("NetUtil.class"));
        try (URLClassLoader loader = new URLClassLoader(jars, null)) {
            assertThat(NettyVersions.of(loader)).hasToString("netty-common 4.2.1.Final");
        }
    }

    private static URL common(Path directory, String version) throws IOException {
        Path root = directory.resolve(version);
        Path artifact = Files.createDirectories(root.resolve("META-INF/maven/io.netty/netty-common"));
        Files.writeString(artifact.resolve("pom.properties"), "version=" + version);
        return root.toUri().toURL();
    }

    @Test
    void aTransportOnAnOldNettyIsNotPolled() throws ReflectiveOperationException {
        ClassLoader old = new WithoutNetty42();
        Class<?> settings = old.loadClass(TcpSettings.class.getName());
        try (Transport transport = (Transport) old.loadClass(TcpTransport.class.getName())
                .getConstructor(settings)
                .newInstance(settings.getMethod("defaults").invoke(null))) {
            assertThat(transport.polled()).isEmpty();
        }
    }

    /** Loads the transport again, and hides the classes that Netty 4.1 lacks. */
    private static final class WithoutNetty42 extends ClassLoader {
        WithoutNetty42() {
            super(PRESENT);
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (name.contains("IoHandler") || name.contains("IoEventLoop")) {
                throw new ClassNotFoundException(name);
            }
            if (!name.startsWith("io.quorate.transport.tcp.")) {
                return super.loadClass(name, resolve);
            }
            try (var bytes = PRESENT.getResourceAsStream(name.replace('.', '/') + ".class")) {
                byte[] type = bytes.readAllBytes();
                return defineClass(name, type, 0, type.length);
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }
    }
}
