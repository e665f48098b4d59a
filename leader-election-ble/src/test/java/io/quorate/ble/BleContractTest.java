package io.quorate.ble;

import io.quorate.spi.ElectionFactory;
import io.quorate.testkit.contract.LeaderElectionContract;
import java.util.Optional;

final class BleContractTest extends LeaderElectionContract {
    @Override
    protected ElectionFactory factory() {
        return new BleFactory(new BleSettings(BleCluster.T, 0));
    }

    @Override
    protected int patienceTicks() {
        return 5 * BleCluster.T;
    }

    @Override
    protected Optional<ElectionFactory> preferred() {
        return Optional.of(new BleFactory(new BleSettings(BleCluster.T, 1)));
    }
}
