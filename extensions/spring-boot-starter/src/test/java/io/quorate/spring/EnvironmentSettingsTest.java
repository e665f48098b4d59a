package io.quorate.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import io.quorate.Quorate;
import io.quorate.api.ConfigurationException;
import io.quorate.internal.config.ReferenceSettings;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.core.env.AbstractEnvironment;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.io.ByteArrayResource;

class EnvironmentSettingsTest {
    private static final String VALID = """
            quorate:
              cluster: counter
              node: node-1
              protocol: raft
              storage-file.directory: data/${quorate.node}
              members:
                node-1: 127.0.0.1:7421
            """;
    private static final ConfigObject KNOWN = ConfigFactory.parseString("storage-tape { drives = [], robots = null }")
            .root()
            .withFallback(ReferenceSettings.load(List.of(EnvironmentSettingsTest.class.getClassLoader()))
                    .root());

    private static Config read(String yaml, String... variables) throws IOException {
        return read(yaml, StarterCase.variables(variables));
    }

    private static Config read(String yaml, PropertySource<?> overrides) throws IOException {
        ConfigurableEnvironment environment = new AbstractEnvironment() {};
        environment.getPropertySources().addLast(overrides);
        new YamlPropertySourceLoader()
                .load("yaml", new ByteArrayResource(yaml.getBytes(UTF_8), "application.yaml"))
                .forEach(environment.getPropertySources()::addLast);
        ConfigurationPropertySources.attach(environment);
        return EnvironmentSettings.read(environment, KNOWN);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            QUORATE_STORAGEFILE_DIRECTORY            | storage-file.directory
            QUORATE_STORAGE_FILE_DIRECTORY           | storage-file.directory
            QUORATE_STORAGE                          | storage
            QUORATE_STATE_DIRECTORY                  | state.directory
            QUORATE_TRANSPORTTCP_TLS_DIRECTORY       | transport-tcp.tls.directory
            QUORATE_SESSIONS_MAX                     | sessions.max
            QUORATE_SESSIONS_MAX_BYTES               | sessions.max-bytes
            QUORATE_MEMBERS_NODE1                    | members.node-1
            QUORATE_MEMBERS_NODE_1                   | members.node-1
            QUORATE_MEMBERS_NODE_2                   | members.node-2
            """)
    void aVariableOverridesTheSettingWithItsRelaxedName(String variable, String key) throws IOException {
        assertThat(read(VALID, variable + "=other").getString("quorate." + key)).isEqualTo("other");
    }

    @Test
    void theRightsOfAClientAreAListThatAVariableReplaces() throws IOException {
        String rights = VALID + "  clients.allow:\n    night-shift: [Add, subscribe]\n    audit: [Sum, subscribe]";
        Config config = read(
                rights,
                "QUORATE_CLIENTS_ALLOW_AUDIT_0=Add",
                "QUORATE_CLIENTS_ALLOW_DAY_SHIFT_0=Sum",
                "QUORATE_CLIENTS_ALLOW_LATE_SHIFT=Add,Sum");

        assertThat(config.getObject("quorate.clients.allow").unwrapped())
                .isEqualTo(Map.of(
                        "night-shift", List.of("Add", "subscribe"),
                        "audit", List.of("Add"),
                        "day-shift", List.of("Sum"),
                        "late-shift", "Add,Sum"));
    }

    @Test
    void aFileMayUseCamelCaseAndPlaceholders() throws IOException {
        Config config = read(VALID + "  limits.pendingBytes: ${PENDING:2MiB}", "QUORATE_NODE=n2");

        assertThat(config.getString("quorate.limits.pending-bytes")).isEqualTo("2MiB");
        assertThat(config.getString("quorate.storage-file.directory")).isEqualTo("data/n2");
    }

    @Test
    void aNumberInYamlLosesNoDigits() throws IOException {
        assertThat(Quorate.check(read(VALID + "  snapshots.entries: 1e6\n  sessions.max: 20000")))
                .isEmpty();
        assertThat(Quorate.check(read(VALID + "  sessions.max: 20.000", "QUORATE_CLIENTS_MAX=2.500")))
                .hasSize(2)
                .allMatch(problem -> problem.text().contains("is not a whole number"));
    }

    @Test
    void membersKeepTheirNames() throws IOException {
        Config config = read("quorate.members: { n1: a, n-2: b }\nquorate: { members: { 0: c } }");

        assertThat(config.getObject("quorate.members").unwrapped()).isEqualTo(Map.of("n1", "a", "n-2", "b", "0", "c"));
        assertThat(read("quorate.members: { 0: a }").getString("quorate.members.0"))
                .isEqualTo("a");
    }

    @Test
    void aListIsReplacedAsAWhole() throws IOException {
        String yaml = "quorate.storage-tape: { drives: [a, '${B:b}', c], robots: [{ arm: left }] }";
        String drives = "quorate.storage-tape.drives";

        assertThat(read(yaml).getStringList(drives)).containsExactly("a", "b", "c");
        assertThat(read(yaml).getAnyRef("quorate.storage-tape.robots")).isEqualTo(List.of(Map.of("arm", "left")));
        assertThat(read(yaml, "QUORATE_STORAGETAPE_DRIVES_0=x").getStringList(drives))
                .containsExactly("x");
        assertThat(read(yaml, "QUORATE_STORAGETAPE_DRIVES=x, y").getStringList(drives))
                .containsExactly("x", "y");
        assertThat(read(drives + ": []").getStringList(drives)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"QUORATE", "QUORATE_HEADLESS", "QUORATE_CLUSTER", "QUORATE_MEMBERS", "QUORATE_NODE_0"})
    void theVariablesOfAKubernetesServiceChangeNothing(String name) throws IOException {
        assertThat(read(VALID, StarterCase.service(name))).isEqualTo(read(VALID));
    }

    @Test
    void aListOfMembersIsRefused() {
        assertThatThrownBy(() -> read("quorate:\n  node: n1\n  members:\n    - 127.0.0.1:7400\n"))
                .hasMessageContaining("this is a list, but each member needs a name");
    }

    @ParameterizedTest
    @ValueSource(strings = {"SECRET", "TLS_PASSWORD", "TLS", "CLASSPATH", "PEERS", "FENCING_NUMBER"})
    void theVariablesOfTheTransportAndTheLaunchersAreNoSettings(String name) throws IOException {
        assertThat(read(VALID, "QUORATE_" + name + "=x")).isEqualTo(read(VALID));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            `  limits.deadlien: 5s`   | quorate.limits.deadlien: unknown setting; did you mean 'deadline'?
            `  limts.deadline: 5s`    | quorate.limts: unknown setting; did you mean 'limits'?
            `  limits.deadline: soon` | 'soon' is not a duration
            `  port: 7400`            | quorate.port: unknown setting
            `    Node-2: a:1`         | not a node name: 'Node-2'
            `    db.example: a:1`     | not a node name: 'db.example'
            `    "[db.Two]": a:1`     | not a node name: 'db.Two'
            """)
    void aMistakeInAFileIsReportedWithItsLine(String line, String problem) throws IOException {
        assertThat(Quorate.check(read(VALID + line)))
                .singleElement()
                .asString()
                .contains(problem, "application.yaml] - 8:");
    }

