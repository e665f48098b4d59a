package io.quorate.spi.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.NodeId;
import io.quorate.spi.tls.CertifiedName.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CredentialsTest {
    private static final CertifiedName N1 = CertifiedName.node("orders", NodeId.of("n1"));
    /** The encoded extension "basic constraints". */
    private static final String IS_AUTHORITY = "300c0603551d13040530030101ff";
    /** The encoded extension "extended key usage". */
    private static final String ONLY_FOR_CLIENTS = "30130603551d25040c300a06082b06010505070302";

    private final Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    private final Instant later = now.plus(Duration.ofDays(90));
    private final CertificateAuthority authority = CertificateAuthority.create(now.minusSeconds(60));

    private PemFiles issue(CertifiedName name) {
        return authority.issue(name, now.minusSeconds(60), later);
    }

    @Test
    void theCertificateKeepsNameAndEnd(@TempDir Path directory) throws IOException {
        List<CertifiedName> names = List.of(
                N1,
                new CertifiedName("orders", Role.ADMIN, "anna"),
                new CertifiedName("Zürich / west + 100%", Role.NODE, "n1"));
        for (CertifiedName name : names) {
            issue(name).write(directory);
            Credentials read = Credentials.read(directory);
            assertThat(read.name()).isEqualTo(name);
            assertThat(read.until()).isEqualTo(later);
        }
        assertThat(names.get(1)).hasToString("quorate://orders/admin/anna");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.resolve("key.pem"))))
                .isEqualTo("rw-------");
    }

    @Test
    void aStoredAuthoritySignsMoreCertificates(@TempDir Path directory) throws IOException {
        authority.write(directory);
        PemFiles first = issue(N1);
        PemFiles second = CertificateAuthority.read(directory).issue(N1, now.minusSeconds(60), later);
        assertThat(new Credentials(new PemFiles(first.authorities(), second.certificate(), second.key())).name())
                .isEqualTo(N1);
    }

    @Test
    void aCertificateAfter2049IsReadable() throws IOException {
        Instant far = Instant.parse("2061-02-03T04:05:06Z");
        assertThat(new Credentials(authority.issue(N1, now.minusSeconds(60), far)).until())
                .isEqualTo(far);
    }

    @Test
    void whatDoesNotFitTogetherIsRefusedWithTheReason() {
        PemFiles good = issue(N1);
        PemFiles other = CertificateAuthority.create(now).issue(N1, now, later);
        assertRefused(new PemFiles(good.authorities(), good.certificate(), other.key()), "not the key of cert.pem");
        assertRefused(new PemFiles(other.authorities(), good.certificate(), good.key()), "not from a CA in ca.pem");
        assertRefused(authority.issue(N1, now.minusSeconds(60), now.minusSeconds(30)), "has expired");
        assertRefused(authority.issue(N1, later, later), "not valid yet");
        assertRefused(new PemFiles("", good.certificate(), good.key()), "ca.pem contains no certificate");
        assertRefused(new PemFiles(good.authorities(), good.certificate(), ""), "key.pem contains no private key");
        assertRefused(
                new PemFiles(good.authorities(), good.certificate(), good.key().replace("PRIVATE", "OPENSSH PRIVATE")),
                "openssl genpkey");
        assertRefused(new PemFiles(good.authorities(), good.authorities(), good.key()), "quorate://CLUSTER/node/NAME");
    }

    private static void assertRefused(PemFiles files, String reason) {
        assertThatThrownBy(() -> new Credentials(files))
                .isInstanceOf(IOException.class)
                .hasMessageContaining(reason);
    }

    @Test
    void aMissingFileIsNamed(@TempDir Path directory) {
        assertThatThrownBy(() -> Credentials.read(directory))
                .isInstanceOf(IOException.class)
                .hasMessageEndingWith("ca.pem is missing");
    }

    /** An open connection survives the end of its certificate, but not the removal of its authority. */
    @Test
    void onlyAcceptedAuthoritiesCount() throws IOException {
        CertificateAuthority next = CertificateAuthority.create(now.minusSeconds(60));
        PemFiles old = issue(N1);
        PemFiles fresh = next.issue(N1, now.minusSeconds(60), later);
        Credentials both = new Credentials(
                new PemFiles(old.authorities() + fresh.authorities(), fresh.certificate(), fresh.key()));
        PemFiles expired = authority.issue(N1, now.minusSeconds(60), now.minusSeconds(30));
        assertThat(both.accepts(expired.chain().get(0))).isTrue();
        assertThat(new Credentials(fresh).accepts(expired.chain().get(0))).isFalse();
    }

    /** The certificate of the new authority is public, and a handshake ignores certificates that it does not need. */
    @Test
    void anAppendedCertificateDoesNotKeepARemovedAuthorityAccepted() throws IOException {
        PemFiles old = issue(N1);
        PemFiles fresh = CertificateAuthority.create(now).issue(N1, now, later);
        PemFiles padded = new PemFiles(
                old.authorities() + fresh.authorities(), old.certificate() + fresh.authorities(), old.key());
        X509Certificate[] chain = padded.chain().toArray(new X509Certificate[0]);
        assertThat(new Credentials(padded).accepts(chain)).isTrue();
        assertThat(new Credentials(fresh).accepts(chain)).isFalse();
    }

    /** A server of the application may have verified the chain with other authorities. */
    @Test
    void onlyAnAuthorityCanSignACertificateOfAChain(@TempDir Path directory) throws IOException {
        PemFiles holder = issue(new CertifiedName("orders", CertifiedName.Role.CLIENT, "kiosk"));
        holder.write(directory.resolve("holder"));
        PemFiles signed = CertificateAuthority.read(directory.resolve("holder")).issue(N1, now, later);
        assertThat(new Credentials(issue(N1))
                        .accepts(signed.chain().get(0), holder.chain().get(0)))
                .isFalse();
    }

    @Test
    void anIntermediateAuthorityIsAcceptedAndItsEndCounts(@TempDir Path directory) throws IOException {
        Instant soon = now.plus(Duration.ofDays(5));
        CertifiedName name = CertifiedName.node("orders", NodeId.of("intermediate"));
        PemFiles middle = authority.issue(name, now, soon, HexFormat.of().parseHex(IS_AUTHORITY));
        middle.write(directory);
        PemFiles own = CertificateAuthority.read(directory).issue(N1, now, later);
        PemFiles files = new PemFiles(middle.authorities(), own.certificate() + middle.certificate(), own.key());
        assertThat(new Credentials(files).until()).isEqualTo(soon);
    }

    /** No other node could connect to a node with such a certificate. */
    @Test
    void aCertificateOnlyForClientsFitsAnAdministratorButNoNode() throws IOException {
        byte[] usage = HexFormat.of().parseHex(ONLY_FOR_CLIENTS);
        CertifiedName anna = new CertifiedName("orders", Role.ADMIN, "anna");
        assertThat(new Credentials(authority.issue(anna, now, later, usage)).name())
                .isEqualTo(anna);
        assertRefused(authority.issue(N1, now, later, usage), "TLS server");
    }

    @Test
    void halfWrittenFilesAreRefusedByName() {
        PemFiles good = issue(N1);
        for (int end = 0; end < 120; end += 7) {
            assertRefused(new PemFiles(good.authorities().substring(0, end), good.certificate(), good.key()), "ca.pem");
            assertRefused(
                    new PemFiles(good.authorities(), good.certificate().substring(0, end), good.key()), "cert.pem");
            assertRefused(
                    new PemFiles(
                            good.authorities(), good.certificate(), good.key().substring(0, end)),
                    "key.pem");
        }
    }

    @Test
    void theKeyIsNeverPrinted() {
        assertThat(issue(N1).toString()).doesNotContain("PRIVATE KEY");
    }
}
