package io.quorate.internal.change;

import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.internal.data.DirectoryId;
import io.quorate.spi.Hello;
import io.quorate.spi.support.Ticks;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Checks the new addresses in a configuration: the right node must answer at each of them. Otherwise the change is
 * refused. Without this check, b in the cluster a, b, c could get the address of an unknown node. Then two disjoint
 * majorities could form among nodes that do not check their peers.
 */
final class AddressCheck {
    private static final int RETRY_TICKS = Ticks.ofMillis(300);
    private static final int TIMEOUT_TICKS = Ticks.ofMillis(3_000);

    private final ChangeContext replica;
    /** The members without an answer from their address. */
    private final List<Member> open = new ArrayList<>();

    private Optional<ChangeRefusedException> stranger = Optional.empty();
    private String last = "";
    private long now;

    AddressCheck(ChangeContext replica, Configuration current, Configuration next) {
        this.replica = replica;
        open.addAll(moved(current, next));
    }

    /** Returns the members of the next configuration with a new address, including new and replaced members. */
    static List<Member> moved(Configuration current, Configuration next) {
        return next.members().stream()
                .filter(member -> current.member(member.id())
                        .filter(before -> before.incarnation().equals(member.incarnation()))
                        .filter(before -> before.address().equals(member.address()))
                        .isEmpty())
                .toList();
    }

    /** Advances time by one tick. Returns true if all members have answered. */
    boolean tick() throws ChangeRefusedException {
        if (now % RETRY_TICKS == 0) {
            for (Member member : List.copyOf(open)) {
                replica.probes().apply(member.address()).whenComplete((there, failure) -> seen(member, there, failure));
            }
        }
        now++;
        if (stranger.isPresent()) {
            throw stranger.get();
        }
        if (!open.isEmpty() && now > TIMEOUT_TICKS) {
            throw unreachable(open.get(0));
        }
        return open.isEmpty();
    }

    private void seen(Member member, Hello there, Throwable failure) {
        if (failure != null) {
            last = failure.getMessage();
        } else if (DirectoryId.of(member).equals(DirectoryId.of(there))) {
            open.remove(member);
        } else {
            stranger = Optional.of(notThatMember(member, there));
        }
    }

    private static ChangeRefusedException notThatMember(Member member, Hello hello) {
        return hello.node().equals(member.id())
                ? new ChangeRefusedException("a node named " + member.id() + " answers at " + member.address()
                        + ", but not with the directory of the member; nothing was changed. Start " + member.id()
                        + " with its earlier directory. If that is lost, remove " + member.id()
                        + " from the members and add it again")
                : new ChangeRefusedException(hello.node() + " answers at " + member.address() + ", not " + member.id()
                        + "; nothing was changed. Give the address at which " + member.id() + " listens");
    }

    private ChangeRefusedException unreachable(Member member) {
        boolean runs = replica.peerReports().address(member).equals(Optional.of(member.address()));
        String advice = runs
                ? member.id() + " runs, but " + replica.self()
                        + " cannot connect to it. Open that port in the firewall,"
                        + " or restart it with an address that the members can reach"
                : "Start " + member.id() + " at this address, check that " + replica.self() + " can reach it";
        return new ChangeRefusedException("no node answers as " + member.id() + " at " + member.address() + " ("
                + (last.isEmpty() ? "no reply" : last) + "); nothing was changed. " + advice + ", and ask again");
    }

    String waitsFor() {
        return open.stream()
                .map(member -> member.id() + " at " + member.address())
                .collect(Collectors.joining(", ", "connects to ", last.isEmpty() ? "" : " (" + last + ")"));
    }
}
