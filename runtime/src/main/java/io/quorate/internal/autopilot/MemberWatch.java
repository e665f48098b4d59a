package io.quorate.internal.autopilot;

import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.internal.autopilot.Situation.Condition;
import io.quorate.internal.autopilot.Situation.Node;
import io.quorate.internal.data.DirectoryId;
import io.quorate.internal.peers.PeerReports;
import io.quorate.internal.peers.Usability;
import io.quorate.internal.peers.Usability.Use;
import io.quorate.internal.setup.AutopilotSettings;
import io.quorate.internal.wire.RuntimeMessage.Profile;
import io.quorate.spi.Hello;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Judges the members over time, by their {@link Usability}. Every member does, so that a new leader need not begin again. Only time in
 * which this node serves counts: after a partition or a power cut, the first leader must not evict the nodes that return a little later.
 * Owned by the loop.
 */
final class MemberWatch {
    private final Hello me;
    private final AutopilotSettings settings;
    private final PeerReports reports;
    private final Usability usability;
    private final Profiles profiles;
    private Map<DirectoryId, MemberRecord> records = Map.of();
    private int votersBefore;

    MemberWatch(Hello me, AutopilotSettings settings, PeerReports reports, Usability usability, Profiles profiles) {
        this.me = me;
        this.settings = settings;
        this.reports = reports;
        this.usability = usability;
        this.profiles = profiles;
    }

    /** Returns the voters that this node hears and reaches, and that hear it. */
    List<NodeId> links(Configuration configuration) {
        return configuration.voters().stream()
                .filter(voter ->
                        isMe(voter) || (hears(voter) && usability.connectsTo(voter) && !reports.isUnheardBy(voter)))
                .map(Member::id)
                .toList();
    }

    private boolean hears(Member member) {
        return reports.hasReported(member, 2 * Usability.REPORT_TICKS);
    }

    private boolean isMe(Member member) {
        return member.id().equals(me.node()) && member.incarnation().equals(me.incarnation());
    }

    /** Lets time pass. It is 0 while this node does not serve, and then only reports count. */
    void count(Configuration configuration, long ticks) {
        List<NodeId> links = links(configuration);
        // The command that has broken or stopped a voter may do the same to all standbys.
        boolean worksElsewhere = hasUsableStandby(configuration);
        Map<DirectoryId, MemberRecord> next = new TreeMap<>();
        for (Member member : configuration.members()) {
            Use use = usability.of(member);
            MemberRecord record = of(member);
            record.listensAt(member.address());
            record.runs(usability.startOf(member));
            record.count(
                    use,
                    isFit(member, links),
                    use != Use.STUCK || worksElsewhere || !configuration.isVoter(member.id()),
                    ticks,
                    maxUselessTicks());
            next.put(DirectoryId.of(member), record);
        }
        records = next;
    }

    /** A process that ends is of no use a moment before it is silent. It must count as dead, and not as useless. */
    long maxUselessTicks() {
        return settings.replaceAfterTicks() + Usability.REPORT_TICKS;
    }

    /**
     * Notes the number of voters before a step of this leader, or at rest. If a step leaves one fewer, as a replacement that has had to
     * give way, that vote is given back even above the setting.
     */
    void hadVoters(int voters, boolean beginsStep) {
        if (voters != votersBefore - 1) {
            votersBefore = beginsStep && voters % 2 == 1 ? voters : 0;
        }
    }

    boolean hasUsableStandby(Configuration configuration) {
        return configuration.learners().stream().anyMatch(usability::isUsable);
    }

    /** True if another member runs, is not closing, and may vote once it has caught up. */
    boolean isCandidate(Member member) {
        return !isMe(member)
                && runs(member)
                && !usability.isDegraded(member)
                && profiles.lastOf(member)
                        .filter(profile -> profile.priority() > 0)
                        .isPresent();
    }

    /** True while the connection to a member is open. A silent member may only pause, but one that has ended closes it. */
    boolean runs(Member member) {
        return isMe(member) || usability.connectsTo(member);
    }

    MemberRecord of(Member member) {
        return records.getOrDefault(DirectoryId.of(member), new MemberRecord());
    }

    Use use(Member member) {
        return usability.of(member);
    }

    private boolean isFit(Member member, List<NodeId> links) {
        return usability.isUsable(member)
                && (isMe(member)
                        || profiles.of(member)
                                .filter(profile ->
                                        profile.isCaughtUp() && profile.links().containsAll(links))
                                .isPresent());
    }

    Situation situation(Configuration configuration, NodeId leader) {
        List<NodeId> links = links(configuration);
        return new Situation(
                configuration,
                leader,
                configuration.voters().size() == votersBefore - 1
                        ? Math.max(votersBefore, settings.voters())
                        : settings.voters(),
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
        MemberRecord record = of(member);
        Use use = usability.of(member);
        if (record.silentTicks() >= settings.replaceAfterTicks()) {
            return Condition.DEAD;
        } else if (record.uselessTicks() >= maxUselessTicks() && use != Use.USABLE && use != Use.RECOVERING) {
            return use == Use.STUCK ? Condition.STUCK : Condition.USELESS;
        } else if (!isFit(member, links)) {
            return Condition.UNFIT;
        } else if (!record.isSteady()) {
            return Condition.FIT;
        }
        return record.isProven() && !usability.isStrained(member) ? Condition.STEADY : Condition.SHAKY;
    }

    private Node node(Member member, Condition condition) {
        Optional<Profile> told = profiles.of(member);
        return isMe(member)
                ? new Node(member, settings.zone(), settings.priority(), condition)
                : new Node(
                        member,
                        told.map(Profile::zone).orElse(""),
                        told.map(Profile::priority).orElse(0),
                        condition,
                        reports.address(member)
                                .filter(says -> !says.equals(member.address())
                                        && of(member).staysUp()));
    }
}
