package io.quorate.internal.change;

import static io.quorate.internal.Nodes.hello;
import static io.quorate.internal.Nodes.member;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Configuration;
import io.quorate.api.NodeId;
import io.quorate.internal.peers.Usability.Use;
import io.quorate.internal.wire.RuntimeMessage.ConfigurationRequest;
import io.quorate.spi.Admission;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A voter that recovers counts for a request once it has the entries that were decided before the request's first attempt. */
class RollCallTest {
    private final FakeChangeContext leader = new FakeChangeContext();
    private final RollCall rollCall = new RollCall(leader.context, voter -> {});

    @BeforeEach
    void leadWithTwoRecoveringVoters() {
        leader.leader = Optional.of(FakeChangeContext.SELF);
        leader.uses.put(NodeId.of("n2"), Use.RECOVERING);
        leader.uses.put(NodeId.of("n3"), Use.RECOVERING);
    }

    /** Asks to keep only the leader and one other voter, which stays 1,000 entries behind. */
    private Admission askToKeep(String voter) {
        leader.decided += 1_000;
        Configuration next = leader.newest.withVoters("n1", voter);
        List<Admission> answers = new ArrayList<>();
        rollCall.answer(new ConfigurationRequest(1, next), answers::add);
        for (int tick = 0; tick < RollCall.TIMEOUT_TICKS; tick++) {
            leader.stands(voter, leader.decided - 1_000);
            rollCall.heard(hello(member(voter)));
            rollCall.tick();
        }
        assertThat(answers).hasSize(1);
        return answers.get(0);
    }

    @Test
    void aVoterThatLagsUnderLoadCountsForARepeatedRequest() {
        assertThat(askToKeep("n2")).isEqualTo(Admission.LAGGING);
        assertThat(askToKeep("n2")).isEqualTo(Admission.ACCEPTED);
    }

    @Test
    void anotherRequestNeedsTheEntriesBeforeItsOwnArrival() {
        assertThat(askToKeep("n2")).isEqualTo(Admission.LAGGING);
        assertThat(askToKeep("n3")).isEqualTo(Admission.LAGGING);
    }
}
