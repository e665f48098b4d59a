package io.quorate.transport.tcp;

import org.junit.jupiter.api.Tag;

/** Runs the contract of encrypted connections at addresses with the number of a group. */
@Tag("search")
final class TlsGroupTransportContractTest extends TlsTransportContractTest {
    @Override
    protected String freeAddress() {
        return super.freeAddress() + "/7";
    }
}
