package io.quorate.transport.tcp;

import org.junit.jupiter.api.Tag;

/** Runs the same contract at addresses with the number of a group. */
@Tag("slow")
final class GroupTransportContractTest extends TcpTransportContractTest {
    @Override
    protected String freeAddress() {
        return super.freeAddress() + "/7";
    }
}
