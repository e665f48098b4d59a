package io.quorate.internal.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import io.quorate.internal.Blocks;
import io.quorate.internal.data.Caller;
import io.quorate.internal.data.CommandFailure;
import io.quorate.internal.data.Rulings;
import io.quorate.internal.data.SystemEntry;
import io.quorate.internal.data.SystemEntry.Refusal;
import io.quorate.internal.data.SystemEntry.Verdict;
import io.quorate.internal.data.Trust;
import io.quorate.internal.log.FakeStorage;
import io.quorate.internal.setup.RecoveredState;
import io.quorate.internal.snapshot.StartSnapshot;
import io.quorate.spi.EntryBlock;
import io.quorate.spi.EntryRange;
import io.quorate.spi.Mark;
import io.quorate.spi.Origin;
import io.quorate.spi.Recovery;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each test begins with three commands in the log. A trial is void if {@link LoggedVerdicts#changedFrom} reaches its entries. */
class LoggedVerdictsTest {
    private static final Origin N1 = new Origin(NodeId.of("n1"), 1);
    private static final Verdict FAILURE = Verdict.failed(1, new CommandFailure(2, "the command", "a bug", ""));
    private static final Refusal REFUSAL = new Refusal(2, 3, Caller.of(N1));

    private LoggedVerdicts log;

    @BeforeEach
    void appendCommands() {
        RecoveredState empty = new RecoveredState(
                null,
                Optional.empty(),
                new Recovery(Mark.NONE, EntryRange.of(1, List.of()), Map.of()),
                new TreeMap<>(),
                new StartSnapshot(List.of(), Optional.empty(), List.of(), 0),
                0);
        log = new LoggedVerdicts(new FakeStorage(), empty);
        log.append(1, Blocks.commands("n1", 1, 1, "a", "b", "c"));
    }

    private void append(long index, byte[] ofLeader) {
        log.append(
                index,
                new EntryBlock.Builder()
                        .addOfSession(N1, SystemEntry.OF_LEADER, ofLeader)
                        .build());
    }

    static List<byte[]> rulings() {
        return List.of(FAILURE.encode(), REFUSAL.encode(), new SystemEntry.Drop(List.of(2L, 3L)).encode());
    }

    @ParameterizedTest
    @MethodSource("rulings")
    void aFailureOrRefusalVoidsTheTrialOfItsEntry(byte[] ruling) {
        append(4, ruling);
        assertThat(log.changedFrom()).isEqualTo(2);
    }

    @Test
    void aProbeEndsBeforeTheNextTrustEntry() {
        append(4, new Trust(Trust.Rule.FAIL, List.of(new Trust.NodeProcess(N1.node(), 1))).encode());
        log.append(5, Blocks.commands("n1", 1, 4, "d", "e"));
        assertThat(List.of(1L, 3L, 5L))
                .map(thrown -> Probes.lastToProbe(log, thrown))
                .containsExactly(3L, 3L, 6L);
    }

    @Test
    void aSuccessVoidsNoTrial() {
        append(4, Verdict.applied(3).encode());
        assertThat(log.changedFrom()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void aTruncationVoidsTheTrialOfTheLostEntries() {
        log.truncate(3);
        assertThat(log.changedFrom()).isEqualTo(3);
        assertThat(log.lastCommand()).isEqualTo(2);
    }

    @ParameterizedTest
    @MethodSource("rulings")
    void aTruncatedFailureOrRefusalIsForgottenAndVoidsTheTrialOfItsEntry(byte[] ruling) {
        append(4, ruling);
        log.watch();
        log.truncate(4);
        assertThat(log.changedFrom()).isEqualTo(2);

        log.append(4, Blocks.commands("n1", 1, 4, "d"));
        log.progress(0, 0, 4);
        assertThat(log.rulings(1, 4)).isEqualTo(Rulings.NONE);
        assertThat(log.judged()).isZero();
    }

    @ParameterizedTest
    @MethodSource("rulings")
    void aFailureOrRefusalStaysForReplaysUntilTheLogDropsIt(byte[] ruling) {
        append(4, ruling);
        log.progress(0, 4, 4);
        assertThat(log.rulings(2, 2)).isNotEqualTo(Rulings.NONE);

        log.progress(4, 4, 4);
        assertThat(log.rulings(2, 2)).isEqualTo(Rulings.NONE);
    }

    @Test
    void anApplierFarBehindTheLogKeepsEveryFailureButOnlyTheRecentSuccessesAndCallers() {
        append(4, FAILURE.encode());
        for (long index = 5; index < 200_000; index += 2) {
            log.append(index, Blocks.commands("n1", 1, index, "d"));
            append(index + 1, Verdict.applied(index).encode());
        }
        log.progress(0, 0, 199_999);
        assertThat(log.rulings(1, 200_000).verdicts()).hasSize(1_000).containsEntry(2L, FAILURE);
        assertThat(log.callers(1, 200_000)).containsEntry(Caller.of(N1), 49_999L);
        assertThat(log.judged()).isEqualTo(199_997);
        assertThat(log.firstCommandAfter(0)).isEqualTo(1);
        assertThat(log.firstCommandAfter(log.judged())).isEqualTo(199_999);
    }

    @ParameterizedTest
    @MethodSource("rulings")
    void aFailureOrRefusalStaysOnlyUntilASnapshotCoversIt(byte[] ruling) {
        append(4, ruling);
        log.progress(0, 4, 4);
        log.replaysAfter(3);
        assertThat(log.rulings(2, 2)).isNotEqualTo(Rulings.NONE);

        log.replaysAfter(4);
        assertThat(log.rulings(2, 2)).isEqualTo(Rulings.NONE);
    }

    @Test
    void aVerdictCountsOnlyOnceItIsDecided() {
        append(4, FAILURE.encode());
        log.progress(0, 0, 3);
        assertThat(log.hasUndecided()).isTrue();
        assertThat(log.lastFailureUpTo(3)).isEmpty();
        assertThat(log.judged()).isZero();
        assertThat(log.rulings(1, 3)).isEqualTo(Rulings.NONE);

        log.progress(0, 0, 4);
        assertThat(log.hasUndecided()).isFalse();
        assertThat(log.lastFailureUpTo(3)).contains(FAILURE);
        assertThat(log.judged()).isEqualTo(2);
        assertThat(log.rulings(1, 3).verdicts()).isEqualTo(Map.of(2L, FAILURE));
    }

    @Test
    void onlyTheFirstVerdictOnAnEntryCounts() {
        append(4, FAILURE.encode());
        append(5, Verdict.applied(2).encode());
        log.progress(0, 0, 5);
        assertThat(log.hasFailed(2)).isTrue();
    }

    @Test
    void timersAndSwitchesNeedAVerdict() {
        append(4, SystemEntry.due(1));
        append(5, SystemEntry.switchTo(2));
        assertThat(log.firstCommandAfter(3)).isEqualTo(4);
        assertThat(log.firstCommandAfter(4)).isEqualTo(5);
    }

    /** A store commits before a migration, and a check shows the state, so neither may share a trial with commands. */
    @Test
    void aSwitchAndACheckAreChunksOfTheirOwn() {
        append(4, SystemEntry.switchTo(2));
        log.append(5, Blocks.commands("n1", 1, 4, "d"));
        log.append(
                6,
                new EntryBlock.Builder()
                        .addOfSession(N1, 5, new byte[] {SystemEntry.CHECK})
                        .build());
        assertThat(List.of(0L, 3L, 4L, 5L)).map(log::endOfChunk).containsExactly(3L, 4L, 5L, 6L);
    }
}
