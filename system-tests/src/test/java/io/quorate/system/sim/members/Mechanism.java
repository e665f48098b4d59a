package io.quorate.system.sim.members;

import io.quorate.Quorate;
import io.quorate.spi.ProtocolFactory;
import io.quorate.spi.support.BuiltInPolicy.Voters;
import io.quorate.system.sim.Level;
import io.quorate.testkit.sim.SimSetup;
import java.util.List;

/** A protocol together with the way in which it changes voters. */
enum Mechanism {
    OMNIPAXOS("omnipaxos", Voters.AUTOMATIC),
    RAFT_JOINT("raft", Voters.AUTOMATIC),
    RAFT_STOP_SIGN("raft", Voters.STOP_SIGN);

    /** The source of a costly scenario whose mechanism matters little. */
    static final String ALL_IF_DEEP = "io.quorate.system.sim.members.Mechanism#allIfDeep";

    final String protocol;
    private final Voters voters;

    Mechanism(String protocol, Voters voters) {
        this.protocol = protocol;
        this.voters = voters;
    }

    /** Returns all mechanisms at the deep level, and otherwise the default one. */
    static List<Mechanism> allIfDeep() {
        return Level.isDeep() ? List.of(values()) : List.of(OMNIPAXOS);
    }

    SimSetup setup() {
        return setup(Long.getLong("quorate.seed", SimSetup.SEED_WITHOUT_SUBSCRIBERS));
    }

    SimSetup setup(long seed) {
        return SimSetup.of(factory(protocol), seed).changing(voters);
    }

    /** Returns a cluster that begins with the other protocol, and can switch to this one. */
    SimSetup setupBeforeSwitch(long seed) {
        return SimSetup.of(factory(this == OMNIPAXOS ? "raft" : "omnipaxos"), seed)
                .withLater(0, factory(protocol))
                .changing(voters);
    }

    boolean usesStopSign() {
        return this != RAFT_JOINT;
    }

    private static ProtocolFactory factory(String name) {
        return Quorate.with().protocol(name);
    }
}
