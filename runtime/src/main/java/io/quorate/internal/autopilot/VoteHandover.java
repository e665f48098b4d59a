package io.quorate.internal.autopilot;

import io.quorate.api.Change;
import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.internal.autopilot.Situation.Node;
import io.quorate.internal.change.ConfigurationChanges;
import io.quorate.internal.epoch.EpochRun;
import io.quorate.internal.peers.PeerReports;
import io.quorate.spi.logging.GuardedLogger;
import io.quorate.spi.support.Ticks;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Gives the vote of a closing node to a standby, because an orchestrator may delete the disk of a node that it stops. The closing node
 * drives the change itself, so the leader may run any release. It stays a standby, in case it returns.
 *
 * <p>The standby may begin to close before it hears of its vote, and would take the vote with it. So this node follows the vote until
 * its holder has reported it, and passes it on if the holder closes first. Owned by the loop.
 */
final class VoteHandover {
    private static final GuardedLogger LOG = new GuardedLogger(VoteHandover.class);
    private static final int TIMEOUT_TICKS = Ticks.ofMillis(Pilot.HANDOVER_MILLIS);
    private static final int RETRY_TICKS = Ticks.ofMillis(50);

    /** Completes when the node may close. */
    final CompletableFuture<Void> done = new CompletableFuture<>();

    private final NodeId self;
    private final MemberWatch watch;
    private final PeerReports reports;
    private final ConfigurationChanges changes;

    private NodeId holder;
    private Optional<Attempt> attempt = Optional.empty();
    private String obstacle = "no standby has caught up and reaches all voters";
    private long retryAt;
    private long now;

    private record Attempt(Change change, Member successor) {}

    VoteHandover(NodeId self, MemberWatch watch, PeerReports reports, ConfigurationChanges changes) {
        this.self = self;
        this.holder = self;
        this.watch = watch;
        this.reports = reports;
        this.changes = changes;
    }

    void tick(EpochRun run) {
        if (done.isDone()) {
            return;
        }
        if (++now > TIMEOUT_TICKS) {
            LOG.warn("{} closes, although no standby has taken its vote: {}", self, obstacle);
            done.complete(null);
        } else if (!reachesQuorum(run.configuration()) || isOver(run)) {
            done.complete(null);
        }
    }

    /** If the other voters close, too, no change can end. */
    private boolean reachesQuorum(Configuration present) {
        return reachesMajority(present.voters()) && (!present.isJoint() || reachesMajority(present.leaving()));
    }

    private boolean reachesMajority(List<Member> voters) {
        return voters.stream().filter(watch::runs).count() > voters.size() / 2;
    }

    private boolean isOver(EpochRun run) {
        if (attempt.isPresent()) {
            if (run.isSettled() && !watch.isCandidate(attempt.get().successor)) {
                attempt.get().change.cancel();
            }
            return false;
        }
        // Several voters may close together, and each change needs the others.
        return (run.isSettled() || now == 1) && advance(run);
    }

    /** Asks for the next change if one is due. Returns true if the vote is safe, or no standby can take it. */
    private boolean advance(EpochRun run) {
        Configuration present = run.configuration();
        Situation situation = watch.situation(present, self);
        Optional<Node> voter = situation.voters().stream()
                .filter(one -> one.id().equals(holder))
                .findFirst();
        if (voter.isEmpty()
                || !situation.hasMajorities()
                || present.learners().stream().noneMatch(watch::isCandidate)) {
            return true;
        } else if (watch.isCandidate(voter.get().member())) {
            return hasReported(voter.get().member(), present);
        } else if (now >= retryAt && run.isSettled()) {
            Rules rules = new Rules(situation);
            rules.successor(voter.get()).ifPresent(standby -> ask(rules.handOver(voter.get(), standby), standby));
        }
        return false;
    }

    private boolean hasReported(Member voter, Configuration present) {
        return reports.progressReport(voter)
                .filter(report -> report.held() >= present.id())
                .isPresent();
    }

    private void ask(Step step, Node standby) {
        if (!changes.drivesNone()) {
            obstacle = "this replica drives another change";
            changes.cancel(); // It would end with this replica anyway.
            return;
        }
        LOG.info("{}: the autopilot {}", self, step);
        Change change = changes.begin(step.request());
        attempt = Optional.of(new Attempt(change, standby.member()));
        change.result().thenAccept(result -> {
            attempt = Optional.empty();
            if (result instanceof Change.Result.Done) {
                holder = standby.id();
            } else {
                obstacle = Autopilot.reason(result);
                retryAt = now + RETRY_TICKS;
            }
        });
    }
}
