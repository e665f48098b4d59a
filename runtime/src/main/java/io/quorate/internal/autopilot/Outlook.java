package io.quorate.internal.autopilot;

import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.internal.autopilot.Situation.Condition;
import io.quorate.internal.autopilot.Situation.Node;
import io.quorate.internal.peers.Usability.Use;
import io.quorate.spi.support.Ticks;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Tells operators what the autopilot does next, and when, or what keeps it from acting. It asks the {@link Rules}, so it
 * cannot promise what they would not do.
 *
 * @param leads true on the leader, which alone knows of refusals
 * @param waiting all nodes that wait, also those without the autopilot
 * @param ticks the present time of {@code pauses}
 */
record Outlook(
        Situation now,
        boolean leads,
        MemberWatch watch,
        long replaceAfterTicks,
        List<Member> waiting,
        Pauses pauses,
        long ticks) {
    String text() {
        List<String> lines = new ArrayList<>();
        Rules.steps(now).stream().limit(1).forEach(step -> lines.add(next(step)));
        Stream.concat(now.voters().stream(), now.standbys().stream())
                .filter(this::isOfNoUse)
                .forEach(member -> lines.add(ofUseless(member)));
        if (lines.isEmpty() && now.voters().size() < now.wanted()) {
            lines.add(
                    "there are only " + now.voters().size() + " of " + now.wanted() + " voters, and " + noPromotion());
        }
        now.standbys().stream()
                .filter(standby -> standby.is(Condition.UNFIT) && !isOfNoUse(standby))
                .forEach(standby ->
                        lines.add(standby.id() + " cannot take a vote now, because it still catches up, does not"
                                + " reach all voters, or lacks the autopilot; ask for its status"));
        now.voters().stream()
                .filter(voter -> voter.is(Condition.SHAKY) && isPreferred(voter))
                .forEach(
                        voter -> lines.add(
                                voter.id()
                                        + (watch.of(voter.member()).isProven()
                                                ? " has lagged as the leader, so it gets the lead only when it keeps pace again"
                                                : " has failed several times, so it gets the lead only after a longer time without a failure")));
        waiting.forEach(node -> obstacle(node, lines));
        if (!now.hasMajorities()) {
            lines.add("it changes no voters, because the quorums are no majorities");
        }
        return lines.isEmpty() ? "nothing to do" : String.join("; ", lines);
    }

    private String next(Step step) {
        return pauses.of(step)
                .map(last -> "in " + seconds(Math.max(0, last.until() - ticks))
                        + ", it tries again what has failed: it " + step + ". The answer was: " + last.reason())
                .orElse(leads ? "it now " + step : "it " + step + "; the status of the leader says if that is refused");
    }

    private boolean isPreferred(Node voter) {
        return now.voters().stream()
                .anyMatch(leader -> leader.id().equals(now.leader()) && leader.priority() < voter.priority());
    }

    private boolean isOfNoUse(Node member) {
        Use use = watch.use(member.member());
        return use != Use.USABLE && use != Use.RECOVERING;
    }

    private String ofUseless(Node member) {
        MemberRecord record = watch.of(member.member());
        Use use = watch.use(member.member());
        long untilDead = replaceAfterTicks - record.silentTicks();
        long untilUseless = watch.maxUselessTicks() - record.uselessTicks();
        boolean isSilent = use == Use.SILENT && untilDead <= untilUseless;
        String fact = member.id()
                + (isSilent
                        ? " has been silent for " + seconds(record.silentTicks())
                        : use == Use.SILENT ? " is silent again and again" : " is of no use, because " + use.reason());
        List<String> anyway = Rules.steps(now).stream().map(Step::action).toList();
        String otherwise = now.voters().contains(member) ? fact + ", and " + noStandby() : fact;
        if (member.isLost()) {
            return anyway.isEmpty() ? otherwise : fact;
        }
        return Rules.steps(now.with(
                        member, isSilent ? Condition.DEAD : use == Use.STUCK ? Condition.STUCK : Condition.USELESS))
                .stream()
                .filter(step -> !anyway.contains(step.action()))
                .findFirst()
                .map(step -> fact + ": in " + seconds(isSilent ? untilDead : untilUseless) + ", the autopilot "
                        + step.action())
                .orElse(otherwise);
    }

    private String noPromotion() {
        long fit = now.standbys().stream()
                .filter(standby -> standby.mayVote(Condition.FIT))
                .count();
        if (fit == 0) {
            return noStandby() + (now.lacksOneVoter() ? "" : ". Two standbys are promoted together");
        }
        return fit == 1
                ? "one more would tolerate no further fault: start another node, and both are promoted together"
                : "the standbys would let one zone hold a majority: start a node in another zone";
    }

    private String noStandby() {
        if (now.standbys().stream().anyMatch(standby -> standby.mayVote(Condition.SHAKY)) && now.hasMajorities()) {
            return "each standby would let one zone hold a majority: start a node in another zone";
        }
        List<NodeId> unfit = now.standbys().stream().map(Node::id).toList();
        return unfit.isEmpty()
                ? "there is no standby: start another node"
                : "no standby is ready to vote: " + unfit + " need the autopilot, a priority above 0, and "
                        + seconds(MemberRecord.STEADY_TICKS) + " in which they have caught up and reach all voters";
    }

    private void obstacle(Member node, List<String> lines) {
        Optional<Node> told =
                now.waiting().stream().filter(one -> one.member().equals(node)).findFirst();
        if (told.isEmpty()) {
            lines.add(node.id() + " is not added, because it has stopped or lacks the setting autopilot.voters");
        } else if (told.get().priority() == 0 && now.voters().stream().anyMatch(told.get()::collidesWith)) {
            lines.add(node.id()
                    + " cannot replace a voter, because it has the priority 0; raise that, or start a standby");
        } else if (now.standbys().size() >= Rules.MAX_STANDBYS) {
            lines.add(node.id() + " is not added, because the limit is " + Rules.MAX_STANDBYS + " standbys");
        }
    }

    private static String seconds(long ticks) {
        return (ticks * Ticks.MILLIS + 999) / 1_000 + " s";
    }
}
