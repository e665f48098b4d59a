package io.quorate.internal.clients;

import io.quorate.api.NodeId;
import io.quorate.internal.component.Note;
import io.quorate.internal.messages.RemoteRequest.Cancel;
import io.quorate.spi.Release;
import io.quorate.spi.logging.GuardedLogger;
import io.quorate.spi.support.Ticks;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Recognizes the clients whose release is too old, and tells the operator about them. A client does not name its release, but the
 * notices that it sends before its greeting show it.
 */
final class OutdatedClients {
    static final Set<Cancel> NOTICES = Set.of(Cancel.NEWER_CLIENT, Cancel.READS_DESCENT, Cancel.SENDS_PIECES);

    private static final GuardedLogger LOG = new GuardedLogger(OutdatedClients.class);
    /** The minimum time between two reports, and the time for which the note outlasts the last refusal. */
    private static final int REPORT_TICKS = Ticks.ofMillis(60_000);

    private final NodeId self;
    private final AtomicReference<String> newest = new AtomicReference<>();
    private Optional<Note> note = Optional.empty();
    private long now;
    private long nextReport;
    private long noteExpires;

    OutdatedClients(NodeId self) {
        this.self = self;
    }

    /** Returns the release of a client that greets after these notices; empty if the node serves that release. */
    static Optional<String> release(Set<Cancel> notices) {
        if (notices.contains(Cancel.SENDS_PIECES)) {
            return Optional.empty();
        } else if (notices.contains(Cancel.READS_DESCENT)) {
            return Optional.of("0.4.0 or 0.5.0");
        }
        return Optional.of(notices.contains(Cancel.NEWER_CLIENT) ? "0.3.0" : "0.2.0");
    }

    /** Records a refusal, and returns the reason for the client. Any thread may call this. */
    String refuse(String client, String release) {
        String reason = "the client runs release " + release + " of Quorate, which is too old for " + self
                + " with release " + Release.PRESENT.version() + ": upgrade the client to release 0.9.0 or later";
        newest.set("refuses " + client + ", because " + reason);
        return reason;
    }

    /** Advances time by one tick. A refused client keeps reconnecting, so most refusals only prolong the note. Called on the loop. */
    void tick() {
        now++;
        String refusal = newest.getAndSet(null);
        if (refusal != null) {
            noteExpires = now + REPORT_TICKS;
            if (now >= nextReport) {
                nextReport = now + REPORT_TICKS;
                note = Note.of("clients", refusal);
                LOG.warn("{} {}", self, refusal);
            }
        } else if (now == noteExpires) {
            note = Optional.empty();
        }
    }

    Optional<Note> note() {
        return note;
    }
}
