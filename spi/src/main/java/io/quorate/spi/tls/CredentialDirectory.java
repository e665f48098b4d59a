package io.quorate.spi.tls;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Chooses the files of a directory by their names. Follows symbolic links anew at each read, because Kubernetes renews a
 * Secret by changing one.
 *
 * @param chosen the name of the file with the certificate, if the operator has given it
 */
record CredentialDirectory(Path directory, Optional<String> chosen) {
    private static final String SECRET_AUTHORITIES = "ca.crt";
    private static final Pattern STORE = Pattern.compile("(?i)[^.].*\\.(p12|pfx|pkcs12|jks)");
    private static final Pattern TRUST_STORE = Pattern.compile("(?i)(ca|trust)\\.[^.]+|.*trust[-_]?store.*");

    static CredentialDirectory of(Path place) {
        return Files.isRegularFile(place)
                ? new CredentialDirectory(
                        place.toAbsolutePath().getParent(),
                        Optional.of(place.getFileName().toString()))
                : new CredentialDirectory(place, Optional.empty());
    }

    CredentialFiles read() throws IOException {
        Optional<String> trusted = first(PemFiles.AUTHORITIES, SECRET_AUTHORITIES);
        if (trusted.isEmpty()) {
            trusted = store(true);
        }
        Optional<String> own = certificateName();
        if (own.isEmpty() && trusted.isEmpty()) {
            throw new IOException(
                    directory + " contains no secret and no certificate: there is no file named secret, no ca.crt and"
                            + " no truststore.p12, and " + directory.resolve(PemFiles.AUTHORITIES) + " is missing");
        } else if (own.isEmpty()) {
            throw missing(PemFiles.CERTIFICATE);
        }
        TlsFile certificate = file(own.get());
        if (Pkcs12.isStore(certificate)) {
            return new CredentialFiles(trusted.isEmpty() ? certificate : file(trusted.get()), certificate, certificate);
        } else if (STORE.matcher(own.get()).matches()) {
            throw new IOException(directory.resolve(own.get()) + " is damaged, or is no PKCS#12 store in binary form");
        }
        return new CredentialFiles(
                file(trusted.orElseThrow(() -> missing(PemFiles.AUTHORITIES))), certificate, key(certificate));
    }

    /**
     * Checks files that were read again. While an operator replaces the file of the CAs, another one must not take its place: it may
     * contain a CA that was removed.
     */
    void checkRenewal(CredentialFiles before, CredentialFiles now) throws IOException {
        String previous = before.authorities().name();
        boolean wasSeparate = !previous.equals(before.certificate().name());
        String present = now.authorities().name();
        // The previous file may be back by now, so only a name that is preferred to it shows that it was not missed.
        boolean isPreferred = present.equals(PemFiles.AUTHORITIES)
                || (present.equals(SECRET_AUTHORITIES) && !previous.equals(PemFiles.AUTHORITIES));
        if (wasSeparate
                && !present.equals(previous)
                && (!isPreferred || first(previous).isEmpty())) {
            throw new IOException(directory.resolve(previous)
                    + " is missing; put it back, or restart to trust the CAs in " + now.authorities());
        }
    }

    /** Also true if that is unknown, so that {@link #read} reports the reason. */
    boolean hasCertificate() {
        try {
            return certificateName().isPresent();
        } catch (IOException e) {
            return true;
        }
    }

    private Optional<String> certificateName() throws IOException {
        Optional<String> name = chosen.or(() -> first(PemFiles.CERTIFICATE, "tls.crt"));
        return name.isPresent() ? name : store(false).or(() -> first(PemFiles.KEY, "tls.key"));
    }

    /** The key of {@code cert.pem} is {@code key.pem}, and that of {@code NAME.crt} is {@code NAME.key}. */
    private TlsFile key(TlsFile certificate) throws IOException {
        String name = certificate.name().equals(PemFiles.CERTIFICATE)
                ? PemFiles.KEY
                : certificate.name().replaceFirst("\\.[^.]*$", "") + ".key";
        if (first(name).isEmpty() && Pem.hasKey(certificate)) {
            return certificate;
        }
        return file(first(name, PemFiles.KEY, "tls.key")
                .orElseThrow(() -> new IOException(
                        certificate + " contains no private key, and " + directory.resolve(name) + " is missing")));
    }

    /** Also returns a file whose existence is unknown, so that reading it reports the reason. */
    private Optional<String> first(String... names) {
        return Stream.of(names)
                .filter(name -> !Files.notExists(directory.resolve(name)))
                .findFirst();
    }

    private Optional<String> store(boolean isTrustStore) throws IOException {
        if (!Files.isDirectory(directory)) {
            return Optional.empty();
        }
        List<String> names;
        try (Stream<Path> all = Files.list(directory)) {
            names = all.map(file -> file.getFileName().toString())
                    .filter(name -> STORE.matcher(name).matches())
                    .filter(name -> TRUST_STORE.matcher(name).matches() == isTrustStore)
                    .sorted()
                    .toList();
        } catch (IOException | UncheckedIOException e) {
            throw new IOException("cannot list the files of " + directory + ": " + e, e);
        }
        if (names.size() > 1) {
            throw new IOException(
                    directory + " contains several stores: " + String.join(", ", names)
                            + (isTrustStore
                                    ? ". Keep one trust store"
                                    : ". Give the path of the key store instead of the directory, and name a trust store truststore.p12"));
        }
        return names.stream().findFirst();
    }

    private TlsFile file(String name) throws IOException {
        return TlsFile.read(directory.resolve(name));
    }

    private IOException missing(String name) {
        String others =
                name.equals(PemFiles.AUTHORITIES) ? "ca.crt and no truststore.p12" : "tls.crt and no PKCS#12 key store";
        return new IOException("there is no " + others + ", and " + directory.resolve(name) + " is missing");
    }
}
