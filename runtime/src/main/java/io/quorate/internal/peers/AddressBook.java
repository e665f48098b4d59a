package io.quorate.internal.peers;

import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.internal.epoch.KnownNodes;
import io.quorate.spi.Hello;
import io.quorate.spi.logging.GuardedLogger;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Decides which directory each name stands for, and where it listens. A transport dials one process for each name, but
 * several can run: a member, the process that it has replaced, and a successor that waits. Owned by the loop.
 *
 * <p>A name stands for the first of these that has it:
 *
 * <pre>
 *   | directory                                        | reason
 * --+--------------------------------------------------+----------------------------------------------------
 * 1 | a member of an announced configuration           | the log lacks it, so the log's members may be gone
 * 2 | a member of the newest configuration in the log  | also while it is silent: it may only need a call
 * 3 | a former member that this replica needs          | it has missing entries, or must accept the start
 * 4 | a new directory that waits                       | an operator is about to add it
 * 5 | a recently removed member                        | its clients wait for their last results
 * 6 | any other process that sends messages            | it was removed earlier, or this node lacks its entry
 * 7 | the node at an address of join                   | all members that this node knows may be gone
 * 8 | a guest                                          | it must not form a second cluster
 * </pre>
 *
 * <p>All other processes get replies on their own connections. So no process can keep a member from being dialled. An
 * operator who adds a node by its name means a process of row 4 or 6; see {@link WaitingNodes#meant}.
 *
 * <p>A directory listens where that source says. If a present or former member does not answer there, {@link AddressSearch}
 * tries these addresses, and one counts once the same directory answers at it:
 *
 * <pre>
 * address                              | reason
 * -------------------------------------+--------------------------------------------------------------
 * in the settings                      | all nodes have moved, and the operator has changed their files
 * in the last entry of this node's log | the change may be decided, although this node does not know it
 * in an entry that the member has sent | the same, and this node lacks the entry
 * its own, if join leads to it         | half of the voters or more have restarted at new addresses
 * </pre>
 *
 * <p>An operator has named each of these.
 * The address from which a member merely speaks counts only through the log: it may be that of a
 * copy, which would then vote beside an original that is only cut off.
 */
final class AddressBook {
    private static final GuardedLogger LOG = new GuardedLogger(AddressBook.class);

    private final NodeId self;
    private final Map<NodeId, String> settings;
    private final WaitingNodes waiting;

    private KnownNodes known = KnownNodes.NONE;
    private List<Member> guests = List.of();
    private Optional<Member> contact = Optional.empty();
    /** The directory of each name except this node's, with the address of its source. */
    private Map<NodeId, Member> named = Map.of();
    /** The addresses at which members have answered, instead of those in their entries here. */
    private final Map<Member, String> found = new HashMap<>();
    /** The addresses in the entries that members have sent. */
    private final Map<Member, String> told = new HashMap<>();

    /** Creates a book that knows only the addresses in the settings. */
    AddressBook(NodeId self, Map<NodeId, String> settings, WaitingNodes waiting) {
        this.self = self;
        this.settings = settings;
        this.waiting = waiting;
    }

    /** Adopts the nodes of the known configurations. */
    void know(KnownNodes nodes) {
        known = nodes;
    }

    /** Sets the nodes that only have to hear of this cluster. */
    void guests(List<Member> nodes) {
        guests = nodes;
    }

    void contact(Optional<Member> node) {
        contact = node;
    }

    /** Applies the rules again, and returns the address to dial for each name. */
    Map<NodeId, String> addresses() {
        Map<NodeId, Member> next = new TreeMap<>();
        List<Member> speaking = waiting.oneForEachName();
        Stream.of(
                        known.announced(),
                        known.members(),
                        known.needsFormer() ? known.former() : List.<Member>of(),
                        speaking.stream().filter(waiting::isNew).toList(),
                        known.former(),
                        speaking,
                        contact.stream().toList(),
                        guests)
                .flatMap(List::stream)
                .forEach(node -> next.putIfAbsent(node.id(), node));
        next.remove(self);
        named = next;
        // A changed entry counts more than all that was found out about the earlier one.
        found.keySet().removeIf(member -> !isNamed(member));
        told.keySet().removeIf(member -> !isNamed(member));
        Map<NodeId, String> addresses = new TreeMap<>();
        named.forEach((name, node) -> addresses.put(name, address(node)));
        return addresses;
    }

    private boolean isNamed(Member node) {
        return node.equals(named.get(node.id()));
    }

    private String address(Member node) {
        return found.getOrDefault(node, node.address());
    }

    /** True if the name of a process stands for another directory. */
    boolean hides(Hello process) {
        Member node = named.get(process.node());
        return node != null && !node.incarnation().equals(process.incarnation());
    }

    /** Notes an entry that a member has, and that this node's log lacks. */
    void told(NodeId by, Configuration entry) {
        Optional.ofNullable(named.get(by))
                .ifPresent(member -> addressIn(entry, member).ifPresent(address -> told.put(member, address)));
    }

    private static Optional<String> addressIn(Configuration entry, Member member) {
        return entry.member(member.id())
                .filter(same -> same.incarnation().equals(member.incarnation()))
                .map(Member::address);
    }

    /** Returns the present and former members for which their names stand. */
    List<Member> members() {
        return Stream.of(known.announced(), known.members(), known.former())
                .flatMap(List::stream)
                .filter(this::isNamed)
                .distinct()
                .toList();
    }

    /**
     * Returns the other addresses at which a member may listen.
     *
     * @param last the last configuration in the log, which the core may not use yet
     */
    Set<String> alternatives(Member member, Optional<Configuration> last) {
        Set<String> addresses = new LinkedHashSet<>(List.of(member.address()));
        Optional.ofNullable(settings.get(member.id())).ifPresent(addresses::add);
        last.flatMap(entry -> addressIn(entry, member)).ifPresent(addresses::add);
        Optional.ofNullable(told.get(member)).ifPresent(addresses::add);
        addresses.remove(address(member));
        return addresses;
    }

    /** Notes that the directory of a member has answered at an address. */
    void answered(Member member, String address) {
        if (address.equals(member.address())) {
            found.remove(member);
        } else if (isNamed(member) && !address.equals(found.get(member))) {
            LOG.info("{} answers at {}, and not at {}", member.id(), address, member.address());
            found.put(member, address);
        }
    }

    /** Returns the addresses of the members that have answered elsewhere than their configuration says. */
    Map<NodeId, String> moved() {
        Map<NodeId, String> moved = new TreeMap<>();
        found.forEach((member, address) -> moved.put(member.id(), address));
        return moved;
    }
}
