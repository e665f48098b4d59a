package io.quorate.client.internal;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Knows which of the members' own addresses a client can expect to reach. Behind a load balancer or a firewall, its packets to them may
 * be dropped, so that each attempt takes seconds.
 *
 * <p>An address is <i>doubtful</i> if it has never answered, and either has timed out, or no other member's address has answered.
 */
final class Reachability {
    private final Set<String> timedOut = new HashSet<>();
    private final Set<String> answered = new HashSet<>();
    private boolean hasReachedMember;

    /** The last address that has led to the client's cluster; empty if there is none. */
    private String entrance = "";
    /** The own address of the member behind the entrance; empty if it is unknown. */
    private String memberBehind = "";

    /** Forgets the addresses of former members. */
    void retain(List<String> members) {
        timedOut.retainAll(members);
        answered.retainAll(members);
    }

    void timedOut(String address) {
        timedOut.add(address);
    }

    /** Notes that a member has answered at its own address. */
    void answered(String address) {
        answered.add(address);
        hasReachedMember = true;
    }

    /** Notes that an address has led to a member of the client's cluster. */
    void entered(String address, String member) {
        entrance = address;
        memberBehind = member;
    }

    /** Notes that an address leads to another cluster. */
    void misled(String address) {
        if (address.equals(entrance)) {
            entered("", "");
        }
    }

    /** Returns the address to dial in place of a member's own one; empty unless that is doubtful. */
    Optional<String> substitute(String address) {
        boolean isDoubtful = !answered.contains(address) && (timedOut.contains(address) || !hasReachedMember);
        return isDoubtful && !entrance.isEmpty() ? Optional.of(entrance) : Optional.empty();
    }

    /** Returns the known addresses of the node behind an address, ending with that address. */
    List<String> namesOf(String address) {
        return address.equals(entrance) ? List.of(memberBehind, address) : List.of(address);
    }
}
