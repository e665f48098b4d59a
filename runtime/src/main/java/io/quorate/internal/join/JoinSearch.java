package io.quorate.internal.join;

import io.quorate.api.Member;
import io.quorate.internal.epoch.CurrentEpoch;
import io.quorate.internal.peers.PeerConnections;
import io.quorate.spi.Hello;
import io.quorate.spi.logging.ForeignText;
import io.quorate.spi.logging.GuardedLogger;
import io.quorate.spi.logging.WarningLimiter;
import io.quorate.spi.support.Ticks;
import java.net.MalformedURLException;
import java.security.cert.CertificateException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Probes the addresses of {@code join} while this replica does not serve, and contacts whichever node answers. A new directory
 * asks that node for the cluster. An old one, whose members may all be gone, learns the present ones from it. Owned by the loop.
 */
public final class JoinSearch {
    private static final GuardedLogger LOG = new GuardedLogger(JoinSearch.class);
    private static final int PERIOD_TICKS = Ticks.ofMillis(500);

    private final Hello me;
    private final List<String> addresses;
    private final ClusterFormation formation;
    private final PeerConnections connections;
    private final CurrentEpoch epoch;
    private final WarningLimiter warnings = new WarningLimiter(LOG::warn);
    /** The addresses with an open probe. */
    private final Set<String> asked = new TreeSet<>();

    private Optional<Member> contact = Optional.empty();
    private long now;

    public JoinSearch(
            Hello me,
            List<String> addresses,
            ClusterFormation formation,
            PeerConnections connections,
            CurrentEpoch epoch) {
        this.me = me;
        this.addresses = addresses;
        this.formation = formation;
        this.connections = connections;
        this.epoch = epoch;
    }

    /** Advances time by one tick, on a replica that has not ended. */
    public void tick(boolean serves) {
        if (addresses.isEmpty() || now++ % PERIOD_TICKS != 0) {
            return;
        }
        if (serves) {
            contact(Optional.empty());
        } else {
            addresses.stream().filter(asked::add).forEach(this::probe);
            contact.ifPresent(node -> epoch.running().ifPresent(run -> run.tell(node.id(), run.progress())));
        }
    }

    private void probe(String address) {
        connections.probe(address).whenComplete((there, failure) -> {
            asked.remove(address);
            if (failure == null && !there.isSameDirectory(me)) {
                found(there);
            }
            Optional<String> advice = cause(failure, MalformedURLException.class)
                    .map(text -> text + ". Correct join, and restart this node")
                    .or(() -> cause(failure, CertificateException.class));
            if (advice.isPresent()) {
                String reason = "is refused at " + address + " of join: " + advice.get();
                warnings.warn(address, () -> me.node() + " " + reason);
                formation.refused(address, reason);
            } else if (FailedLookups.isCauseOf(failure)) {
                formation.unresolved(address);
            } else {
                formation.probed(address);
            }
        });
    }

    /** Returns the message of the first cause of this kind. The failure may be null. */
    private static Optional<String> cause(Throwable failure, Class<? extends Exception> kind) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .filter(kind::isInstance)
                .findFirst()
                .map(cause -> ForeignText.line(String.valueOf(cause.getMessage())));
    }

    private void found(Hello there) {
        if (formation.others().isPresent()) {
            formation.found(there);
            formation.others().ifPresent(connections::dial);
        } else if (formation.genesis().isPresent() && !there.node().equals(me.node())) {
            contact(Optional.of(new Member(there.node(), there.incarnation(), there.address())));
        }
    }

    private void contact(Optional<Member> node) {
        if (!node.equals(contact)) {
            contact = node;
            connections.contact(node);
        }
    }
}
