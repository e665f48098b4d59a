package io.quorate.system.sim;

import io.quorate.omnipaxos.MakingOmniPaxos;
import io.quorate.raft.MakingRaft;
import io.quorate.spi.ProtocolFactory;
import java.util.function.Supplier;

/** Both protocols. Each step of their cores is compared with a model. */
public enum Protocols {
    OMNIPAXOS(new MakingOmniPaxos()),
    RAFT(new MakingRaft());

    private final Supplier<ProtocolFactory> making;

    Protocols(Supplier<ProtocolFactory> making) {
        this.making = making;
    }

    public ProtocolFactory factory() {
        return making.get();
    }
}
