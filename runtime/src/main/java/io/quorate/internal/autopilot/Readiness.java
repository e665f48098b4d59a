package io.quorate.internal.autopilot;

import io.quorate.api.Configuration;
import io.quorate.api.NodeId;
import io.quorate.api.Quorums;
import io.quorate.api.ReplicaStatus.Health;
import io.quorate.internal.epoch.EpochRun;
import io.quorate.internal.setup.AutopilotSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Keeps a standby from being ready while a voter is missing. A roll-out destroys the next machine as soon as the new one is
 * ready, and would lose the quorum for good. Once a process has been ready, it stays so: the roll-out has gone on, and its
 * clients need it. Owned by the loop.
 */
final class Readiness {
    private final NodeId self;
    private final AutopilotSettings settings;
    private final MemberWatch watch;
    private boolean hasBeenReady;

    Readiness(NodeId self, AutopilotSettings settings, MemberWatch watch) {
        this.self = self;
        this.settings = settings;
        this.watch = watch;
    }

    /** Returns the health that the replica publishes instead of its own. */
    Health of(Health own, EpochRun epoch) {
        if (hasBeenReady || !own.state().canServe()) {
            return own;
        }
        Optional<String> obstacle = obstacle(epoch);
        hasBeenReady = obstacle.isEmpty();
        return obstacle.map(
                        text -> new Health(Health.State.CATCHING_UP, "has caught up, but is not ready while " + text))
                .orElse(own);
    }

    private Optional<String> obstacle(EpochRun epoch) {
        Configuration now = epoch.configuration();
        if (!epoch.isSettled()) {
            return Optional.of("a change of the members is under way");
        }
        boolean canBePromoted = settings.priority() > 0
                && now.quorums().equals(Quorums.majority(now.voters().size()));
        if (now.isVoter(self) || !canBePromoted) {
            return Optional.empty();
        }
        List<NodeId> missing = new ArrayList<>(now.voterIds());
        missing.removeAll(watch.links(now));
        if (!missing.isEmpty()) {
            return Optional.of("it does not hear the voters " + missing + ", and no standby has replaced them");
        }
        return Optional.of("there are only " + now.voters().size() + " of " + settings.voters() + " voters")
                .filter(text -> now.voters().size() < settings.voters());
    }
}
