package io.quorate.spi.stream;

import io.quorate.api.NodeId;
import io.quorate.spi.Hello;
import io.quorate.spi.tls.CertifiedName;
import io.quorate.spi.tls.CertifiedName.Role;
import io.quorate.spi.tls.Credentials;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.util.Optional;

/** Compares the certificate at the other end of a connection with what that end claims. Without TLS, it accepts all claims. */
record Authentication(Streams streams, Optional<Credentials> own) {
    /** Takes the present credentials. May block. */
    static Authentication of(Streams streams) throws IOException {
        return new Authentication(streams, streams.credentials());
    }

    void checkOwn(Hello self) throws IOException {
        CertifiedName node = CertifiedName.node(self.cluster(), self.node());
        if (own.isPresent() && !own.get().name().holdsFor(node, self.address())) {
            throw new IOException("the certificate is for " + own.get().name() + ", but this node is " + node
                    + "; each node needs its own certificate");
        }
    }

    /** Returns the certificate of the other end, which is only meaningful after {@link #refusal} has accepted it. */
    Optional<X509Certificate> certificate(FrameChannel channel) {
        return own.flatMap(any -> streams.certificates(channel.bytes()).stream().findFirst());
    }

    /** False if no accepted CA has signed the certificate. The server of an application may trust further CAs. */
    boolean trusts(FrameChannel channel) {
        return own.isEmpty()
                || own.get().accepts(streams.certificates(channel.bytes()).toArray(X509Certificate[]::new));
    }

    /** Returns the reason why the certificate of the dialing end does not allow its greeting. */
    Optional<String> refusal(FrameChannel channel, Greeting greeting) {
        return switch (greeting.purpose()) {
            case NODE -> mismatch(channel, Role.NODE, greeting.hello().map(Hello::node));
            case PROBE -> mismatch(channel, Role.NODE, Optional.empty());
            case VISIT -> mismatch(channel, greeting.isClient() ? Role.CLIENT : Role.ADMIN, Optional.empty());
        };
    }

    /** Sends a greeting. Returns the introduction of the node at the other end, if its certificate confirms it. */
    Hello greet(FrameChannel channel, Greeting greeting) throws IOException {
        Hello there = greeting.send(channel);
        Optional<String> mismatch =
                mismatch(channel, Role.NODE, Optional.of(there.node())).or(() -> greeting.refusal(there));
        if (mismatch.isPresent()) {
            throw new IOException(mismatch.get());
        }
        return there;
    }

    private Optional<String> mismatch(FrameChannel channel, Role role, Optional<NodeId> node) {
        if (own.isEmpty()) {
            return Optional.empty();
        } else if (!trusts(channel)) {
            return Optional.of("it accepts only connections with TLS and a certificate of its CA (docs/tls.md)");
        }
        Optional<CertifiedName> found = certificate(channel).flatMap(CertifiedName::of);
        String name =
                node.map(NodeId::text).or(() -> found.map(CertifiedName::name)).orElse("NAME");
        CertifiedName needed = new CertifiedName(own.get().name().cluster(), role, name);
        return found.equals(Optional.of(needed))
                ? Optional.empty()
                : Optional.of("the certificate is for "
                        + found.map(CertifiedName::uri).orElse("another purpose") + ", not for " + needed);
    }
}
