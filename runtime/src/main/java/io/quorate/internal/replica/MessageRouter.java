package io.quorate.internal.replica;

import io.quorate.api.NodeId;
import io.quorate.internal.apply.IdleStamps;
import io.quorate.internal.apply.StateHome;
import io.quorate.internal.autopilot.Pilot;
import io.quorate.internal.catchup.EntryServer;
import io.quorate.internal.catchup.SnapshotTransfers;
import io.quorate.internal.change.ConfigurationChanges;
import io.quorate.internal.data.AdminHint;
import io.quorate.internal.data.InitialCluster;
import io.quorate.internal.data.OriginNumber;
import io.quorate.internal.epoch.CurrentEpoch;
import io.quorate.internal.epoch.EpochAnnouncer;
import io.quorate.internal.epoch.EpochRun;
import io.quorate.internal.epoch.EpochTransition;
import io.quorate.internal.health.ReplicaMetrics;
import io.quorate.internal.health.StateReports;
import io.quorate.internal.join.ClusterFormation;
import io.quorate.internal.join.DirectoryCheck;
import io.quorate.internal.join.Lineage;
import io.quorate.internal.join.SecondCluster;
import io.quorate.internal.join.TypeAgreement;
import io.quorate.internal.peers.ConnectedNodes;
import io.quorate.internal.peers.PeerConnections;
import io.quorate.internal.peers.PeerReleases;
import io.quorate.internal.peers.PeerReports;
import io.quorate.internal.setup.ReplicaControl;
import io.quorate.internal.verdict.VerdictExchange;
import io.quorate.internal.wire.Frame;
import io.quorate.internal.wire.Outbox;
import io.quorate.internal.wire.RuntimeCodec;
import io.quorate.internal.wire.RuntimeMessage;
import io.quorate.spi.Channel;
import io.quorate.spi.Hello;
import io.quorate.spi.Message;
import io.quorate.spi.Origin;
import java.util.List;

/** Passes messages of other replicas to the responsible component. Owned by the loop. */
final class MessageRouter {
    private final Hello me;
    private final ReplicaControl control;
    private final CurrentEpoch epoch;
    private final Outbox outbox;
    private final ClusterFormation formation;
    private final SecondCluster secondCluster;
    private final DirectoryCheck directories;
    private final TypeAgreement types;
    private final PeerConnections connections;
    private final ConnectedNodes connected;
    private final PeerReports peerReports;
    private final PeerReleases releases;
    private final EpochAnnouncer announcer;
    private final EpochTransition transition;
    private final ConfigurationChanges changes;
    private final IdleStamps stamps;
    private final StateReports reports;
    private final ReplicaMetrics metrics;
    private final EntryServer entryServer;
    private final SnapshotTransfers transfers;
    private final StateHome state;
    private final VerdictExchange verdicts;
    private final Pilot pilot;
    /** The address of frames from nodes that know only the name of the cluster. */
    private final Frame.Address name;

    private Frame.Address home;
    /** The fingerprints of this cluster before its recoveries. */
    private List<Long> former = List.of();

    MessageRouter(
            Hello me,
            ReplicaControl control,
            CurrentEpoch epoch,
            Outbox outbox,
            ClusterFormation formation,
            SecondCluster secondCluster,
            DirectoryCheck directories,
            TypeAgreement types,
            PeerConnections connections,
            ConnectedNodes connected,
            PeerReports peerReports,
            PeerReleases releases,
            EpochAnnouncer announcer,
            EpochTransition transition,
            ConfigurationChanges changes,
            IdleStamps stamps,
            StateReports reports,
            ReplicaMetrics metrics,
            EntryServer entryServer,
            SnapshotTransfers transfers,
            StateHome state,
            VerdictExchange verdicts,
            Pilot pilot) {
        this.me = me;
        this.control = control;
        this.epoch = epoch;
        this.outbox = outbox;
        this.formation = formation;
        this.secondCluster = secondCluster;
        this.directories = directories;
        this.types = types;
        this.connections = connections;
        this.connected = connected;
        this.peerReports = peerReports;
        this.releases = releases;
        this.announcer = announcer;
        this.transition = transition;
        this.changes = changes;
        this.stamps = stamps;
        this.reports = reports;
        this.metrics = metrics;
        this.entryServer = entryServer;
        this.transfers = transfers;
        this.state = state;
        this.verdicts = verdicts;
        this.pilot = pilot;
        this.name = new Frame.Address(InitialCluster.fingerprint(me.cluster()), 0, 0);
        this.home = name;
    }