    @ParameterizedTest
    @ValueSource(strings = {"QUORATE_PROTOCOLL", "QUORATE_PORT", "QUORATE_NODE_NAME", "QUORATE_STORAGE_FILE_DIRECTRY"})
    void aMistakeInAVariableIsReportedWithItsName(String variable) throws IOException {
        assertThat(Quorate.check(read(VALID, variable + "=7400")))
                .singleElement()
                .asString()
                .contains("unknown setting", '"' + variable + '"')
                .doesNotContain("application.yaml");
    }

    @ParameterizedTest
    @CsvSource({
        "VERSION",
        "HOME",
        "OPTS",
        "JAVA_OPTS",
        "IMAGE_TAG",
        "LOG_LEVEL",
        "MAX_HEAP",
        "DATA_DIR",
        "HOST",
        "SHA256",
        "BIN"
    })
    void aVariableThatResemblesNoSettingIsLeftToTheApplication(String name) throws IOException {
        assertThat(read(VALID, "QUORATE_" + name + "=${UNSET}")).isEqualTo(read(VALID));
    }

    @ParameterizedTest
    @CsvSource({
        "TRANSPORT_TCP_TLS_DIRECTROY",
        "TRANSPROT_TCP_BIND",
        "TRANSPORTQUIC_STREAMS",
        "TCP_TLS_DIR",
        "TLS_DIRECTORY",
        "TSL",
        "TLS_PASWORD",
        "SECRTE",
        "SECRET_FILE",
        "SHARED_SECRET",
        "DEADLINE",
        "PENDING_BYTES",
        "LIMTS_X",
        "NOED"
    })
    void aNearMissOfASettingIsRefusedWithoutItsValue(String name) throws IOException {
        assertThat(Quorate.check(read(VALID, "QUORATE_" + name + "=hunter2")))
                .singleElement()
                .asString()
                .contains("QUORATE_" + name)
                .doesNotContain("hunter2");
    }

