package io.quorate.transport.tcp;

import io.quorate.api.NodeId;
import io.quorate.spi.Hello;
import io.quorate.spi.Transport;
import io.quorate.spi.tls.CertificateAuthority;
import io.quorate.spi.tls.CertifiedName;
import io.quorate.spi.tls.CertifiedName.Role;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Makes the certificates of a test. */
final class TlsCase {
    private static final Instant BEGIN = Instant.now().minus(Duration.ofDays(1));
    private static final Instant END = BEGIN.plus(Duration.ofDays(90));

    private final Path directory;
    final CertificateAuthority authority = CertificateAuthority.create(BEGIN);

    TlsCase(Path directory) {
        this.directory = directory;
    }

    /** Creates a directory with a certificate. */
    Path certified(CertifiedName name) throws IOException {
        Path place = Files.createTempDirectory(directory, name.name());
        write(authority, name, place);
        return place;
    }

    Path node(String name) throws IOException {
        return certified(CertifiedName.node("orders", NodeId.of(name)));
    }

    Path administrator(String name) throws IOException {
        return certified(new CertifiedName("orders", Role.ADMIN, name));
    }

    static void write(CertificateAuthority by, CertifiedName name, Path place) throws IOException {
        by.issue(name, BEGIN, END).write(place);
    }

    /** Creates a transport that gets a certificate when it knows its name, at its start. */
    Transport transport(TcpSettings settings, SocketTypes sockets) {
        try {
            Path place = Files.createTempDirectory(directory, "node");
            TcpTransport transport =
                    new TcpTransport(settings.with(new TcpSettings.Tls(Optional.of(place), false)), sockets);
            return (Transport) Proxy.newProxyInstance(
                    getClass().getClassLoader(), new Class<?>[] {Transport.class}, (proxy, method, arguments) -> {
                        if (method.getName().equals("start")) {
                            Hello hello = (Hello) arguments[0];
                            write(authority, CertifiedName.node(hello.cluster(), hello.node()), place);
                        }
                        try {
                            return method.invoke(transport, arguments);
                        } catch (InvocationTargetException e) {
                            throw e.getCause();
                        }
                    });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
