package io.quorate.spi.tls;

import io.quorate.api.NodeId;
import io.quorate.spi.disk.PortableFiles;
import io.quorate.spi.logging.GuardedLogger;
import io.quorate.spi.support.HostPort;
import io.quorate.spi.tls.CertifiedName.Role;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import javax.security.auth.login.CredentialException;

/**
 * Finds the credentials of a node, an administrator or a client. The first of these places that applies is used:
 *
 * <ol>
 *   <li>a given directory, with a certificate or a {@link Secret};
 *   <li>the variable {@code QUORATE_SECRET}, whose value {@code none} means that there is no secret;
 *   <li>on loopback, the file {@code ~/.quorate/secret}, which a node creates if necessary.
 * </ol>
 *
 * <p>A program with credentials never falls back to plaintext, because another user could listen on a stopped node's port. All methods may
 * block, and are thread-safe.
 */
public final class CredentialSource {
    private static final GuardedLogger LOG = new GuardedLogger(CredentialSource.class);
    private static final String VARIABLE = "QUORATE_SECRET";
    private static final String NONE = "none";

    private final Optional<Path> directory;
    private final String variable;
    private final Path home;
    private final Map<Role, Credentials> visitors = new EnumMap<>(Role.class);
    private String lastProblem = "";

    /**
     * Creates a source with an environment of its own, for tests.
     *
     * @param directory the directory with a certificate or a secret, if one was given
     * @param variable the value of {@code QUORATE_SECRET}; empty if it is not set
     * @param home the user's home directory
     */
    public CredentialSource(Optional<Path> directory, String variable, Path home) {
        this.directory = directory;
        this.variable = variable.strip();
        this.home = home;
    }

    /**
     * Creates a source with the environment of this process. Does no I/O.
     *
     * @param directory the directory with a certificate or a secret, if one was given
     * @return the source
     */
    public static CredentialSource of(Optional<Path> directory) {
        return new CredentialSource(directory, System.getenv().getOrDefault(VARIABLE, ""), userHome());
    }

    private static Path userHome() {
        try {
            return Path.of(System.getProperty("user.home", ""));
        } catch (InvalidPathException e) {
            return Path.of(""); // In an ASCII locale, Java cannot open a home with other letters.
        }
    }

    /**
     * Creates the source of a visitor that was given a directory, and checks the files at once.
     *
     * @param directory the directory with a certificate or a secret
     * @param role the visitor's role
     * @return the source
     * @throws IOException if the files cannot be used; the message names them
     */
    public static CredentialSource readNow(Path directory, Role role) throws IOException {
        CredentialSource source = of(Optional.of(directory));
        source.ofVisitor(role, false);
        return source;
    }

    /**
     * Returns a source that never has credentials.
     *
     * @return the source of a program that uses plaintext
     */
    public static CredentialSource none() {
        return new CredentialSource(Optional.empty(), NONE, Path.of(""));
    }

    /**
     * Tells if an address resolves to loopback.
     *
     * @param address {@code host:port}
     * @return false also if the name cannot be looked up
     */
    public static boolean isLoopback(String address) {
        InetAddress host = new InetSocketAddress(HostPort.ofNode(address).host(), 0).getAddress();
        return host != null && host.isLoopbackAddress();
    }

    /**
     * Tells if this source uses the home directory on loopback.
     *
     * @return true if it has neither a directory nor the variable
     */
    public boolean usesHome() {
        return directory.isEmpty() && variable.isEmpty();
    }

    /**
     * Tells if the directory is meant to contain a certificate.
     *
     * @return false without a directory, and if it contains only a secret
     */
    public boolean hasCertificate() {
        return directory.isPresent() && Secret.fileIn(directory.get()).isEmpty();
    }

    /**
     * Returns the credentials of a node.
     *
     * @param node the node
     * @param isLoopback true if both its own address and its listening address resolve to loopback
     * @param acceptsPlain true if its settings allow plaintext
     * @return the credentials; empty only if the node accepts plaintext
     * @throws IOException if the credentials are missing or unusable; the message says what to do
     */
    public Optional<Credentials> ofNode(NodeId node, boolean isLoopback, boolean acceptsPlain) throws IOException {
        Optional<Credentials> own =
                isLoopback && usesHome() ? Optional.of(ofHome(node)) : given(Role.NODE, node.text());
        if (own.isEmpty() && !acceptsPlain) {
            throw new IOException(
                    node + " has no secret and no certificate, so every program that reaches it could read and"
                            + " change all data. Run \"quorate secret DIR\" once, copy DIR to all nodes, and set the transport's"
                            + " tls.directory, or set " + VARIABLE
                            + " to the secret. To upgrade a running cluster that has no TLS, see"
                            + " docs/tls.md");
        }
        return own;
    }

