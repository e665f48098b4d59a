package io.quorate.omnipaxos;

import io.quorate.spi.ProtocolFactory;
import io.quorate.testkit.contract.ProtocolContract;
import org.junit.jupiter.api.Tag;

@Tag("slow")
final class OmniPaxosContractTest extends ProtocolContract {
    @Override
    protected ProtocolFactory factory() {
        return new MakingOmniPaxos().get();
    }
}
