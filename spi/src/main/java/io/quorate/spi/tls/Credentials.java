package io.quorate.spi.tls;

import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import javax.security.auth.x500.X500Principal;

/**
 * The certificate of a node or administrator, with its key and the accepted authorities. All of them fit together. A new
 * object is necessary after a change of the files. Thread-safe.
 */
public final class Credentials {
    private static final String[] PROTOCOLS = {"TLSv1.3"};

    private final List<X509Certificate> authorities;
    private final Instant until;
    private final CertifiedName name;
    private final SSLContext context;

    /**
     * Checks the files and prepares connections.
     *
     * @param files the files
     * @throws IOException if they cannot be used; the message names the file and the reason
     */
    public Credentials(PemFiles files) throws IOException {
        this.authorities = files.authorityList();
        List<X509Certificate> chain = files.chain();
        X509Certificate certificate = chain.get(0);
        this.until = Collections.min(
                chain.stream().map(one -> one.getNotAfter().toInstant()).toList());
        this.name = CertifiedName.of(certificate)
                .orElseThrow(() -> new IOException("cert.pem has no name of the form quorate://CLUSTER/node/NAME or"
                        + " quorate://CLUSTER/admin/NAME among its URIs"));
        PrivateKey key = files.privateKey();
        try {
            checkKey(key, certificate.getPublicKey());
            this.context = context(chain.toArray(new X509Certificate[0]), key);
        } catch (CertificateException e) {
            throw new IOException("cert.pem cannot be used: " + reason(e), e);
        } catch (GeneralSecurityException e) {
            throw new IOException("the certificate or its key cannot be used: " + e.getMessage(), e);
        }
    }

    /**
     * Reads and checks the files of a directory.
     *
     * @param directory contains {@code ca.pem}, {@code cert.pem} and {@code key.pem}
     * @return the credentials
     * @throws IOException if they cannot be used; the message names the directory and the reason
     */
    public static Credentials read(Path directory) throws IOException {
        PemFiles files = PemFiles.read(directory);
        try {
            return new Credentials(files);
        } catch (IOException e) {
            throw new IOException("in " + directory + ", " + e.getMessage(), e);
        }
    }

    private static void checkKey(PrivateKey key, PublicKey published) throws GeneralSecurityException {
        String algorithm = switch (key.getAlgorithm()) {
            case "RSA" -> "SHA256withRSA";
            case "EC" -> "SHA256withECDSA";
            default -> key.getAlgorithm();
        };
        Signature signer = Signature.getInstance(algorithm);
        signer.initSign(key);
        byte[] signature = signer.sign();
        signer.initVerify(published);
        if (!signer.verify(signature)) {
            throw new GeneralSecurityException("key.pem is not the key of cert.pem");
        }
    }

