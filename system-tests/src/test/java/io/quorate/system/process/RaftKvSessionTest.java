package io.quorate.system.process;

class RaftKvSessionTest extends KvSession {
    RaftKvSessionTest() {
        super("raft", "omnipaxos");
    }
}
