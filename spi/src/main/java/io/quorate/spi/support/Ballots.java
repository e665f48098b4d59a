package io.quorate.spi.support;

import io.quorate.api.NodeId;
import io.quorate.spi.Ballot;
import io.quorate.spi.ElectionSetup;
import io.quorate.spi.LeaderElection;
import java.util.stream.Stream;

/**
 * The ballots of one node in a {@link LeaderElection}. Guarantees what every election needs: ballots rise and are unique,
 * the elected ballot never goes down, and a restarted node does not lead the ballot of an earlier process.
 *
 * <p>An election asks the other nodes for their ballots in rounds. At the end of a round, it calls {@link #hear} for
 * each answer, {@link #bid} if a new leader is necessary, and then {@link #elect}.
 */
public final class Ballots {
    private final NodeId self;
    private final int priority;
    private Ballot own;
    private Ballot leader;
    private Ballot elected;
    /** The highest ballot that another node follows. Its owner may be lost. */
    private Ballot highest = Ballot.BOTTOM;

    private Ballot promise = Ballot.BOTTOM;

    /**
     * Creates the ballots of a process that has just started.
     *
     * @param setup the input of the election
     * @param priority the priority of this node's ballots; decides between equal numbers
     */
    public Ballots(ElectionSetup setup, int priority) {
        self = setup.self();
        this.priority = priority;
        boolean blank = setup.promise().equals(Ballot.BOTTOM);
        // After a restart, the own ballot begins below every promise.
        own = setup.leads() ? setup.promise() : Ballot.of(blank ? 1 : 0, priority, self);
        leader = blank ? own : setup.promise();
        elected = setup.leads() ? own : Ballot.BOTTOM;
    }

    /**
     * Returns the ballot with which this node would lead. The other nodes may follow it.
     *
     * @return a ballot of this node
     */
    public Ballot own() {
        return own;
    }

    /**
     * Returns the highest ballot that this node regards as the leader's. Its owner may lack a quorum.
     *
     * @return the ballot; never goes down
     */
    public Ballot leader() {
        return leader;
    }

    /**
     * Tells if this node regards itself as the leader.
     *
     * @return true if {@link #leader} is the own ballot
     */
    public boolean leads() {
        return leader.equals(own);
    }

    /**
     * Returns the result of the election, for {@link LeaderElection#leader}.
     *
     * @return the ballot of the last {@link #elect} or {@link #bid}
     */
    public Ballot elected() {
        return elected;
    }

    /**
     * Tells if the ballots of a message are plausible. If not, ignore the whole message: its sender is damaged.
     *
     * @param received the ballots
     * @return false if a number is far above all known ones
     */
    public boolean plausible(Ballot... received) {
        return Stream.of(received).allMatch(ballot -> Rounds.plausible(leader.number(), ballot.number()));
    }

    /**
     * Notes the promise of the protocol, from {@link LeaderElection#observe}. It counts at the next {@link #elect}.
     *
     * @param newest the highest promised ballot
     */
    public void promised(Ballot newest) {
        promise = newest;
    }

    /**
     * Learns the ballots of another node that this node hears. Follows that node if its own ballot is the highest.
     *
     * @param ownOfOther the ballot with which the other node would lead
     * @param leaderOfOther the ballot that the other node follows; it rejects lower ones
     */
    public void hear(Ballot ownOfOther, Ballot leaderOfOther) {
        leader = max(leader, ownOfOther);
        highest = max(highest, leaderOfOther);
    }

    /** Creates a new own ballot above all known ones, and elects it. */
    public void bid() {
        own = Ballot.of(max(leader, highest).number() + 1, priority, self);
        leader = own;
        elected = own;
    }

    /**
     * Elects the highest ballot. The protocol may have promised it before this election heard of it.
     *
     * @return true if the promise replaces the leader. Then the owner needs a round to show that it works
     */
    public boolean elect() {
        boolean replaced = promise.compareTo(leader) > 0;
        if (replaced) {
            leader = promise;
            own = promise.isOf(self) ? promise : own;
        }
        // The first ballot of an epoch has no priority. Once it is superseded, the other nodes must see this node's
        // again.
        own = leads() || own.priority() == priority ? own : Ballot.of(0, priority, self);
        // A ballot of an earlier process of this node is followed but never led.
        elected = leads() || !leader.isOf(self) ? leader : elected;
        return replaced;
    }

    private static Ballot max(Ballot one, Ballot other) {
        return one.compareTo(other) > 0 ? one : other;
    }
}
