package io.quorate.internal.epoch;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class EpochAnnouncerTest {
    private static final int PERIOD = 50;
    private static final NodeId A = NodeId.of("a");
    private static final NodeId B = NodeId.of("b");

    private final List<NodeId> told = new ArrayList<>();
    private final EpochAnnouncer announcer = new EpochAnnouncer(told::add);

    private void ticks(int count) {
        for (int i = 0; i < count; i++) {
            announcer.tick(List.of(A, B));
        }
    }

    /** Begins an epoch some time ago, after its first announcement. */
    private void begin(long number) {
        announcer.begun(number);
        ticks(PERIOD / 2);
        told.clear();
    }

    @Test
    void inTheFirstEpochThereIsNothingToTell() {
        ticks(10 * PERIOD);
        announcer.heard(A, 0);
        assertThat(told).isEmpty();
    }

    @Test
    void allNodesAreToldAtOnceEvenIfTheyAreInTheEpoch() {
        announcer.begun(1);
        announcer.heard(A, 2);
        announcer.begun(2);
        ticks(1);
        assertThat(told).as("this node ignored the first messages of A").containsExactly(A, B);
        ticks(PERIOD - 1);
        assertThat(told).containsExactly(A, B, B);
    }

    @Test
    void aNewEpochIsToldWithoutAPauseAfterTheLastOne() {
        announcer.begun(1);
        ticks(1);
        announcer.begun(2);
        ticks(1);
        assertThat(told).containsExactly(A, B, A, B);
    }

    @Test
    void itIsToldUnaskedAgainAndAgainUntilEverybodyIsHeardOfInIt() {
        begin(1);
        ticks(2 * PERIOD);
        assertThat(told).as("the first announcement may be lost").containsExactly(A, B, A, B);
        told.clear();
        announcer.heard(A, 1);
        ticks(PERIOD);
        assertThat(told).containsExactly(B);
        told.clear();
        announcer.heard(B, 2);
        ticks(10 * PERIOD);
        assertThat(told).isEmpty();
        assertThat(announcer.hasOpened(A, 1)).isTrue();
        assertThat(announcer.hasOpened(A, 2)).isFalse();
    }

    @Test
    void aFrameOfAnEarlierEpochIsAnsweredAtOnceButNotEachOne() {
        begin(2);
        announcer.heard(A, 1);
        assertThat(told).containsExactly(A);
        announcer.heard(A, 1);
        announcer.heard(A, 0);
        assertThat(told).containsExactly(A);
        ticks(5);
        announcer.heard(A, 1);
        assertThat(told).containsExactly(A, A);
    }

    @Test
    void whoeverSpeaksIsAnsweredEvenIfItTakesNoPart() {
        announcer.begun(1);
        NodeId gone = NodeId.of("gone");
        announcer.heard(gone, 0);
        assertThat(told).containsExactly(gone);
    }

    @Test
    void whoOpenedOneEpochIsToldOfTheNext() {
        announcer.begun(1);
        announcer.heard(A, 1);
        announcer.heard(B, 1);
        begin(2);
        ticks(PERIOD);
        assertThat(told).containsExactly(A, B);
        announcer.begun(1);
        announcer.heard(A, 2);
        announcer.heard(B, 1);
        assertThat(told).as("a known epoch stays known").hasSize(3).last().isEqualTo(B);
    }

    @Test
    void aFrameThatComesLateDoesNotTakeBackWhatWasHeard() {
        begin(2);
        announcer.heard(A, 2);
        announcer.heard(A, 1);
        assertThat(told).as("the sender may have been replaced").containsExactly(A);
        assertThat(announcer.hasOpened(A, 2)).isTrue();
        ticks(2 * PERIOD);
        assertThat(told).containsExactly(A, B, B);
    }

    @Test
    void whoWasToldJustBeforeIsNotToldUnasked() {
        begin(1);
        ticks(PERIOD / 2 - 1);
        announcer.heard(A, 0);
        ticks(1);
        assertThat(told).containsExactly(A, B);
        ticks(PERIOD);
        assertThat(told).containsExactly(A, B, A, B);
    }

    @Test
    void anEpochIsOpenedByAllOnlyWhenEachWasHeardInItOrALaterOne() {
        assertThat(announcer.haveOpened(List.of(), 2)).isTrue();
        announcer.heard(A, 2);
        assertThat(announcer.haveOpened(List.of(A, B), 2)).isFalse();
        announcer.heard(B, 1);
        assertThat(announcer.haveOpened(List.of(A, B), 2)).isFalse();
        assertThat(announcer.haveOpened(List.of(A), 2)).isTrue();
        announcer.heard(B, 3);
        assertThat(announcer.haveOpened(List.of(A, B), 2)).isTrue();
    }

    @Test
    void aNodeArrivesOnceInEachEpoch() {
        assertThat(announcer.heard(A, 0)).as("no node enters the first epoch").isFalse();
        announcer.begun(2);
        assertThat(announcer.heard(A, 1)).isFalse();
        assertThat(announcer.heard(A, 2)).isTrue();
        assertThat(announcer.heard(A, 2)).isFalse();
        announcer.begun(3);
        assertThat(announcer.heard(A, 3)).isTrue();
    }

    @Test
    void inTheFirstEpochEverybodyIsFromTheBeginning() {
        assertThat(announcer.hasOpened(A, 0)).isTrue();
        assertThat(announcer.hasOpened(A, 1)).isFalse();
    }

    @Test
    void inventedNodesAreForgotten() {
        EpochAnnouncer announcer = new EpochAnnouncer(node -> {});
        announcer.begun(1);
        NodeId member = NodeId.of("n2");
        announcer.heard(member, 1);
        for (int i = 0; i < 2_000; i++) {
            announcer.heard(NodeId.of("invented" + i), 1);
        }
        announcer.tick(List.of(member));
        assertThat(announcer.hasOpened(member, 1)).isTrue();
        assertThat(announcer.hasOpened(NodeId.of("invented7"), 1)).isFalse();
    }
}
