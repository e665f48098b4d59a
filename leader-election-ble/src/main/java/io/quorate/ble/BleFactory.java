package io.quorate.ble;

import io.quorate.spi.ElectionFactory;
import io.quorate.spi.ElectionSetup;
import io.quorate.spi.LeaderElection;
import io.quorate.spi.wire.MessageCodec;

/** Creates {@linkplain BallotLeaderElection ballot leader elections}. Thread-safe. */
public final class BleFactory implements ElectionFactory {
    private final BleSettings settings;
    private final boolean hasAutomaticTimeouts;

    /**
     * Creates a factory. All its elections share the settings.
     *
     * @param settings the settings, for instance {@link BleSettings#DEFAULTS}
     */
    public BleFactory(BleSettings settings) {
        this(settings, false);
    }

    private BleFactory(BleSettings settings, boolean hasAutomaticTimeouts) {
        this.settings = settings;
        this.hasAutomaticTimeouts = hasAutomaticTimeouts;
    }

    /**
     * Returns a factory with the same settings, whose silent leader may be replaced before the heartbeat round has passed. The plugin does
     * this unless the user has set {@code heartbeat-timeout}.
     *
     * @return a factory that {@linkplain #hasAutomaticTimeouts has automatic timeouts}
     */
    public BleFactory withAutomaticTimeouts() {
        return new BleFactory(settings, true);
    }

    @Override
    public boolean hasAutomaticTimeouts() {
        return hasAutomaticTimeouts;
    }

    @Override
    public LeaderElection create(ElectionSetup setup) {
        return new BallotLeaderElection(setup, settings);
    }

    @Override
    public MessageCodec codec() {
        return BleCodec.CODEC;
    }
}
