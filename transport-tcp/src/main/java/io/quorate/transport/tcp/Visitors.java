package io.quorate.transport.tcp;

import io.quorate.spi.Reception;
import io.quorate.spi.logging.GuardedLogger;
import io.quorate.spi.tls.CertifiedName;
import java.nio.ByteBuffer;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/** The visitors of a node, and the reception that answers them. Runs in the event loop. */
final class Visitors {
    static final int MAX_VISITORS = 16;
    /** The maximum number of visitors with one certified name. */
    static final int MAX_PER_ADMINISTRATOR = 4;

    private static final GuardedLogger LOG = new GuardedLogger(TcpTransport.class);

    private final Optional<Reception> reception;
    private final Set<IncomingConnection> present = new LinkedHashSet<>();

    Visitors(Optional<Reception> reception) {
        this.reception = reception;
    }

    /** Returns the connected visitors. */
    Set<IncomingConnection> present() {
        return present;
    }

    /** Returns the reason to refuse a visitor, if there is one. */
    Optional<Handshake.Refused> judge(IncomingConnection visitor) {
        Optional<String> why = reception.isEmpty()
                ? Optional.of("it does not accept visitors")
                : crowd(visitor)
                        .or(() -> guarded(one -> one.refusal(visitor)).orElse(Optional.of("it cannot answer now")));
        return why.map(sentence -> new Handshake.Refused(RefusalReason.NO_VISITOR, sentence));
    }

    /** One administrator cannot take all places of the others, and clients take none: the reception limits them. */
    private Optional<String> crowd(IncomingConnection visitor) {
        if (visitor.isClient()) {
            return Optional.empty();
        } else if (present.stream().filter(one -> !one.isClient()).count() >= MAX_VISITORS) {
            return Optional.of("it has " + MAX_VISITORS + " visitors already; try again later");
        }
        // The holders of a secret share one name, but are different administrators.
        return visitor.administrator()
                .filter(name -> !visitor.certified().equals(Optional.of(CertifiedName.SECRET_ADMINISTRATOR)))
                .filter(name -> ConnectionLimits.count(present, visitor.owner()) >= MAX_PER_ADMINISTRATOR)
                .map(name -> name + " has " + MAX_PER_ADMINISTRATOR + " connections already; close one of them");
    }

    void opened(IncomingConnection visitor) {
        present.add(visitor);
    }

    void asked(IncomingConnection visitor, ByteBuffer request) {
        tell(one -> one.asked(visitor, request));
    }

    void hasRoom(IncomingConnection visitor) {
        if (present.contains(visitor)) {
            tell(one -> one.hasRoom(visitor));
        }
    }

    void left(IncomingConnection visitor) {
        if (present.remove(visitor)) {
            tell(one -> one.left(visitor));
        }
    }

    void close() {
        List.copyOf(present).forEach(connection -> connection.close("closing"));
    }

    private void tell(Consumer<Reception> call) {
        guarded(one -> {
            call.accept(one);
            return true;
        });
    }

    /** Protects the event loop from exceptions of the reception. */
    private <T> Optional<T> guarded(Function<Reception, T> call) {
        try {
            return reception.map(call);
        } catch (RuntimeException e) {
            LOG.error("the reception of visitors threw an exception, which is a bug", e);
            return Optional.empty();
        }
    }
}
