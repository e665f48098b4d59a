package io.quorate.internal.autopilot;

import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Quorums;
import io.quorate.api.ReplicaStatus.Health;
import io.quorate.internal.epoch.EpochRun;
import io.quorate.internal.peers.PeerReports;
import io.quorate.internal.peers.Usability;
import io.quorate.internal.setup.AutopilotSettings;
import io.quorate.internal.wire.RuntimeMessage.Profile;
import io.quorate.spi.support.Ticks;
import java.util.List;
import java.util.Optional;

/**
 * Keeps a node from being ready until the cluster can lose another voter. A roll-out stops the next machine as soon as this one is
 * ready, and would lose the quorum. Once a process has been ready, it stays so: the roll-out has gone on, and its clients need it. Owned
 * by the loop.
 */
final class Readiness {
    /** Longer than the JVM keeps the old address of a name. A link that stays broken must not keep clients away for ever. */
    private static final int DIALLED_TICKS = Ticks.ofMillis(45_000);

    private final NodeId self;
    private final AutopilotSettings settings;
    private final Usability usability;
    private final PeerReports reports;
    private final Profiles profiles;
    private boolean hasBeenReady;
    private long servedTicks;

    Readiness(NodeId self, AutopilotSettings settings, Usability usability, PeerReports reports, Profiles profiles) {
        this.self = self;
        this.settings = settings;
        this.usability = usability;
        this.reports = reports;
        this.profiles = profiles;
    }

    void tick(boolean serves) {
        servedTicks += serves ? 1 : 0;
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
        if (now.isVoter(self)) {
            // The first members of a new cluster have just reached each other.
            return epoch.status().decided() == 0
                    ? Optional.empty()
                    : unreached(now, epoch.status().leader());
        }
        return canBePromoted ? missingVoters(now) : Optional.empty();
    }

    /** The voters that work with the leader must reach this one, too, or they cannot decide without the leader. */
    private Optional<String> unreached(Configuration now, Optional<NodeId> leader) {
        List<NodeId> working = leader.flatMap(now::member)
                .flatMap(profiles::of)
                .map(Profile::links)
                .orElse(List.of());
        List<NodeId> late = now.voters().stream()
                .filter(voter ->
                        working.contains(voter.id()) && usability.connectsTo(voter) && !reports.isDialledBy(voter))
                .map(Member::id)
                .toList();
        return Optional.of("the voters " + late + " have not connected to it; they may still use its old IP address")
                .filter(text -> !late.isEmpty() && servedTicks < DIALLED_TICKS);
    }

    /**
     * A voter that is only stuck still votes, and this node may bring the correction. Beside an odd number of voters, a standby waits for a
     * second one, which a roll-out starts only when this one is ready.
     */
    private Optional<String> missingVoters(Configuration now) {
        List<NodeId> missing = now.voters().stream()
                .filter(voter -> !usability.of(voter).isConnected())
                .map(Member::id)
                .toList();
        if (!missing.isEmpty()) {
            return Optional.of("it does not hear the voters " + missing
                    + ", or they do not hear it, and no standby has replaced them");
        }
        int voters = now.voters().size();
        return Optional.of("there are only " + voters + " of " + settings.voters() + " voters")
                .filter(text -> voters < settings.voters() && voters % 2 == 0);
    }
}
