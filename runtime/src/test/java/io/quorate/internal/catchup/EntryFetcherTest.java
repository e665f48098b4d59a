package io.quorate.internal.catchup;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.EntryKind;
import io.quorate.api.NodeId;
import io.quorate.internal.wire.RuntimeMessage.FetchRequest;
import io.quorate.internal.wire.RuntimeMessage.FetchResponse;
import io.quorate.spi.EntryBlock;
import io.quorate.spi.EntryRange;
import io.quorate.spi.ReconfigurationPolicy.Donors;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EntryFetcherTest {
    private static final NodeId A = NodeId.of("a");
    private static final NodeId B = NodeId.of("b");
    private static final int CHUNK = 1_000;
    private static final int WINDOW = 4_000;

    private final EntryFetcher pulls = new EntryFetcher(Donors.ALL, new TransferSettings(CHUNK, WINDOW, 0, 0, 0));

    private record Asked(NodeId donor, FetchRequest request) {}

    @BeforeEach
    void twoHaveAThousand() {
        pulls.sources(List.of(A, B));
        pulls.heard(A, 1_000);
        pulls.heard(B, 1_000);
    }

    private List<Asked> ask(long first, long unsynced) {
        List<Asked> asked = new ArrayList<>();
        pulls.ask(first, Long.MAX_VALUE, unsynced, (to, request) -> asked.add(new Asked(to, request)));
        return asked;
    }

    private void comes(NodeId from, long first, int count, int size) {
        pulls.came(from, response(first, count, size));
    }

    private static FetchResponse response(long first, int count, int size) {
        EntryBlock.Builder block = new EntryBlock.Builder();
        for (int i = 0; i < count; i++) {
            block.add(EntryBlock.of(EntryKind.COMMAND, 1, new byte[size]));
        }
        return new FetchResponse(1_000, Optional.empty(), 1, EntryRange.of(first, block.build()));
    }

    @Test
    void differentPartsAreAskedOfAllAndNoPartTwice() {
        int piece = EntryFetcher.FIRST_PIECE;
        assertThat(ask(1, 0))
                .containsExactly(
                        new Asked(A, new FetchRequest(1, piece)),
                        new Asked(B, new FetchRequest(piece + 1, 2 * piece)),
                        new Asked(A, new FetchRequest(2 * piece + 1, 3 * piece)),
                        new Asked(B, new FetchRequest(3 * piece + 1, 4 * piece)));
        assertThat(ask(1, 0)).isEmpty();
    }

    @Test
    void aRequestWaitsOnlyBrieflyForAnUnknownNodeOnceAnotherHasTheEntry() {
        EntryFetcher fresh = new EntryFetcher(Donors.ALL, new TransferSettings(CHUNK, WINDOW, 0, 0, 0));
        fresh.sources(List.of(A, B));
        List<NodeId> asked = new ArrayList<>();
        fresh.ask(1, Long.MAX_VALUE, 0, (to, request) -> asked.add(to));

        fresh.heard(B, 1);
        for (int i = 0; i <= PartFetcher.UNTRIED_TIMEOUT; i++) {
            fresh.tick();
        }
        fresh.ask(1, Long.MAX_VALUE, 0, (to, request) -> asked.add(to));

        assertThat(asked).containsExactly(A, B);
    }

    @Test
    void aRequestWaitsOnlyBrieflyForAnUnknownNodeThatTurnsOutToBeBehind() {
        EntryFetcher fresh = new EntryFetcher(Donors.ALL, new TransferSettings(CHUNK, WINDOW, 0, 0, 0));
        fresh.sources(List.of(A, B));
        fresh.follow(Optional.of(B));
        fresh.heard(B, 35);
        List<NodeId> asked = new ArrayList<>();
        fresh.ask(35, 35, 0, (to, request) -> asked.add(to));

        fresh.heard(A, 33);
        for (int i = 0; i <= PartFetcher.UNTRIED_TIMEOUT; i++) {
            fresh.tick();
        }
        fresh.ask(35, 35, 0, (to, request) -> asked.add(to));

        assertThat(asked).containsExactly(A, B);
    }

    @Test
    void aKnownLevelDonorKeepsItsRequestWhenTheLeaderReportsFirst() {
        EntryFetcher fresh = new EntryFetcher(Donors.ALL, new TransferSettings(CHUNK, WINDOW, 0, 0, 0));
        fresh.sources(List.of(A, B));
        fresh.follow(Optional.of(B));
        fresh.heard(A, 34);
        fresh.heard(B, 34);
        List<NodeId> asked = new ArrayList<>();
        fresh.ask(35, 35, 0, (to, request) -> asked.add(to));

        fresh.heard(B, 35);
        for (int i = 0; i <= PartFetcher.UNTRIED_TIMEOUT; i++) {
            fresh.tick();
        }
        fresh.ask(35, 35, 0, (to, request) -> asked.add(to));

        assertThat(asked).containsExactly(A);
    }

    @Test
    void aDeadNodeIsNotAskedFirstAgainAfterASnapshot() {
        NodeId dead = NodeId.of("dead");
        pulls.sources(List.of(A, dead));
        pulls.follow(Optional.of(A));
        assertThat(ask(1, 0)).extracting(Asked::donor).containsExactly(dead);

        pulls.inOrder(500);

        assertThat(ask(501, 0)).extracting(Asked::donor).containsOnly(A);
    }

    @Test
    void whatComesOutOfOrderWaitsForWhatIsMissing() {
        ask(1, 0);
        comes(B, 65, 64, 1);
        assertThat(pulls.inOrder(0)).isEmpty();
        comes(A, 1, 64, 1);
        assertThat(pulls.inOrder(0)).extracting(EntryRange::first).containsExactly(1L, 65L);
    }

    @Test
    void theRestOfAPartThatWasCutShortIsAskedForFirst() {
        ask(1, 0);
        comes(A, 1, 10, 100);
        assertThat(pulls.inOrder(0)).hasSize(1);
        assertThat(ask(11, 0))
                .first()
                .extracting(Asked::request)
                .extracting(FetchRequest::first)
                .isEqualTo(11L);
    }

    @Test
    void piecesBecomeAsLargeAsDonorsGive() {
        ask(1, 0);
        comes(A, 1, 10, 100);
        List<FetchRequest> next = ask(11, 0).stream().map(Asked::request).toList();
        assertThat(next).allMatch(request -> request.last() - request.first() < 10);
        comes(A, 11, 10, 1);
        assertThat(ask(21, 0))
                .anyMatch(asked -> asked.request().last() - asked.request().first() >= 10);
    }

    /** Downloads from one donor, and returns the most bytes that were requested at a time. */
    private long maxRequested(int roundTripTicks, int bytesPerTick, int entryBytes) {
        record Answer(FetchRequest request, int count, long at) {}
        int stored = (int) EntryRange.of(1, EntryBlock.of(EntryKind.COMMAND, 1, new byte[entryBytes]))
                .bytes();
        EntryFetcher fetcher = new EntryFetcher(Donors.ALL, TransferSettings.DEFAULT);
        fetcher.sources(List.of(A));
        fetcher.heard(A, 1_000_000);
        Deque<Answer> answers = new ArrayDeque<>();
        long last = 0;
        long max = 0;
        for (long now = 0; last * stored < 5_000_000; now++) {
            while (!answers.isEmpty() && answers.peek().at <= now) {
                Answer answer = answers.remove();
                fetcher.came(A, response(answer.request.first(), answer.count, entryBytes));
                last += fetcher.inOrder(last).stream()
                        .mapToLong(EntryRange::count)
                        .sum();
            }
            long earliest = now + roundTripTicks;
            fetcher.ask(last + 1, Long.MAX_VALUE, 0, (to, request) -> {
                int count = (int)
                        Math.min(request.last() - request.first() + 1, TransferSettings.DEFAULT.chunkBytes() / stored);
                long begin = answers.isEmpty() ? earliest : Math.max(earliest, answers.getLast().at);
                answers.add(new Answer(request, count, begin + (long) count * stored / bytesPerTick));
            });
            max = Math.max(max, answers.stream().mapToLong(Answer::count).sum() * stored);
            fetcher.tick();
        }
        return max;
    }

    @ParameterizedTest
    @CsvSource({"4, 100", "4, 1000", "4, 20000", "20, 100", "20, 1000"})
    void aLongLinkGetsFourRequestsOfAlmostAChunk(int roundTripTicks, int entryBytes) {
        long chunk = TransferSettings.DEFAULT.chunkBytes();

        assertThat(maxRequested(roundTripTicks, 1_000_000, entryBytes)).isBetween(chunk * 34 / 10, 4 * chunk);
    }

    @Test
    void aLinkBelowAMegabytePerSecondNeverCarriesMoreThanTwoChunks() {
        for (int roundTripTicks : new int[] {0, 4, 20}) {
            for (int bytesPerTick : new int[] {6_000, 8_000, 10_000}) {
                for (int entryBytes : new int[] {100, 1_000, 1_900, 3_000, 60_000}) {
                    assertThat(maxRequested(roundTripTicks, bytesPerTick, entryBytes))
                            .as("%d ticks, %d bytes a tick, entries of %d", roundTripTicks, bytesPerTick, entryBytes)
                            .isLessThanOrEqualTo(2L * TransferSettings.DEFAULT.chunkBytes());
                }
            }
        }
    }

    /** A pause of the process counts as one tick, so its answer seems to have taken no time. */
    @Test
    void aWindowRecoversFromAnAnswerThatSeemedTooFast() {
        DonorWindow window = new DonorWindow();
        window.measured(0, 1, 16);

        for (int i = 0; i < 4; i++) {
            window.measured(15, window.size(), 16);
        }

        assertThat(window.size()).isEqualTo(16);
    }

    @Test
    void aWindowClosesWhenAnswersWaitInAQueue() {
        DonorWindow window = new DonorWindow();
        window.measured(4, 2, 16);
        window.measured(4, 4, 16);

        window.measured(20, 8, 16);

        assertThat(window.size()).isEqualTo(7);
    }

    @Test
    void nothingIsAskedForBeyondTheWindowButWhatEverythingWaitsFor() {
        assertThat(ask(1, WINDOW + 1)).isEmpty();
        ask(1, 0);
        comes(B, 65, 40, 100);
        comes(B, 193, 40, 100);
        pulls.lost(A);
        List<Asked> asked = ask(1, 0);
        assertThat(asked)
                .extracting(Asked::request)
                .extracting(FetchRequest::first)
                .containsExactly(1L);
    }

    @Test
    void whoIsSilentIsGivenMoreTimeWhenItIsHeardOfAgain() {
        ask(1, 0);
        for (int i = 0; i <= PartFetcher.TIMEOUT; i++) {
            pulls.tick();
        }
        assertThat(pulls.known()).isZero();
        pulls.heard(A, 1_000);
        assertThat(ask(1, 0)).isNotEmpty().allMatch(asked -> asked.donor().equals(A));
        for (int i = 0; i <= PartFetcher.TIMEOUT; i++) {
            pulls.tick();
        }
        assertThat(pulls.known()).as("not late yet").isEqualTo(1_000);
        for (int i = 0; i <= PartFetcher.TIMEOUT; i++) {
            pulls.tick();
        }
        assertThat(pulls.known()).isZero();
    }

    @Test
    void anAnswerThatNobodyAskedForCountsForNothing() {
        comes(A, 1, 10, 1);
        assertThat(pulls.inOrder(0)).isEmpty();
        ask(1, 0);
        comes(A, 2, 10, 1);
        assertThat(pulls.inOrder(0)).isEmpty();
    }

    @Test
    void moreThanWasAskedForIsCutOff() {
        ask(1, 0);
        comes(A, 1, 70, 1);
        assertThat(pulls.inOrder(0)).extracting(EntryRange::last).containsExactly(64L);
    }

    /** Two lagging nodes asked each other forever, because a waiting node without a log could have the next entry. */
    @Test
    void aNodeThatNeverAnswersDoesNotKeepTheLeaderFromBeingAsked() {
        NodeId silent = NodeId.of("c");
        pulls.sources(List.of(A, B, silent));
        pulls.came(A, new FetchResponse(1_000, Optional.of(B), 1, EntryRange.EMPTY));
        pulls.heard(B, 2_000);
        List<NodeId> asked = new ArrayList<>();
        for (int i = 0; i <= 4 * PartFetcher.TIMEOUT; i++) {
            ask(1_001, 0).forEach(one -> asked.add(one.donor));
            pulls.tick();
            pulls.heard(A, 1_000);
        }
        assertThat(asked).contains(silent, B);
    }
}
