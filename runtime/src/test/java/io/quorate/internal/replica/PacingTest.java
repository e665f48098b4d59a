package io.quorate.internal.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Role;
import io.quorate.spi.Ballot;
import io.quorate.spi.Status;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PacingTest {
    private static final Configuration ONE =
            Configuration.genesis("toy", List.of(new Member(NodeId.of("n1"), new UUID(0, 1), "h:1")));

    private static Status status(Role role, long durable, long decided) {
        return new Status(role, Optional.empty(), Ballot.BOTTOM, Ballot.BOTTOM, ONE, 9, durable, decided);
    }

    @ParameterizedTest
    @CsvSource({
        "LEADER, 8, 8, 300, true",
        "FOLLOWER, 8, 8, 300, false",
        "LEADER, 9, 8, 300, false",
        "LEADER, 8, 9, 300, false",
        "LEADER, 8, 8, 2000, false"
    })
    void onlyAShortWriteOfUndecidedEntriesDelaysTheLeader(
            Role role, long durable, long decided, long micros, boolean waits) {
        assertThat(Pacing.awaitsWrite(status(role, durable, decided), 1_000 * micros))
                .isEqualTo(waits);
    }

    @ParameterizedTest
    @CsvSource({"8, 10, true", "9, 10, false", "8, 200, false"})
    void onlyAFastStateMachineDelaysCommands(long applied, long micros, boolean waits) {
        assertThat(Pacing.awaitsResults(status(Role.FOLLOWER, 9, 9), applied, 1_000 * micros))
                .isEqualTo(waits);
    }
}
