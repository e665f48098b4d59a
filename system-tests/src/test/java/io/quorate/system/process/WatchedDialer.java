package io.quorate.system.process;

import io.quorate.client.internal.ClientDialer;
import io.quorate.spi.plugin.Dialer;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;

/** The dialer of one remote client, which shows its newest connection to a test. */
final class WatchedDialer implements Dialer {
    private final Dialer dialer;
    private final UnaryOperator<String> route;
    private final AtomicInteger attempts = new AtomicInteger();
    private volatile Conversation newest;
    private volatile boolean isDialling;

    /** Creates a dialer with the default credentials, which follows the choice of its client. */
    WatchedDialer() {
        this(new ClientDialer(), UnaryOperator.identity());
    }

    /** Creates a dialer that replaces the address which its client has chosen. */
    WatchedDialer(Dialer dialer, UnaryOperator<String> route) {
        this.dialer = dialer;
        this.route = route;
    }

    @Override
    public Conversation dial(String address, Duration timeout) throws IOException {
        isDialling = true;
        try {
            newest = dialer.dial(route.apply(address), timeout);
            return newest;
        } finally {
            attempts.incrementAndGet();
            isDialling = false;
        }
    }

    boolean isDialling() {
        return isDialling;
    }

    /** Returns the number of attempts that have ended. */
    int attempts() {
        return attempts.get();
    }

    /** Returns the node that the client has reached last. */
    String node() {
        return newest.host().node().text();
    }

    /** Closes the connection under the client. */
    void cut() {
        newest.close();
    }
}
