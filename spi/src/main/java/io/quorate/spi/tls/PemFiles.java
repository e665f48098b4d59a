package io.quorate.spi.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The text of the files in a directory with a certificate.
 *
 * @param authorities the certificates of all accepted authorities ({@code ca.pem})
 * @param certificate the own certificate, and the certificates between it and the authority ({@code cert.pem})
 * @param key the private key of the own certificate ({@code key.pem})
 */
public record PemFiles(String authorities, String certificate, String key) {
    private static final String AUTHORITIES = "ca.pem";
    private static final String CERTIFICATE = "cert.pem";
    private static final String KEY = "key.pem";

    private static final Pattern KEY_TEXT =
            Pattern.compile("-----BEGIN ([A-Z ]*)PRIVATE KEY-----([^-]+)-----END", Pattern.DOTALL);

    /**
     * Reads the files of a directory. Does not check their content.
     *
     * @param directory the directory
     * @return the texts
     * @throws IOException if a file is missing or cannot be read; the message names it
     */
    public static PemFiles read(Path directory) throws IOException {
        return new PemFiles(text(directory, AUTHORITIES), text(directory, CERTIFICATE), text(directory, KEY));
    }

    private static String text(Path directory, String file) throws IOException {
        try {
            return Files.readString(directory.resolve(file), StandardCharsets.ISO_8859_1);
        } catch (NoSuchFileException e) {
            throw new IOException(directory.resolve(file) + " is missing", e);
        } catch (IOException e) {
            throw new IOException("cannot read " + directory.resolve(file) + ": " + e.getMessage(), e);
        }
    }

    /**
     * Writes the files into a directory. Each file replaces the previous one at once. Only their owner can read the key.
     *
     * @param directory the directory; created if it does not exist
     * @throws IOException if a file cannot be written
     */
    public void write(Path directory) throws IOException {
        Files.createDirectories(directory);
        write(directory.resolve(KEY), key, "rw-------");
        write(directory.resolve(CERTIFICATE), certificate, "rw-r--r--");
        write(directory.resolve(AUTHORITIES), authorities, "rw-r--r--");
    }

    private static void write(Path file, String text, String permissions) throws IOException {
        Path fresh = file.resolveSibling(file.getFileName() + ".new");
        Files.deleteIfExists(fresh);
        boolean isPosix = file.getFileSystem().supportedFileAttributeViews().contains("posix");
        FileAttribute<?>[] attributes = isPosix
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
                }
                : new FileAttribute<?>[0];
        Files.createFile(fresh, attributes);
        Files.writeString(fresh, text, StandardCharsets.ISO_8859_1);
        Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    /**
     * Reads the name in the own certificate, even if it has expired.
     *
     * @return the name; empty if there is none
     * @throws IOException if the file is not a certificate
     */
    public Optional<CertifiedName> name() throws IOException {
        return CertifiedName.of(chain().get(0));
    }

    /** Reads the accepted authorities. */
    List<X509Certificate> authorityList() throws IOException {
        return certificates(AUTHORITIES, authorities);
    }

    /** Reads the own certificate and the ones that lead to the authority. */
    List<X509Certificate> chain() throws IOException {
        return certificates(CERTIFICATE, certificate);
    }

    private static List<X509Certificate> certificates(String file, String text) throws IOException {
        try {
            List<X509Certificate> found = CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(text.getBytes(StandardCharsets.ISO_8859_1)))
                    .stream()
                    .map(X509Certificate.class::cast)
                    .toList();
            if (!found.isEmpty()) {
                return found;
            }
        } catch (CertificateException e) {
            throw new IOException(file + " cannot be read: " + e.getMessage(), e);
        }
        throw new IOException(file + " contains no certificate");
    }

    PrivateKey privateKey() throws IOException {
        Matcher text = KEY_TEXT.matcher(key);
        if (!text.find()) {
            throw new IOException(KEY + " contains no private key");
        }
        if (!text.group(1).isEmpty()) {
            throw new IOException(KEY + " contains an '" + text.group(1)
                    + "PRIVATE KEY'. Convert it with: openssl pkcs8 -topk8 -nocrypt -in " + KEY);
        }
        try {
            byte[] encoded = Base64.getMimeDecoder().decode(text.group(2));
            String algorithm = chain().get(0).getPublicKey().getAlgorithm();
            return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(encoded));
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new IOException(KEY + " is not the key of " + CERTIFICATE + ": " + e.getMessage(), e);
        }
    }

    /** Encodes an object as text. */
    static String text(String type, byte[] encoded) {
        return "-----BEGIN " + type + "-----\n"
                + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(encoded) + "\n-----END " + type
                + "-----\n";
    }

    /** Returns a text without the private key. */
    @Override
    public String toString() {
        return "PemFiles[" + certificate + "]";
    }
}
