package io.quorate.internal.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.quorate.api.ConfigurationException;
import io.quorate.api.NodeId;
import io.quorate.api.Problem;
import io.quorate.api.Quorums;
import io.quorate.internal.data.InitialCluster;
import io.quorate.spi.tls.CertificateAuthority;
import io.quorate.spi.tls.CertifiedName;
import io.quorate.spi.tls.CredentialSource;
import io.quorate.spi.tls.Secret;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProductionRisksTest {
    private static final String NO_DIRECTORY = "transport-tcp.tls.directory = \"\"\n";
    private static final String SOUND = """
            node = n1
            storage = file
            storage-file.directory = /var/lib/orders
            admin.insecure = false
            clients.insecure = false
            transport-tcp.tls { directory = %s, plain = refused }
            transport-tcp.bind = ""
            leader-election-ble.heartbeat-timeout = 500ms
            """;

    @TempDir
    private Path certificates;

    @TempDir
    private Path home;

    private String variable = "";

    /** Returns the risks without the type of this machine's file system. */
    private List<String> risks(String settings, int accept, String... addresses) {
        TreeMap<NodeId, String> members = new TreeMap<>();
        for (String address : addresses) {
            members.put(NodeId.of("n" + (members.size() + 1)), address);
        }
        Config given = ConfigFactory.parseString(settings).atKey(ReferenceSettings.ROOT);
        Config all = given.getConfig(ReferenceSettings.ROOT)
                .withFallback(ConfigFactory.parseString(String.format(Locale.ROOT, SOUND, certificates)));
        Quorums quorums = new Quorums(addresses.length + 1 - accept, accept);
        Problems errors = new Problems(given);
        List<Problem> risks = new ProductionRisks(
                        all, errors, directory -> new CredentialSource(directory, variable, home))
                .of(new InitialCluster("orders", "omnipaxos", members, quorums));
        errors.throwIfAny(List.of());
        return risks.stream()
                .map(risk -> risk.key() + ": " + risk.text())
                .filter(risk -> !risk.contains("the file system here"))
                .toList();
    }

    @BeforeEach
    void addCertificate() throws IOException {
        certify("orders", Duration.ofDays(3));
    }

    /** Writes a certificate for n1 that began two days ago. */
    private void certify(String cluster, Duration life) throws IOException {
        Instant begin = Instant.now().minus(Duration.ofDays(2));
        CertificateAuthority.create(begin)
                .issue(CertifiedName.node(cluster, NodeId.of("n1")), begin, begin.plus(life))
                .write(certificates);
    }

    @Test
    void theAutopilotIsNoRisk() {
        assertThat(risks("autopilot.voters = 3", 2, "a:1", "b:1", "c:1")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "10.0.0.1:1, '', ''",
        "127.0.0.1:1, 0.0.0.0:1, ''",
        "10.0.0.1:1, 127.0.0.1:1, ''",
        "127.0.0.1:1, '', none"
    })
    void aNodeThatWouldFindNoCredentialsIsAnError(String address, String bind, String secret) {
        variable = secret;
        assertThatThrownBy(
                        () -> risks(NO_DIRECTORY + "transport-tcp.bind = \"" + bind + "\"", 2, address, "b:1", "c:1"))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("quorate.transport-tcp.tls.directory")
                .hasMessageContaining("n1 has no secret and no certificate");
    }

    @Test
    void aSecretOrAcceptedPlaintextIsNoError() throws IOException {
        assertThat(risks(NO_DIRECTORY + "transport-tcp.tls.plain = Accepted", 2, "10.0.0.1:1", "b:1", "c:1"))
                .isEmpty();
        Secret.create(home);
        assertThat(risks("transport-tcp.tls.directory = \"" + home + "\"", 2, "10.0.0.1:1", "b:1", "c:1"))
                .isEmpty();
        variable = Secret.generate();
        assertThat(risks(NO_DIRECTORY, 2, "10.0.0.1:1", "b:1", "c:1")).isEmpty();
    }

    @Test
    void aMalformedSecretInTheDirectoryIsAnError() throws IOException {
        Files.writeString(home.resolve("secret"), Secret.generate().substring(1));
        assertThatThrownBy(() -> risks("transport-tcp.tls.directory = \"" + home + "\"", 2, "a:1", "b:1", "c:1"))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("is not a secret");
    }

    @Test
    void aCheckOnLoopbackCreatesNoSecretButReadsAnExistingOne() throws IOException {
        assertThat(risks(NO_DIRECTORY, 1, "127.0.0.1:1")).noneMatch(risk -> risk.contains("tls"));
        assertThat(home).isEmptyDirectory();
        Secret.create(home.resolve(".quorate"));
        Files.writeString(home.resolve(".quorate/secret"), "damaged");
        assertThat(risks(NO_DIRECTORY, 1, "127.0.0.1:1")).anyMatch(risk -> risk.contains("is not a secret"));
    }

    @ParameterizedTest
    @CsvSource({"other, P3D, is for quorate://other/node/n1", "orders, P1D, has expired"})
    void anUnusableCertificateIsNamed(String cluster, Duration life, String risk) throws IOException {
        certify(cluster, life);
        assertThat(risks("", 2, "a:1", "b:1", "c:1")).singleElement().asString().contains(risk);
    }

    @ParameterizedTest
    @CsvSource({
        "admin.insecure = true, every program that reaches the port can change the cluster",
        "clients.insecure = true, every program that reaches the port has the rights of anonymous",
        "transport-tcp.tls.directory = /none, there is no such directory",
        "storage-file.directory = data, this path depends on the folder in which the node is started",
        "state.directory = state, another folder has another database",
        "leader-election-ble.heartbeat-timeout = 50ms, a short pause of a process is taken for a failure",
        "max-application-version = 3, remove this setting after the upgrade",
    })
    void eachDangerousSettingIsNamed(String setting, String risk) {
        assertThat(risks(setting, 2, "a:1", "b:1", "c:1"))
                .singleElement()
                .asString()
                .startsWith("quorate." + setting.substring(0, setting.indexOf(' ')) + ": ")
                .contains(risk);
    }

    @Test
    void aSoundFileHasNone() {
        assertThat(risks("", 2, "10.0.0.1:1", "b:1", "[fd00::1]:1")).isEmpty();
    }

    @Test
    void membersMustTolerateAFailure() {
        assertThat(risks("", 1, "a:1")).singleElement().asString().contains("stops when one node fails");
        assertThat(risks("", 2, "a:1", "b:1")).singleElement().asString().contains("stops when one node fails");
        assertThat(risks("", 3, "a:1", "b:1", "c:1", "d:1"))
                .singleElement()
                .asString()
                .contains("4 members tolerate no more failures than 3");
        assertThat(risks("", 1, "a:1", "b:1", "c:1"))
                .singleElement()
                .asString()
                .contains("acknowledged writes are on only 1 of 3 disks");
        assertThat(risks("", 2, "a:1", "127.0.0.1:1", "c:1"))
                .singleElement()
                .asString()
                .contains("only nodes on the same machine reach a loopback address");
    }
}
