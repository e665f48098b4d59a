package io.quorate.internal.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.internal.Tasks;
import io.quorate.internal.data.LogTime;
import io.quorate.internal.log.FakeSnapshots;
import io.quorate.internal.state.SnapshotHead;
import io.quorate.spi.EntryRange;
import io.quorate.spi.Mark;
import io.quorate.spi.Recovery;
import io.quorate.spi.Snapshot;
import io.quorate.spi.SnapshotStore.Published;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FetchedSnapshotsTest {
    private static final Configuration CONFIGURATION =
            Configuration.genesis("toy", List.of(new Member(NodeId.of("n1"), new UUID(0, 1), "n1:1")));
    private final FakeSnapshots store = new FakeSnapshots();
    private final Tasks lane = new Tasks();
    private final Tasks loop = new Tasks();
    private final SnapshotCatalog catalog = new SnapshotCatalog(store, lane);
    private final List<Snapshot> installed = new ArrayList<>();
    private final FetchedSnapshots fetchedSnapshots = new FetchedSnapshots(catalog, lane, loop);
    private boolean hasAUse;
    private long decided;
    private long epoch = CONFIGURATION.epoch();
    private int asked;
    private Snapshot own;

    private boolean restored(Mark mark, Configuration inForce) {
        asked++;
        assertThat(inForce).isEqualTo(CONFIGURATION);
        assertThat(marks()).as("published before the protocol hears of it").contains(mark);
        assertThat(catalog.newest()).as("the older one stays until then").contains(own);
        return hasAUse;
    }

    @BeforeEach
    void begin() throws IOException {
        own = published(4, false);
        catalog.add(own);
    }

    private Snapshot published(long index, boolean fetched) throws IOException {
        Mark mark = new Mark(index, 1);
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        new SnapshotHead(mark, 0, LogTime.BEGIN, 1, CONFIGURATION, new TreeMap<>(), List.of()).write(content);
        Snapshot snapshot = new Snapshot(mark, content.size(), 7);
        store.contents.put(new Published(snapshot, fetched), content.toByteArray());
        return snapshot;
    }

    private List<Mark> marks() {
        return store.list().stream()
                .map(Published::snapshot)
                .map(Snapshot::mark)
                .toList();
    }

    private Snapshot came(long index) throws IOException {
        Snapshot snapshot = published(index, true);
        fetchedSnapshots.add(snapshot);
        run();
        return snapshot;
    }

    private void run() {
        lane.runAll();
        loop.runAll();
        if (fetchedSnapshots.awaitsJudgement()) {
            fetchedSnapshots.judge(epoch, decided, this::restored).ifPresent(snapshot -> {
                assertThat(catalog.pin(snapshot.mark())).as("can be read").isTrue();
                installed.add(snapshot);
            });
        }
        lane.runAll();
    }

    @Test
    void whatTheProtocolGoesOnFromTakesThePlaceOfOlderOnes() throws IOException {
        hasAUse = true;
        Snapshot fetched = came(9);
        assertThat(installed).containsExactly(fetched);
        assertThat(catalog.all()).containsExactly(fetched);
        assertThat(marks()).containsExactly(fetched.mark());
    }

    /** Without the older snapshot, the log would have no beginning. */
    @Test
    void whatIsOfNoUseYetTakesNobodysPlaceAndANewStartDoesWithoutIt() throws IOException {
        Snapshot fetched = came(9);
        assertThat(asked).isEqualTo(1);
        assertThat(installed).isEmpty();
        assertThat(catalog.all()).containsExactly(own);
        assertThat(catalog.isAside(fetched)).isTrue();
        StartSnapshot found = startBehind(4);
        assertThat(found.own()).contains(own);
        assertThat(found.fetched()).containsExactly(new StartSnapshot.Fetched(fetched, CONFIGURATION));
        assertThat(found.choose((mark, there) -> false)).contains(own);
    }

    private StartSnapshot startBehind(long base) throws IOException {
        return StartSnapshot.of(new Recovery(new Mark(base, 1), EntryRange.EMPTY, Map.of()), store);
    }

    /** The newest one belongs to an epoch that this replica does not know. */
    @Test
    void aStartGoesOnFromAnOlderOneIfTheProtocolHasNoUseForTheNewest() throws IOException {
        Snapshot older = published(9, true);
        published(12, true);
        assertThat(startBehind(6).choose((mark, there) -> mark.index() < 12)).contains(older);
    }

    @Test
    void aStartIgnoresWhatIsOfAnotherFormatUnlessTheLogNeedsIt() throws IOException {
        store.contents.get(new Published(published(9, true), true))[4]++;
        StartSnapshot found = startBehind(4);
        assertThat(found.fetched()).isEmpty();
        assertThat(found.own()).contains(own);
        Recovery needy = new Recovery(new Mark(6, 1), EntryRange.EMPTY, Map.of());
        assertThat(StartSnapshot.of(needy, store).problem(needy, false))
                .hasValueSatisfying(problem -> assertThat(problem).contains("cannot read the snapshot at entry 9"));
    }

    @Test
    void itIsAskedForAgainWhenAnotherEpochBegins() throws IOException {
        Snapshot fetched = came(9);
        hasAUse = true;
        fetchedSnapshots.judgeAgain();
        assertThat(lane.size()).as("the snapshot is not read again").isZero();
        run();
        assertThat(installed).containsExactly(fetched);
        assertThat(catalog.all()).containsExactly(fetched);
        fetchedSnapshots.judgeAgain();
        run();
        assertThat(asked).as("not asked again after it was added").isEqualTo(2);
    }

    @Test
    void whatIsAllDecidedIsKeptThoughTheProtocolHasNoUseForIt() throws IOException {
        decided = 9;
        Snapshot fetched = came(9);
        assertThat(installed).isEmpty();
        assertThat(catalog.all()).containsExactly(fetched);
    }

    /**
     * The snapshot ends with the stop-sign, which is in the log but not on disk. The next start could not continue from
     * it.
     */
    @Test
    void whatIsOfALaterEpochTakesNobodysPlaceThoughAllOfItIsDecided() throws IOException {
        decided = 9;
        epoch--;
        Snapshot fetched = came(9);
        assertThat(marks()).contains(own.mark());
        epoch++;
        fetchedSnapshots.judgeAgain();
        run();
        assertThat(marks()).containsExactly(fetched.mark());
    }

    @Test
    void oneWaitsAtMost() throws IOException {
        Snapshot first = came(9);
        Snapshot second = came(12);
        assertThat(catalog.isAside(first)).isFalse();
        assertThat(marks()).containsExactlyInAnyOrder(own.mark(), second.mark());
    }

    /** The store has one file for both. */
    @Test
    void anotherOneWithTheSameMarkIsNotDeletedInsteadOfTheFirst() throws IOException {
        Snapshot first = came(9);
        byte[] content = store.contents.remove(new Published(first, true));
        Snapshot second = new Snapshot(first.mark(), content.length, first.checksum() + 1);
        store.contents.put(new Published(second, true), content);
        fetchedSnapshots.add(second);
        run();
        assertThat(marks()).contains(second.mark());
        assertThat(asked).isEqualTo(2);
    }

    @Test
    void whatIsOlderThanAnOwnOneWaitsNoMore() throws IOException {
        Snapshot fetched = came(9);
        Snapshot newer = published(10, false);
        catalog.add(newer);
        run();
        assertThat(catalog.isAside(fetched)).isFalse();
        assertThat(marks()).containsExactly(newer.mark());
    }

    @Test
    void anOwnOneThatEndsAtTheSamePlaceIsNotDeletedWithTheOneThatWaits() throws IOException {
        Snapshot fetched = came(9);
        Snapshot same = published(9, false);
        catalog.add(same);
        run();
        assertThat(catalog.isAside(fetched)).isFalse();
        assertThat(marks()).containsExactly(same.mark());
    }

    @Test
    void whatIsOfAnotherFormatGoes() throws IOException {
        Snapshot fetched = published(9, true);
        store.contents.get(new Published(fetched, true))[4]++;
        fetchedSnapshots.add(fetched);
        run();
        assertThat(asked).isZero();
        assertThat(catalog.isAside(fetched)).isFalse();
        assertThat(marks()).containsExactly(own.mark());
    }

    @Test
    void whatIsGoneUntilItsHeadIsReadIsNotAskedFor() throws IOException {
        Snapshot fetched = published(9, true);
        hasAUse = true;
        fetchedSnapshots.add(fetched);
        lane.runAll();
        catalog.discard(fetched);
        run();
        assertThat(asked).isZero();
        assertThat(installed).isEmpty();
    }
}
