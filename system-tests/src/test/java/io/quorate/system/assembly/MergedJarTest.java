package io.quorate.system.assembly;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.quorate.internal.config.ReferenceSettings;
import io.quorate.spi.plugin.Plugin;
import io.quorate.spi.plugin.Settings;
import io.quorate.system.Repository;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Loads the defaults from an application's jars: separate ones, or a merged one with a single {@code reference.conf}. */
class MergedJarTest {
    private static final ClassLoader SEPARATE_JARS = MergedJarTest.class.getClassLoader();

    @TempDir
    private Path directory;

    private Config defaultsIfTheRemainingFileIs(String text) throws IOException {
        URL remaining = Files.writeString(directory.resolve("reference.conf"), text)
                .toUri()
                .toURL();
        ClassLoader merged = new ClassLoader(SEPARATE_JARS) {
            @Override
            public Enumeration<URL> getResources(String name) throws IOException {
                return name.equals("reference.conf")
                        ? Collections.enumeration(List.of(remaining))
                        : super.getResources(name);
            }
        };
        return ReferenceSettings.load(List.of(merged)).defaults();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "runtime",
                "protocol-omnipaxos",
                "protocol-raft",
                "leader-election-ble",
                "leader-election-pulse",
                "storage-file",
                "storage-memory",
                "transport-tcp",
                "transport-grpc"
            })
    void aModuleKeepsItsDefaults(String module) throws IOException {
        Config defaults = defaultsIfTheRemainingFileIs("library.size = 1");
        Config own = ConfigFactory.parseString(
                Repository.read(Repository.module(module).resolve("src/main/resources/reference.conf")));
        assertThat(own.withFallback(defaults).resolve()).isEqualTo(defaults);
    }

    @Test
    void theApplicationsFileOverridesOneDefaultAndKeepsTheOthers() throws IOException {
        Config defaults = defaultsIfTheRemainingFileIs("quorate.protocol-raft.election-timeout = 7s");
        assertThat(defaults.getString("quorate.protocol-raft.election-timeout")).isEqualTo("7s");
        assertThat(defaults.getObject("quorate.protocol-raft")).hasSizeGreaterThan(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theApplicationWinsInAConcatenatedFile(boolean comesFirst) throws IOException {
        String own = "quorate.protocol-raft.election-timeout = 7s\n";
        String raft = Repository.read(Repository.module("protocol-raft").resolve("src/main/resources/reference.conf"));
        Config defaults = defaultsIfTheRemainingFileIs(comesFirst ? own + raft : raft + own);
        assertThat(defaults.getString("quorate.protocol-raft.election-timeout")).isEqualTo("7s");
        assertThat(new Settings(defaults).isDefault("quorate.protocol-raft.election-timeout"))
                .isTrue();
    }

    /** Quorate's jars are first on the class path, and the application's is last. */
    @ParameterizedTest
    @CsvSource({"a, z", "z, a"})
    void theApplicationOverridesPluginsAndQuorateWhateverItsJarIsNamed(String application, String plugin)
            throws IOException {
        URL[] jars = {
            jar(plugin, "quorate { storage-tape { speed = 1, reels = 1 }, sessions.max = 1, clients.max = 1 }"),
            jar(
                    application,
                    "quorate { storage-tape.speed = 2, sessions.max = 2, protocol-raft.max-pending-reads = 2 }")
        };
        Path services = Files.createDirectories(directory.resolve(plugin).resolve("META-INF/services"));
        Files.writeString(services.resolve(Plugin.class.getName()), "");
        try (URLClassLoader loader = new URLClassLoader(jars, SEPARATE_JARS)) {
            Config defaults = ReferenceSettings.load(List.of(loader)).defaults().getConfig("quorate");
            assertThat(List.of("storage-tape.speed", "sessions.max", "protocol-raft.max-pending-reads"))
                    .allMatch(key -> defaults.getInt(key) == 2);
            assertThat(List.of("storage-tape.reels", "clients.max")).allMatch(key -> defaults.getInt(key) == 1);
        }
    }

    private URL jar(String name, String settings) throws IOException {
        Path root = Files.createDirectory(directory.resolve(name));
        Files.writeString(root.resolve("reference.conf"), settings);
        return root.toUri().toURL();
    }
}
