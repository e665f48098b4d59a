package io.quorate.internal.peers;

import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.internal.data.DirectoryId;
import io.quorate.spi.Hello;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Probes the other addresses of members that do not answer where they are dialled. {@link AddressBook} names the members
 * and the addresses. {@code StartGuard} judges the answering start as usual. Owned by the loop.
 */
final class AddressSearch {
    private record Question(Member member, String address) {}

    private final AddressBook book;
    private final ConnectedNodes connected;
    private final Function<String, CompletionStage<Hello>> probes;
    private final Runnable changed;
    /** The open probes. An address that drops packets needs seconds for an error. */
    private final Set<Question> asked = new HashSet<>();

    private List<Member> missing = List.of();

    /**
     * Creates a search that misses no member yet.
     *
     * @param probes asks which node listens at an address; completes on the loop
     * @param changed called when this node must connect to another address
     */
    AddressSearch(
            AddressBook book,
            ConnectedNodes connected,
            Function<String, CompletionStage<Hello>> probes,
            Runnable changed) {
        this.book = book;
        this.connected = connected;
        this.probes = probes;
        this.changed = changed;
    }

    /** Searches the members that were missing at the previous attempt, too; see {@link AddressBook#alternatives}. */
    void attempt(Optional<Configuration> last) {
        List<Member> before = missing;
        missing = book.members().stream().filter(one -> !connected.reaches(one)).toList();
        for (Member member : missing) {
            if (before.contains(member)) {
                book.alternatives(member, last).forEach(address -> ask(new Question(member, address)));
            }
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
