package io.quorate.internal.peers;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.internal.Nodes;
import io.quorate.spi.Hello;
import io.quorate.spi.support.Randomness;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class WaitingNodesTest {
    private static final Member N4 = Nodes.member("n4");
    private static final Member ELSEWHERE = new Member(N4.id(), new UUID(9, 9), "elsewhere:1");

    private final WaitingNodes waiting = new WaitingNodes();

    private boolean waits(Hello from) {
        return waiting.heard(from, true);
    }

    private void pass(int ticks) {
        for (int i = 0; i < ticks; i++) {
            waiting.tick();
        }
    }

    @Test
    void aSilentNodeIsForgottenAfterTenSeconds() {
        assertThat(waits(Nodes.hello(N4))).isTrue();
        pass(600);
        assertThat(waits(Nodes.hello(N4))).as("not new").isFalse();
        pass(1_000);
        assertThat(waiting.oneForEachName()).containsExactly(N4);
        pass(1);
        assertThat(waiting.oneForEachName()).isEmpty();
    }

    @Test
    void aNewDirectoryComesBeforeARemovedOneUntilItIsSilent() {
        waiting.heard(Nodes.hello(N4), false);
        waits(Nodes.hello(ELSEWHERE));
        assertThat(waiting.meant(N4.id())).containsExactly(ELSEWHERE);
        pass(200);
        waiting.heard(Nodes.hello(N4), false);
        assertThat(waiting.meant(N4.id())).containsExactly(N4);
    }

    @Test
    void twoNewDirectoriesLeaveANameUnclear() {
        waits(Nodes.hello(N4));
        waits(Nodes.hello(ELSEWHERE));
        assertThat(waiting.meant(N4.id())).containsExactly(N4, ELSEWHERE);
        assertThat(waiting.oneForEachName()).containsExactly(N4);
    }

    @Test
    void aDirectoryAtTheSameAddressTakesThePlaceOfTheEarlierOne() {
        Member next = new Member(N4.id(), ELSEWHERE.incarnation(), N4.address());
        waits(Nodes.hello(N4));
        waits(Nodes.hello(next));
        assertThat(waiting.meant(N4.id())).containsExactly(next);
    }

    @Test
    void aCrowdIsBounded() {
        for (int i = 0; i < 100; i++) {
            Hello one = Nodes.hello(Nodes.member("x" + i));
            waits(one);
            waiting.answered(one);
        }
        assertThat(waiting.oneForEachName()).hasSize(64);
    }

    /** This node connects to the address of each name that an attacker invents. */
    @Test
    void inventedNamesLeaveRoomForARealNode() {
        Randomness random = new Randomness(1);
        List<Member> crowd = new ArrayList<>(List.of(N4));
        for (int i = 0; i < 64; i++) {
            crowd.add(Nodes.member("invented-" + i));
        }
        int dialled = 0;
        for (int i = 0; i < 60_000; i++) {
            Member one = crowd.get((int) random.below(crowd.size()));
            dialled += waits(Nodes.hello(one)) ? 1 : 0;
            if (one.equals(N4) && !waiting.meant(N4.id()).isEmpty()) {
                waiting.answered(Nodes.hello(N4));
            }
            pass(i % 6 == 0 ? 1 : 0);
        }
        assertThat(waiting.oneForEachName()).contains(N4).hasSize(9);
        assertThat(dialled).as("in 100 s").isLessThan(9 * 100);
    }

    @Test
    void whoBecomesAMemberWaitsNoMore() {
        waits(Nodes.hello(N4));
        waiting.joined(Nodes.member("n4", 9));
        assertThat(waiting.meant(N4.id())).contains(N4);
        waiting.joined(N4);
        assertThat(waiting.meant(N4.id())).isEmpty();
        assertThat(waiting.meant(NodeId.of("n4"))).isEmpty();
    }

    /** A waiting node is replaced only until it has answered at its present address. */
    @Test
    void aNodeThatHasMovedMustAnswerAgain() {
        Member moved = new Member(N4.id(), N4.incarnation(), "elsewhere:1");
        waits(Nodes.hello(N4));
        waiting.answered(Nodes.hello(N4));
        waits(Nodes.hello(N4));
        invent("a", 9);
        assertThat(waiting.oneForEachName()).contains(N4).hasSize(9);
        assertThat(waits(Nodes.hello(moved))).isTrue();
        waiting.answered(Nodes.hello(N4));
        pass(101);
        invent("b", 9);
        assertThat(waiting.meant(N4.id())).isEmpty();
    }

    private void invent(String name, int count) {
        for (int i = 0; i < count; i++) {
            waits(Nodes.hello(Nodes.member(name + i)));
        }
    }

    @Test
    void theOldestNodeWithoutAnAnswerGivesWay() {
        invent("a", 1);
        pass(1);
        invent("b", 7);
        pass(101);
        invent("c", 1);
        assertThat(waiting.meant(NodeId.of("a0"))).isEmpty();
        assertThat(waiting.oneForEachName()).hasSize(8);
    }

    /** One program can answer for many names. */
    @Test
    void anAddressConfirmsOneNode() {
        for (int i = 0; i < 64; i++) {
            Member one = new Member(NodeId.of("x" + i), N4.incarnation(), N4.address());
            waits(Nodes.hello(one));
            waiting.answered(Nodes.hello(one));
        }
        assertThat(waiting.oneForEachName()).hasSize(9);
    }
}