    @Test
    void aSystemPropertyOfTheBuildIsIgnoredButNotTheSameNameInAFile() throws IOException {
        Map<String, Object> ofBuild = Map.of("quorate.version", "1", "quorate.seed", "7");

        assertThat(read(VALID, new MapPropertySource("systemProperties", ofBuild)))
                .isEqualTo(read(VALID));
        assertThat(Quorate.check(read(VALID + "  version: 1"))).hasSize(1);
    }

    @Test
    void theSecretAsAPropertyIsRefusedWithoutItsValue() throws IOException {
        assertThat(Quorate.check(
                        read(VALID, new MapPropertySource("systemProperties", Map.of("quorate.secret", "hunter2")))))
                .singleElement()
                .asString()
                .contains("quorate.secret: unknown setting")
                .doesNotContain("hunter2");
    }

    @Test
    void aSourceThatCannotListItsNamesIsAskedForSettingsListsAndKnownMembers() throws IOException {
        Config config = read(
                VALID + "  clients.allow.audit: [Sum, subscribe]",
                StarterCase.unlisted(
                        "quorate.transport-tcp.tls.directory=/etc/${quorate.node}",
                        "quorate.members.node-1=10.0.0.1:7400",
                        "quorate.clients.allow.audit[0]=Add",
                        "quorate.storage-tape.drives[0]=a",
                        "quorate.storage-tape.drives[1]=b"));

        assertThat(config.getString("quorate.transport-tcp.tls.directory")).isEqualTo("/etc/node-1");
        assertThat(config.getString("quorate.members.node-1")).isEqualTo("10.0.0.1:7400");
        assertThat(config.getStringList("quorate.clients.allow.audit")).containsExactly("Add");
        assertThat(config.getStringList("quorate.storage-tape.drives")).containsExactly("a", "b");
        assertThat(config.getString("quorate.cluster")).isEqualTo("counter");
    }

    @Test
    void aPlaceholderNeedsAValueUnlessItIsOverridden() throws IOException {
        String yaml = "quorate.address: hunter2${HOST}";

        assertThatThrownBy(() -> read(yaml))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContainingAll("quorate.address", "'HOST'", "application.yaml] - 1:")
                .hasMessageNotContaining("hunter2");
        assertThat(read(yaml, "QUORATE_ADDRESS=a:1").getString("quorate.address"))
                .isEqualTo("a:1");
    }
}
