package io.quorate.raft;

import io.quorate.api.Configuration;
import io.quorate.api.NodeId;
import io.quorate.api.Quorums;
import io.quorate.spi.Ballot;
import io.quorate.spi.Channel;
import io.quorate.spi.Mark;
import io.quorate.spi.Protocol;
import io.quorate.spi.ProtocolFactory;
import io.quorate.spi.ProtocolSetup;
import io.quorate.spi.StoredProgress;
import io.quorate.spi.wire.MessageCodec;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Creates Raft nodes. Immutable and thread-safe. */
public final class RaftFactory implements ProtocolFactory {
    /** The name of the protocol in configurations and directories. */
    public static final String NAME = "raft";

    private static final MessageCodec NO_ELECTION = MessageCodec.builder().build();

    private final RaftSettings settings;
    private final boolean hasAutomaticTimeouts;

    /**
     * Creates a factory. All its nodes share the settings.
     *
     * @param settings the settings, for instance {@link RaftSettings#DEFAULTS}
     */
    public RaftFactory(RaftSettings settings) {
        this(settings, false);
    }

    private RaftFactory(RaftSettings settings, boolean hasAutomaticTimeouts) {
        this.settings = Objects.requireNonNull(settings, "settings");
        this.hasAutomaticTimeouts = hasAutomaticTimeouts;
    }

    /**
     * Returns a factory with the same settings, whose silent leader may be replaced before the election timeout has passed. The plugin does
     * this unless the user has set {@code election-timeout}.
     *
     * @return a factory that {@linkplain #hasAutomaticTimeouts has automatic timeouts}
     */
    public RaftFactory withAutomaticTimeouts() {
        return new RaftFactory(settings, true);
    }

    @Override
    public boolean hasAutomaticTimeouts() {
        return hasAutomaticTimeouts;
    }

    @Override
    public String name() {
        return NAME;
    }

    /** Refuses all quorums except majorities, because Raft elects and decides with the same quorum. */
    @Override
    public List<String> problems(Configuration configuration) {
        if (Steps.byMajority(configuration)) {
            return List.of();
        }
        Quorums quorums = configuration.quorums();
        Quorums majority = Quorums.majority(configuration.voters().size());
        return List.of("raft decides by majority only, but the quorums are " + quorums.prepare() + " to prepare and "
                + quorums.accept() + " to accept; for "
                + configuration.voters().size() + " voters leave the quorums out or set both to " + majority.accept()
                + ", or choose protocol = omnipaxos");
    }

    @Override
    public boolean changesVoters() {
        return true;
    }

    /** Gives all votes of the first term to the named leader. */
    @Override
    public Optional<byte[]> firstState(NodeId leader) {
        return Optional.of(
                RaftState.INITIAL.in(RaftState.FIRST_TERM).votingFor(leader).encode());
    }

    @Override
    public StoredProgress progress(byte[] state, Mark last) {
        return new StoredProgress(
                new Ballot(last.round(), 0, Optional.empty()),
                RaftState.decode(state).decided());
    }

    /**
     * Creates a node. It begins as a follower, unless it has just opened an epoch that names it as the leader.
     *
     * @throws IllegalArgumentException if {@link #problems} finds a problem
     * @throws io.quorate.spi.MalformedException if no Raft node has written the state in the setup
     */
    @Override
    public Protocol create(ProtocolSetup setup) {
        List<String> problems = problems(setup.configuration());
        if (!problems.isEmpty()) {
            throw new IllegalArgumentException(problems.get(0));
        }
        return new Raft(setup, settings);
    }

    /** Returns an empty codec for {@link Channel#ELECTION}, because Raft's election is part of the protocol. */
    @Override
    public MessageCodec codec(Channel channel) {
        return channel == Channel.PROTOCOL ? RaftCodec.CODEC : NO_ELECTION;
    }
}
