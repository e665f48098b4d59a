package io.quorate.client.internal;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Knows which addresses a client can expect to reach. Behind a load balancer or a firewall, its packets to the members may be dropped, so
 * that each attempt takes seconds.
 *
 * <p>An address is <i>doubtful</i> from a timeout until its next answer. So are the members' own addresses until one of them has answered.
 */
final class Reachability {
    private final List<String> seeds;
    private final Set<String> timedOut = new HashSet<>();
    private List<String> members = List.of();
    private boolean hasReachedMember;

    /** The last address that has led to the client's cluster; empty if there is none. */
    private String entrance = "";
    /** The own address of the member behind the entrance; empty if it is unknown. */
    private String memberBehind = "";

    Reachability(List<String> seeds) {
        this.seeds = seeds;
    }

    void members(List<String> addresses) {
        members = addresses;
        timedOut.removeIf(address -> !members.contains(address) && !seeds.contains(address));
    }

    void timedOut(String address) {
        timedOut.add(address);
    }

    void answered(String address) {
        timedOut.remove(address);
        hasReachedMember |= isOfMember(address);
    }

    /** Includes former members, whose addresses stay in the client's round until it ends. */
    private boolean isOfMember(String address) {
        return members.contains(address) || !seeds.contains(address);
    }

    /** Notes that an address has led to a member of the client's cluster. */
    void entered(String address, String member) {
        entrance = address;
        memberBehind = member;
        answered(address);
    }

    /** Without an entrance, the client has no better address, so none is doubtful. */
    boolean isDoubtful(String address) {
        return !entrance.isEmpty()
                && !address.equals(entrance)
                && (timedOut.contains(address) || (!hasReachedMember && isOfMember(address)));
    }

    /** Returns the address to dial in place of a doubtful one. */
    String substitute() {
        return Stream.concat(Stream.of(entrance), seeds.stream())
                .filter(address -> !timedOut.contains(address) && !isDoubtful(address))
                .findFirst()
                .orElse(entrance);
    }

    /** Returns the known addresses of the node behind an address, ending with that address. */
    List<String> namesOf(String address) {
        return address.equals(entrance) ? List.of(memberBehind, address) : List.of(address);
    }
}
