package io.quorate.client.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.StateMachine;
import io.quorate.internal.format.RequestFormats;
import io.quorate.internal.messages.RemoteAnswer;
import io.quorate.internal.messages.RemoteAnswer.Service;
import io.quorate.spi.support.Randomness;
import io.quorate.spi.support.Ticks;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The client's alias leads to member {@code a}. All members are too distant to answer a brief knock. */
class MemberProbeTest {
    private static final String ALIAS = "alias:1";
    private static final List<String> MEMBERS = List.of("a:1", "b:1", "c:1");

    private final Deque<Runnable> events = new ArrayDeque<>();
    private final List<String> dials = new ArrayList<>();
    private final List<String> probes = new ArrayList<>();
    private boolean reachesMembers = true;
    private boolean dialsInTurn = true;
    private String introduction = "a:1";
    private ClientCore core;

    @Test
    void aFailoverGoesStraightToAnotherMemberIfTheProbeWasAnswered() {
        start(ALIAS);

        breakConnection();

        assertThat(dials).hasSize(2).last().isIn("b:1", "c:1");
    }

    @Test
    void aClientWhoseDialerOmitsTheIntroductionProbesAnyMember() {
        introduction = "";
        start(ALIAS);

        breakConnection();

        assertThat(dials).hasSize(2).last().isIn(MEMBERS);
    }

    @Test
    void aSecondAliasIsNotProbedInPlaceOfAMember() {
        introduction = "";
        start(ALIAS, "alias:2");

        assertThat(probes).singleElement().isIn(MEMBERS);
    }

    @Test
    void behindALoadBalancerTheClientProbesOnceAndDialsNoMember() {
        reachesMembers = false;
        start(ALIAS);

        breakConnection();
        run(60_000);

        assertThat(dials).containsExactly(ALIAS, ALIAS);
        assertThat(probes).containsExactly("a:1");
    }

    @Test
    void aClientOfAMembersOwnAddressNeedsNoProbe() {
        start("a:1");

        assertThat(probes).isEmpty();
    }

    @Test
    void aClientThatDialsInParallelNeedsNoProbe() {
        dialsInTurn = false;
        start(ALIAS);

        assertThat(probes).isEmpty();
    }

    private void start(String... seeds) {
        var setup = new ClientCore.Setup(
                List.of(seeds), Ticks.ofMillis(5_000), new Randomness(1), events::add, events::add);
        core = new ClientCore(RequestFormats.of(StateMachine.of(Object::new)), setup, new Network());
        core.start();
        run(60_000);
        assertThat(core.contact.serving().address()).isIn(List.of(seeds));
    }

    private void breakConnection() {
        core.failed(core.contact.serving(), "connection reset");
        run(100);
    }

    private void run(long millis) {
        for (int left = Ticks.ofMillis(millis); left > 0; left--) {
            core.tick();
            while (!events.isEmpty()) {
                events.remove().run();
            }
        }
    }

    private final class Network implements ClientNetwork {
        @Override
        public void dial(NodeLink link) {
            dials.add(link.address());
            events.add(() -> {
                core.opened(link, MEMBERS.contains(link.address()) ? link.address() : introduction);
                core.received(link, AnswerFrames.of(new RemoteAnswer.Largest(0, 1 << 20)));
                core.received(link, AnswerFrames.of(new RemoteAnswer.Welcome(1, "production", true, "")));
                stand(link);
            });
        }

        @Override
        public boolean dialsInTurn() {
            return dialsInTurn;
        }

        @Override
        public void knock(NodeLink link) {
            probes.add(link.address());
            events.add(() -> core.knocked(link, reachesMembers));
        }

        @Override
        public void knockInBackground(NodeLink link, boolean isBrief) {
            events.add(() -> core.knocked(link, reachesMembers && !isBrief));
        }

        @Override
        public void wake(NodeLink link) {
            events.add(() -> core.poll(link).ifPresent(ping -> stand(link)));
        }

        @Override
        public void hangUp(NodeLink link) {}

        private void stand(NodeLink link) {
            core.received(link, AnswerFrames.of(new RemoteAnswer.NodeStatus(0, 1, Service.SERVES, "", MEMBERS)));
        }
    }
}