    /**
     * Returns the address of frames in this cluster, without an epoch. Once the first configuration is known, frames of
     * other clusters with the same name do not count.
     */
    Frame.Address refreshHome() {
        formation.genesis().ifPresent(genesis -> {
            home = new Frame.Address(Lineage.fingerprint(me.cluster(), genesis), 0, 0);
            former = Lineage.formerFingerprints(me.cluster(), genesis);
        });
        return home;
    }

    private boolean isForeign(Frame.Address address) {
        return !home.equals(name) && !address.isOf(home) && !address.isOf(name);
    }

    /**
     * Refuses a directory that was left behind when an operator recovered the cluster from another one. The answer has the
     * address that the sender knows.
     */
    private void leftBehind(Hello from, Frame.Address address) {
        String reason = "this directory of " + from.node() + " was left behind: cluster " + me.cluster()
                + " had lost its majority, and an operator has recovered it from another directory. " + me.node()
                + " at " + me.address() + " belongs to the recovered cluster. To use " + from.node()
                + " again, move this directory away, start the node with an empty one, and add it: "
                + AdminHint.at(me.address(), "reconfigure --voters ...");
        outbox.reply(from, address, new RuntimeMessage.Refused(from.start().id(), true, reason));
    }

    /**
     * Halts a replica that has formed its cluster alone and is still the only member. Perhaps it has lost its
     * directory, and its earlier cluster still exists.
     */
    private void foreign(Hello from) {
        boolean formedAlone = formation
                .genesis()
                .filter(first -> first.members().size() == 1 && first.contains(me.node(), me.incarnation()))
                .isPresent();
        if (formedAlone
                && epoch.running().filter(now -> now.otherMembers().isEmpty()).isPresent()) {
            throw new IllegalStateException(me.node() + " is the only member of its cluster, but " + from.node()
                    + " at " + from.address() + " belongs to another cluster with the same name. If " + me.node()
                    + " has lost its directory, delete the new one, add " + from.node()
                    + " to the members in its settings, start it again, and replace it through " + from.node()
                    + " (reconfigure --replace " + me.node() + "). If it was removed, add it instead. Otherwise stop "
                    + from.node());
        }
        secondCluster.heard(from);
    }

    void connected(Hello peer) {
        boolean counts = directories.connected(peer);
        connected.add(peer);
        if (counts) {
            joined(peer);
        }
    }

    /** Handles a new connection to a peer, if its start counts. */
    void joined(Hello peer) {
        peerReports.waiting().answered(peer);
        outbox.connected(peer.node());
        epoch.active().ifPresent(now -> {
            now.connected(peer);
            secondCluster.connected(peer, now, formation.genesis().orElseThrow());
            outbox.tell(peer.node(), types.message());
        });
    }

    void disconnected(NodeId peer) {
        connected.remove(peer);
        outbox.disconnected(peer);
        types.disconnected(peer);
        if (control.hears()) {
            stamps.disconnected(peer);
        }
    }

    void received(Hello from, Frame.Reader frame) {
        Frame.Address address = frame.address();
        if (isForeign(address)) {
            if (former.contains(address.cluster())) {
                leftBehind(from, address);
            } else {
                foreign(from);
            }
            return;
        }
        if (!control.hears() || !directories.heard(from, frame.writes())) {
            return;
        }
        changes.heard(from);
        if (connections.isHidden(from)) {
            epoch.running().ifPresent(now -> announce(now, from));
        } else {
            heardUnderItsName(from, frame);
        }
        if (formation.heard(from)) {
            formation.others().ifPresent(connections::dial);
        }
        if (frame.channel() == Channel.RUNTIME) {
            for (Message message : frame.messages(RuntimeCodec.CODEC)) {
                releases.heard(from, frame.newest(), (RuntimeMessage) message);
                receivedOfRuntime(from, address.epoch(), (RuntimeMessage) message);
            }
        } else if (epoch.active().isPresent()) {
            receivedOfProtocol(epoch.get(), from, frame);
        }
    }

    /** Tells the parts that know other nodes only by their names. */
    private void heardUnderItsName(Hello from, Frame.Reader frame) {
        outbox.heard(from.node(), frame.newest(), frame.clientsWait());
        if (announcer.heard(from.node(), frame.address().epoch())) {
            epoch.active().ifPresent(now -> now.connected(from));
        }
    }

    private void receivedOfProtocol(EpochRun now, Hello from, Frame.Reader frame) {
        boolean isOfThisEpoch = now.received(from, frame);
        if (isOfThisEpoch && !now.isPeer(from)) {
            answerNonMember(now, from);
        }
    }

