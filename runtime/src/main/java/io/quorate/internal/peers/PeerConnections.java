package io.quorate.internal.peers;

import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.internal.catchup.EntryServer;
import io.quorate.internal.data.DirectoryId;
import io.quorate.internal.epoch.CurrentEpoch;
import io.quorate.internal.wire.RuntimeMessage;
import io.quorate.spi.Hello;
import io.quorate.spi.Transport;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Predicate;

/** Connects this replica to the members, and to the nodes that wait to become members. Owned by the loop. */
public record PeerConnections(
        NodeId self,
        Transport transport,
        Executor loop,
        CurrentEpoch epoch,
        PeerReports peerReports,
        EntryServer entryServer,
        AddressSearch search) {
    /** Connects to the given members, and to the nodes that wait. Ends other connections. */
    public void dial(Map<NodeId, String> members) {
        epoch.running().ifPresent(now -> now.configuration().members().forEach(peerReports::joined));
        search.know(members);
        Map<NodeId, String> others = new TreeMap<>(members);
        others.putAll(search.found());
        peerReports.waiting().stream()
                .filter(node -> !hasReachableNamesake(node))
                .forEach(node -> others.put(node.id(), node.address()));
        others.remove(self);
        entryServer.only(others.keySet());
        transport.dial(others);
    }

    /**
     * True if a member has the name of a waiting node, and can be reached. Otherwise, this node connects to the waiting one,
     * which has another directory.
     */
    private boolean hasReachableNamesake(Member waiting) {
        Optional<Member> namesake =
                epoch.running().flatMap(now -> now.configuration().member(waiting.id()));
        return namesake.filter(peerReports::reaches).isPresent();
    }

    public void tick() {
        if (epoch.running().isPresent() && peerReports.tick()) {
            dial(epoch.get().addresses());
        }
    }

    /** Looks for members that have moved; see {@link AddressSearch}. */
    public void search(Predicate<NodeId> isReached, Predicate<DirectoryId> isMember) {
        search.tick(isReached, this::probe, isMember, () -> dial(search.known()));
    }

    /** Notes the progress of a member. */
    public void heard(Hello from, RuntimeMessage.Standing standing) {
        if (peerReports.heard(from, standing)) {
            dial(epoch.get().addresses());
        }
    }

    /** Handles a node with a new directory. If it is not a member, it waits to become one. */
    public void blank(Hello from) {
        epoch.running()
                .filter(now -> !now.status().configuration().contains(from.node(), from.incarnation()))
                .ifPresent(now -> stranger(from));
    }

    /** Notes a node that is not a member, or no longer one. */
    public void stranger(Hello from) {
        if (peerReports.waits(from)) {
            dial(epoch.get().addresses());
        }
    }

    /** Connects to an address once, and asks which node listens there. Completes on the loop. */
    public CompletionStage<Hello> probe(String address) {
        CompletableFuture<Hello> answer = new CompletableFuture<>();
        transport
                .probe(address)
                .whenComplete((there, failure) -> loop.execute(() -> {
                    if (failure == null) {
                        answer.complete(there);
                    } else {
                        answer.completeExceptionally(failure);
                    }
                }));
        return answer;
    }
}
