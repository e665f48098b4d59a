package io.quorate.internal.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.spi.MalformedException;
import io.quorate.spi.Mark;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class PlausibleTest {
    private static final Configuration FIRST =
            Configuration.genesis("raft", List.of(new Member(NodeId.of("n1"), new UUID(1, 1), "n1:1")));
    private static final Configuration SECOND = FIRST.nextEpoch().at(10);

    private static Epoch withDonors(Configuration donors) {
        return new Epoch(new Mark(10, 1), SECOND.at(20), Optional.of(donors), Optional.empty());
    }

    /** Nodes of the releases before 0.3.0 announce this. */
    @Test
    void anAnnouncementLosesDonorsOfItsOwnEpoch() {
        assertThat(Plausible.begun(withDonors(SECOND.at(15))).donors()).isEmpty();
        assertThat(Plausible.begun(withDonors(FIRST)).donors()).contains(FIRST);
    }

    @Test
    void donorsFromAfterTheStopSignAreRefused() {
        assertThatThrownBy(() -> Plausible.begun(withDonors(FIRST.at(15)))).isInstanceOf(MalformedException.class);
    }
}
