package io.quorate.testkit.toy;

import io.quorate.spi.ProtocolFactory;
import io.quorate.testkit.contract.ProtocolContract;
import org.junit.jupiter.api.Tag;

/** The toy protocol passes all tests except those about elections. */
@Tag("slow")
class ToyContractTest extends ProtocolContract {
    @Override
    protected ProtocolFactory factory() {
        return new ToyFactory();
    }

    @Override
    protected boolean elects() {
        return false;
    }

    /** One message finds the gap, and the next one closes it. */
    @Override
    protected int catchUpTicks() {
        return 2 * ToyProtocol.RESEND_TICKS;
    }
}
