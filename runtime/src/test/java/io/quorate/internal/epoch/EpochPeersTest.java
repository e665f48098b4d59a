package io.quorate.internal.epoch;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.spi.Hello;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class EpochPeersTest {
    private static final int RETENTION = 100;
    private static final NodeId SELF = NodeId.of("n1");
    private static final Configuration THREE = configuration("n1", "n2", "n3");
    private static final Configuration TWO = configuration("n1", "n2").at(10);

    private static Member member(String name) {
        return new Member(NodeId.of(name), new UUID(1, name.hashCode()), name + ":1");
    }

    private static Configuration configuration(String... names) {
        return Configuration.genesis(
                "raft", Stream.of(names).map(EpochPeersTest::member).toList());
    }

    private static Hello hello(String name) {
        Member member = member(name);
        return new Hello(
                "c", member.id(), member.incarnation(), new Hello.Start(1, 1, 1), member.address(), List.of("raft"));
    }

    /** The old process of a replaced node may still run. Its acknowledgements must not count for its successor. */
    @Test
    void anotherDirectoryWithTheNameOfAPeerDoesNotCount() {
        EpochPeers peers = new EpochPeers(SELF, RETENTION, THREE, Optional.of(TWO));
        Hello member = hello("n2");
        Hello namesake =
                new Hello("c", member.node(), new UUID(2, 7), member.start(), member.address(), member.protocols());
        assertThat(peers.counts(member)).isTrue();
        assertThat(peers.counts(namesake)).isFalse();
        assertThat(peers.has(namesake)).isFalse();
        peers.follow(configuration("n1", "n3").at(11));
        assertThat(peers.counts(member)).as("a voter that leaves").isTrue();
        assertThat(peers.counts(namesake)).isFalse();
    }

    /** The log of this node still has the old directories of n2. Only the new one can send the missing entries. */
    @Test
    void anAnnouncedSuccessorOfAMemberIsAPeer() {
        EpochPeers peers = new EpochPeers(SELF, RETENTION, THREE, Optional.empty());
        Member first = new Member(NodeId.of("n2"), new UUID(2, 7), "elsewhere:1");
        Member second = new Member(NodeId.of("n2"), new UUID(2, 8), "elsewhere:2");
        peers.told(THREE.withMember(first).at(20), false);
        peers.told(THREE.withMember(second).at(30), false);
        Hello successor = new Hello(
                "c", second.id(), second.incarnation(), hello("n2").start(), second.address(), List.of("raft"));
        assertThat(peers.has(successor)).isTrue();
        assertThat(peers.counts(successor)).isFalse();
        assertThat(peers.nodes(false).announced()).contains(second);
        ticks(peers, RETENTION + 1, true);
        assertThat(peers.has(successor))
                .as("a member that is not in this log yet")
                .isTrue();
    }

    private static void ticks(EpochPeers membership, int count, boolean together) {
        for (int i = 0; i < count; i++) {
            membership.tick(together);
        }
    }

    @Test
    void whoIsLeftOutInPlaceIsTalkedToForAsLongAsWanted() {
        EpochPeers membership = new EpochPeers(SELF, RETENTION, THREE, Optional.empty());
        membership.follow(TWO);
        ticks(membership, RETENTION - 1, true);
        assertThat(membership.has(hello("n3"))).isTrue();
        assertThat(membership.nodes(false).former()).extracting(Member::id).containsExactly(NodeId.of("n3"));
        assertThat(membership.tick(true)).as("a peer is removed").isTrue();
        assertThat(membership.has(hello("n3"))).isFalse();
        assertThat(membership.nodes(false).former()).isEmpty();
    }

    @Test
    void membersOfTheEpochBeforeAreTalkedToUntilAllAreInTheNewOneAndThenForAWhile() {
        Configuration next = TWO.nextEpoch();
        EpochPeers membership = new EpochPeers(SELF, RETENTION, next, Optional.of(THREE));
        ticks(membership, 10 * RETENTION, false);
        assertThat(membership.others()).extracting(NodeId::text).containsExactly("n2", "n3");
        ticks(membership, RETENTION, true);
        ticks(membership, 1, false);
        ticks(membership, RETENTION, true);
        assertThat(membership.others()).as("a member was absent for a moment").hasSize(2);
        assertThat(membership.tick(true)).as("a peer is removed").isTrue();
        assertThat(membership.others()).extracting(NodeId::text).containsExactly("n2");
        assertThat(membership.has(hello("n3"))).isFalse();
        assertThat(membership.tick(true)).isFalse();
    }

    @Test
    void whatThisNodeIsToldCountsWhileItsLogHasNothingNewer() {
        EpochPeers membership = new EpochPeers(NodeId.of("n3"), RETENTION, THREE, Optional.empty());
        assertThat(membership.isMember(hello("n3"))).isTrue();
        assertThat(membership.told(TWO, false)).isTrue();
        assertThat(membership.told(TWO, false)).isFalse();
        assertThat(membership.isMember(hello("n3"))).isFalse();
        assertThat(membership.ahead()).contains(TWO);
        membership.follow(TWO);
        assertThat(membership.ahead())
                .as("the announced configuration is in the log")
                .contains(TWO);
        membership.follow(THREE.at(11));
        assertThat(membership.ahead()).isEmpty();
        assertThat(membership.isMember(hello("n3"))).isTrue();
        assertThat(membership.told(TWO, false))
                .as("an announcement that is not new")
                .isFalse();
    }

    @Test
    void aReplacedDirectoryIsAPeerUntilAllAreInTheNewEpoch() {
        Member before = new Member(NodeId.of("n2"), new UUID(2, 7), "elsewhere:1");
        EpochPeers peers = new EpochPeers(SELF, RETENTION, TWO.nextEpoch(), Optional.of(THREE.withMember(before)));
        Hello replaced = new Hello(
                "c", before.id(), before.incarnation(), hello("n2").start(), before.address(), List.of("raft"));
        assertThat(peers.has(replaced)).isTrue();
        assertThat(peers.nodes(false).former()).contains(before);
        assertThat(peers.nodes(false).members()).doesNotContain(before);
        ticks(peers, RETENTION + 1, true);
        assertThat(peers.has(replaced)).isFalse();
    }

    @Test
    void aRemovedMemberThatReturnsStaysAPeer() {
        EpochPeers peers = new EpochPeers(SELF, RETENTION, THREE, Optional.empty());
        assertThat(peers.others()).hasSize(2);
        assertThat(peers.follow(TWO)).isTrue();
        assertThat(peers.follow(TWO)).as("the same configuration").isFalse();
        assertThat(peers.others()).hasSize(1);
        assertThat(peers.follow(THREE.at(11))).isTrue();
        assertThat(peers.others()).hasSize(2);
        for (int i = 0; i <= RETENTION; i++) {
            assertThat(peers.tick(true)).as("a peer is removed").isFalse();
        }
    }

    /** A member may announce a configuration that this node has already replaced. */
    @Test
    void anOlderAnnouncementIsNotNews() {
        EpochPeers peers = new EpochPeers(SELF, RETENTION, THREE.at(11), Optional.empty());
        assertThat(peers.told(TWO, false)).isFalse();
        assertThat(peers.told(THREE.at(11), false)).isTrue();
        assertThat(peers.others()).hasSize(2);
        assertThat(peers.told(configuration("n1", "n2", "n3", "n4").at(12), false))
                .isTrue();
        assertThat(peers.others()).hasSize(3);
        peers.addDonors(Optional.of(configuration("n5")));
        assertThat(peers.others()).hasSize(4);
        assertThat(peers.nodes(false).former()).extracting(Member::id).contains(NodeId.of("n4"), NodeId.of("n5"));
    }

    /** The log ends with the entry of a former leader, at a higher index than the decided configuration that it lacks. */
    @Test
    void aDecidedConfigurationCountsMoreThanLaterEntriesThatContradictIt() {
        EpochPeers peers = new EpochPeers(SELF, RETENTION, THREE.at(11), Optional.empty());
        assertThat(peers.told(TWO, true)).isTrue();
        assertThat(peers.lacksAnnounced(true)).isTrue();
        assertThat(peers.ahead()).contains(TWO);
        assertThat(peers.lacksAnnounced(false)).as("the log has it now").isTrue();
        assertThat(peers.ahead()).isEmpty();
    }
}
