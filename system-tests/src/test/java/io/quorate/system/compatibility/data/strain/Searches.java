package io.quorate.system.compatibility.data.strain;

import io.quorate.spi.plugin.Dialer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Counts how often one client looks for another node, because the log line of a move does not identify the client. A search is the first
 * dial after a decided request. So a knock and the move that follows count once, and so do all attempts during an election.
 */
final class Searches {
    private long dialledAt = System.nanoTime();
    private boolean isServed;
    private int count;

    /** Notes a decided request that was sent at this time. */
    synchronized void decided(long sentAt) {
        isServed |= sentAt - dialledAt > 0;
    }

    private synchronized void dials() {
        count += isServed ? 1 : 0;
        isServed = false;
        dialledAt = System.nanoTime();
    }

    synchronized int count() {
        return count;
    }

    Dialer watching(Dialer real) {
        return new Dialer() {
            @Override
            public Conversation dial(String address, Duration timeout) throws IOException {
                dials();
                return real.dial(address, timeout);
            }

            @Override
            public Dialer certified(Path directory) throws IOException {
                return watching(real.certified(directory));
            }

            @Override
            public Dialer forClients() {
                return watching(real.forClients());
            }
        };
    }
}
