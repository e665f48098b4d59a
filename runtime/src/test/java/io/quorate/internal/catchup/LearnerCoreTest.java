package io.quorate.internal.catchup;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Configuration;
import io.quorate.api.EntryKind;
import io.quorate.api.NodeId;
import io.quorate.internal.data.Epoch;
import io.quorate.internal.wire.RuntimeMessage.FetchRequest;
import io.quorate.spi.ConfigurationFormat;
import io.quorate.spi.EntryBlock;
import io.quorate.spi.Mark;
import io.quorate.spi.ReconfigurationPolicy.Donors;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LearnerCoreTest {
    private static final int SECOND = 100;
    private static final int SIZE = 70;

    private final EntryNet net = new EntryNet("n1", "n2", "n3");

    @BeforeEach
    void aLogThatEverybodyHas() {
        net.decide(1_000, SIZE);
    }

    private void isLearned(int ticks) {
        assertThat(net.runUntilLearned(ticks))
                .as(() -> "has " + net.disk.size() + " of " + net.log.size())
                .isTrue();
        assertThat(net.disk.stream().map(EntryBlock::bytes))
                .isEqualTo(net.log.stream().map(EntryBlock::bytes).toList());
    }

    @Test
    void everythingIsLearnedInOrderFromAllAtOnce() {
        net.start();
        net.reportProgress();
        isLearned(SECOND);
        assertThat(net.donors.values()).allMatch(donor -> donor.entriesGiven() > 200);
        long given = net.donors.values().stream()
                .mapToLong(EntryNet.Donor::entriesGiven)
                .sum();
        assertThat(given).as("no entry is sent twice").isEqualTo(1_000);
    }

    @Test
    void whatIsOnDiskIsNotFetchedAgainByTheNextProcess() {
        net.start();
        net.reportProgress();
        net.runUntil(() -> net.disk.size() > 300, SECOND);
        int there = net.disk.size();
        net.donors.values().forEach(donor -> donor.requests.clear());
        net.start();
        net.reportProgress();
        net.tick();
        net.tick();
        assertThat(net.donors.values().stream().flatMap(donor -> donor.requests.stream()))
                .isNotEmpty()
                .allMatch(request -> request.first() > there);
        isLearned(SECOND);
    }

    @Test
    void theLeaderGivesOnlyWhatNobodyElseCan() {
        net.leader = Optional.of(NodeId.of("n2"));
        net.start();
        net.run(5);
        net.reportProgress();
        net.donor("n2").given.clear();
        isLearned(SECOND);
        assertThat(net.donor("n2").entriesGiven()).isZero();

        net.decide(100, SIZE);
        net.donor("n1").up = false;
        net.donor("n3").up = false;
        isLearned(10 * SECOND);
    }

    @Test
    void theLeaderAloneGivesIfThatIsWanted() {
        net.leader = Optional.of(NodeId.of("n2"));
        net.start(Optional.empty(), Donors.LEADER);
        isLearned(4 * SECOND);
        assertThat(net.donor("n1").entriesGiven() + net.donor("n3").entriesGiven())
                .as("only to learn the leader")
                .isLessThanOrEqualTo(2);
    }

    @Test
    void anotherLeaderIsFoundIfTheOneBeforeIsGone() {
        net.leader = Optional.of(NodeId.of("n2"));
        net.start(Optional.empty(), Donors.LEADER);
        net.runUntil(() -> net.disk.size() > 100, SECOND);
        net.donor("n2").up = false;
        net.leader = Optional.of(NodeId.of("n3"));
        isLearned(20 * SECOND);
        assertThat(net.donor("n3").entriesGiven()).isGreaterThan(500);
    }

    @Test
    void aDonorThatDiesIsReplaced() {
        net.start();
        net.reportProgress();
        net.runUntil(() -> net.disk.size() > 100, SECOND);
        net.donor("n1").up = false;
        isLearned(3 * SECOND);
    }

    @Test
    void aDonorThatNeverAnswersIsPassedOverThoughItIsHeardOf() {
        net.donor("n1").mute = true;
        net.start();
        for (int i = 0; i < 60 && net.disk.size() < net.log.size(); i++) {
            net.reportProgress();
            net.run(SECOND / 2);
        }
        isLearned(1);
        assertThat(net.donor("n1").requests.size())
                .as("number of requests")
                .isLessThan(net.donor("n2").requests.size());
    }

    @Test
    void aSlowDonorDoesNotKeepTheOthersFromGiving() {
        net.donor("n2").delay = 3 * SECOND;
        net.start();
        net.reportProgress();
        isLearned(6 * SECOND);
        assertThat(net.donor("n1").entriesGiven() + net.donor("n3").entriesGiven())
                .isGreaterThan(900);
    }

    @Test
    void aDonorThatHasLessThanIsWantedOffersASnapshotAndOthersGive() {
        net.donor("n1").begins = 500;
        net.start();
        net.reportProgress();
        isLearned(10 * SECOND);
        assertThat(net.behind).contains(NodeId.of("n1"));
    }

    @Test
    void itGoesOnBehindASnapshot() {
        net.donors.values().forEach(donor -> donor.begins = 500);
        net.start();
        net.reportProgress();
        net.run(10);
        assertThat(net.disk).isEmpty();
        assertThat(net.learner.continueFrom(
                        new Mark(500, 1), EntryNet.configuration().nextEpoch()))
                .as("continues from a snapshot of an unknown epoch")
                .isFalse();
        assertThat(net.learner.continueFrom(new Mark(500, 1), EntryNet.configuration()))
                .isTrue();
        assertThat(net.runUntil(() -> net.disk.size() == 500, SECOND / 2)).isTrue();
        assertThat(net.learner.continueFrom(new Mark(700, 1), EntryNet.configuration()))
                .as("refuses a snapshot of entries that it has")
                .isFalse();
    }

    @Test
    void whatCameForBehindASnapshotIsTakenWithIt() {
        net.donor("n1").mute = true;
        net.start();
        net.reportProgress();
        net.run(20);
        long mute = net.donor("n1").requests.stream()
                .mapToLong(FetchRequest::last)
                .max()
                .orElseThrow();
        assertThat(net.learner.continueFrom(new Mark(mute, 1), EntryNet.configuration()))
                .isTrue();
        net.donor("n1").up = false;
        net.donor("n2").up = false;
        net.donor("n3").up = false;
        net.run(5);
        assertThat(net.learner.status().last()).isGreaterThan(mute);
    }

    @Test
    void aQuestionIsOpenWhileThereIsNothingToAnswer() {
        net.start();
        net.reportProgress();
        isLearned(SECOND);
        net.run(5);
        net.decide(1, SIZE);
        isLearned(3);
        net.run(10 * SECOND);
        net.decide(1, SIZE);
        isLearned(3);
    }

    @Test
    void whoIsLeftBehindForEverIsNotAskedForWhatComesNext() {
        net.start();
        net.donors.values().forEach(donor -> donor.held = 1_000);
        net.donor("n1").held = 40;
        net.reportProgress();
        isLearned(SECOND);
        net.donor("n1").requests.clear();
        for (int i = 0; i < 20; i++) {
            net.decide(1, SIZE);
            net.donor("n1").held = 40;
            net.run(3);
        }
        assertThat(net.donor("n1").requests).isEmpty();
    }

    @Test
    void itNeverGoesBeyondItsGoalNorBeyondAStopSign() {
        Configuration next = EntryNet.configuration().nextEpoch().at(300);
        net.start(Optional.of(new Epoch(300, next)), Donors.ALL);
        net.reportProgress();
        net.run(SECOND);
        assertThat(net.disk).hasSize(300);
        assertThat(net.donors.values().stream().flatMap(donor -> donor.requests.stream()))
                .extracting(FetchRequest::last)
                .allMatch(last -> last <= 300);

        net.disk.clear();
        Configuration other = EntryNet.configuration().nextEpoch().at(1_001);
        net.decide(EntryBlock.of(EntryKind.STOP_SIGN, 1, ConfigurationFormat.encode(other)));
        net.decide(10, SIZE);
        net.start();
        net.reportProgress();
        net.run(SECOND);
        assertThat(net.disk).hasSize(1_001);
        assertThat(net.learner.hasCaughtUp()).isFalse();
    }

    @Test
    void noMoreWaitsForTheDiskThanTheWindowAllows() {
        net.diskHangs = true;
        net.start();
        net.reportProgress();
        net.run(3 * SECOND);
        long waiting = net.disk.stream().mapToLong(EntryBlock::size).sum();
        assertThat(waiting).isLessThan(EntryNet.BOUNDS.windowBytes() + 2L * 3 * EntryFetcher.AT_ONCE * EntryNet.CHUNK);
        net.diskHangs = false;
        isLearned(SECOND);
    }

    @Test
    void onALongLinkUnderLoadItHasCaughtUpAfterAFewRoundTrips() {
        net.start();
        net.reportProgress();
        isLearned(SECOND);
        net.donors.values().forEach(donor -> donor.delay = SECOND / 10);
        net.start();
        int ticks = 0;
        do {
            net.decide(1, 1);
            net.reportProgress();
            net.run(1);
        } while (!net.learner.hasCaughtUp() && ++ticks < 3 * SECOND);
        assertThat(ticks).isLessThan(SECOND / 2);
    }

    @Test
    void anotherLearnerIsNoMeasureOfTheLog() {
        net.donors.values().forEach(voter -> voter.up = false);
        net.add("n8", 1L << 30).held = 1;
        net.start();
        net.reportProgress();
        net.run(SECOND / 10);
        assertThat(net.disk).hasSize(1);
        assertThat(net.learner.hasCaughtUp()).isFalse();

        net.donors.values().forEach(voter -> voter.up = true);
        net.reportProgress();

        assertThat(net.runUntil(net.learner::hasCaughtUp, 2 * SECOND)).isTrue();
        assertThat(net.disk).hasSize(1_000);
    }

    @Test
    void withoutAnyVoterAnotherLearnerSufficesInTheEnd() {
        net.donors.values().forEach(voter -> voter.up = false);
        net.add("n8", 1L << 30);
        net.start();
        net.reportProgress();

        assertThat(net.runUntil(net.learner::hasCaughtUp, 5 * SECOND)).isTrue();
    }

    @Test
    void itHasCaughtUpWhenItHasWhatAnybodyIsKnownToHave() {
        net.start();
        assertThat(net.learner.hasCaughtUp()).as("no other node has reported").isFalse();
        net.reportProgress();
        assertThat(net.learner.hasCaughtUp()).isFalse();
        isLearned(SECOND);
        net.run(2);
        assertThat(net.learner.hasCaughtUp()).isTrue();
        net.diskHangs = true;
        net.decide(1, SIZE);
        net.run(5);
        assertThat(net.learner.status().last()).isEqualTo(1_001);
        assertThat(net.learner.hasCaughtUp()).as("only the disk is missing").isTrue();
        net.learner.others(List.of());
        assertThat(net.learner.hasCaughtUp()).isFalse();
    }
}
