package io.quorate.transport.tcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.spi.tls.Credentials;
import io.quorate.spi.tls.PemFiles;
import io.quorate.testkit.contract.TransportNode;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.cert.CertificateFactory;
import java.util.List;
import org.assertj.core.util.Throwables;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Starts nodes with keys and certificates as openssl, keytool, editors and Kubernetes write them. */
@Tag("slow")
final class KeyFormsTest extends TcpCase {
    @TempDir
    private Path directory;

    private Path files(String layout) throws IOException {
        return ToolFiles.directory(directory, layout);
    }

    /** Connects in both directions, so that the key signs as a client and as a server. */
    private void assertConnects(Path place) throws IOException {
        TransportNode node = start(N1, new Settings().tls(place, false));
        Path other = files("ca.pem=ca.crt cert.pem=n2.crt key.pem=n2.key");
        TransportNode peer = start(N2, new Settings().tls(other, false));
        node.dial(peer);
        peer.dial(node);
        node.awaitConnected(N2);
        peer.awaitConnected(N1);
        node.send(N2, "encrypted");
        peer.awaitText("encrypted");
    }

    private static void assertReadable(Path place) throws IOException {
        assertThat(Credentials.read(place).name()).hasToString("quorate://orders/node/n1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ca.pem=ca.crt cert.pem=ed25519.crt key.pem=ed25519.key",
                "ca.pem=ca.crt cert.pem=rsa.crt key.pem=rsa.key",
                "ca.pem=ca.crt cert.pem=pss.crt key.pem=pss.key",
                "ca.pem=ca.crt cert.pem=ec.key+ec.crt",
                "ca.crt tls.crt=ec.crt tls.key=ec-aes.key password",
                "ca.crt below.p12 password",
                "openssl.p12 openssl-truststore.p12 password",
                "keytool.p12 password"
            })
    void aNodeConnectsWith(String layout) throws IOException {
        assertConnects(files(layout));
    }

    @ParameterizedTest
    @Tag("search")
    @ValueSource(strings = {"ed448", "pss384"})
    void aNodeConnectsWithARareKey(String name) throws IOException {
        assertConnects(files("ca.pem=ca.crt cert.pem=" + name + ".crt key.pem=" + name + ".key"));
    }

