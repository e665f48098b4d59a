package io.quorate.benchmarks.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.benchmarks.trial.Counter;
import io.quorate.benchmarks.trial.Node;
import io.quorate.benchmarks.trial.NodeSpec;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

@Tag("slow")
class SetOptionTest {
    private static SetOption parse(String... args) {
        return CommandLine.populateCommand(new SetOption(), args);
    }

    @Test
    void eachCombinationThatDiffersIsACandidate() {
        SetOption option = parse("--set", "storage=file,memory", "--set", "storage-file.direct-writes=true,false");

        assertThat(option.apply(List.of("raft", "ideal")))
                .containsExactly("raft", "raft storage-file.direct-writes=false", "raft storage=memory", "ideal");
    }

    @ParameterizedTest
    @CsvSource({
        "raft, storage=memroy, did you mean 'memory'?",
        "raft, storage-file.segment-bytes=1KiB, but must be",
        "raft, storage-file.directory=elsewhere, has no effect on raft",
        "raft, leader-election=pulse, has no effect on raft",
        "raft, reconfiguration=joint, has no effect on raft",
        "ideal, storage=memory, has no effect on ideal",
        "raft-cached, storage=memory, give these settings to raft",
    })
    void aWrongOrIdleSettingIsRefused(String candidate, String setting, String why) {
        assertThatThrownBy(() -> parse("--set", setting).apply(List.of(candidate)))
                .hasMessageContaining(why);
    }

    @Test
    void aLabelChoosesThePluginsOfANode(@TempDir Path directory) throws Exception {
        NodeSpec spec = NodeSpec.all(1, directory, true).get(0);

        try (Node node =
                Candidates.named("raft-follower storage=memory transport=grpc").start(spec)) {
            assertThat(spec.directory()).isEmptyDirectory();
            assertThat(node.counts()).as("only tcp counts its writes").doesNotContainKey(Counter.SOCKET_WRITES);
        }
    }
}
