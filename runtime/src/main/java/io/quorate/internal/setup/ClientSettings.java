package io.quorate.internal.setup;

import java.util.List;
import java.util.Map;

/**
 * The rules for clients in other processes.
 *
 * @param allowed the names of the rights of each client; no other client is admitted
 * @param max the number of connected clients
 * @param insecure true if clients without a certificate may connect from other machines
 */
public record ClientSettings(Map<String, List<String>> allowed, int max, boolean insecure) {
    /** The name of all clients without a certificate. */
    public static final String ANONYMOUS = "anonymous";

    /** The defaults, equal to those in {@code reference.conf}. */
    public static final ClientSettings NONE = new ClientSettings(Map.of(), 1_024, false);

    /** Copies the map. */
    public ClientSettings {
        allowed = Map.copyOf(allowed);
    }
}
