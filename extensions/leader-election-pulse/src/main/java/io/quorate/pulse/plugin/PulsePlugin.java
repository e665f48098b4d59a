package io.quorate.pulse.plugin;

import io.quorate.pulse.PulseElection;
import io.quorate.spi.plugin.Plugin;
import java.time.Duration;

/** Makes the election {@code pulse} available in configuration files. {@code reference.conf} describes its settings. */
public final class PulsePlugin extends Plugin {
    private static final Duration MIN_TERM = Duration.ofMillis(30);
    private static final Duration MAX_TERM = Duration.ofMinutes(1);

    /** Creates the plugin. */
    public PulsePlugin() {
        super(Role.LEADER_ELECTION, "pulse", SPI_VERSION, it -> PulseElection.of(it.ticks("term", MIN_TERM, MAX_TERM)));
    }
}
