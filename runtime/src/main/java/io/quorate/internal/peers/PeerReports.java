package io.quorate.internal.peers;

import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Quorums;
import io.quorate.internal.component.Component;
import io.quorate.internal.component.Routes;
import io.quorate.internal.data.DirectoryId;
import io.quorate.internal.epoch.CurrentEpoch;
import io.quorate.internal.wire.RuntimeMessage;
import io.quorate.internal.wire.RuntimeMessage.DownloadProgress;
import io.quorate.internal.wire.RuntimeMessage.ProgressReport;
import io.quorate.internal.wire.RuntimeMessage.StateReport;
import io.quorate.spi.Hello;
import io.quorate.spi.support.Ticks;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The latest reports of other nodes about themselves. Members report their progress; other nodes report that they wait
 * to become members. Nodes are identified by id and incarnation: a node with a member's name but another directory is a
 * different node. Owned by the loop.
 */
public final class PeerReports implements Component {
    /** The time after which a node without a report counts as unreachable. */
    public static final long REACHABLE_TICKS = Ticks.ofMillis(3_000);

    private static final long SILENT_TICKS = Ticks.ofMillis(2_000);
    private static final long FORGOTTEN_TICKS = Ticks.ofMillis(10_000);

    private final Map<DirectoryId, Heard> heard = new TreeMap<>();
    /** The newest report of each member about its leader and its state. */
    private final Map<DirectoryId, StateReport> reports = new TreeMap<>();
    /** The members that have said twice that they do not hear this node. */
    private final Set<DirectoryId> deaf = new TreeSet<>();

    private final WaitingNodes waiting = new WaitingNodes();

    /** The last tick at which each node has exported its database. */
    private final Map<NodeId, Long> exports = new TreeMap<>();

    private long now;

    private record Heard(Hello hello, ProgressReport progressReport, long at) {}

    /** Creates an empty collection of reports. */
    public PeerReports() {}

    @Override
    public void register(Routes routes) {
        routes.fromPeers.on(ProgressReport.class, this::heard);
        routes.fromPeers.on(StateReport.class, this::reported);
        routes.fromPeers.on(RuntimeMessage.Exporting.class, (from, message) -> exports(from.node()));
    }

    @Override
    public void tick() {
        now++;
        waiting.tick();
        if (!exports.isEmpty()) {
            exports.values().removeIf(at -> now - at > REACHABLE_TICKS);
        }
        if (heard.values().removeIf(one -> now - one.at > FORGOTTEN_TICKS)) {
            reports.keySet().retainAll(heard.keySet());
            deaf.retainAll(heard.keySet());
        }
    }

    /**
     * Notes the progress of a member.
     *
     * @param from the member
     * @param progressReport its progress
     */
    public void heard(Hello from, ProgressReport progressReport) {
        DirectoryId sender = DirectoryId.of(from);
        Heard before = heard.put(sender, new Heard(from, progressReport, now));
        if (before != null && now - before.at > SILENT_TICKS) {
            // After an outage, the member first says that it does not hear this node. That repeats no earlier report.
            reports.remove(sender);
            deaf.remove(sender);
        }
    }

    /**
     * Notes the leader that a member follows, and if it hears this node.
     *
     * @param from the name and the directory of the member
     * @param report a newer report than all before
     */
    public void reported(Hello from, StateReport report) {
        DirectoryId sender = DirectoryId.of(from);
        StateReport before = reports.put(sender, report);
        if (report.hears()) {
            deaf.remove(sender);
        } else if (before != null && !before.hears()) {
            deaf.add(sender);
        }
    }

    /** Returns the nodes that are no members. */
    public WaitingNodes waiting() {
        return waiting;
    }

    /**
     * Notes that a node is now a member. If it was waiting, it counts as reachable from now on, although it has not
     * reported yet.
     *
     * @param member the member
     */
    public void joined(Member member) {
        DirectoryId directory = DirectoryId.of(member);
        waiting.hello(directory)
                .ifPresent(hello -> heard.putIfAbsent(
                        directory, new Heard(hello, new ProgressReport(0, 0, 0, DownloadProgress.NOTHING), now)));
        waiting.joined(member);
    }

    /**
     * Returns the latest progress of a member.
     *
     * @param member the member
     * @return its last report; empty if it cannot be reached
     */
    public Optional<ProgressReport> progressReport(Member member) {
        return fresh(member).map(Heard::progressReport);
    }

    /** Returns the last entry that a member has applied; -1 if it cannot be reached. */
    public long applied(Member member) {
        return progressReport(member).map(ProgressReport::applied).orElse(-1L);
    }

    /** True if another member that can be reached has applied the entry with an index. */
    public boolean hasAnotherApplied(Configuration configuration, long index) {
        return configuration.members().stream()
                .flatMap(member -> progressReport(member).stream())
                .anyMatch(other -> other.applied() >= index);
    }

