package io.quorate.spi.tls;

import io.quorate.spi.tls.CertifiedName.Role;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The shared secret of a cluster. Every holder derives the same CA from it, and issues itself a certificate for a random key. During a
 * rotation there are several secrets: the first one signs, and all are trusted. Immutable.
 *
 * <p>A secret is identified by its fingerprint: the first 8 bytes of the SHA-256 of the CA's encoded public key, in lower-case hex. The CA's
 * subject is {@code CN=Quorate secret FINGERPRINT}. Like the key, this is a permanent format.
 */
public final class Secret {
    static final String FILE = "secret";

    /** Every holder can issue another certificate, so an expiry would protect nothing, and would make the clocks matter. */
    private static final Instant NO_EXPIRY = Instant.parse("9999-12-31T23:59:59Z");

    private static final int BYTES = 32;
    private static final int FINGERPRINT_BYTES = 8;
    private static final int MAX_SECRETS = 8;
    private static final Pattern WORD = Pattern.compile("[^\\s,]+");
    /** The Base64 of 32 bytes. A password is refused, because a handshake allows offline guessing. */
    private static final Pattern ENCODED = Pattern.compile("[A-Za-z0-9+/]{42}[AEIMQUYcgkosw048]=");

    private final String origin;
    private final Reader reader;
    private final String text;
    private final List<String> fingerprints = new ArrayList<>();
    private final CertificateAuthority authority;

    /** Reads the present text of a secret. */
    interface Reader {
        String text() throws IOException;
    }

    private Secret(String origin, Reader reader, String text) throws IOException {
        this.origin = origin;
        this.reader = reader;
        this.text = text;
        List<CertificateAuthority> all = new ArrayList<>();
        try {
            for (String word : words()) {
                KeyPair pair = DerivedKey.of(Base64.getDecoder().decode(word));
                byte[] digest = MessageDigest.getInstance("SHA-256")
                        .digest(pair.getPublic().getEncoded());
                String fingerprint = HexFormat.of().formatHex(digest, 0, FINGERPRINT_BYTES);
                fingerprints.add(fingerprint);
                all.add(CertificateAuthority.selfSigned(
                        "Quorate secret " + fingerprint, pair, Instant.EPOCH, NO_EXPIRY));
            }
        } catch (GeneralSecurityException e) {
            throw new IOException(
                    "this Java has no elliptic curve keys (" + e.getMessage()
                            + "); add the module jdk.crypto.ec to a trimmed runtime",
                    e);
        }
        this.authority = all.get(0).trusting(all);
    }

    /** No message quotes the text, because a malformed secret may still be a valuable one. */
    private List<String> words() throws IOException {
        List<String> words =
                WORD.matcher(text).results().map(MatchResult::group).distinct().toList();
        if (words.isEmpty() || !words.stream().allMatch(ENCODED.asMatchPredicate())) {
            throw new IOException(origin + " is not a secret: it must contain the Base64 of " + BYTES
                    + " random bytes (44 characters), and nothing else. Copy the cluster's secret again, or create one with"
                    + " \"quorate secret\"");
        } else if (words.size() > MAX_SECRETS) {
            throw new IOException(origin + " contains more than " + MAX_SECRETS + " secrets; remove the old ones");
        }
        return words;
    }

    /**
     * Creates a random secret.
     *
     * @return its text
     */
    public static String generate() {
        byte[] bytes = new byte[BYTES];
        new SecureRandom().nextBytes(bytes);
        return Base64.getEncoder().encodeToString(bytes);
    }

    /**
     * Writes a random secret to the file {@code secret}, which only its owner can read. Of several simultaneous callers, exactly one succeeds.
     *
     * @param directory the file's directory; created if it does not exist
     * @return false if the file exists already; it is never replaced
     * @throws IOException if the file cannot be written
     */
    public static boolean create(Path directory) throws IOException {
        Files.createDirectories(directory);
        Path draft = directory.resolve(FILE + "-" + UUID.randomUUID());
        PemFiles.write(draft, generate() + "\n", PemFiles.OWNER_ONLY);
        try {
            Files.createLink(directory.resolve(FILE), draft); // Unlike a move, this never replaces a file.
            return true;
        } catch (FileAlreadyExistsException e) {
            return false;
        } finally {
            Files.delete(draft);
        }
    }

    /**
     * Reads the secret in a directory. Blocks.
     *
     * @param place the directory, or its file {@code secret}
     * @return the secret; empty if there is none, or if the directory also contains a certificate
     * @throws IOException if the secret cannot be used; the message never quotes it
     */
    public static Optional<Secret> in(Path place) throws IOException {
        Optional<Path> file = fileIn(place);
        return file.isPresent()
                ? Optional.of(read(
                        file.get().toString(), () -> TlsFile.read(file.get()).text()))
                : Optional.empty();
    }

    static Optional<Path> fileIn(Path place) {
        if (Files.isRegularFile(place)) {
            return Optional.of(place).filter(file -> file.endsWith(FILE));
        }
        Path file = place.resolve(FILE);
        return Files.isRegularFile(file) && !CredentialDirectory.of(place).hasCertificate()
                ? Optional.of(file)
                : Optional.empty();
    }

    static Secret read(String origin, Reader reader) throws IOException {
        return new Secret(origin, reader, reader.text());
    }

    /** Reads the text again. Returns nothing if it has not changed. */
    Optional<Secret> changed() throws IOException {
        String now = reader.text();
        return now.equals(text) ? Optional.empty() : Optional.of(new Secret(origin, reader, now));
    }

    /**
     * Returns the CA. Its certificates must name the cluster {@link CertifiedName#ANY_CLUSTER}.
     *
     * @return the CA of the first secret, whose certificates come with the CAs of all secrets
     */
    public CertificateAuthority authority() {
        return authority;
    }

    Credentials credentials(Role role, String name) throws IOException {
        CertifiedName holder = new CertifiedName(CertifiedName.ANY_CLUSTER, role, name);
        return new Credentials(authority.issue(holder, Instant.EPOCH, NO_EXPIRY), this);
    }

    /** Returns the fingerprints and the origin, but never a secret. */
    @Override
    public String toString() {
        String others = String.join(", ", fingerprints.subList(1, fingerprints.size()));
        return "the secret " + fingerprints.get(0) + (others.isEmpty() ? "" : " (also trusting " + others + ")")
                + " from " + origin;
    }
}
