package io.quorate.cli;

import static io.quorate.spi.plugin.StorageInspector.Ownership.FOREIGN;
import static io.quorate.spi.plugin.StorageInspector.Ownership.OWN;
import static io.quorate.spi.plugin.StorageInspector.Ownership.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.spi.plugin.StorageInspector;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which inspector judges a directory. */
final class InspectorsTest {
    @TempDir
    Path directory;

    private record Answering(Ownership answer) implements StorageInspector {
        @Override
        public Ownership ownership(Path directory) {
            return answer;
        }

        @Override
        public Inspection inspect(Path directory) {
            throw new AssertionError("the choice inspects nothing");
        }

        @Override
        public List<EntrySummary> entries(Path directory, long from, int count) {
            throw new AssertionError("the choice inspects nothing");
        }
    }

    private StorageInspector choose(StorageInspector.Ownership... answers) throws IOException {
        return LogCommand.inspector(
                List.of(answers).stream().<StorageInspector>map(Answering::new).toList(), directory);
    }

    @Test
    void theOwnerJudgesWhateverItsPlaceOnTheClassPath() throws IOException {
        assertThat(choose(FOREIGN, UNKNOWN, OWN)).isEqualTo(new Answering(OWN));
    }

    @Test
    void anInspectorOfTheFirstReleaseJudgesWhatAllOthersCallForeign() throws IOException {
        assertThat(choose(FOREIGN, UNKNOWN)).isEqualTo(new Answering(UNKNOWN));
    }

    @Test
    void noInspectorJudgesIfTheOwnerIsMissingOrInDoubt() {
        assertThatThrownBy(() -> choose(FOREIGN))
                .hasMessageContaining("no storage module on the class path recognizes");
        assertThatThrownBy(() -> choose(UNKNOWN, UNKNOWN)).hasMessageContaining("several storage modules");
    }
}
