package io.quorate.client.internal;

import io.quorate.spi.Release;
import io.quorate.spi.logging.ForeignText;
import io.quorate.spi.logging.GuardedLogger;
import io.quorate.spi.plugin.Dialer;
import io.quorate.spi.support.HostPort;
import io.quorate.spi.tls.Credentials;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;

/** Connects one client to nodes with the transport {@code tcp}. Thread-safe. */
public final class ClientDialer implements Dialer {
    static final String OLD_RELEASE = "it runs a release of Quorate before 0.6.0, but this client runs release "
            + Release.PRESENT.version() + ": upgrade that node";

    private static final GuardedLogger LOG = new GuardedLogger(ClientDialer.class);

    /** The attempts for each name. They begin at random, and choose among its addresses in turn. */
    private final Map<String, Integer> attempts = new ConcurrentHashMap<>();

    private volatile Optional<Credentials> credentials;
    private String lastProblem = "";

    /** Creates a dialer without TLS. */
    public ClientDialer() {
        this(Optional.empty());
    }

    private ClientDialer(Optional<Credentials> credentials) {
        this.credentials = credentials;
    }

    @Override
    public Dialer certified(Path directory) throws IOException {
        return new ClientDialer(Optional.of(Credentials.read(directory)));
    }

    @Override
    public Conversation dial(String address, Duration patience) throws IOException {
        HostPort place = HostPort.ofNode(address);
        InetAddress[] all;
        try {
            all = InetAddress.getAllByName(place.host());
        } catch (UnknownHostException e) {
            throw new IOException("the name '" + ForeignText.cut(place.host()) + "' cannot be looked up", e);
        }
        int attempt = attempts.merge(address, ThreadLocalRandom.current().nextInt(), (last, first) -> last + 1);
        renew();
        InetAddress chosen = all[Math.floorMod(attempt, all.length)];
        return ClientSocket.open(
                new InetSocketAddress(chosen, place.port()), HostPort.group(address), patience, credentials);
    }

    /** Keeps the present certificate if the files are unusable, because somebody may be writing them. */
    private synchronized void renew() {
        try {
            if (credentials.isPresent()) {
                credentials = Optional.of(credentials.get().renewed().orElse(credentials.get()));
            }
        } catch (IOException e) {
            if (!lastProblem.equals(e.getMessage())) {
                LOG.warn("the client keeps its certificate: {}", e.getMessage());
            }
            lastProblem = String.valueOf(e.getMessage());
        }
    }
}
