package io.quorate.omnipaxos;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Role;
import io.quorate.spi.EntryRange;
import io.quorate.spi.Mark;
import io.quorate.spi.ProtocolFactory;
import io.quorate.spi.ProtocolSetup;
import java.util.List;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The node that a stop-sign names leads the first ballot of the next epoch without an election. */
class FirstLeaderTest {
    private static final long STOP_SIGN = 5;
    private static final Member FIRST = member(1);
    private static final Configuration SECOND_EPOCH = Configuration.genesis(
                    "omnipaxos", List.of(FIRST, member(2), member(3)))
            .withLeader("n1")
            .nextEpoch()
            .at(STOP_SIGN);

    private static Member member(int number) {
        return new Member(NodeId.of("n" + number), new UUID(0, number), "n" + number + ":7400");
    }

    private static Role roleAtStart(boolean opensTheEpoch) {
        ProtocolFactory factory = new MakingOmniPaxos().get();
        ProtocolSetup setup = new ProtocolSetup(
                FIRST.id(),
                FIRST.incarnation(),
                SECOND_EPOCH,
                new TreeMap<>(),
                opensTheEpoch,
                1,
                factory.firstState(FIRST.id()),
                new Mark(STOP_SIGN, 0),
                EntryRange.EMPTY,
                STOP_SIGN);
        return factory.create(setup).status().role();
    }

    /** Its disk looks the same after a restart, but followers may hold entries of that ballot that it never wrote. */
    @Test
    void theFirstLeaderDoesNotLeadItsBallotAgainAfterARestart() {
        assertThat(roleAtStart(true)).isEqualTo(Role.LEADER);
        assertThat(roleAtStart(false)).isEqualTo(Role.FOLLOWER);
    }
}
