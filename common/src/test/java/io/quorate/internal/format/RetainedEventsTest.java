package io.quorate.internal.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.SnapshotFormat.Frozen;
import io.quorate.internal.format.RetainedEvents.Section;
import io.quorate.spi.MalformedException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class RetainedEventsTest {
    private static final int RETAINED = 40_000;

    private final Random random = new Random(Long.getLong("quorate.seed", 1));

    /** Adds events of all sizes to two classes, with gaps between their positions. */
    private static RetainedEvents emit(RetainedEvents events, long seed, int count) {
        Random sizes = new Random(seed);
        for (int i = 0; i < count; i++) {
            if (sizes.nextInt(50) == 0) {
                events.floor += 1_000;
                events.addGap(events.newest, events.floor);
            }
            long position = events.newest = ++events.floor;
            byte[] event = new byte[sizes.nextInt(1 << sizes.nextInt(16))];
            sizes.nextBytes(event);
            events.ring(sizes.nextBoolean() ? "20" : "3/20").add(position, position / 3, position / 7, event, RETAINED);
        }
        return events;
    }

    private static byte[] bytes(Frozen view) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        view.save(out);
        return out.toByteArray();
    }

    private static RetainedEvents load(byte[] bytes) throws IOException {
        RetainedEvents events = new RetainedEvents();
        events.load(new ByteArrayInputStream(bytes));
        return events;
    }

    private static void assertRefused(byte[] bytes) {
        assertThatThrownBy(() -> load(bytes))
                .isInstanceOf(MalformedException.class)
                .hasMessageStartingWith("the events are damaged: ");
    }

    @Test
    void aLoadChangesNoLaterByteAndLaterEventsChangeNoView() throws IOException {
        RetainedEvents steady = new RetainedEvents();
        RetainedEvents reloaded = new RetainedEvents();
        for (int round = 0; round < 100; round++) {
            long seed = random.nextLong();
            Frozen view = steady.freeze();
            byte[] before = bytes(reloaded.freeze());
            reloaded = emit(load(before), seed, round % 10);
            emit(steady, seed, round % 10);
            assertThat(Arrays.mismatch(bytes(view), before))
                    .as("round %d", round)
                    .isNegative();
        }
        assertThat(steady.rings.get("20").dropped).isPositive();
    }

    @Test
    void aCheckpointEqualsALoadForAllConsumersAndChangesNoView() throws IOException {
        RetainedEvents events = new RetainedEvents();
        for (int round = 0; round < 100; round++) {
            byte[] committed = bytes(events.freeze());
            events.setCheckpoint();
            emit(events, random.nextLong(), round % 10 * round % 60);
            List<Long> undone = lastPositions(events, events.newest);
            Frozen view = events.freeze();
            byte[] viewed = bytes(view);
            long newestUndone = events.newest;

            events.clear();
            assertThat(events.restoreCheckpoint()).isTrue();
            RetainedEvents loaded = load(committed);
            assertThat(Arrays.mismatch(bytes(events.freeze()), committed)).isNegative();
            assertThat(lastPositions(events, newestUndone))
                    .as("a consumer had searched %s", undone)
                    .isEqualTo(lastPositions(loaded, newestUndone));

            long seed = random.nextLong();
            byte[] next = bytes(emit(events, seed, 3).freeze());
            assertThat(Arrays.mismatch(next, bytes(emit(loaded, seed, 3).freeze())))
                    .isNegative();
            assertThat(Arrays.mismatch(bytes(view), viewed)).isNegative();
        }
        assertThat(events.rings.get("20").dropped).isPositive();
        assertThat(events.restoreCheckpoint()).isFalse();
    }

    /** Searches as a consumer does, which leaves a bookmark in each page that it visits. */
    private static List<Long> lastPositions(RetainedEvents events, long upTo) {
        return new TreeMap<>(events.rings)
                .values().stream().map(ring -> ring.lastUpTo(upTo)).toList();
    }

    @Test
    void damagedBytesAreRefused() throws IOException {
        byte[] whole = bytes(emit(new RetainedEvents(), random.nextLong(), 200).freeze());
        for (int i = 0; i < 1_000; i++) {
            byte[] damaged = whole.clone();
            int at = random.nextInt(i % 2 == 0 ? 200 : whole.length);
            damaged[at] ^= (byte) (1 + random.nextInt(255));
            assertRefused(damaged);
            assertRefused(Arrays.copyOf(whole, at));
        }
        assertRefused(Arrays.copyOf(whole, whole.length + 1));
    }

    @Test
    void aMissingRepeatedOrMovedPageIsRefused() {
        List<Section> whole = emit(new RetainedEvents(), random.nextLong(), 200).sections(0);
        assertThat(whole).hasSizeGreaterThan(5);
        for (int page = 1; page < whole.size() - 1; page++) {
            List<List<Section>> damaged =
                    List.of(new ArrayList<>(whole), new ArrayList<>(whole), new ArrayList<>(whole));
            damaged.get(0).remove(page);
            damaged.get(1).add(page, whole.get(page));
            Collections.swap(damaged.get(2), page, page + 1);
            for (List<Section> sections : damaged) {
                ByteArrayOutputStream out = new ByteArrayOutputStream();
                sections.forEach(section -> out.writeBytes(section.bytes()));
                assertRefused(out.toByteArray());
            }
        }
    }
}