    private SSLContext context(X509Certificate[] chain, PrivateKey key) throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("JKS"); // Unlike PKCS12, it does not take 100 ms to store a key.
        store.load(null, null);
        for (int i = 0; i < authorities.size(); i++) {
            store.setCertificateEntry("authority-" + i, authorities.get(i));
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        checkOwn(chain, (X509TrustManager) trust.getTrustManagers()[0]);
        store.setKeyEntry("own", key, new char[0], chain);
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, new char[0]);
        SSLContext made = SSLContext.getInstance(PROTOCOLS[0]);
        made.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        // A resumed session skips the check of the certificate. One second is the shortest lifetime; 0 means forever.
        made.getServerSessionContext().setSessionTimeout(1);
        made.getClientSessionContext().setSessionTimeout(1);
        return made;
    }

    /** Checks the own certificate as the other ends will. Only nodes accept connections. */
    private void checkOwn(X509Certificate[] chain, X509TrustManager trust) throws CertificateException {
        String keyExchange = "UNKNOWN"; // Java uses this name for TLS 1.3.
        trust.checkClientTrusted(chain, keyExchange);
        if (name.role() == CertifiedName.Role.NODE) {
            trust.checkServerTrusted(chain, keyExchange);
        }
        if (!accepts(chain)) {
            throw new CertificateException("each certificate must be followed by the one that has signed it");
        }
    }

    /**
     * Returns the name in the own certificate.
     *
     * @return the name
     */
    public CertifiedName name() {
        return name;
    }

    /**
     * Returns the earliest end of the certificates in {@code cert.pem}. After it, other nodes refuse new connections.
     *
     * @return the end
     */
    public Instant until() {
        return until;
    }

    /**
     * Encrypts one connection with TLS 1.3. Both ends require a certificate of an accepted authority. The caller must
     * then compare the {@link CertifiedName} with the introduction of the other end.
     *
     * @param dials true at the end that opens the connection
     * @return the engine of this end
     */
    public SSLEngine engine(boolean dials) {
        SSLEngine engine = context.createSSLEngine();
        engine.setUseClientMode(dials);
        if (!dials) {
            engine.setNeedClientAuth(true);
        }
        engine.setEnabledProtocols(PROTOCOLS);
        return engine;
    }

    /**
     * Encrypts a blocking connection that this program has opened, with the same rules as {@link #engine}.
     *
     * @param connected the connection; closed with the result
     * @return the encrypted connection
     * @throws IOException if the connection is lost
     */
    public SSLSocket over(Socket connected) throws IOException {
        String host = connected.getInetAddress().getHostAddress();
        SSLSocket socket =
                (SSLSocket) context.getSocketFactory().createSocket(connected, host, connected.getPort(), true);
        socket.setEnabledProtocols(PROTOCOLS);
        return socket;
    }

    /**
     * Tells if an accepted authority has signed a certificate of an open connection. It may have expired since then.
     *
     * @param chain the certificate and those between it and its authority, which were valid for this connection
     * @return false if all authorities of the certificate were removed
     */
    public boolean accepts(Certificate... chain) {
        // The other end can append any certificate. One counts only if it has signed the previous one.
        for (int i = 0; i < chain.length && (i == 0 || isSigned(chain[i - 1], chain[i])); i++) {
            Certificate link = chain[i];
            if (authorities.stream().anyMatch(authority -> isSigned(link, authority))) {
                return true;
            }
        }
        return false;
    }

    private static boolean isSigned(Certificate certificate, Certificate authority) {
        X500Principal issuer = ((X509Certificate) certificate).getIssuerX500Principal();
        if (!issuer.equals(((X509Certificate) authority).getSubjectX500Principal())) {
            return false;
        }
        try {
            certificate.verify(authority.getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    /**
     * Explains why a certificate or a handshake was refused.
     *
     * @param failure an error of the trust manager or of a connection
     * @return the reason and the necessary action, without the name of the other end
     */
    public static String reason(Throwable failure) {
        List<Throwable> causes = Stream.iterate(failure, cause -> cause != null, Throwable::getCause)
                .toList();
        for (Throwable cause : causes) {
            if (cause instanceof CertificateExpiredException) {
                return "the certificate has expired (" + cause.getMessage() + "); renew it";
            } else if (cause instanceof CertificateNotYetValidException) {
                return "the certificate is not valid yet (" + cause.getMessage() + "); compare the clocks";
            }
        }
        Throwable last = causes.get(causes.size() - 1);
        if (last instanceof EOFException) {
            return "the other end closed the connection during the handshake; perhaps it runs without TLS";
        }
        String text = String.valueOf(last.getMessage());
        if (text.contains("valid certification path") || text.contains("Empty client certificate chain")) {
            return "there is no certificate of an authority in ca.pem; all nodes and administrators of a cluster need"
                    + " certificates of one authority";
        }
        return last instanceof SSLException && text.contains("fatal alert")
                ? "the other end refuses the certificate of this end, and its log gives the reason (" + text + ")"
                : text;
    }
}
