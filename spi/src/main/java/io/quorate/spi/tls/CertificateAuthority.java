package io.quorate.spi.tls;

import static io.quorate.spi.tls.Der.INTEGER;
import static io.quorate.spi.tls.Der.OBJECT_ID;
import static io.quorate.spi.tls.Der.OCTET_STRING;
import static io.quorate.spi.tls.Der.SEQUENCE;
import static io.quorate.spi.tls.Der.encode;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import javax.security.auth.x500.X500Principal;

/** Signs the certificates of one cluster. All keys are elliptic curves (P-256). */
public final class CertificateAuthority {
    private static final Duration LIFETIME = Duration.ofDays(7_300);
    private static final int SERIAL_BITS = 120;

    private static final int BIT_STRING = 0x03;
    private static final int UTC_TIME = 0x17;
    private static final int GENERAL_TIME = 0x18;
    private static final int VERSION = 0xA0;
    private static final int EXTENSIONS = 0xA3;
    private static final int URI = 0x86;

    private static final byte[] VERSION_3 = {2};
    /** Object ids: ecdsa-with-SHA256, basic constraints, and subject alternative names. */
    private static final byte[] ALGORITHM = {0x2A, (byte) 0x86, 0x48, (byte) 0xCE, 0x3D, 4, 3, 2};

    private static final byte[] CONSTRAINTS = {0x55, 0x1D, 19};
    private static final byte[] ALTERNATIVE_NAMES = {0x55, 0x1D, 17};
    /** Basic constraints with the value "is an authority". */
    private static final byte[] IS_AUTHORITY = {SEQUENCE, 3, 1, 1, (byte) 0xFF};

    private static final int LAST_SHORT_YEAR = 2049;
    private static final DateTimeFormatter SHORT = DateTimeFormatter.ofPattern("yyMMddHHmmss'Z'", Locale.ROOT);
    private static final DateTimeFormatter LONG = DateTimeFormatter.ofPattern("yyyyMMddHHmmss'Z'", Locale.ROOT);

    private final X500Principal subject;
    private final PrivateKey key;
    /** The file of its certificate. */
    private final String text;

    private CertificateAuthority(X500Principal subject, PrivateKey key, String text) {
        this.subject = subject;
        this.key = key;
        this.text = text;
    }

    /**
     * Creates an authority with a new key.
     *
     * @param now the present time
     * @return the authority, valid for 20 years
     */
    public static CertificateAuthority create(Instant now) {
        String number = new BigInteger(SERIAL_BITS, new SecureRandom()).toString(Character.MAX_RADIX);
        return selfSigned("Quorate authority " + number, newKey(), now, now.plus(LIFETIME));
    }

    static CertificateAuthority selfSigned(String name, KeyPair pair, Instant from, Instant until) {
        X500Principal subject = new X500Principal("CN=" + name);
        byte[] extension = encode(SEQUENCE, encode(OBJECT_ID, CONSTRAINTS), encode(OCTET_STRING, IS_AUTHORITY));
        byte[] body = body(subject, subject, validity(from, until), pair.getPublic(), extension);
        return new CertificateAuthority(
                subject, pair.getPrivate(), PemFiles.text("CERTIFICATE", signed(body, pair.getPrivate())));
    }

    /** Returns the same authority, whose certificates come with all these authorities to trust. */
    CertificateAuthority trusting(List<CertificateAuthority> all) {
        return new CertificateAuthority(
                subject, key, all.stream().map(one -> one.text).collect(Collectors.joining()));
    }

    /**
     * Reads an authority that {@link #write} has stored.
     *
     * @param directory the directory
     * @return the authority
     * @throws IOException if its files are missing or cannot be read
     */
    public static CertificateAuthority read(Path directory) throws IOException {
        PemFiles files = PemFiles.read(directory);
        X509Certificate certificate = files.chain().get(0);
        // Every node gets this text, so it must not contain a key from the same file.
        TlsFile file = files.files().certificate();
        String text = Pem.hasKey(file) ? Pem.withoutKeys(file.text()) : file.content();
        return new CertificateAuthority(certificate.getSubjectX500Principal(), files.privateKey(), text);
    }

    /**
     * Stores the authority with its key. Everyone who can read the key can sign certificates.
     *
     * @param directory the directory
     * @throws IOException if it cannot be written
     */
    public void write(Path directory) throws IOException {
        new PemFiles(text, text, keyText(key)).write(directory);
    }

    /**
     * Creates a key and its certificate.
     *
     * @param name the name in the certificate
     * @param from the begin of the certificate
     * @param until the end of the certificate
     * @return the files for the owner of the certificate
     */
    public PemFiles issue(CertifiedName name, Instant from, Instant until) {
        return issue(name, from, until, new byte[0]);
    }

    /** Adds encoded extensions to the certificate, as other tools do. */
    PemFiles issue(CertifiedName name, Instant from, Instant until, byte[] moreExtensions) {
        KeyPair pair = newKey();
        byte[] uri = encode(URI, name.uri().getBytes(StandardCharsets.US_ASCII));
        byte[] extension =
                encode(SEQUENCE, encode(OBJECT_ID, ALTERNATIVE_NAMES), encode(OCTET_STRING, encode(SEQUENCE, uri)));
        X500Principal owner = new X500Principal("CN=" + name.name());
        byte[] body = body(subject, owner, validity(from, until), pair.getPublic(), extension, moreExtensions);
        return new PemFiles(text, PemFiles.text("CERTIFICATE", signed(body, key)), keyText(pair.getPrivate()));
    }

    private static String keyText(PrivateKey key) {
        return PemFiles.text("PRIVATE KEY", key.getEncoded());
    }

    private static KeyPair newKey() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java cannot create elliptic curve keys", e);
        }
    }

    /** Encodes the signed part of a certificate. */
    private static byte[] body(
            X500Principal issuer, X500Principal owner, byte[] validity, PublicKey key, byte[]... extensions) {
        return encode(
                SEQUENCE,
                encode(VERSION, encode(INTEGER, VERSION_3)),
                encode(INTEGER, new BigInteger(SERIAL_BITS, new SecureRandom()).toByteArray()),
                algorithm(),
                issuer.getEncoded(),
                validity,
                owner.getEncoded(),
                key.getEncoded(),
                encode(EXTENSIONS, encode(SEQUENCE, extensions)));
    }

    private static byte[] algorithm() {
        return encode(SEQUENCE, encode(OBJECT_ID, ALGORITHM));
    }

    private static byte[] validity(Instant from, Instant until) {
        return encode(SEQUENCE, time(from), time(until));
    }

    private static byte[] time(Instant instant) {
        var date = instant.atOffset(ZoneOffset.UTC);
        boolean isShort = date.getYear() <= LAST_SHORT_YEAR;
        return encode(
                isShort ? UTC_TIME : GENERAL_TIME,
                date.format(isShort ? SHORT : LONG).getBytes(StandardCharsets.US_ASCII));
    }

    private static byte[] signed(byte[] body, PrivateKey key) {
        try {
            Signature signer = Signature.getInstance("SHA256withECDSA");
            signer.initSign(key);
            signer.update(body);
            byte[] unusedBits = {0};
            return encode(SEQUENCE, body, algorithm(), encode(BIT_STRING, unusedBits, signer.sign()));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the key of the authority cannot sign", e);
        }
    }
}
