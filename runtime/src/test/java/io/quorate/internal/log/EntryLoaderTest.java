package io.quorate.internal.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.EntryKind;
import io.quorate.internal.Blocks;
import io.quorate.spi.EntryRange;
import io.quorate.spi.EntryRange.Run;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A message names entries of the log. Later changes of the log in the same turn decide if the message can be sent. */
class EntryLoaderTest {
    private final LogCache cache = new LogCache(5, 1_000);
    private final EntryLoader entries = new EntryLoader(cache, null);

    private static EntryRange commands(long first, long round, int count) {
        return EntryRange.of(first, List.of(new Run(round, EntryKind.COMMAND, count)));
    }

    @Test
    void whatTheLogEndsWithCanBeSent() {
        cache.append(6, Blocks.commands("n1", 1, 1, "a", "b"));
        List<EntryRange> appended = List.of(commands(6, 2, 1), commands(7, 2, 1));
        assertThat(entries.gone(commands(6, 2, 2), 0, appended)).isFalse();
        assertThat(entries.gone(commands(3, 1, 3), 0, appended)).isFalse();
        assertThat(entries.gone(EntryRange.EMPTY, 0, appended)).isFalse();
    }

    @Test
    void whatASuccessorReplacedBeforeItWasWrittenIsGone() {
        cache.append(6, Blocks.commands("n1", 1, 1, "a", "b"));
        List<EntryRange> appended = List.of(commands(6, 2, 1), commands(7, 3, 1));
        assertThat(entries.gone(commands(7, 2, 1), 0, appended)).isTrue();
        assertThat(entries.gone(commands(6, 2, 2), 0, appended)).isTrue();
        assertThat(entries.gone(commands(6, 2, 1), 0, appended)).isFalse();
    }

    @Test
    void whatWasCutOffIsGone() {
        assertThat(entries.gone(commands(5, 1, 2), 0, List.of())).isTrue();
    }

    @Test
    void whatIsInASnapshotNowIsGone() {
        assertThat(entries.gone(commands(4, 1, 2), 4, List.of())).isTrue();
        assertThat(entries.gone(commands(5, 1, 1), 4, List.of())).isFalse();
    }
}