    /**
     * Returns the index up to which no reachable member needs the log. Members that cannot be reached do not count.
     * Shortly after the start of this node, members that have not reported yet do count.
     *
     * @param members the other members
     * @return the lowest reported index; the highest number if no member can be reached
     */
    public long heldByAll(Set<NodeId> members) {
        if (now <= REACHABLE_TICKS && !members.stream().allMatch(this::hasBeenHeard)) {
            return 0;
        }
        long held = Long.MAX_VALUE;
        for (Heard one : heard.values()) {
            if (members.contains(one.hello.node()) && isFresh(one)) {
                held = Math.min(held, one.progressReport.held());
            }
        }
        return held;
    }

    /** The same for the other members of the current epoch; 0 before the first epoch. */
    public long heldByOthers(CurrentEpoch epoch) {
        return epoch.running().map(run -> heldByAll(run.others())).orElse(0L);
    }

    /** Returns the index up to which each reachable one of some members has the log. */
    public Map<NodeId, Long> heldByEach(Set<NodeId> members) {
        Map<NodeId, Long> held = new TreeMap<>();
        for (Heard one : heard.values()) {
            if (members.contains(one.hello.node()) && isFresh(one)) {
                held.merge(one.hello.node(), one.progressReport.held(), Math::min);
            }
        }
        return held;
    }

    /** Notes that a member, or this node, reads its whole database for a snapshot or a check. */
    public void exports(NodeId node) {
        exports.put(node, now);
    }

    /** Returns the nodes that have recently done so. */
    public Set<NodeId> exporters() {
        return exports.keySet();
    }

    /** Returns the number of ticks so far. */
    long now() {
        return now;
    }

    private boolean hasBeenHeard(NodeId member) {
        return heard.keySet().stream().anyMatch(one -> one.node().equals(member));
    }

    /**
     * True if a member has reported its progress within a time.
     *
     * @param member the member
     * @param ticks the time; the current tick counts as the first
     * @return false if the last report is older
     */
    public boolean hasReported(Member member, long ticks) {
        return fresh(member).filter(last -> now - last.at < ticks).isPresent();
    }

    /**
     * True if a node has recently sent a message, as a member or as a waiting node.
     *
     * @param member the node
     * @return true if it can be reached
     */
    public boolean reaches(Member member) {
        return hello(member).isPresent();
    }

    /** True if a member or a recently removed node has reported under this name. */
    public boolean reaches(NodeId name) {
        return !heldByEach(Set.of(name)).isEmpty();
    }

    /**
     * True if a member does not hear this node, although this node hears it. One report is not enough: this node may have
     * just returned, and answers such a report at once.
     *
     * @param member the member
     * @return true if its last two reports say so
     */
    public boolean isUnheardBy(Member member) {
        return deaf.contains(DirectoryId.of(member));
    }

    /**
     * Notes that a member has become the leader. Its last report does not count, because it is older.
     *
     * @param leader the leader that this node follows now
     */
    public void elected(Member leader) {
        reports.remove(DirectoryId.of(leader));
    }

    /** True if a leader has reported its state since its election. It does so only on the connections that it dials. */
    public boolean isDialledBy(Member leader) {
        return report(leader).isPresent();
    }

    /**
     * True if a leader no longer leads, for instance because it has lost its quorum.
     *
     * @param leader the leader that this node follows
     * @return false until the leader has reported otherwise
     */
    public boolean hasResigned(Member leader) {
        return report(leader)
                .filter(last -> !last.leader().equals(Optional.of(leader.id())))
                .isPresent();
    }

    /**
     * Describes why this node cannot use a leader.
     *
     * @param leader the leader that this node follows
     * @return a sentence for the operator
     */
    public String brokenLink(Member leader) {
        if (hasResigned(leader)) {
            return leader.id() + " does not lead any more, and no other leader is known yet";
        }
        return "the leader " + leader.id() + (isUnheardBy(leader) ? " does not hear this node" : " cannot be reached");
    }

    /**
     * True if a member has been silent for so long that it should know. This is sooner than {@link #reaches} notices it,
     * because the member has to hear of it, too.
     *
     * @param member the member
     * @return false also shortly after the start of this node
     */
    public boolean isSilent(Member member) {
        return now > SILENT_TICKS && !hasReported(member, SILENT_TICKS);
    }

    /** True if a member reports to this node and hears it, or if this node has only just started. */
    public boolean mayAnswer(Member member) {
        return now <= SILENT_TICKS || (!isSilent(member) && report(member).isPresent() && !isUnheardBy(member));
    }

