package io.quorate.benchmarks.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("process")
@Tag("search")
class ManyLocksTest {
    @Test
    void membersAndRemoteClientsAreMeasured(@TempDir Path directory) throws IOException {
        try (ManyLocks locks = new ManyLocks("raft", directory)) {
            ManyLocks.Result result = locks.measure(4, 500);

            assertThat(List.of(
                            result.contended(),
                            result.remotelyContended(),
                            result.watch().watchMillis(),
                            result.remoteWatch().watchMillis()))
                    .allMatch(figure -> figure > 0);
        }
    }
}
