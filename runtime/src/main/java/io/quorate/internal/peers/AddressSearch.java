package io.quorate.internal.peers;

import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.internal.data.DirectoryId;
import io.quorate.internal.wire.Fact;
import io.quorate.spi.Hello;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Probes the other addresses of members that do not answer where they are dialled. {@link AddressBook} names the members
 * and the addresses. {@code StartGuard} judges the answering start as usual. Owned by the loop.
 *
 * <p>A missing member may also answer at an address of {@code join}. That can be a name for many nodes, so the address that
 * the member gives for itself counts. Such a name also leads to a copy, without any step of an operator. If one node dialled
 * the copy while another dials the original, both could have a quorum. So the voters that have stayed first agree that
 * none of them reaches the original, and then decide the new address in the log. Only if at least half of the voters have moved,
 * which leaves no majority for that, each node dials them at once.
 */
final class AddressSearch {
    /** The most addresses of {@code join} that one attempt probes. */
    private static final int JOIN_PROBES = 3;

    private record Question(Member member, String address) {}

    private final Hello me;
    private final List<String> join;
    private final AddressBook book;
    private final ConnectedNodes connected;
    private final PeerFacts facts;
    private final Function<String, CompletionStage<Hello>> probes;
    private final Runnable changed;
    /** The open probes. An address that drops packets needs seconds for an error. */
    private final Set<Question> asked = new HashSet<>();
    /** The addresses of {@code join} with an open probe. */
    private final Set<String> askedOfJoin = new HashSet<>();
    /** The new addresses of the missing members that have answered at an address of {@code join}. */
    private final Map<Member, String> seen = new HashMap<>();

    private List<Member> missing = List.of();
    private int nextOfJoin;

    /**
     * Creates a search that misses no member yet.
     *
     * @param probes asks which node listens at an address; completes on the loop
     * @param changed called when this node must connect to another address
     */
    AddressSearch(
            Hello me,
            List<String> join,
            AddressBook book,
            ConnectedNodes connected,
            PeerFacts facts,
            Function<String, CompletionStage<Hello>> probes,
            Runnable changed) {
        this.me = me;
        this.join = join;
        this.book = book;
        this.connected = connected;
        this.facts = facts;
        this.probes = probes;
        this.changed = changed;
    }

    /** Searches the members that were missing at the previous attempt, too; see {@link AddressBook#alternatives}. */
    void attempt(Optional<Configuration> last) {
        List<Member> before = missing;
        missing = book.members().stream().filter(one -> !connected.reaches(one)).toList();
        seen.keySet().retainAll(missing);
        long bits = 0;
        for (Member member : seen.keySet()) {
            bits |= last.map(now -> bit(now, member)).orElse(0L);
        }
        facts.tell(Fact.MOVED, bits);
        List<Member> searched = missing.stream().filter(before::contains).toList();
        if (searched.isEmpty()) {
            return;
        }
        boolean dialsSeen = last.filter(this::hasHalfMoved).isPresent();
        for (Member member : searched) {
            book.alternatives(member, last).forEach(address -> ask(new Question(member, address)));
            if (dialsSeen && seen.containsKey(member)) {
                ask(new Question(member, seen.get(member)));
            }
        }
        for (int i = 0; i < Math.min(JOIN_PROBES, join.size()); i++) {
            askWhoListens(join.get(nextOfJoin));
            nextOfJoin = (nextOfJoin + 1) % join.size();
        }
    }

    /** Returns the new addresses that the cluster should adopt. */
    Map<NodeId, String> moved(Optional<Configuration> last) {
        Map<NodeId, String> moved = new TreeMap<>(book.moved());
        seen.forEach((member, address) ->
                last.filter(now -> votersAgree(now, member)).ifPresent(now -> moved.put(member.id(), address)));
        return moved;
    }

    /** True if a majority of the voters has seen a member elsewhere, including each voter that this node reaches. */
    private boolean votersAgree(Configuration configuration, Member member) {
        int agreeing = 0;
        for (Member voter : configuration.voters()) {
            if (voter.id().equals(me.node()) || (facts.of(voter.id(), Fact.MOVED) & bit(configuration, member)) != 0) {
                agreeing++;
            } else if (connected.reaches(voter)) {
                return false;
            }
        }
        return 2 * agreeing > configuration.voters().size();
    }

    private static long bit(Configuration configuration, Member member) {
        int index = configuration.members().indexOf(member);
        return index < 0 ? 0 : 1L << (index % (Long.SIZE - 1));
    }

    private boolean hasHalfMoved(Configuration configuration) {
        Map<NodeId, String> addresses = new TreeMap<>(book.moved());
        seen.forEach((member, address) -> addresses.put(member.id(), address));
        addresses.put(me.node(), me.address());
        long moved = configuration.voters().stream()
                .filter(voter -> !voter.address().equals(addresses.getOrDefault(voter.id(), voter.address())))
                .count();
        return 2 * moved >= configuration.voters().size();
    }

    private void askWhoListens(String address) {
        if (askedOfJoin.add(address)) {
            probes.apply(address).whenComplete((there, failure) -> {
                askedOfJoin.remove(address);
                if (failure == null) {
                    missing.stream()
                            .filter(member -> DirectoryId.of(there).equals(DirectoryId.of(member)))
                            .forEach(member -> see(member, there.address()));
                }
            });
        }
    }

    private void see(Member member, String address) {
        if (address.equals(member.address())) {
            seen.remove(member);
        } else {
            seen.put(member, address);
        }
    }

    private void ask(Question question) {
        if (!asked.add(question)) {
            return;
        }
        Member member = question.member;
        probes.apply(question.address).whenComplete((there, failure) -> {
            asked.remove(question);
            if (failure == null && DirectoryId.of(there).equals(DirectoryId.of(member)) && !connected.reaches(member)) {
                book.answered(member, question.address);
                changed.run();
            }
        });
    }
}
