package io.quorate.system.process;

class OmniPaxosKvSessionTest extends KvSession {
    OmniPaxosKvSessionTest() {
        super("omnipaxos", "raft");
    }
}
