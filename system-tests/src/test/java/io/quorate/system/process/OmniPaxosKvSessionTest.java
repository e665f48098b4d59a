package io.quorate.system.process;

import org.junit.jupiter.api.Tag;

@Tag("search")
class OmniPaxosKvSessionTest extends KvSession {
    OmniPaxosKvSessionTest() {
        super("omnipaxos", "raft");
    }
}
