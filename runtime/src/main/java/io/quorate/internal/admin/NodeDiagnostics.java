package io.quorate.internal.admin;

import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.ReplicaStatus;
import io.quorate.api.ReplicaStatus.Health;
import io.quorate.internal.data.AdminHint;
import io.quorate.internal.data.DirectoryId;
import io.quorate.internal.peers.PeerReports;
import io.quorate.internal.wire.RuntimeMessage.ProgressReport;
import io.quorate.spi.Hello;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Collects what a node shows for {@code admin status}: the members that it hears, and contradictions that an operator
 * should solve. Called on the loop.
 */
public record NodeDiagnostics(
        Hello me,
        ReplicaStatus status,
        PeerReports peerReports,
        boolean forgets,
        List<NodeView.Other> others,
        List<String> notes) {
    /** Prepares one view; {@code forgets} is true if the storage of this node is new at each start. */
    NodeDiagnostics(Hello me, ReplicaStatus status, PeerReports peerReports, boolean forgets) {
        this(me, status, peerReports, forgets, new ArrayList<>(), new ArrayList<>());
    }

    /**
     * Creates the view.
     *
     * @param firstMembers the members that form the cluster
     * @param change the reason why a running change waits
     * @return the view
     */
    NodeView look(List<NodeView.FirstMember> firstMembers, String change) {
        status.configuration().ifPresent(this::compare);
        return new NodeView(me.cluster(), me.address(), status, others, firstMembers, change, notes, Optional.empty());
    }

    private void compare(Configuration configuration) {
        boolean isRemoved = status.health().state() == Health.State.REMOVED;
        if (isRemoved || status.leader().isEmpty()) {
            notes.add(me.node() + (isRemoved ? " is no longer a member" : " knows no leader")
                    + ", so the members may have changed since configuration " + configuration.id()
                    + ": ask another node: " + AdminHint.atAnother(configuration, me.node(), "members"));
        }
        for (Member member : configuration.members()) {
            if (DirectoryId.of(member).equals(DirectoryId.of(me))) {
                compareAddress(configuration, member, me.address());
            } else {
                Optional<ProgressReport> progressReport = peerReports.progressReport(member);
                others.add(new NodeView.Other(
                        member.id(),
                        progressReport.isPresent(),
                        progressReport.map(ProgressReport::held).orElse(0L)));
                peerReports.address(member).ifPresent(says -> compareAddress(configuration, member, says));
            }
        }
        for (Member node : status.waiting()) {
            if (configuration.member(node.id()).isPresent()) {
                notes.add(namesake(configuration, node));
            }
        }
    }

    /** Describes a waiting node with the name of a member. Only a new directory can replace that member. */
    private String namesake(Configuration configuration, Member node) {
        if (!peerReports.waiting().isNew(node)) {
            return "a removed process named " + node.id() + " still runs at " + node.address() + ": stop it";
        }
        String advice = forgets
                ? " is waiting without the log of member " + node.id()
                        + ": unless the autopilot replaces that member, run "
                : " is waiting, but its directory is not that of member " + node.id()
                        + ": bring that directory back. If it is lost, run ";
        String lastResort = forgets ? ". " + AdminHint.START_ANEW : "; if none can return, " + AdminHint.RECOVER;
        return "a node named " + node.id() + advice
                + command(configuration, node.id(), "reconfigure --replace " + node.id())
                + (status.leader().isEmpty() ? ". That needs a quorum" + lastResort : "");
    }

    private void compareAddress(Configuration configuration, Member member, String says) {
        if (!member.address().equals(says)) {
            notes.add(member.id() + " says that it listens at " + says + ", but the others dial it at "
                    + member.address() + ": correct the file of " + member.id() + ", or run "
                    + command(configuration, member.id(), AdminHint.updateAddress(member.id(), says)));
        }
    }

    /** Returns a command for this node, which answers. Another member must run it if the command is about this node. */
    private String command(Configuration configuration, NodeId about, String command) {
        return about.equals(me.node())
                ? AdminHint.atAnother(configuration, about, command)
                : AdminHint.at(me.address(), command);
    }
}
