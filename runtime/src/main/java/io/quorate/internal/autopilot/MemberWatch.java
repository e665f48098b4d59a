package io.quorate.internal.autopilot;

import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.internal.autopilot.Situation.Condition;
import io.quorate.internal.autopilot.Situation.Node;
import io.quorate.internal.data.DirectoryId;
import io.quorate.internal.peers.PeerReports;
import io.quorate.internal.setup.AutopilotSettings;
import io.quorate.internal.wire.RuntimeMessage.Profile;
import io.quorate.spi.Hello;
import io.quorate.spi.support.Ticks;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Judges the members. Every member does, so that a new leader need not begin again. Only time in which this node serves
 * counts: after a partition or a power cut, the first leader must not evict the nodes that return a little later.
 *
 * <p>Only silence kills. A degraded node still reports, and the command that broke it would break its successor, too. Owned by
 * the loop.
 */
final class MemberWatch {
    static final long STEADY_TICKS = Ticks.ofMillis(10_000);
    /** A member that runs reports twice within this time. */
    static final long REPORT_TICKS = Ticks.ofMillis(1_000);

    /**
     * @param silent the time since the last report
     * @param fit rises while the member is fit, and falls twice as fast otherwise. So one that is often unfit never gets
     *     steady, but the election after the death of a leader does not delay its replacement
     */
    private record Counters(long silent, long fit) {
        static final Counters NEW = new Counters(0, 0);
    }

    private final Hello me;
    private final AutopilotSettings settings;
    private final PeerReports reports;
    private final Profiles profiles;
    private Map<DirectoryId, Counters> counters = Map.of();

    MemberWatch(Hello me, AutopilotSettings settings, PeerReports reports, Profiles profiles) {
        this.me = me;
        this.settings = settings;
        this.reports = reports;
        this.profiles = profiles;
    }

    /** Returns the voters that this node hears, and that hear it. */
    List<NodeId> links(Configuration configuration) {
        return configuration.voters().stream()
                .filter(voter -> isMe(voter) || (hears(voter) && !reports.isUnheardBy(voter)))
                .map(Member::id)
                .toList();
    }

    private boolean hears(Member member) {
        return reports.hasReported(member, 2 * REPORT_TICKS);
    }

    private boolean isMe(Member member) {
        return member.id().equals(me.node()) && member.incarnation().equals(me.incarnation());
    }

    /** Lets time pass. It is 0 while this node does not serve, and then only reports count. */
    void count(Configuration configuration, long ticks) {
        List<NodeId> links = links(configuration);
        Map<DirectoryId, Counters> next = new TreeMap<>();
        for (Member member : configuration.members()) {
            Counters last = counters(member);
            boolean isHeard = isMe(member) || reports.hasReported(member, REPORT_TICKS);
            long silent = isHeard ? 0 : Math.max(last.silent + ticks, Math.min(ticks, 1) * REPORT_TICKS);
            long fit = last.fit + (isFit(member, links) ? ticks : -2 * ticks);
            next.put(DirectoryId.of(member), new Counters(silent, Math.max(0, Math.min(fit, 2 * STEADY_TICKS))));
        }
        counters = next;
    }

    private Counters counters(Member member) {
        return counters.getOrDefault(DirectoryId.of(member), Counters.NEW);
    }

    private boolean isFit(Member member, List<NodeId> links) {
        return isMe(member)
                || profiles.of(member)
                        .filter(profile ->
                                profile.isCaughtUp() && profile.links().containsAll(links))
                        .isPresent();
    }

    /** Returns the time for which a member has been silent; 0 if it reports. */
    long silentTicks(Member member) {
        return counters(member).silent;
    }

    Situation situation(Configuration configuration, NodeId leader) {
        List<NodeId> links = links(configuration);
        return new Situation(
                configuration,
                leader,
                settings.voters(),
                configuration.voters().stream()
                        .map(one -> node(one, condition(one, links)))
                        .toList(),
                configuration.learners().stream()
                        .map(one -> node(one, condition(one, links)))
                        .toList(),
                reports.waiting().oneForEachName().stream()
                        .filter(one -> profiles.of(one).isPresent()
                                && !configuration.members().contains(one))
                        .map(one -> node(one, Condition.UNFIT))
                        .toList());
    }

    private Condition condition(Member member, List<NodeId> links) {
        Counters counted = counters(member);
        if (counted.silent >= settings.replaceAfterTicks()) {
            return Condition.DEAD;
        } else if (counted.silent > 0 || !isFit(member, links)) {
            return Condition.UNFIT;
        }
        return counted.fit >= STEADY_TICKS ? Condition.STEADY : Condition.FIT;
    }

    private Node node(Member member, Condition condition) {
        Optional<Profile> told = profiles.of(member);
        return isMe(member)
                ? new Node(member, settings.zone(), settings.priority(), condition)
                : new Node(
                        member,
                        told.map(Profile::zone).orElse(""),
                        told.map(Profile::priority).orElse(0),
                        condition);
    }
}
