package io.quorate.spi.tls;

import io.quorate.spi.disk.PortableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.AclEntryType;
import java.nio.file.attribute.AclFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * The text of the files in a directory with a certificate.
 *
 * @param authorities the certificates of all accepted authorities ({@code ca.pem})
 * @param certificate the own certificate, and the certificates between it and the authority ({@code cert.pem})
 * @param key the private key of the own certificate ({@code key.pem})
 */
public record PemFiles(String authorities, String certificate, String key) {
    static final String AUTHORITIES = "ca.pem";
    static final String CERTIFICATE = "cert.pem";
    static final String KEY = "key.pem";
    static final String OWNER_ONLY = "rw-------";

    /**
     * Reads {@code ca.pem}, {@code cert.pem} and {@code key.pem} of a directory. Does not check their content.
     * {@link Credentials#read} also finds other names and formats.
     *
     * @param directory the directory
     * @return the texts
     * @throws IOException if a file is missing or cannot be read; the message names it
     */
    public static PemFiles read(Path directory) throws IOException {
        return new PemFiles(text(directory, AUTHORITIES), text(directory, CERTIFICATE), text(directory, KEY));
    }

    private static String text(Path directory, String file) throws IOException {
        return TlsFile.read(directory.resolve(file)).content();
    }

    /**
     * Writes the files into a directory. Each file replaces the previous one at once. Only their owner can read the key.
     *
     * @param directory the directory; created if it does not exist
     * @throws IOException if a file cannot be written
     */
    public void write(Path directory) throws IOException {
        Files.createDirectories(directory);
        write(directory.resolve(KEY), key, OWNER_ONLY);
        write(directory.resolve(CERTIFICATE), certificate, "rw-r--r--");
        write(directory.resolve(AUTHORITIES), authorities, "rw-r--r--");
    }

    static void write(Path file, String text, String permissions) throws IOException {
        Path fresh = file.resolveSibling(file.getFileName() + ".new");
        PortableFiles.delete(fresh);
        if (PortableFiles.isPosix(file)) {
            Files.createFile(fresh, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions)));
        } else {
            Files.createFile(fresh);
            if (permissions.equals(OWNER_ONLY)) {
                allowOnlyOwner(fresh);
            }
        }
        Files.writeString(fresh, text, StandardCharsets.ISO_8859_1, StandardOpenOption.SYNC);
        PortableFiles.replace(fresh, file);
    }

    /** Replaces the access control list that a file has inherited. FAT has no such lists. */
    private static void allowOnlyOwner(Path file) throws IOException {
        if (Files.getFileStore(file).supportsFileAttributeView(AclFileAttributeView.class)) {
            AclFileAttributeView access = Files.getFileAttributeView(file, AclFileAttributeView.class);
            access.setAcl(List.of(AclEntry.newBuilder()
                    .setType(AclEntryType.ALLOW)
                    .setPrincipal(access.getOwner())
                    .setPermissions(AclEntryPermission.values())
                    .build()));
        }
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

    CredentialFiles files() {
        return new CredentialFiles(
                new TlsFile(AUTHORITIES, authorities), new TlsFile(CERTIFICATE, certificate), new TlsFile(KEY, key));
    }

    /** Reads the own certificate and the ones that lead to the authority. */
    List<X509Certificate> chain() throws IOException {
        return Pem.certificates(files().certificate());
    }

    PrivateKey privateKey() throws IOException {
        X509Certificate own = chain().get(0);
        return files().privateKey(Pem.key(files().key(), own, Password::none), own);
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
        return "PemFiles[" + Pem.withoutKeys(files().certificate().text()) + "]";
    }
}
