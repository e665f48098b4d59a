package io.quorate.internal.peers;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.internal.Nodes;
import io.quorate.internal.epoch.KnownNodes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class AddressBookTest {
    private static final NodeId NAME = NodeId.of("n2");

    private final WaitingNodes waiting = new WaitingNodes();
    private final AddressBook book = new AddressBook(NodeId.of("n1"), Map.of(NAME, "settings:1"), waiting);

    /** Returns one of the directories with the same name. */
    private static Member at(String host) {
        return new Member(NAME, new UUID(1, host.hashCode()), host + ":1");
    }

    private static Configuration with(Member directory, String address) {
        return Configuration.genesis("raft", List.of(new Member(NAME, directory.incarnation(), address)));
    }

    private String dialled(List<Member> announced, List<Member> members, List<Member> former, boolean needsFormer) {
        book.know(new KnownNodes(announced, members, former, needsFormer));
        return book.addresses().get(NAME);
    }

    @Test
    void aNameStandsForTheFirstRowOfTheTableThatHasIt() {
        List<Member> none = List.of();
        List<Member> former = List.of(at("former"));
        book.guests(List.of(at("guest")));
        assertThat(dialled(none, none, none, false)).isEqualTo("guest:1");
        waiting.heard(Nodes.hello(at("removed")), false);
        assertThat(dialled(none, none, none, false)).isEqualTo("removed:1");
        assertThat(dialled(none, none, former, false)).isEqualTo("former:1");
        waiting.heard(Nodes.hello(at("new")), true);
        assertThat(dialled(none, none, former, false)).isEqualTo("new:1");
        assertThat(dialled(none, none, former, true)).isEqualTo("former:1");
        assertThat(dialled(none, List.of(at("member")), former, true)).isEqualTo("member:1");
        assertThat(dialled(List.of(at("announced")), List.of(at("member")), former, true))
                .isEqualTo("announced:1");
        assertThat(book.members()).containsExactly(at("announced"));
        assertThat(book.hides(Nodes.hello(at("member")))).isTrue();
        assertThat(book.hides(Nodes.hello(at("announced")))).isFalse();
    }

    @Test
    void aMemberIsSearchedOnlyAtAddressesThatAnOperatorHasGivenItsDirectory() {
        Member member = at("member");
        dialled(List.of(), List.of(member), List.of(), false);
        book.told(NAME, with(at("namesake"), "wrong:1"));
        assertThat(book.alternatives(member, Optional.of(with(at("namesake"), "wrong:2"))))
                .containsExactly("settings:1");
        book.told(NAME, with(member, "told:1"));
        assertThat(book.alternatives(member, Optional.of(with(member, "entry:1"))))
                .containsExactly("settings:1", "entry:1", "told:1");
    }

    @Test
    void aFoundAddressCountsUntilTheEntryOfItsMemberChanges() {
        Member member = at("member");
        dialled(List.of(), List.of(member), List.of(), false);
        book.answered(member, "settings:1");
        assertThat(book.addresses()).containsEntry(NAME, "settings:1");
        assertThat(book.alternatives(member, Optional.empty())).containsExactly("member:1");
        Member successor = new Member(NAME, new UUID(7, 7), member.address());
        assertThat(dialled(List.of(), List.of(successor), List.of(member), false))
                .isEqualTo("member:1");
        book.answered(member, "settings:1");
        assertThat(book.moved()).as("a late answer of the former directory").isEmpty();
    }
}
