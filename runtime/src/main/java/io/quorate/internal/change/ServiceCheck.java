package io.quorate.internal.change;

import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.internal.peers.Usability.Use;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Holds a change back until the cluster would still serve after it, and refuses the change if a member that it needs does not
 * recover. There are three conditions:
 *
 * <ol>
 *   <li>Each of the given learners can serve. One that merely cannot gain on the load counts only for the third condition,
 *       because a saturated cluster could otherwise never replace a voter.
 *   <li>A quorum of the next voters has the log.
 *   <li>A quorum of the next voters can serve, or as many as have served so far. So degraded voters can be replaced one by one.
 * </ol>
 *
 * <p>If no voter has served since the change began, the change may be the repair, and only the log counts. But unless the voters are
 * degraded, they first get some time, because one long command or a migration stops all of them at once.
 */
final class ServiceCheck {
    private final ChangeContext replica;
    private final List<Member> learners;
    private final List<Member> voters;
    private final int quorum;
    /** The index that a learner must have applied. */
    private final long target;

    private final Map<NodeId, MemberRecovery> recoveries = new TreeMap<>();
    private int mostServing;
    private long ticks;

    /** Some members, of which {@code missing} more must meet a condition. */
    private record Shortage(List<Member> unfit, int missing) {}

    /** Creates a check for the learners that get a vote or are awaited, and for the next configuration if it has other quorums. */
    ServiceCheck(ChangeContext replica, List<Member> learners, Optional<Configuration> next) {
        this.replica = replica;
        this.learners = learners;
        this.voters = next.map(Configuration::voters).orElse(List.of());
        this.quorum = next.map(Configuration::quorums)
                .map(sizes -> Math.max(sizes.prepare(), sizes.accept()))
                .orElse(0);
        this.target = replica.decided();
    }

    /** Advances time by one tick. Returns true if the change may proceed. */
    boolean tick() throws ChangeRefusedException {
        ticks++;
        for (Member member : voters.isEmpty() ? learners : voters) {
            recovery(member).tick(use(member));
        }
        return check(MemberRecovery::hasFailed);
    }

    /** Refuses now what {@link #tick} would refuse later if no member's condition changed. Ignores nodes that are not members yet. */
    void predict() throws ChangeRefusedException {
        check(one -> replica.newest().members().contains(one.member) && MemberRecovery.isFailing(use(one.member)));
    }

    private boolean check(Predicate<MemberRecovery> hasFailed) throws ChangeRefusedException {
        List<Shortage> shortages = shortages();
        for (Shortage shortage : shortages) {
            List<MemberRecovery> failed = shortage.unfit.stream()
                    .map(this::recovery)
                    .filter(hasFailed)
                    .toList();
            if ((mostServing > 0 || isRepair()) && shortage.unfit.size() - failed.size() < shortage.missing) {
                throw refusal(failed.get(0), shortage.unfit);
            }
        }
        return shortages.isEmpty();
    }

    private List<Shortage> shortages() {
        mostServing = Math.max(mostServing, (int)
                replica.newest().voters().stream().filter(this::serves).count());
        Shortage ofLog = shortage(voters, this::mayHaveLog, quorum);
        Stream<Shortage> all = isRepair()
                ? Stream.of(ofLog)
                : Stream.of(
                        shortage(learners, one -> serves(one) || recovery(one).isTooSlow(), learners.size()),
                        ofLog,
                        shortage(voters, this::serves, Math.min(quorum, Math.max(1, mostServing))));
        return all.filter(shortage -> shortage.missing > 0).toList();
    }

    private boolean isRepair() {
        return mostServing == 0
                && (ticks > MemberRecovery.VOTER_TICKS
                        || replica.newest().voters().stream()
                                .allMatch(voter -> replica.fitness().isDegraded(voter)
                                        || !use(voter).isConnected()));
    }

    /** The leader may hear a voter that this node does not, and its {@link RollCall} has the last word. */
    private boolean mayHaveLog(Member voter) {
        return replica.fitness().hasLog(voter) || (!leads() && !use(voter).isConnected());
    }

    private boolean leads() {
        return replica.leader().equals(Optional.of(replica.self()));
    }

    private static Shortage shortage(List<Member> members, Predicate<Member> isFit, int needed) {
        List<Member> unfit = members.stream().filter(isFit.negate()).toList();
        return new Shortage(unfit, needed - (members.size() - unfit.size()));
    }

    boolean serves(Member member) {
        return use(member) == Use.USABLE;
    }

    /** Under load, a voter's last report is behind the target, and the change need not wait for the next one. */
    private Use use(Member member) {
        boolean isProven = !learners.contains(member) && replica.fitness().of(member) == Use.USABLE;
        return isProven ? Use.USABLE : replica.fitness().of(member, target);
    }

    private MemberRecovery recovery(Member member) {
        return recoveries.computeIfAbsent(member.id(), any -> new MemberRecovery(replica, member, target));
    }

    private ChangeRefusedException refusal(MemberRecovery first, List<Member> unfit) {
        List<NodeId> others = unfit.stream()
                .filter(one -> !one.equals(first.member))
                .filter(one ->
                        MemberRecovery.isFailing(use(one)) || recovery(one).isOutpaced())
                .map(Member::id)
                .toList();
        String cause = first.member.id() + " cannot serve, because " + first.trouble()
                + (others.isEmpty() ? "" : ". Check " + others + " too");
        if (!learners.contains(first.member)) {
            return ChangeRefusedException.busy(replica.self() + " cannot reach a working quorum of the next voters "
                    + ChangePlanner.ids(voters) + ": " + cause + ". Then ask again"
                    + (leads() ? "" : ", ask the leader")
                    + ", or remove or replace " + first.member.id() + " first");
        }
        String reason = cause + ". It stays a learner; then ask again";
        return first.isOutpaced() || isMerelyAbsent(first)
                ? ChangeRefusedException.busy(reason)
                : new ChangeRefusedException(reason);
    }

    /** A learner that has died of the state would die again. Any other one may come back. */
    private boolean isMerelyAbsent(MemberRecovery learner) {
        Use use = use(learner.member);
        return !use.isConnected() && !learner.mayHaveDiedLoading(use);
    }

    /** Describes the members for which the change waits. */
    String waitsFor() {
        return shortages().stream()
                .flatMap(shortage -> shortage.unfit.stream())
                .distinct()
                .map(member -> member.id() + " " + recovery(member).describe(use(member)))
                .collect(Collectors.joining("; ", "waits until enough members can serve: ", ""));
    }
}