    /** Handles a message of the runtime, from any node. */
    private void receivedOfRuntime(Hello from, long inEpoch, RuntimeMessage message) {
        if (message instanceof RuntimeMessage.Blank blank) {
            formation.genesis().ifPresent(genesis -> answer(from, new RuntimeMessage.Genesis(genesis)));
            formation.blank(from, blank);
            epoch.running().filter(now -> formation.isNewcomer(from)).ifPresent(now -> announce(now, from));
            connections.blank(from);
        } else if (message instanceof RuntimeMessage.Genesis genesis) {
            formation.genesis(genesis.configuration());
        } else if (message instanceof RuntimeMessage.OfStart ofStart) {
            directories.received(from, ofStart);
        } else if (message instanceof RuntimeMessage.Types told) {
            compareTypes(from, told);
        } else if (message instanceof RuntimeMessage.EpochAnnouncement announcement) {
            epoch.active().ifPresent(now -> transition.told(now, announcement));
            formation.told(from.node(), announcement);
            formation.others().ifPresent(connections::dial);
        } else if (message instanceof RuntimeMessage.OfChange ofChange) {
            changes.received(from, ofChange);
        } else if (message instanceof RuntimeMessage.Profile profile) {
            pilot.heard(from, profile);
            // A removed node remains a peer for a while, or for as long as a member misses the epoch.
            epoch.running().filter(now -> now.hasRemoved(from)).ifPresent(now -> connections.stranger(from));
        } else {
            epoch.active().ifPresent(now -> receivedInEpoch(now, from, inEpoch, message));
        }
    }

    private void compareTypes(Hello from, RuntimeMessage.Types told) {
        types.received(from.node(), told);
        if (!control.hears()) {
            outbox.reply(from, types.message()); // The member can then tell operators why this replica has halted.
        }
    }

    /** Handles a message that only peers may send: the members, and those of the previous epoch. A report for a verdict counts from any node. */
    private void receivedInEpoch(EpochRun now, Hello from, long inEpoch, RuntimeMessage message) {
        if (message instanceof RuntimeMessage.OfVerdict report) {
            verdicts.heard(new Origin(from.node(), OriginNumber.of(from)), report);
        } else if (now.isPeer(from)) {
            passToReplica(now, from, message);
            now.received(from, inEpoch, message);
        } else if (message instanceof RuntimeMessage.Standing) {
            answerNonMember(now, from);
        }
    }

    /** Passes a message of a member to the parts that outlive an epoch. {@link EpochRun} gets every message, too. */
    private void passToReplica(EpochRun now, Hello from, RuntimeMessage message) {
        if (message instanceof RuntimeMessage.Standing standing) {
            peerReports.heard(from, standing);
            transfers.heard(from.node(), standing.fetched());
            metrics.heard(from.node(), standing.applied(), now.status().decided());
            if (now.isNewsTo(standing)) {
                announce(now, from);
            }
        } else if (message instanceof RuntimeMessage.StateReport report) {
            peerReports.reported(from, report);
            reports.reported(from.node(), report);
        } else if (message instanceof RuntimeMessage.Moved moved) {
            connections.told(from, moved.entry());
        } else if (message instanceof RuntimeMessage.Exporting) {
            peerReports.exports(from.node());
        } else if (message instanceof RuntimeMessage.Library library) {
            state.heard(from.node(), library);
        } else if (message instanceof RuntimeMessage.Want want) {
            entryServer.want(from.node(), want);
        } else if (message instanceof RuntimeMessage.OfSnapshot ofSnapshot) {
            transfers.received(from.node(), ofSnapshot);
        }
    }

    /** Handles a node that is not a member. It may wait to become one, or have to learn of its removal. */
    private void answerNonMember(EpochRun now, Hello from) {
        connections.stranger(from);
        announce(now, from);
        if (connected.reaches(from)) {
            now.answerNonMember(from.node());
        }
    }

    /**
     * Announces the newest epoch to one process. One that this node does not dial gets no reports, so it hears of the
     * progress, too. It may be waiting for the end of the change that has removed it.
     */
    private void announce(EpochRun now, Hello to) {
        if (connected.reaches(to)) {
            announcer.tell(to.node());
        } else if (now.mayReplyTo(to)) {
            outbox.reply(to, formation.announcement(now.newestEpoch()));
            outbox.reply(to, now.progress());
        }
    }

    /** Prefers this node's own connection, because a reply must be small. */
    private void answer(Hello to, RuntimeMessage message) {
        if (connected.reaches(to)) {
            outbox.tell(to.node(), message);
        } else {
            outbox.reply(to, message);
        }
    }
}
