package io.quorate.spi;

import io.quorate.api.Configuration;
import io.quorate.api.NodeId;
import io.quorate.spi.wire.MessageCodec;
import java.util.List;
import java.util.Optional;

/**
 * Creates cores of one protocol. Thread-safe and stateless.
 *
 * <p>This factory creates the cores of a protocol that has its own election. {@code ViewCore} implements {@link Protocol}:
 *
 * <pre>{@code
 * public final class ViewFactory implements ProtocolFactory {
 *     public String name() {
 *         return "view";
 *     }
 *
 *     public Optional<byte[]> firstState(NodeId leader) {
 *         return Optional.empty();
 *     }
 *
 *     public Protocol create(ProtocolSetup setup) {
 *         return new ViewCore(setup);
 *     }
 *
 *     public MessageCodec codec(Channel channel) {
 *         return channel == Channel.PROTOCOL ? ViewCore.CODEC : MessageCodec.builder().build();
 *     }
 * }
 * }</pre>
 */
public interface ProtocolFactory {
    /**
     * Returns the name of the protocol. Configurations and the directories of this protocol contain it.
     *
     * @return for instance {@code omnipaxos}
     */
    String name();

    /**
     * Finds the reasons why this protocol cannot run a configuration.
     *
     * @param configuration the requested configuration
     * @return sentences for operators, each with the necessary change; empty if there is no problem
     */
    default List<String> problems(Configuration configuration) {
        return List.of();
    }

    /**
     * Tells if its cores can change the voters within an epoch.
     *
     * @return false if a change of the voters needs a stop-sign and a new epoch
     */
    default boolean changesVoters() {
        return false;
    }

    /**
     * Tells if its cores send the log to members without a vote. Such members then run cores, too. The runtime first
     * brings all entries that are decided so far. The core then begins with these entries as its log, and without a
     * state. It must hand out a state together with its first acknowledgement, or earlier. The runtime treats a log
     * without a state as fully decided.
     *
     * @return false if the runtime does this and only voters run cores
     */
    default boolean feedsLearners() {
        return changesVoters();
    }

    /**
     * Tells if the runtime may replace a silent leader before the timeouts of its cores have passed. It then lets the ticks run faster
     * once a quorum has had no answer for about 0.4 s, as it does after a crash.
     *
     * @return false if the user has chosen the timeouts
     */
    default boolean hasAutomaticTimeouts() {
        return false;
    }

    /**
     * Returns the state with which every voter begins an epoch that names its first leader. The runtime writes it
     * together with the record that opens the epoch. It says that the voter has promised the leader's first round, or
     * voted for it. It must not contain anything else: a voter that opens the epoch late begins with a snapshot of
     * later entries.
     *
     * @param leader the first leader, a voter
     * @return the state; empty if the voters begin without a state, as in an epoch without a named leader
     */
    Optional<byte[]> firstState(NodeId leader);

    /**
     * Returns the progress of a node that does not run. After the loss of a majority, an operator continues with the
     * best surviving log.
     *
     * <p>The default is right if the best log is the one whose last entry has the highest round, as under Raft.
     *
     * @param state the state that a core of this protocol has stored
     * @param last the last entry of the log; its round is 0 if the epoch has no entries yet
     * @return the accepted ballot and the known decided index
     */
    default StoredProgress progress(byte[] state, Mark last) {
        return new StoredProgress(new Ballot(last.round(), 0, Optional.empty()), 0);
    }

    /**
     * Creates a core.
     *
     * @param setup the node, its configuration and its data on disk
     * @return a core for a process that has just started
     */
    Protocol create(ProtocolSetup setup);

    /**
     * Returns the codec for the headers of the messages.
     *
     * @param channel {@link Channel#PROTOCOL}, or {@link Channel#ELECTION}
     * @return the codec of that channel, never null. A protocol with its own election sends nothing on
     *     {@link Channel#ELECTION}, and returns {@code MessageCodec.builder().build()} for it
     */
    MessageCodec codec(Channel channel);
}