    /**
     * Returns the credentials for one connection of an administrator or a client. Follows changes of their files, but keeps the previous
     * credentials while the files are unusable.
     *
     * @param role the visitor's role, which matters only with a secret
     * @param isLoopback true if the dialed address is a loopback address
     * @return the credentials; empty if the visitor must use plaintext
     * @throws IOException if the credentials have never been usable; its cause is a {@link CredentialException}
     */
    public synchronized Optional<Credentials> ofVisitor(Role role, boolean isLoopback) throws IOException {
        if (usesHome() && !isLoopback) {
            return Optional.empty();
        } else if (visitors.containsKey(role)) {
            renew(role);
        } else {
            first(role).ifPresent(own -> visitors.put(role, own));
        }
        return Optional.ofNullable(visitors.get(role));
    }

    /** Reads a client's credentials before its deadline begins. The first ones of a process take seconds on a busy machine. */
    public void readAhead() {
        try {
            ofVisitor(Role.CLIENT, true);
        } catch (IOException e) {
            // A connection that needs them tries again, and reports the problem.
        }
    }

    private Optional<Credentials> first(Role role) throws IOException {
        String name = role == Role.CLIENT ? "anonymous" : CertifiedName.SECRET_ADMINISTRATOR.name();
        try {
            if (!usesHome()) {
                return given(role, name);
            }
            return home.isAbsolute() && Files.exists(homeFile())
                    ? Optional.of(homeSecret().credentials(role, name))
                    : Optional.empty();
        } catch (IOException e) {
            throw new IOException(e.getMessage(), new CredentialException(e.getMessage()));
        }
    }

    private void renew(Role role) {
        try {
            visitors.get(role).renewed().ifPresent(renewed -> visitors.put(role, renewed));
        } catch (IOException e) {
            if (!lastProblem.equals(e.getMessage())) {
                LOG.warn("the client keeps its certificate: {}", e.getMessage());
            }
            lastProblem = String.valueOf(e.getMessage());
        }
    }

    private Optional<Credentials> given(Role role, String name) throws IOException {
        if (directory.isPresent()) {
            Optional<Secret> secret = Secret.in(directory.get());
            return Optional.of(
                    secret.isPresent() ? secret.get().credentials(role, name) : Credentials.read(directory.get()));
        }
        return variable.isEmpty() || variable.equalsIgnoreCase(NONE)
                ? Optional.empty()
                : Optional.of(Secret.read(VARIABLE, () -> variable).credentials(role, name));
    }

    private Credentials ofHome(NodeId node) throws IOException {
        if (!home.isAbsolute()) {
            throw cannotCreate(node, "this user has no home directory");
        } else if (!Files.exists(homeFile())) {
            try {
                Secret.create(homeFile().getParent());
            } catch (IOException e) {
                throw cannotCreate(node, e.toString());
            }
        }
        return homeSecret().credentials(Role.NODE, node.text());
    }

    private IOException cannotCreate(NodeId node, String reason) {
        return new IOException(node + " keeps other users out with the secret in " + homeFile()
                + ", but cannot create it (" + reason + "). Set " + VARIABLE
                + " to the output of \"quorate secret\", or give this user a home directory");
    }

    private Path homeFile() {
        return home.resolve(".quorate").resolve(Secret.FILE);
    }

    private Secret homeSecret() throws IOException {
        return Secret.read(homeFile().toString(), this::homeText);
    }

    /** Users can share a home, such as /tmp. A file that another user has put there is readable only if it is open to others. */
    private String homeText() throws IOException {
        Path file = homeFile();
        String text = TlsFile.read(file).text();
        if (PortableFiles.isPosix(file)
                && !PosixFilePermissions.toString(Files.getPosixFilePermissions(file))
                        .endsWith("------")) {
            throw new IOException("other users have access to " + file
                    + "; delete it, and restart the nodes, which create a new secret");
        }
        return text;
    }
}
