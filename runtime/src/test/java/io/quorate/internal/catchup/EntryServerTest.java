package io.quorate.internal.catchup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.quorate.api.EntryKind;
import io.quorate.api.NodeId;
import io.quorate.internal.Tasks;
import io.quorate.internal.data.KnownLeader;
import io.quorate.internal.log.EntryLoader;
import io.quorate.internal.log.FakeStorage;
import io.quorate.internal.log.LogCache;
import io.quorate.internal.log.LogWriter;
import io.quorate.internal.wire.RuntimeMessage.FetchRequest;
import io.quorate.internal.wire.RuntimeMessage.FetchResponse;
import io.quorate.spi.Ballot;
import io.quorate.spi.EntryBlock;
import io.quorate.spi.LogWrite;
import io.quorate.spi.Mark;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class EntryServerTest {
    private static final NodeId A = NodeId.of("a");
    private static final NodeId B = NodeId.of("b");
    private static final KnownLeader LED = new KnownLeader(Optional.of(B), Ballot.of(3, 0, B));
    private static final int SIZE = 100;
    private static final int MAX = 1_000;

    private final LogCache cache = new LogCache(0, Long.MAX_VALUE);
    private final FakeStorage storage = new FakeStorage();
    private final Tasks lane = new Tasks();
    private final LogWriter writer = new LogWriter(storage, 0, lane, Runnable::run, System::nanoTime, failure -> {
        throw new AssertionError(failure);
    });
    private final List<Given> given = new ArrayList<>();
    private final List<NodeId> behind = new ArrayList<>();
    private RateLimiter rate = new RateLimiter(1L << 30);
    private EntryServer donor = donor(cache);

    private record Given(NodeId to, FetchResponse response) {
        long first() {
            return response.entries().first();
        }

        long last() {
            return response.entries().last();
        }
    }

    private EntryServer donor(LogCache bytes) {
        return new EntryServer(
                new EntryLoader(bytes, writer),
                MAX,
                rate,
                (to, message) -> given.add(new Given(to, (FetchResponse) message)),
                behind::add);
    }

    private void log(int count) {
        for (int i = 0; i < count; i++) {
            cache.append(cache.last() + 1, EntryBlock.of(EntryKind.COMMAND, 1, new byte[SIZE]));
        }
    }

    /** Writes entries that are not in memory, so that an answer waits for the lane of the log. */
    private void logOnDisk(int count) {
        List<EntryBlock> entries = Collections.nCopies(count, EntryBlock.of(EntryKind.COMMAND, 1, new byte[SIZE]));
        writer.write(new LogWrite(0, Mark.NONE, 1, entries, Map.of()), () -> {});
        lane.runAll();
    }

    private void turn(long held) {
        donor.turn(held, 0, LED);
    }

    @Test
    void entriesGetOneAnswerAfterEachPartOfASnapshotThatExhaustsTheRate() {
        rate = new RateLimiter(SIZE);
        donor = donor(cache);
        log(2);
        donor.request(A, new FetchRequest(1, 1));
        donor.request(A, new FetchRequest(2, 2));

        rate.takeForSnapshot(MAX);
        turn(2);

        assertThat(given).extracting(Given::last).containsExactly(1L);
    }

    @Test
    void aDonorThatLoadsASnapshotOffersItForNoRequestOfBefore() {
        donor.request(A, new FetchRequest(5, 5));
        donor.turn(3, 0, LED);
        donor.turn(9, 9, LED);
        assertThat(behind).isEmpty();
        donor.request(A, new FetchRequest(5, 5));
        donor.turn(9, 9, LED);
        assertThat(behind).containsExactly(A);
    }

    @Test
    void nothingIsGivenThatIsNotDecidedAndOnDisk() {
        log(10);
        donor.request(A, new FetchRequest(1, 10));
        turn(4);
        assertThat(given).hasSize(1);
        assertThat(given.get(0).last()).isEqualTo(4);
        assertThat(given.get(0).response().decided()).isEqualTo(4);
    }

    @Test
    void aQuestionIsKeptUntilItCanBeAnswered() {
        log(10);
        donor.request(A, new FetchRequest(5, 10));
        turn(4);
        assertThat(given).as("only the name of the leader").hasSize(1);
        assertThat(given.get(0).response().leader()).contains(B);
        assertThat(given.get(0).response().round()).isEqualTo(3);
        assertThat(given.get(0).response().entries().isEmpty()).isTrue();
        turn(4);
        turn(4);
        assertThat(given).as("the same leader is not sent twice").hasSize(1);
        turn(6);
        assertThat(given.get(1).first()).isEqualTo(5);
        assertThat(given.get(1).last()).isEqualTo(6);
        turn(10);
        assertThat(given).as("the request was answered").hasSize(2);
    }

    @Test
    void anotherLeaderIsToldToWhoWaits() {
        donor.request(A, new FetchRequest(5, 10));
        turn(4);
        donor.turn(4, 0, KnownLeader.NONE);
        assertThat(given).hasSize(2);
        assertThat(given.get(1).response().leader()).isEmpty();
    }

    /** Rounds begin again in each epoch, so a learner would ignore the next leader. */
    @Test
    void theLeaderOfThePreviousEpochIsNotNamedInTheNextOne() {
        logOnDisk(10);
        donor = donor(new LogCache(10, 0));
        donor.request(A, new FetchRequest(1, 10));
        turn(10);
        donor.enterEpoch();
        lane.runAll();
        FetchResponse last = given.get(given.size() - 1).response();
        assertThat(last.entries().isEmpty()).isFalse();
        assertThat(last.leader()).isEmpty();
    }

    @Test
    void aLearnerWithAnotherHistoryGetsNoEntries() {
        log(10);
        donor.request(A, new FetchRequest(5, 10, 2));
        donor.request(B, new FetchRequest(5, 10, 1));
        turn(10);
        assertThat(given)
                .filteredOn(answer -> !answer.response().entries().isEmpty())
                .extracting(Given::to)
                .containsExactly(B);
    }

    @Test
    void anAnswerIsBoundedInBytes() {
        log(100);
        donor.request(A, new FetchRequest(1, 100));
        turn(100);
        assertThat(given).hasSize(1);
        assertThat(given.get(0).response().entries().bytes()).isLessThanOrEqualTo(MAX);
        assertThat(given.get(0).last()).isBetween(5L, 10L);
    }

    @Test
    void whatTheLogNoLongerHasIsASnapshotsBusinessAndWhoLeadsIsTold() {
        log(10);
        donor.request(A, new FetchRequest(3, 10));
        donor.turn(10, 5, LED);
        assertThat(behind).containsExactly(A);
        assertThat(given).hasSize(1);
        assertThat(given.get(0).response().entries().isEmpty()).isTrue();
        donor.turn(10, 5, LED);
        assertThat(behind).hasSize(1);
    }

    @Test
    void noMoreIsGivenThanTheRateAllowsAndNobodyIsForgotten() {
        rate = new RateLimiter(MAX);
        donor = donor(cache);
        log(400);
        int ticks = 600;
        long bytes = 0;
        for (int i = 0; i < ticks; i++) {
            rate.tick();
            for (NodeId asker : List.of(A, B)) {
                donor.request(asker, new FetchRequest(1 + i % 100, 100 + i % 100));
            }
            turn(400);
        }
        bytes = given.stream()
                .mapToLong(one -> one.response().entries().bytes())
                .sum();
        assertThat(bytes).isBetween(5L * MAX, 8L * MAX);
        long toA = given.stream()
                .filter(one -> one.to().equals(A) && !one.response().entries().isEmpty())
                .count();
        long toB = given.stream()
                .filter(one -> one.to().equals(B) && !one.response().entries().isEmpty())
                .count();
        assertThat(Math.abs(toA - toB)).isLessThanOrEqualTo(1);
    }

    @Test
    void oneAnswerAtATimeIsReadFromDisk() {
        logOnDisk(100);
        rate = new RateLimiter(MAX);
        donor = donor(new LogCache(100, 0));
        donor.request(A, new FetchRequest(1, 50));
        donor.request(A, new FetchRequest(51, 100));
        donor.request(B, new FetchRequest(1, 50));
        turn(100);
        turn(100);
        assertThat(given)
                .as("the waiting learner gets only the name of the leader")
                .allMatch(one -> one.response().entries().isEmpty());
        assertThat(lane.size()).isEqualTo(1);
        lane.runAll();
        assertThat(given.stream().filter(one -> !one.response().entries().isEmpty()))
                .extracting(Given::first)
                .as("the next answer waits for bandwidth")
                .containsExactly(1L);
    }

    @Test
    void ofTooManyQuestionsTheOldestIsForgotten() {
        log(10);
        for (int i = 1; i <= 10; i++) {
            donor.request(A, new FetchRequest(i, i));
        }
        turn(10);
        assertThat(given).extracting(Given::first).containsExactly(7L, 8L, 9L, 10L);
    }

    @Test
    void whatMakesNoSenseIsNotKept() {
        log(10);
        donor.request(A, new FetchRequest(0, 5));
        donor.request(A, new FetchRequest(6, 5));
        turn(10);
        assertThat(given).isEmpty();
    }

    @Test
    void whoAsksAnewIsToldAnewWhoLeads() {
        donor.request(A, new FetchRequest(5, 10));
        turn(4);
        donor.request(A, new FetchRequest(5, 10));
        turn(4);
        assertThat(given).as("the node may have restarted").hasSize(2);
        turn(4);
        assertThat(given).hasSize(2);
    }

    @Test
    void noMoreIsGivenThanWasAskedFor() {
        log(10);
        donor.request(A, new FetchRequest(2, 3));
        turn(10);
        assertThat(given).extracting(Given::first, Given::last).containsExactly(tuple(2L, 3L));
    }

    @Test
    void theLogBeginsBehindItsBase() {
        log(10);
        donor.request(A, new FetchRequest(5, 5));
        donor.request(B, new FetchRequest(6, 6));
        donor.turn(10, 5, LED);
        assertThat(behind).containsExactly(A);
        assertThat(given.stream().filter(one -> !one.response().entries().isEmpty()))
                .extracting(Given::to)
                .containsExactly(B);
    }

    @Test
    void whoIsNotToBeTalkedToAnyMoreIsGivenNothing() {
        log(10);
        donor.request(A, new FetchRequest(5, 5));
        donor.request(B, new FetchRequest(6, 6));
        donor.only(List.of(B));
        turn(10);
        assertThat(given).extracting(Given::to).containsOnly(B);
    }
}
