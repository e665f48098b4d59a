package io.quorate.cli;

import io.quorate.spi.plugin.Dialer;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Tries several dialers in turn, because an address does not show its transport. */
record AnyDialer(List<Dialer> dialers) implements Dialer {
    @Override
    public Conversation dial(String address, Duration timeout) throws IOException {
        IOException failure = new IOException("no transport on the class path can connect to nodes for administration");
        for (Dialer dialer : dialers) {
            try {
                return dialer.dial(address, timeout);
            } catch (RefusedException e) {
                throw e;
            } catch (IOException e) {
                // A silent node may still answer, whatever the dialers of other transports say about its address.
                failure = failure instanceof SocketTimeoutException ? failure : e;
            }
        }
        throw failure;
    }

    /** Keeps the dialers that can use the certificate. */
    @Override
    public Dialer certified(Path directory) throws IOException {
        List<Dialer> certified = new ArrayList<>();
        List<String> reasons = new ArrayList<>();
        for (Dialer dialer : dialers) {
            try {
                certified.add(dialer.certified(directory));
            } catch (IOException e) {
                reasons.add(e.getMessage());
            }
        }
        if (certified.isEmpty() && !reasons.isEmpty()) {
            throw new IOException(String.join("; ", reasons));
        }
        return new AnyDialer(certified);
    }
}
