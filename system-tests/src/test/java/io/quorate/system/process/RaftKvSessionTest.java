package io.quorate.system.process;

@Tag("search")
class RaftKvSessionTest extends KvSession {
    RaftKvSessionTest() {
        super("raft", "omnipaxos");
    }
}
