package io.quorate.raft;

import io.quorate.spi.ProtocolFactory;
import io.quorate.testkit.contract.ProtocolContract;
import org.junit.jupiter.api.Tag;

@Tag("slow")
final class RaftContractTest extends ProtocolContract {
    @Override
    protected ProtocolFactory factory() {
        return ModelledRaft.factory(RaftSettings.DEFAULTS);
    }
}
