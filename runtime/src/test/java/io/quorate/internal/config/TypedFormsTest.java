package io.quorate.internal.config;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.quorate.Quorate;
import io.quorate.internal.setup.ReplicaSettings;
import io.quorate.spi.plugin.Plugin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Values as people type them: letter case, units, spaces and quotes. */
class TypedFormsTest extends ConfCase {
    private ReplicaSettings settings(Config config) {
        ClassLoader loader = getClass().getClassLoader();
        return new PartsFactory(
                        config, Plugins.find(plugins, loader), ReferenceSettings.load(List.of(loader)), Overrides.NONE)
                .check()
                .settings();
    }

    private List<String> warnings(String text) {
        return builder().risks(Quorate.read(file(text))).stream()
                .filter(risk -> !risk.key().equals("quorate.members"))
                .map(this::plain)
                .toList();
    }

    @Test
    void aPropertiesFileWithQuotesSpacesAndCapitalsEqualsACleanFile() throws IOException {
        Path typed = Files.writeString(directory.resolve("n1.properties"), """
                quorate.cluster = orders
                quorate.node = n1\s
                quorate.protocol = "Solo"
                quorate.storage = MEMORY\s
                quorate.transport = 'none'
                quorate.leader-election = Automatic
                quorate.reconfiguration = STOP_SIGN
                quorate.reconfiguration-policy.donors = Leader\s
                quorate.members.n1 = "10.0.0.1:7400"\s
                quorate.forwarding = False
                quorate.limits.deadline = 1min
                quorate.limits.pending-bytes = 64mb
                quorate.limits.waiting-reads = "7"
                """);
        String clean =
                withLines("forwarding = false", "limits { deadline = 60s, pending-bytes = 64MB, waiting-reads = 7 }");
        assertThat(settings(Quorate.read(typed))).isEqualTo(settings(ConfigFactory.parseString(clean)));
    }

    @Test
    void aPluginThatReadsItsConfigDirectlyGetsUsualSpellingsAndUnchangedTexts() {
        List<Config> seen = new ArrayList<>();
        plugins.set(0, FakePlugin.of(Plugin.Role.STORAGE, "memory", section -> {
            seen.add(section);
            return binder -> {};
        }));
        plugins.set(1, FakePlugin.of(Plugin.Role.TRANSPORT, "none", section -> {
            seen.add(section);
            return binder -> {};
        }));
        settings(ConfigFactory.parseString(withLines(
                "storage-memory { sync = OFF, segment-bytes = 512KB, password = \" True\" }",
                "transport-none { keep-alive = PT10S, bind = \"'A' \" }")));
        assertThat(seen.get(0).getBoolean("sync")).isFalse();
        assertThat(seen.get(0).getBytes("segment-bytes")).isEqualTo(512_000);
        assertThat(seen.get(0).getString("password")).isEqualTo(" True");
        assertThat(seen.get(1).getDuration("keep-alive")).isEqualTo(Duration.ofSeconds(10));
        assertThat(seen.get(1).getString("bind")).isEqualTo("'A' ");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            limits.deadline = 2 Hours                   | this is 2h, but must be
            limits.DEADLINE = 2s                        | did you mean 'deadline'?
            limits.tail-bytes = "1e99999999 MB"         | is not a size in bytes
            sessions.max = 20.000                       | '20.000' is not a whole number
            sessions.max = "10.500"                     | '10.500' is not a whole number
            sessions.max = 1e30                         | '1e30' is out of range
            reconfiguration-policy.lag = NaN            | 'NaN' is not a whole number
            reconfiguration-policy.lag = 5d             | this is not a whole number
            max-application-version = 1.10              | this is not a whole number
            quorums { prepare = 1.9, accept = 1 }       | quorums.prepare: this is not a whole number
            transport-none.max-connections = 2.000      | '2.000' is not a whole number
            limits.command-bytes = 64.000               | '64.000' is not a size in bytes
            limits.deadline = 30.000ms                  | this is not a whole number
            reconfiguration-policy.donors = Nobody      | write all or leader
            members = ["a:1", "b:1"]                    | write for instance members { n1 =
            storage-memory.directory = ./data//n1       | // begins a comment, so the directory is ./data;
            """)
    void aMistakeIsNamedWithItsLine(String line, String cause) {
        assertThat(problems(withLines(line))).singleElement().asString().contains(cause, "at n1.conf: " + NEXT);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            limits.deadline = 10             | 10 has no unit, so it means milliseconds; write 10ms, or 10s
            transport-none.keep-alive = "5"  | 5 has no unit, so it means milliseconds
            snapshots.bytes = 1.000 mb       | the point in 1.000 mb is a decimal point
            cluster = 'orders'               | the name of the cluster is <'orders'>
            cluster = "orders "              | the name of the cluster is <orders >
            }, Quorate { forwarding = false  | these settings are ignored
            """)
    void aDoubtfulValueGetsAWarning(String line, String warning) {
        assertThat(warnings(withLines(line))).singleElement().asString().contains(warning, "at n1.conf: " + NEXT);
    }

    @Test
    void doubtfulValuesKeepTheirMeaning() {
        assertThat(settings(ConfigFactory.parseString(withLines("limits.deadline = 10"))))
                .isEqualTo(settings(ConfigFactory.parseString(withLines("limits.deadline = 10ms"))));
        assertThat(settings(ConfigFactory.parseString(withLines("cluster = 'A'")))
                        .initialCluster()
                        .cluster())
                .isEqualTo("'A'");
    }

    @Test
    void clearValuesGetNoWarning() {
        assertThat(warnings(withLines(
                        "reconfiguration-policy.retention = 0",
                        "limits { deadline = 1min, command-bytes = 4096 }",
                        "storage-memory.directory = ./data //n1")))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"// the log", "/// the log", "//"})
    void aCommentMayFollowANewDirectoryDirectly(String comment) {
        assertThat(warnings(withLines("storage-memory.directory = " + directory.resolve("new") + comment)))
                .isEmpty();
    }

    @Test
    void aDirectoryThatACommentCutsIsUsedIfItContainsFiles() {
        assertThat(warnings(withLines("storage-memory.directory = " + directory + "//n1")))
                .singleElement()
                .asString()
                .contains("// begins a comment", "It is used");
    }
}
