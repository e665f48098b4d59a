package io.quorate.spi.tls;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.api.NodeId;
import io.quorate.spi.disk.PortableFiles;
import io.quorate.spi.tls.CertifiedName.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.X509KeyManager;
import javax.security.auth.login.CredentialException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CredentialSourceTest {
    private static final NodeId N1 = NodeId.of("n1");
    /** The bytes 0 to 31. */
    private static final String KNOWN = "AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=";

    private static final String FINGERPRINT = "e3bb9fb7f92024a1";

    @TempDir
    private Path home;

    @TempDir
    private Path directory;

    private CredentialSource with(String variable) {
        return new CredentialSource(Optional.empty(), variable, home);
    }

    private CredentialSource in(Path place, String variable) {
        return new CredentialSource(Optional.of(place), variable, home);
    }

    private static Credentials node(CredentialSource source) throws IOException {
        return source.ofNode(N1, true, false).orElseThrow();
    }

    private static boolean trusts(Credentials one, Credentials other) {
        return one.accepts(((X509KeyManager) other.keyManager()).getCertificateChain("own"));
    }

    /** OpenSSL computes the same fingerprint. A change would divide every cluster during an upgrade. */
    @Test
    void theDerivedAuthorityNeverChanges() throws IOException {
        Credentials own = node(with(KNOWN));
        X509Certificate authority = own.trustManager().getAcceptedIssuers()[0];
        assertThat(authority.getSubjectX500Principal()).hasToString("CN=Quorate secret " + FINGERPRINT);
        assertThat(authority.getNotBefore().toInstant()).isEqualTo(Instant.EPOCH);
        assertThat(own.name()).hasToString("quorate://*/node/n1");
        assertThat(own.until()).isEqualTo("9999-12-31T23:59:59Z");
        assertThat(own.expiry()).isEmpty();
        assertThat(own).hasToString("the secret " + FINGERPRINT + " from QUORATE_SECRET");
    }

    /** Half of all secrets need the other square root. */
    @Test
    void theHoldersOfASecretTrustOnlyEachOther() throws IOException {
        Credentials stranger = node(with(KNOWN));
        for (char first = 'B'; first < 'J'; first++) {
            String secret = first + KNOWN.substring(1);
            Credentials node = node(with(secret));
            assertThat(trusts(node, with(secret).ofVisitor(Role.CLIENT, false).orElseThrow()))
                    .isTrue();
            assertThat(trusts(node, stranger)).isFalse();
        }
    }

    @Test
    void aDirectoryComesBeforeTheVariableAndTheVariableBeforeTheHome() throws IOException {
        Secret.create(directory);
        assertThat(node(in(directory, KNOWN)).toString())
                .endsWith(directory.resolve("secret").toString());
        assertThat(node(in(directory.resolve("secret"), "none")).toString())
                .endsWith(directory.resolve("secret").toString());
        assertThat(node(with(KNOWN)).toString()).endsWith("QUORATE_SECRET");
        assertThat(home).isEmptyDirectory();
    }

    @Test
    void aCertificateComesBeforeTheSecretBesideIt() throws IOException {
        Secret.create(directory);
        Instant now = Instant.now();
        CertifiedName name = CertifiedName.node("orders", N1);
        CertificateAuthority.create(now.minusSeconds(60))
                .issue(name, now.minusSeconds(60), now.plusSeconds(600))
                .write(directory);
        assertThat(node(in(directory, "")).name()).isEqualTo(name);
    }

    @Test
    void beyondLoopbackANodeNeedsCredentialsOrAcceptedPlaintext() throws IOException {
        assertThatThrownBy(() -> with("").ofNode(N1, false, false))
                .hasMessageContainingAll("n1 has no secret and no certificate", "quorate secret DIR", "QUORATE_SECRET");
        assertThatThrownBy(() -> with("none").ofNode(N1, true, false)).hasMessageContaining("has no secret");
        assertThat(with("").ofNode(N1, false, true)).isEmpty();
        assertThat(with("none").ofNode(N1, true, true)).isEmpty();
        assertThat(home).isEmptyDirectory();
    }

    @Test
    void onLoopbackAVisitorUsesTheSecretThatANodeHasCreated() throws IOException {
        CredentialSource visitor = with("");
        assertThat(visitor.ofVisitor(Role.ADMIN, true)).isEmpty();
        assertThat(home).isEmptyDirectory();

        Credentials node = with("").ofNode(N1, true, true).orElseThrow();
        Credentials administrator = visitor.ofVisitor(Role.ADMIN, true).orElseThrow();
        assertThat(trusts(node, administrator)).isTrue();
        assertThat(administrator.name()).hasToString("quorate://*/admin/secret");
        assertThat(visitor.ofVisitor(Role.CLIENT, true).orElseThrow().name())
                .hasToString("quorate://*/client/anonymous");
        assertThat(visitor.ofVisitor(Role.ADMIN, false)).isEmpty();
        assertThat(with("none").ofVisitor(Role.ADMIN, true)).isEmpty();

        Files.delete(home.resolve(".quorate/secret"));
        assertThat(visitor.ofVisitor(Role.ADMIN, true))
                .as("it never falls back to plaintext")
                .contains(administrator);
    }

    @Test
    void simultaneousFirstStartsAgree() throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(6);
        try {
            Callable<String> start = () -> node(with("")).toString();
            List<Future<String>> starts = threads.invokeAll(Collections.nCopies(6, start));
            for (Future<String> one : starts) {
                assertThat(one.get()).isEqualTo(start.call());
            }
        } finally {
            threads.shutdown();
        }
        try (Stream<Path> files = Files.list(home.resolve(".quorate"))) {
            assertThat(files).containsExactly(home.resolve(".quorate/secret"));
        }
    }

    @Test
    void onlyItsOwnerHasAccessToTheHomeSecret() throws IOException {
        assumeTrue(PortableFiles.isPosix(home));
        Credentials running = node(with(""));
        Path file = home.resolve(".quorate/secret");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");

        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
        assertThatThrownBy(() -> node(with(""))).hasMessageContaining("other users have access to " + file);
        assertThatThrownBy(() -> with("").ofVisitor(Role.CLIENT, true)).hasCauseInstanceOf(CredentialException.class);
        assertThatThrownBy(running::renewed).hasMessageContaining("other users have access");
    }

    @Test
    void aUserWithoutAUsableHomeNeedsTheVariable() throws IOException {
        Path file = Files.createFile(home.resolve("file"));
        for (Path unusable : List.of(Path.of("nowhere"), file)) {
            assertThatThrownBy(() -> node(new CredentialSource(Optional.empty(), "", unusable)))
                    .hasMessageContainingAll("n1 keeps other users out", "cannot create it", "Set QUORATE_SECRET");
            assertThat(node(new CredentialSource(Optional.empty(), KNOWN, unusable))
                            .toString())
                    .contains(FINGERPRINT);
        }
        assertThat(Path.of("nowhere")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "hunter2hunter2",
                "AAECAwQFBgcICQoLDA0ODw==",
                "AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8",
                "AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh9=",
                "\"AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=\"",
                "AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=,hunter2hunter2",
            })
    void anythingElseThanASecretIsRefusedWithoutBeingQuoted(String text) throws IOException {
        Files.writeString(directory.resolve("secret"), text);
        for (CredentialSource source : List.of(with(text), in(directory, ""))) {
            assertThatThrownBy(() -> source.ofNode(N1, true, true))
                    .hasMessageContaining("is not a secret")
                    .hasMessageNotContainingAny("hunter2", "AAECAw")
                    .hasNoCause();
            assertThatThrownBy(() -> source.ofVisitor(Role.CLIENT, true)).hasMessageContaining("is not a secret");
        }
    }

    @Test
    void anEmptyDirectoryOrFileIsNoPlaintext() throws IOException {
        assertThatThrownBy(() -> in(directory, KNOWN).ofNode(N1, true, true))
                .hasMessageContaining("contains no secret and no certificate");
        Files.createFile(directory.resolve("secret"));
        assertThatThrownBy(() -> in(directory, KNOWN).ofNode(N1, true, true)).hasMessageContaining("is not a secret");
    }

    @Test
    void theNumberOfSecretsIsLimited() {
        String nine = Stream.generate(Secret::generate).limit(9).collect(Collectors.joining(","));
        assertThatThrownBy(() -> node(with(nine))).hasMessageContaining("more than 8 secrets");
    }

    @Test
    void aSecretWorksAsEditorsSaveIt() throws IOException {
        for (byte[] saved : List.of(
                KNOWN.getBytes(UTF_8),
                ("\uFEFF" + KNOWN + "\r\n").getBytes(UTF_8),
                ("\n  " + KNOWN + " \n\n").getBytes(UTF_8),
                (KNOWN + "\r\n").getBytes(UTF_16))) {
            Files.write(directory.resolve("secret"), saved);
            assertThat(node(in(directory, "")).toString()).startsWith("the secret " + FINGERPRINT + " from");
        }
    }

    @Test
    void eachStepOfARotationTrustsTheStepBefore() throws IOException {
        String next = Secret.generate();
        Path file = Files.writeString(directory.resolve("secret"), KNOWN + "\n");
        Credentials first = node(in(directory, ""));
        Credentials before = first;
        for (String step : List.of(KNOWN + "\n" + next, next + "\n" + KNOWN, next)) {
            assertThat(before.renewed()).isEmpty();
            Files.writeString(file, step);
            Credentials after = before.renewed().orElseThrow();
            assertThat(trusts(before, after) && trusts(after, before)).isTrue();
            assertThat(trusts(after, node(with(step.replace('\n', ','))))).isTrue();
            before = after;
        }
        assertThat(trusts(before, first)).isFalse();
    }
}
