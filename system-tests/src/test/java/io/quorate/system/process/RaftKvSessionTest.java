package io.quorate.system.process;

import org.junit.jupiter.api.Tag;

@Tag("search")
class RaftKvSessionTest extends KvSession {
    RaftKvSessionTest() {
        super("raft", "omnipaxos");
    }
}
