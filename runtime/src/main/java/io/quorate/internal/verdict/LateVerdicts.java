package io.quorate.internal.verdict;

import io.quorate.api.NodeId;
import io.quorate.api.Role;
import io.quorate.internal.epoch.EpochRun;
import io.quorate.internal.peers.PeerFacts;
import io.quorate.internal.verdict.shared.LoggedVerdicts;
import io.quorate.internal.verdict.shared.Surroundings;
import io.quorate.internal.wire.Fact;
import io.quorate.spi.Status;
import io.quorate.spi.logging.GuardedLogger;
import io.quorate.spi.support.Ticks;
import java.util.List;
import java.util.Optional;

/**
 * Finds another leader if the state machine of this one holds up the cluster. A leader that is late with a verdict asks the others
 * to try the entry, too. It hands over only to a voter that has done so. So an entry that is slow everywhere runs side by side on all
 * replicas, and is not passed from leader to leader. Owned by the loop.
 */
final class LateVerdicts {
    private static final GuardedLogger LOG = new GuardedLogger(LateVerdicts.class);
    private static final int ASK_TICKS = Ticks.ofMillis(300);
    private static final int HAND_OVER_TICKS = Ticks.ofMillis(1_000);

    /** The time for which a leader looks for a voter without its {@linkplain Trial#isDoubtful doubtful} failure. */
    private static final int DOUBT_TICKS = Ticks.ofMillis(2_500);

    private final Surroundings replica;
    private final PeerFacts facts;
    private final LoggedVerdicts log;

    /** The first open entry, and for how long it has been so. */
    private long open;

    private long waited;

    /** The part of that time in which this replica has led, and has had no verdict under way. */
    private long late;

    private boolean leads;
    private long handOvers;

    LateVerdicts(Surroundings replica, LoggedVerdicts log) {
        this.log = log;
        this.replica = replica;
        this.facts = replica.facts();
    }

    /** Advances time by one tick. {@code ended} is a valid trial that has ended. */
    void tick(EpochRun epoch, long firstOpen, Optional<Trial> ended) {
        boolean isSame = firstOpen == open && open < Long.MAX_VALUE;
        open = firstOpen;
        leads = epoch.status().role() == Role.LEADER;
        waited = isSame ? waited + 1 : 0;
        late = isSame && owesVerdict() ? late + 1 : 0;
        tell(ended);
        if (late > 0
                && late % HAND_OVER_TICKS == 0
                && ended.map(Trial::isDoubtful).orElse(true)) {
            handOver(epoch, ended.isPresent());
        }
    }

    private boolean owesVerdict() {
        return leads && open < Long.MAX_VALUE && !log.hasUndecided();
    }

    /** The followers need not wait with a migration, which may well be long, or with a doubtful failure. */
    private void tell(Optional<Trial> ended) {
        facts.tell(
                Fact.VERDICT_LATE,
                late >= ASK_TICKS
                                || (owesVerdict()
                                        && (log.isSwitch(open)
                                                || ended.filter(Trial::isDoubtful)
                                                        .isPresent()))
                        ? open
                        : 0);
        Optional<Trial> offered = ended.filter(one -> !leads);
        boolean isDoubtful = offered.filter(Trial::isDoubtful).isPresent();
        long last = offered.map(Trial::last).orElse(0L);
        facts.tell(Fact.TRIED, isDoubtful ? 0 : last);
        facts.tell(Fact.DOUBTED, isDoubtful ? last : 0);
    }

    private List<NodeId> voters(EpochRun epoch, Fact fact) {
        return epoch.configuration().voterIds().stream()
                .filter(voter -> facts.of(voter, fact) >= open)
                .toList();
    }

    /** A voter with a doubtful failure is better only than a leader without any outcome, and only if most voters agree. */
    private void handOver(EpochRun epoch, boolean hasOutcome) {
        List<NodeId> doubting = voters(epoch, Fact.DOUBTED);
        boolean isCommon = !hasOutcome
                && 2 * doubting.size() > epoch.configuration().voters().size();
        List<NodeId> heirs = isCommon ? doubting : voters(epoch, Fact.TRIED);
        if (!heirs.isEmpty()) {
            NodeId heir = heirs.get((int) (handOvers++ % heirs.size()));
            LOG.info(
                    "{} asks {} to lead, because only that replica has a verdict on index {}",
                    replica.me().node(),
                    heir,
                    open);
            var unused = epoch.protocol.transferLeadership(heir);
        }
    }

    /** True if the leader wants this follower to try an entry. */
    boolean isAsked(Status status, long index) {
        return status.leader().isPresent() && facts.of(status.leader().get(), Fact.VERDICT_LATE) == index;
    }

    /** True if the other voters have had their chance to take over. */
    boolean hasAskedEnough(long index) {
        EpochRun epoch = replica.epoch().get();
        return index == open
                && (late >= DOUBT_TICKS
                        || voters(epoch, Fact.DOUBTED).size() + 1
                                >= epoch.configuration().voters().size());
    }

    /** Returns the time since the first open entry has changed. */
    long waitedTicks() {
        return waited;
    }
}
