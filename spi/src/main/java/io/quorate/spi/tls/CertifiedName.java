package io.quorate.spi.tls;

import io.quorate.api.NodeId;
import io.quorate.spi.support.HostPort;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name in a certificate. The certificate contains it as a URI among its subject alternative names, for instance
 * {@code quorate://orders/node/n1} or {@code quorate://orders/admin/anna}. It is no host name, because an address says
 * where a node is, and not which node it is.
 *
 * @param cluster the name of the cluster
 * @param role tells if the certificate is for a node, an administrator or a client
 * @param name the name of its owner, with the same characters as a {@link NodeId}
 */
public record CertifiedName(String cluster, Role role, String name) {
    /** The possible owners of a certificate. */
    public enum Role {
        /** A node of the cluster. */
        NODE,
        /** A person or program that administers the cluster. */
        ADMIN,
        /** A program that uses the application, with the rights that the nodes grant to its name. */
        CLIENT
    }

    /** The cluster in all certificates from a {@link Secret}. The secret identifies the cluster, so a visitor need not know its name. */
    public static final String ANY_CLUSTER = "*";

    /** The name that all administrators share who hold a {@link Secret}. */
    public static final CertifiedName SECRET_ADMINISTRATOR = new CertifiedName(ANY_CLUSTER, Role.ADMIN, "secret");

    private static final Pattern URI = Pattern.compile("quorate://([^/]+)/(node|admin|client)/([^/]+)");
    /** The type of a URI among the alternative names. */
    private static final int URI_TYPE = 6;

    /**
     * Checks the names.
     *
     * @throws IllegalArgumentException if the name has other characters than a {@link NodeId}
     */
    public CertifiedName {
        Objects.requireNonNull(cluster, "cluster");
        Objects.requireNonNull(role, "role");
        NodeId.of(name);
    }

    /**
     * Returns the name of a node.
     *
     * @param cluster the name of its cluster
     * @param node the node
     * @return its name in certificates
     */
    public static CertifiedName node(String cluster, NodeId node) {
        return new CertifiedName(cluster, Role.NODE, node.text());
    }

    /**
     * Tells if a node may use a certificate with this name. A certificate for the cluster {@code shop} also holds for the
     * cluster {@code shop/7}, but only at an address that ends with {@code /7}. So groups can share one certificate.
     *
     * @param node the name of the node, with the full name of its cluster
     * @param address the address of the node
     * @return true if the certificate is for this node
     */
    public boolean holdsFor(CertifiedName node, String address) {
        OptionalInt group = HostPort.group(address);
        return equals(node)
                || equals(new CertifiedName(ANY_CLUSTER, node.role, node.name))
                || (group.isPresent() && node.equals(new CertifiedName(cluster + "/" + group.getAsInt(), role, name)));
    }

    /**
     * Reads the name in a certificate. The caller must have checked the signature.
     *
     * @param certificate a certificate
     * @return its first name with this format; empty if there is none
     */
    public static Optional<CertifiedName> of(X509Certificate certificate) {
        try {
            Collection<List<?>> names = certificate.getSubjectAlternativeNames();
            return names == null
                    ? Optional.empty()
                    : names.stream()
                            .filter(name -> name.get(0).equals(URI_TYPE))
                            .flatMap(name -> parse((String) name.get(1)).stream())
                            .findFirst();
        } catch (CertificateParsingException e) {
            return Optional.empty();
        }
    }

    private static Optional<CertifiedName> parse(String uri) {
        Matcher parts = URI.matcher(uri);
        if (!parts.matches()) {
            return Optional.empty();
        }
        try {
            return Optional.of(new CertifiedName(
                    URLDecoder.decode(parts.group(1), StandardCharsets.UTF_8),
                    Role.valueOf(parts.group(2).toUpperCase(Locale.ROOT)),
                    parts.group(3)));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /**
     * Returns the URI in the certificate.
     *
     * @return the URI, in ASCII
     */
    public String uri() {
        String encoded = URLEncoder.encode(cluster, StandardCharsets.UTF_8).replace("+", "%20");
        return "quorate://" + encoded + "/" + role.name().toLowerCase(Locale.ROOT) + "/" + name;
    }

    @Override
    public String toString() {
        return uri();
    }
}
