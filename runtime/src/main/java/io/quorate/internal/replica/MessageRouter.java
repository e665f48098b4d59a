package io.quorate.internal.replica;

import io.quorate.api.NodeId;
import io.quorate.internal.change.AdminHint;
import io.quorate.internal.data.Frame;
import io.quorate.internal.data.RuntimeMessage;
import io.quorate.spi.Channel;
import io.quorate.spi.Hello;
import io.quorate.spi.Message;
import java.util.List;

/** Passes messages of other replicas to the responsible component. Owned by the loop. */
final class MessageRouter {
    private final Hello me;
    /** The address of frames from nodes that know only the name of the cluster. */
    private final Frame.Address name;

    private Frame.Address home;
    /** The fingerprints of this cluster before its recoveries. */
    private List<Long> former = List.of();

    private final ReplicaLoop<?> replica;

    MessageRouter(ReplicaLoop<?> replica) {
        this.me = replica.me;
        this.name = new Frame.Address(InitialCluster.fingerprint(me.cluster()), 0, 0);
        this.home = name;
        this.replica = replica;
    }

    /**
     * Returns the address of frames in this cluster, without an epoch. Once the first configuration is known, frames of
     * other clusters with the same name do not count.
     */
    Frame.Address refreshHome() {
        replica.formation.genesis().ifPresent(genesis -> {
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
        replica.outbox.reply(
                from, address, new RuntimeMessage.Refused(from.start().id(), true, reason));
    }

    /**
     * Halts a replica that has formed its cluster alone and is still the only member. Perhaps it has lost its
     * directory, and its earlier cluster still exists.
     */
    private void foreign(Hello from) {
        boolean formedAlone = replica.formation
                .genesis()
                .filter(first -> first.members().size() == 1 && first.contains(me.node(), me.incarnation()))
                .isPresent();
        if (formedAlone
                && replica.epoch
                        .running()
                        .filter(now -> now.otherMembers().isEmpty())
                        .isPresent()) {
            throw new IllegalStateException(me.node() + " is the only member of its cluster, but " + from.node()
                    + " at " + from.address() + " belongs to another cluster with the same name. If " + me.node()
                    + " has lost its directory, delete the new one, add " + from.node()
                    + " to the members in its settings, start it again, and replace it through " + from.node()
                    + " (reconfigure --replace " + me.node() + "). Otherwise stop " + from.node());
        }
    }

    void connected(Hello peer) {
        if (replica.directories.connected(peer)) {
            joined(peer);
        }
        replica.changes.release.connected(peer.node());
    }

    /** Handles a new connection to a peer, if its start counts. */
    void joined(Hello peer) {
        replica.peerReports.answered(peer);
        replica.outbox.connected(peer.node());
        replica.epoch.active().ifPresent(now -> now.connected(peer));
    }

    void disconnected(NodeId peer) {
        replica.directories.disconnected(peer);
        replica.changes.release.disconnected(peer);
        if (replica.hears()) {
            replica.pipeline.stamps.disconnected(peer);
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
        if (!replica.hears() || !replica.directories.heard(from, frame.writes())) {
            return;
        }
        replica.outbox.heard(from.node(), frame.newest(), frame.clientsWait());
        if (replica.announcer.heard(from.node(), address.epoch())) {
            replica.epoch.active().ifPresent(now -> now.connected(from));
        }
        if (replica.formation.heard(from)) {
            replica.formation.others().ifPresent(replica.connections::dial);
        }
        if (frame.channel() == Channel.RUNTIME) {
            for (Message message : frame.messages(RuntimeMessage.CODEC)) {
                receivedOfRuntime(from, address.epoch(), (RuntimeMessage) message);
            }
        } else if (replica.epoch.active().isPresent()) {
            receivedOfProtocol(replica.epoch.get(), from, frame);
        }
    }

    private void receivedOfProtocol(EpochRun now, Hello from, Frame.Reader frame) {
        boolean isOfThisEpoch = now.received(from, frame);
        if (isOfThisEpoch && !now.isPeer(from)) {
            answerNonMember(now, from);
        }
    }

    /** Handles a message of the runtime, from any node. */
    private void receivedOfRuntime(Hello from, long epoch, RuntimeMessage message) {
        if (message instanceof RuntimeMessage.Blank blank) {
            replica.formation.blank(from, blank);
            replica.epoch
                    .running()
                    .filter(now -> replica.formation.isNewcomer(from))
                    .ifPresent(now -> replica.announcer.tell(from.node()));
            replica.connections.blank(from);
        } else if (message instanceof RuntimeMessage.Genesis genesis) {
            replica.formation.genesis(genesis.configuration());
        } else if (message instanceof RuntimeMessage.OfStart ofStart) {
            replica.directories.received(from, ofStart);
        } else if (message instanceof RuntimeMessage.EpochAnnouncement announcement) {
            replica.epoch.active().ifPresent(now -> replica.transition.told(now, announcement));
            replica.formation.told(announcement);
            replica.formation.others().ifPresent(replica.connections::dial);
        } else if (message instanceof RuntimeMessage.OfChange ofChange) {
            replica.changes.received(from, ofChange);
        } else {
            replica.epoch.active().ifPresent(now -> receivedInEpoch(now, from, epoch, message));
        }
    }

    /** Handles a message that only peers may send: the members, and those of the previous epoch. */
    private void receivedInEpoch(EpochRun now, Hello from, long inEpoch, RuntimeMessage message) {
        if (now.isPeer(from)) {
            passToReplica(now, from, message);
            now.received(from, inEpoch, message);
        } else if (message instanceof RuntimeMessage.Standing) {
            answerNonMember(now, from);
        }
    }

    /** Passes a message of a member to the parts that outlive an epoch. {@link EpochRun} gets every message, too. */
    private void passToReplica(EpochRun now, Hello from, RuntimeMessage message) {
        if (message instanceof RuntimeMessage.Standing standing) {
            replica.connections.heard(from, standing);
            replica.metrics.heard(from.node(), standing.applied(), now.status().decided());
            if (now.isNewsTo(standing)) {
                replica.announcer.tell(from.node());
            }
        } else if (message instanceof RuntimeMessage.StateReport report) {
            replica.peerReports.reported(from, report);
            replica.pipeline.reports.reported(from.node(), report);
        } else if (message instanceof RuntimeMessage.Want want) {
            replica.entryServer.want(from.node(), want);
        } else if (message instanceof RuntimeMessage.OfSnapshot ofSnapshot) {
            replica.transfers.received(from.node(), ofSnapshot);
        }
    }

    /** Handles a node that is not a member. It may wait to become one, or have to learn of its removal. */
    private void answerNonMember(EpochRun now, Hello from) {
        replica.connections.stranger(from);
        if (now.isSettled()) {
            replica.announcer.tell(from.node());
        }
        now.answerNonMember(from.node());
    }
}