    /**
     * Describes the voters that are missing for a decision. Without a leader, a prepare quorum is needed, too.
     *
     * @param configuration the configuration whose voters must agree
     * @param self this node, which needs no report
     * @param leads true if this node leads; then voters that follow another node are missing, too
     * @return a sentence with the numbers; empty if enough voters can be reached
     */
    public Optional<String> missingQuorum(Configuration configuration, NodeId self, boolean leads) {
        Predicate<Member> helps =
                voter -> voter.id().equals(self) || (reaches(voter) && !(leads && followsAnother(voter, self)));
        Quorums quorums = configuration.quorums();
        int needed = leads ? quorums.accept() : Math.max(quorums.prepare(), quorums.accept());
        return missing(configuration, needed, helps);
    }

    /** True if a member's last report names this leader. */
    public boolean namesAsLeader(Member member, NodeId leader) {
        return report(member).flatMap(StateReport::leader).equals(Optional.of(leader));
    }

    /** True if a voter that can be reached has named a leader in its last report. */
    public boolean anyVoterHasLeader(Configuration configuration) {
        return configuration.voters().stream()
                .anyMatch(voter -> reaches(voter)
                        && report(voter).flatMap(StateReport::leader).isPresent());
    }

    private boolean followsAnother(Member voter, NodeId self) {
        return report(voter)
                .flatMap(StateReport::leader)
                .filter(leader -> !leader.equals(self))
                .isPresent();
    }

    private Optional<StateReport> report(Member member) {
        return Optional.ofNullable(reports.get(DirectoryId.of(member)));
    }

    /**
     * Describes the voters whose snapshots must arrive before anything can be decided. Until then, such a voter cannot
     * accept new entries.
     *
     * @param configuration the configuration whose voters must agree
     * @param self this node, which needs no report
     * @return a sentence with the progress of each; empty if enough other voters can be reached
     */
    public Optional<String> missingSnapshots(Configuration configuration, NodeId self) {
        if (!anyoneFetches()) {
            return Optional.empty();
        }
        List<String> fetching = new ArrayList<>();
        for (Member member : configuration.members()) {
            progress(member)
                    .filter(CatchUpProgress::isFetching)
                    .ifPresent(progress -> fetching.add(member.id() + " " + progress));
        }
        if (fetching.isEmpty()) {
            return Optional.empty();
        }
        Predicate<Member> helps = voter -> voter.id().equals(self)
                || (reaches(voter)
                        && progress(voter).filter(CatchUpProgress::isFetching).isEmpty());
        return missing(configuration, configuration.quorums().accept(), helps)
                .map(silent -> "nothing can be decided until a snapshot has arrived: " + String.join(", ", fetching));
    }

    private boolean anyoneFetches() {
        for (Heard one : heard.values()) {
            if (CatchUpProgress.of(one.progressReport).isFetching()) {
                return true;
            }
        }
        return false;
    }

    private Optional<CatchUpProgress> progress(Member member) {
        return progressReport(member).map(CatchUpProgress::of);
    }

    private static Optional<String> missing(Configuration configuration, int needed, Predicate<Member> helps) {
        return missing(configuration.voters(), needed, helps)
                .or(() ->
                        missing(configuration.leaving(), configuration.leaving().size() / 2 + 1, helps));
    }

    private static Optional<String> missing(List<Member> voters, int needed, Predicate<Member> helps) {
        List<NodeId> silent = new ArrayList<>();
        for (Member voter : voters) {
            if (!helps.test(voter)) {
                silent.add(voter.id());
            }
        }
        int lacking = needed - voters.size() + silent.size();
        return voters.isEmpty() || lacking <= 0
                ? Optional.empty()
                : Optional.of("nothing can be decided until this node hears " + lacking + " more of " + silent + ": "
                        + needed + " of " + voters.size() + " voters must agree");
    }

    /**
     * Returns the protocols that a node can run.
     *
     * @param member the node
     * @return the names, sorted; empty if the node cannot be reached
     */
    public Optional<List<String>> protocols(Member member) {
        return hello(member).map(Hello::protocols);
    }

    /**
     * Returns the address that a node has reported.
     *
     * @param member the node
     * @return {@code host:port}; empty if the node cannot be reached
     */
    public Optional<String> address(Member member) {
        return hello(member).map(Hello::address);
    }

    /** Returns the introduction of the process that has spoken for a node; empty if the node cannot be reached. */
    public Optional<Hello> hello(Member member) {
        return fresh(member).map(Heard::hello).or(() -> waiting.hello(DirectoryId.of(member)));
    }

    private Optional<Heard> fresh(Member member) {
        return Optional.ofNullable(heard.get(DirectoryId.of(member))).filter(this::isFresh);
    }

    private boolean isFresh(Heard report) {
        return now - report.at <= REACHABLE_TICKS;
    }
}
