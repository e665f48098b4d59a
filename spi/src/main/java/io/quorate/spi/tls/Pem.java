package io.quorate.spi.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the certificates and the key in a file with PEM text, or with the same bytes in binary form (DER). */
final class Pem {
    /** Everything up to the next five dashes. The quantifiers are possessive, so that a search takes linear time. */
    private static final String BODY = "((?:[^-]++|-(?!----))*+)";

    private static final Pattern BEGIN = Pattern.compile("-----BEGIN");
    private static final Pattern PLAIN_KEY = Pattern.compile("-----BEGIN PRIVATE KEY-----([^-]++)-----END");
    private static final Pattern ANY_KEY =
            Pattern.compile("-----BEGIN [A-Z -]{0,16}PRIVATE KEY-----" + BODY + "-----END");
    private static final Pattern NO_CERTIFICATE = Pattern.compile(
            "-----BEGIN [A-Z -]{0,16}(?:KEY|PARAMETERS|REQUEST)-----" + BODY + "(?:-----END [A-Z -]{0,32}?-----)?");
    private static final Pattern ENCRYPTION =
            Pattern.compile("DEK-Info: *+([A-Z0-9-]{1,20}),((?:\\p{XDigit}{16}){1,2})");

    private Pem() {}

    static List<X509Certificate> certificates(TlsFile file) throws IOException {
        byte[] bytes = file.isBinary()
                ? file.bytes()
                : withoutKeys(text(file))
                        .replace("----------BEGIN", "-----\n-----BEGIN") // Files that were joined without a line end.
                        .getBytes(StandardCharsets.UTF_8);
        List<X509Certificate> found;
        try {
            found =
                    CertificateFactory.getInstance("X.509")
                            .generateCertificates(new ByteArrayInputStream(bytes))
                            .stream()
                            .map(X509Certificate.class::cast)
                            .toList();
        } catch (CertificateException | RuntimeException | StackOverflowError e) {
            // The parser of the JDK recurses once for each nested value.
            throw file.unreadable(e);
        }
        if (found.isEmpty()) {
            throw new IOException(file + " contains no certificate");
        }
        return found;
    }

    /** Refuses a file with a block in another encoding. The parsers would skip that block as if it were a comment. */
    private static String text(TlsFile file) throws IOException {
        String text = file.text();
        if (blocks(text) < blocks(file.content().replace("\0", ""))) {
            long line = (text.split("\0", 2)[0] + " ").lines().count();
            throw new IOException(
                    file + " cannot be read from line " + line
                            + " on: it mixes encodings, or is neither UTF-8 nor UTF-16 with a byte order mark. Save it as UTF-8");
        }
        return text;
    }

    private static long blocks(String text) {
        return BEGIN.matcher(text).results().count();
    }

    /** Removes keys, their parameters, and certificate requests. */
    static String withoutKeys(String text) {
        return NO_CERTIFICATE.matcher(text).replaceAll("\n");
    }

    static boolean hasKey(TlsFile file) {
        return file.text().contains("PRIVATE KEY-----");
    }

    /** Returns the private key, decrypted, as PKCS#8. */
    static byte[] key(TlsFile file, X509Certificate certificate, Password.Source passwords) throws IOException {
        String text = text(file);
        Matcher plain = PLAIN_KEY.matcher(text);
        Matcher any = ANY_KEY.matcher(text);
        try {
            if (plain.find()) {
                return Base64.getMimeDecoder().decode(plain.group(1));
            } else if (text.contains("BEGIN OPENSSH PRIVATE KEY")) {
                throw new IOException(file + " has the format of OpenSSH; make the key with: openssl genpkey");
            } else if (any.find()) {
                return pkcs8(decode(any.group(1), file, passwords), certificate);
            } else if (file.isBinary()) {
                return pkcs8(decrypt(Der.read(file.bytes()), file, passwords), certificate);
            }
        } catch (GeneralSecurityException | RuntimeException e) {
            throw file.unreadable(e);
        }
        throw new IOException(file + " contains no private key");
    }

    private static Der decode(String body, TlsFile file, Password.Source passwords)
            throws GeneralSecurityException, IOException {
        Matcher header = ENCRYPTION.matcher(body);
        if (!header.find()) {
            return decrypt(Der.read(Base64.getMimeDecoder().decode(body)), file, passwords);
        }
        byte[] encrypted = Base64.getMimeDecoder().decode(body.substring(header.end()));
        return new Decryption(passwords.of(file))
                .decryptTraditional(header.group(1), HexFormat.of().parseHex(header.group(2)), encrypted);
    }

    /** An encrypted key begins with its scheme, and all others with a version. */
    private static Der decrypt(Der key, TlsFile file, Password.Source passwords)
            throws GeneralSecurityException, IOException {
        return key.part(0).is(Der.SEQUENCE)
                ? new Decryption(passwords.of(file)).decrypt(key.part(0), key.part(1))
                : key;
    }

    /** Adds the algorithm of the certificate to a key of PKCS#1 or SEC1, which has none. */
    private static byte[] pkcs8(Der key, X509Certificate certificate) throws GeneralSecurityException {
        if (key.part(1).is(Der.SEQUENCE)) {
            return key.encoded();
        }
        byte[] version = Der.encode(Der.INTEGER, new byte[] {0});
        byte[] algorithm =
                Der.read(certificate.getPublicKey().getEncoded()).part(0).encoded();
        return Der.encode(Der.SEQUENCE, version, algorithm, Der.encode(Der.OCTET_STRING, key.encoded()));
    }
}