    /** These forms give a key for which {@link #aNodeConnectsWith} has a handshake. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "ca.pem=keytool-ca.crt cert.pem=ec.crt key.pem=ec-sec1.key",
                "ca.crt tls.crt=ec-der.crt tls.key=ec-der.key",
                "ca.crt cert.pem=exported.pem",
                "ca.crt key.pem=ec.crt+ec.key",
                "ca.crt cert.pem=ec.crt+ec-traditional-aes.key password",
                "ca.crt tls.crt=ec.crt tls.key=ec-traditional-des3.key password",
                "ca.crt tls.crt=ec.crt tls.key=ec-des3.key password",
                "ca.crt tls.crt=ec.crt tls.key=ec-sha1.key password",
                "ca.crt tls.crt=ec.crt tls.key=ec-pbes1.key password",
                "N1.PFX=legacy.p12 ._N1.PFX=ca.crt password",
                "no-password.p12",
                "plain.p12",
                // The Secret of cert-manager, with stores whose password is elsewhere.
                "ca.crt tls.crt=ec.crt tls.key=ec.key keystore.p12=openssl.p12 truststore.p12=openssl-truststore.p12",
                // The names of the first release come first, and a plain key needs no password.
                "ca.pem=ca.crt cert.pem=ec.crt+rsa.key key.pem=ec.key ca.crt=n2.crt tls.crt=n2.crt tls.key=n2.key cert.key=n2.key"
            })
    void credentialsAreReadFrom(String layout) throws IOException {
        assertReadable(files(layout));
    }

    @ParameterizedTest
    @CsvSource({"UTF-8,true", "UTF-8,false", "UTF-16LE,true", "UTF-16BE,true"})
    void textIsReadAsWindowsSavesIt(Charset charset, boolean hasMark) throws IOException {
        Path place = files("ca.crt tls.crt=ec.crt tls.key=ec-traditional-aes.key password");
        String mark = hasMark ? "\uFEFF" : "";
        for (String name : List.of("ca.crt", "tls.crt", "tls.key", "password")) {
            // The trusted CA comes second, from a file with its own mark.
            String before = name.equals("ca.crt") ? ToolFiles.text("n2.crt").strip() + mark : "";
            String text = mark + before + Files.readString(place.resolve(name));
            Files.writeString(place.resolve(name), text.replace("\n", "\r\n"), charset);
        }
        assertReadable(place);
    }

    @ParameterizedTest
    @CsvSource({"UTF-16LE,ca.crt", "UTF-16BE,tls.crt", "UTF-16LE,tls.key", "X-UTF-32LE-BOM,ca.crt", "UTF-32BE,tls.key"})
    void anotherEncodingIsRefusedWithItsCure(Charset charset, String name) throws IOException {
        Path place = files("ca.crt tls.crt=ec.crt tls.key=ec.key");
        Files.writeString(place.resolve(name), Files.readString(place.resolve(name)), charset);
        assertThatThrownBy(() -> Credentials.read(place))
                .hasMessageContainingAll(name + " cannot be read from line 1 on", "Save it as UTF-8");
    }

    @ParameterizedTest
    @CsvSource({"UTF-8,UTF-16LE", "UTF-16,UTF-8"})
    void aCaThatIsAppendedInAnotherEncodingIsNotSkipped(Charset first, Charset second) throws IOException {
        Path place = files("ca.crt tls.crt=ec.crt tls.key=ec.key");
        String trusted = ToolFiles.text("ca.crt");
        Files.writeString(place.resolve("ca.crt"), trusted, first);
        Files.writeString(place.resolve("ca.crt"), ToolFiles.text("n2.crt"), second, StandardOpenOption.APPEND);
        assertThatThrownBy(() -> Credentials.read(place))
                .hasMessageContaining(
                        "ca.crt cannot be read from line " + (trusted.lines().count() + 1));
    }

    @Test
    void eachStoreCanHaveItsOwnPassword() throws IOException {
        Path place = files("umlaut.p12 keytool-truststore.p12");
        Files.writeString(place.resolve("password"), "grüße €", StandardCharsets.UTF_8);
        Files.writeString(place.resolve("keytool-truststore.password"), "only-for-trust");
        assertConnects(place);
    }

    @Test
    void thePathOfAFileChoosesAmongSeveral() throws IOException {
        Path place = files("ca.crt ec.crt ec.key n2.crt n2.key openssl.p12 legacy.p12 password");
        assertReadable(place.resolve("ec.crt"));
        assertReadable(place.resolve("openssl.p12"));
        assertThatThrownBy(() -> Credentials.read(place))
                .hasMessageContaining("several stores: legacy.p12, openssl.p12");
    }

    @Test
    void aStoreAloneTrustsOnlyTheDirectIssuer() throws Exception {
        var ofRoot = CertificateFactory.getInstance("X.509")
                .generateCertificate(new ByteArrayInputStream(ToolFiles.bytes("n2.crt")));
        assertThat(Credentials.read(files("below.p12 password")).accepts(ofRoot))
                .isFalse();
        assertThat(Credentials.read(files("below.p12 password ca.crt")).accepts(ofRoot))
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "tls.key=ec-aes.key tls.crt=ec.crt ca.crt, tls.key",
        "key.pem=ec-traditional-aes.key cert.pem=ec.crt ca.crt, key.pem",
        "openssl.p12, openssl.p12",
        "quick.p12, quick.p12",
        "plain.p12 openssl-truststore.p12, openssl-truststore.p12"
    })
    void aMissingOrWrongPasswordIsExplainedButNotShown(String layout, String file) throws IOException {
        Path place = files(layout);
        assertThatThrownBy(() -> Credentials.read(place))
                .hasMessageContainingAll(file + " needs a password", "QUORATE_TLS_PASSWORD");
        Files.writeString(place.resolve("password"), "hunter2");
        assertThatThrownBy(() -> Credentials.read(place))
                .hasMessageContaining("the password in the file 'password' does not open " + file)
                .satisfies(e -> assertThat(Throwables.getStackTrace(e)).doesNotContain("hunter2"));
    }

    @ParameterizedTest
    @CsvSource({
        "ca.crt tls.crt=ec.crt tls.key=n2.key, tls.key is not the key of tls.crt",
        "ca.crt tls.crt=ec.crt tls.key=rsa.key, tls.key is not the key of tls.crt",
        "ca.crt tls.crt=ed25519.crt tls.key=ed448.key, tls.key",
        "ca.crt tls.crt=ec.crt+n2.key, the key in tls.crt is not the key of its first certificate",
        "ca.crt tls.crt=ec.crt, tls.key is missing",
        "tls.crt=ec.crt+ca.crt tls.key=ec.key, there is no ca.crt",
        "ca.crt=n2.crt plain.p12, is not from a CA in ca.crt",
        "without-ca.p12 password, does not contain the certificate of its CA",
        "two-keys.p12 password, contains 2 private keys",
        "n1.p12=openssl-truststore.p12 password, contains 0 private keys",
        "plain.p12 truststore.jks=old.jks, keytool -importkeystore",
        "ca.crt tls.crt=ec.crt tls.key=ec-scrypt.key password, encrypt it with PBKDF2",
        "ca.crt tls.crt=ec.crt tls.key=ec-slow.key password, more than 5000000 iterations"
    })
    void unusableFilesAreRefusedWithTheReason(String layout, String reason) throws IOException {
        Path place = files(layout);
        assertThatThrownBy(() -> Credentials.read(place))
                .isInstanceOf(IOException.class)
                .hasMessageContaining(reason);
    }

    /** Each of the three parts of this store stays below the limit. */
    @Test
    @Tag("search")
    void theIterationsOfAllPartsOfAStoreCountTogether() throws IOException {
        Path place = files("slow.p12 password");
        assertThatThrownBy(() -> Credentials.read(place)).hasMessageContaining("more than 5000000 iterations");
    }

