package io.quorate.internal.peers;

import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.internal.catchup.EntryServer;
import io.quorate.internal.component.Component;
import io.quorate.internal.component.Routes;
import io.quorate.internal.epoch.CurrentEpoch;
import io.quorate.internal.epoch.EpochRun;
import io.quorate.internal.epoch.KnownNodes;
import io.quorate.internal.wire.RuntimeMessage;
import io.quorate.spi.Hello;
import io.quorate.spi.Transport;
import io.quorate.spi.support.Ticks;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** Connects this replica to the nodes of its {@link AddressBook}. Owned by the loop. */
public final class PeerConnections implements Component {
    /** The time between two looks at the nodes that wait, and at the members that do not answer. */
    private static final int PERIOD_TICKS = Ticks.ofMillis(500);

    private final NodeId self;
    private final Transport transport;
    private final Executor loop;
    private final CurrentEpoch epoch;
    private final PeerReports reports;
    private final EntryServer entryServer;
    private final AddressBook book;
    private final AddressSearch search;

    private Map<NodeId, String> dialled = Map.of();
    /** False while this node has no cluster. */
    private boolean knowsMembers;

    /** The newest configuration on disk at the start. */
    private Optional<Configuration> stored = Optional.empty();

    private int ticks;

    /** Creates the connections of a node that dials nobody yet. The settings name the addresses of some members. */
    public PeerConnections(
            Hello me,
            Map<NodeId, String> settings,
            List<String> join,
            Transport transport,
            Executor loop,
            CurrentEpoch epoch,
            PeerReports reports,
            PeerFacts facts,
            ConnectedNodes connected,
            EntryServer entryServer) {
        this.self = me.node();
        this.transport = transport;
        this.loop = loop;
        this.epoch = epoch;
        this.reports = reports;
        this.entryServer = entryServer;
        this.book = new AddressBook(self, settings, reports.waiting());
        this.search = new AddressSearch(me, join, book, connected, facts, this::probe, this::redial);
    }

    /** Connects a node without a cluster to whichever directories listen at some addresses. Ends other connections. */
    public void dial(Map<NodeId, String> addresses) {
        Map<NodeId, String> others = new TreeMap<>(addresses);
        others.remove(self);
        if (!others.equals(dialled)) {
            dialled = others;
            entryServer.only(others.keySet());
            transport.dial(others);
        }
    }

    /** Connects a node that does not take part yet to the members of its newest configuration, and to earlier ones. */
    public void begin(Configuration newest, List<Member> earlier) {
        stored = Optional.of(newest);
        dial(new KnownNodes(List.of(), newest.members(), earlier, true));
    }

    /** Connects to the nodes of the known configurations, and to the nodes that wait. Ends other connections. */
    public void dial(KnownNodes nodes) {
        knowsMembers = true;
        epoch.running().ifPresent(now -> now.configuration().members().forEach(reports::joined));
        book.know(nodes);
        redial();
    }

    /** Also connects to nodes that have to hear of this cluster, if their names are free. Replaces the earlier ones. */
    public void invite(List<Member> guests) {
        book.guests(guests);
        redial();
    }

    /** Also connects to a node that may know the present members, if its name is free. Replaces the earlier one. */
    public void contact(Optional<Member> node) {
        book.contact(node);
        redial();
    }

    private void redial() {
        dial(book.addresses());
    }

    /** True if this node connects to an address. */
    public boolean dials(String address) {
        return dialled.containsValue(address);
    }

    /** True for a member of the running epoch. Before that, it is true for all nodes that this one dials. */
    public boolean isMember(NodeId node) {
        return epoch.running()
                .map(now -> now.configuration().member(node).isPresent())
                .orElseGet(() -> dialled.containsKey(node));
    }

    @Override
    public void register(Routes routes) {
        routes.fromPeers.on(RuntimeMessage.Moved.class, (from, moved) -> told(from, moved.entry()));
        routes.fromPeers.on(
                RuntimeMessage.FetchRequest.class, (from, request) -> entryServer.request(from.node(), request));
        // A removed node remains a peer for a while, or for as long as a member misses the epoch.
        routes.fromAnyNode.on(
                RuntimeMessage.Profile.class,
                (from, profile) ->
                        epoch.running().filter(now -> now.hasRemoved(from)).ifPresent(now -> stranger(from)));
    }

    @Override
    public void tick() {
        if (knowsMembers && ++ticks % PERIOD_TICKS == 0) {
            redial();
            search.attempt(last());
        }
    }

    private Optional<Configuration> last() {
        return epoch.running().map(EpochRun::lastConfiguration).or(() -> stored);
    }

    /** True if the name of a process stands for another directory here, so that only replies reach that process. */
    public boolean isHidden(Hello process) {
        return book.hides(process);
    }

    /** Notes an entry with the new address of a member, unless this node's log has it or has gone on. */
    private void told(Hello from, Configuration entry) {
        if (!book.hides(from) && epoch.get().lacks(entry)) {
            book.told(from.node(), entry);
        }
    }

    /** Returns the addresses of the members that have answered elsewhere than their configuration says. */
    public Map<NodeId, String> moved() {
        return search.moved(last());
    }

    /** Handles a node with a new directory. If it is not a member, it waits to become one. */
    public void blank(Hello from) {
        epoch.running()
                .filter(now -> !now.status().configuration().contains(from.node(), from.incarnation()))
                .ifPresent(now -> waits(from, true));
    }

    /** Notes a connection to a node that may wait to become a member. */
    public void answered(Hello peer) {
        reports.waiting().answered(peer);
    }

    /** Notes a node that is no longer a member, or that this node does not know as one yet. */
    public void stranger(Hello from) {
        waits(from, false);
    }

    private void waits(Hello from, boolean isNew) {
        if (reports.waiting().heard(from, isNew)) {
            redial();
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
