package io.quorate.internal.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.EntryKind;
import io.quorate.api.NodeId;
import io.quorate.internal.Blocks;
import io.quorate.internal.data.SystemEntry;
import io.quorate.internal.session.SessionBounds;
import io.quorate.internal.session.SessionEntry;
import io.quorate.spi.EntryBlock;
import io.quorate.spi.Origin;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AppliedCommandsTest {
    private final AppliedCommands applied = new AppliedCommands();

    private List<String> found(long first, EntryBlock block) {
        List<String> found = new ArrayList<>();
        applied.of(first, block).forEach((index, command) -> {
            found.add(index + StandardCharsets.UTF_8.decode(command).toString());
            return !found.get(found.size() - 1).endsWith("end");
        });
        return found;
    }

    @Test
    void commandsThatWereNotAppliedAreLeftOut() {
        EntryBlock block = Blocks.commands("n1", 1, 1, "a", "b", "c", "d", "end", "f");
        applied.add(Map.of(7L, Optional.empty(), 8L, Optional.of("timer".getBytes(StandardCharsets.UTF_8))), 0);
        assertThat(found(6, block)).containsExactly("6a", "8timer", "9d", "10end");
        assertThat(found(1, block)).containsExactly("1a", "2b", "3c", "4d", "5end");
    }

    @Test
    void theLimitIsBlamedOnlyForCommandsThatTheLogWouldCover() {
        applied.jumped(3);
        applied.add(Map.of(9L, Optional.of(new byte[8 << 20])), 0);
        assertThat(applied.whyMissing(2)).contains("no longer in its log");
        assertThat(applied.whyMissing(3)).contains("8 MiB", "events(");

        applied.add(Map.of(), 5);
        assertThat(applied.whyMissing(4)).contains("no longer in its log");
        assertThat(applied.whyMissing(5)).contains("8 MiB");
    }

    @Test
    void entriesOfTheFrameworkAreNoCommands() {
        Origin n1 = new Origin(NodeId.of("n1"), 1);
        EntryBlock sessions = new EntryBlock.Builder()
                .addOfSession(n1, 1, SessionEntry.opening(SessionBounds.DEFAULT))
                .addOfSession(n1, 2, SessionEntry.command(1, 1, 0, "x".getBytes(StandardCharsets.UTF_8)))
                .addOfSession(n1, SystemEntry.OF_LEADER, SystemEntry.due(3))
                .build();
        EntryBlock begin = EntryBlock.of(EntryKind.NOOP, 1, new byte[0]);
        assertThat(found(1, EntryBlock.joined(List.of(begin, sessions)))).containsExactly("3x");
    }

    /** A subscriber that needs one of the forgotten indexes must read the state. */
    @Test
    void theMemoryForExceptionsIsLimited() {
        applied.add(Map.of(5L, Optional.of(new byte[3 << 20])), 0);
        applied.add(Map.of(9L, Optional.of(new byte[3 << 20])), 0);
        assertThat(applied.begin()).isZero();
        applied.add(Map.of(12L, Optional.of(new byte[3 << 20])), 0);
        assertThat(applied.begin()).isEqualTo(5);
        applied.add(Map.of(), 9);
        applied.add(Map.of(20L, Optional.of(new byte[3 << 20])), 9);
        assertThat(applied.begin()).isEqualTo(9);
    }
}