    @Test
    void aKeyInTheFileOfTheCertificateIsNeverPrinted() {
        assertThat(new PemFiles("", ToolFiles.text("exported.pem"), "").toString())
                .doesNotContain("PRIVATE KEY");
    }

    /** The kubelet writes a new directory, and replaces the link {@code ..data} to which all names lead. */
    @Test
    void aMountedSecretIsRenewed() throws IOException {
        Path mount = Files.createDirectory(directory.resolve("mount"));
        Files.createSymbolicLink(mount.resolve("..data"), files("ca.crt tls.crt=ec.crt tls.key=ec.key"));
        for (String name : List.of("ca.crt", "tls.crt", "tls.key")) {
            Files.createSymbolicLink(mount.resolve(name), Path.of("..data", name));
        }
        assertConnects(mount);
        Credentials first = Credentials.read(mount);
        assertThat(first.renewed()).isEmpty();
        Path next = files("ca.crt tls.crt=ed25519.crt tls.key=ed25519.key");
        Files.move(
                Files.createSymbolicLink(mount.resolve("..data_tmp"), next),
                mount.resolve("..data"),
                StandardCopyOption.ATOMIC_MOVE);
        assertThat(first.renewed()).isPresent();
    }

    @Test
    void aStoreIsDecodedAgainOnlyAfterAChange() throws IOException {
        Path place = files("n1.p12=openssl.p12 password");
        Credentials first = Credentials.read(place);
        Files.delete(place.resolve("password"));
        assertThat(first.renewed()).isEmpty();
        Files.write(place.resolve("n1.p12"), ToolFiles.bytes("plain.p12"));
        assertThat(first.renewed().orElseThrow().renewed()).isEmpty();
    }

    /** The store may still contain a CA that the operator has shut out. */
    @Test
    void noOtherFileReplacesARemovedFileOfCas() throws IOException {
        Path place = files("ca.crt plain.p12");
        Credentials first = Credentials.read(place);
        Files.delete(place.resolve("ca.crt"));
        assertThatThrownBy(first::renewed).hasMessageContaining("ca.crt is missing; put it back");
    }
}
