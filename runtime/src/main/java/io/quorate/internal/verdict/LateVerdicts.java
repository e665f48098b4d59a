package io.quorate.internal.verdict;

import io.quorate.api.Role;
import io.quorate.internal.peers.PeerFacts;
import io.quorate.internal.wire.Fact;
import io.quorate.spi.Status;
import io.quorate.spi.support.Ticks;
import java.util.Optional;

/**
 * Asks the followers to try an entry for which the leader is late with its verdict. So an entry that is slow everywhere runs side by side
 * on all replicas, and {@code LaggingLeader} sees if it is slow only here. Owned by the loop.
 */
final class LateVerdicts {
    private static final int ASK_TICKS = Ticks.ofMillis(300);

    private final PeerFacts facts;
    private final LoggedVerdicts log;

    /** The first open entry, and for how long it has been so. */
    private long open;

    private long waited;

    /** The part of that time in which this replica has led, and has had no verdict under way. */
    private long late;

    LateVerdicts(PeerFacts facts, LoggedVerdicts log) {
        this.facts = facts;
        this.log = log;
    }

    /** Advances time by one tick. {@code ended} is a valid trial that has ended. */
    void tick(Status status, long firstOpen, Optional<Trial> ended) {
        boolean isSame = firstOpen == open;
        boolean leads = status.role() == Role.LEADER;
        open = firstOpen;
        waited = isSame && open < Long.MAX_VALUE ? waited + 1 : 0;
        late = isSame && owesVerdict(leads) ? late + 1 : 0;
        // The followers need not wait with a migration, which may well be long.
        facts.tell(Fact.VERDICT_LATE, late >= ASK_TICKS || (owesVerdict(leads) && log.isSwitch(open)) ? open : 0);
        facts.tell(Fact.TRIED, leads ? 0 : ended.map(Trial::last).orElse(0L));
    }

    private boolean owesVerdict(boolean leads) {
        return leads && open < Long.MAX_VALUE && !log.hasUndecided();
    }

    /** True if the leader wants this follower to try an entry. */
    boolean isAsked(Status status, long index) {
        return status.leader().isPresent() && facts.of(status.leader().get(), Fact.VERDICT_LATE) == index;
    }

    /** Returns the time since the first open entry has changed. */
    long waitedTicks() {
        return waited;
    }
}
