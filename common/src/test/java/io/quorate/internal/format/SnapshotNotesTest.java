package io.quorate.internal.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.SnapshotFormat;
import io.quorate.api.SnapshotFormat.Frozen;
import io.quorate.api.StateMachine;
import io.quorate.spi.MalformedException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Saves and loads applications of four states: the application's own, its part 1, a part within that, and its part 2. A word
 * such as {@code cgcg} says for each state if its format is generated, or a custom one that reads to the end of its stream.
 */
class SnapshotNotesTest {
    private static final int MANY = 30_000;

    static final class State {
        final ArrayList<long[]> first = new ArrayList<>();
        final ArrayList<long[]> second = new ArrayList<>();
        transient byte[] custom = new byte[0];

        Void fill(int count) {
            for (int i = 0; i < count; i++) {
                first.add(new long[] {i});
                second.add(first.get(i));
            }
            custom = new byte[count];
            return null;
        }

        long shared() {
            return IntStream.range(0, first.size())
                    .filter(i -> first.get(i) == second.get(i))
                    .count();
        }
    }

    interface Fill extends Command<State, Void> {
        int count();

        @Override
        default Void apply(State state, Context context) {
            return state.fill(count());
        }
    }

    record OfOwn(int count) implements Fill {}

    record OfFirst(int count) implements Fill {}

    record OfInner(int count) implements Fill {}

    record OfSecond(int count) implements Fill {}

    private static final class Custom implements SnapshotFormat<State> {
        @Override
        public void save(State state, OutputStream out) throws IOException {
            out.write(state.custom);
        }

        @Override
        public State load(InputStream in) throws IOException {
            State state = new State();
            state.custom = in.readAllBytes();
            return state;
        }
    }

    private static final class Nested {
        final String formats;
        final StateMachine<State> inner;
        final StateMachine<State> first;
        final StateMachine<State> second;
        final Application<State> application;

        Nested(String formats) {
            this.formats = formats;
            inner = machine(2).command(1, OfInner.class);
            first = machine(1).command(1, OfFirst.class).with(2, inner);
            second = machine(3).command(1, OfSecond.class);
            application =
                    new Application<>(machine(0).with(1, first).with(2, second).command(3, OfOwn.class));
        }

        private StateMachine<State> machine(int place) {
            StateMachine<State> machine = StateMachine.of(State::new);
            return formats.charAt(place) == 'g' ? machine : machine.snapshots(new Custom());
        }

        Nested filled(int count) {
            Stream.of(new OfOwn(count), new OfFirst(count + 1), new OfInner(count + 2), new OfSecond(count + 3))
                    .forEach(fill -> application.apply(fill, null));
            return this;
        }

        List<State> states() {
            return Stream.of(
                            application,
                            application.part(first),
                            application.part(first).part(inner),
                            application.part(second))
                    .map(one -> one.<State>ask(state -> state))
                    .toList();
        }

        Nested loaded(byte[] snapshot) throws IOException {
            application.load(new ByteArrayInputStream(snapshot));
            return this;
        }

        /** Returns for each state the number of shared values, or of the bytes that its custom format has. */
        List<Long> content() {
            return IntStream.range(0, 4)
                    .mapToObj(i -> formats.charAt(i) == 'g' ? states().get(i).shared() : states().get(i).custom.length)
                    .toList();
        }

        byte[] whole() {
            return Snapshots.of(application);
        }

        byte[] compared() throws IOException {
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            application.save(SnapshotNotes.without(out));
            return out.toByteArray();
        }

        Optional<NotesPlace> find(byte[] snapshot) throws IOException {
            return NotesPlace.find(application, () -> new ByteArrayInputStream(snapshot), in -> {});
        }
    }

    static Stream<String> withNotes() {
        return IntStream.range(1, 16)
                .mapToObj(bits -> Integer.toBinaryString(16 + bits)
                        .substring(1)
                        .replace('0', 'c')
                        .replace('1', 'g'));
    }

    @ParameterizedTest
    @MethodSource("withNotes")
    void eachGeneratedFormatGetsItsNotesAndNoCustomFormatGetsAny(String formats) throws IOException {
        byte[] snapshot = new Nested(formats).filled(MANY).whole();

        assertThat(new Nested(formats).loaded(snapshot).content())
                .containsExactly(MANY + 0L, MANY + 1L, MANY + 2L, MANY + 3L);
    }

    @ParameterizedTest
    @MethodSource("withNotes")
    void theComparedBytesAreAllOthersThanTheNotes(String formats) throws IOException {
        Nested saved = new Nested(formats).filled(MANY);
        byte[] whole = saved.whole();
        NotesPlace place = saved.find(whole).orElseThrow();

        byte[] others = joined(
                Arrays.copyOf(whole, (int) place.from()), Arrays.copyOfRange(whole, (int) place.to(), whole.length));

        assertThat(others).isEqualTo(saved.compared());
        assertThat(saved.find(others)).isEmpty();
        assertThat(new Nested(formats).loaded(others).states()).allMatch(state -> state.shared() == 0);
    }

    @Test
    void aStateThatNeedsNoNotesHasNoFooter() throws IOException {
        Nested unshared = new Nested("gggg");
        unshared.states().get(0).first.add(new long[1]);

        assertThat(unshared.whole()).isEqualTo(unshared.compared());
    }

    @Test
    void aViewHasTheSameNotes() throws IOException {
        Nested saved = new Nested("gggg").filled(3);
        byte[] whole = saved.whole();
        ByteArrayOutputStream out = new ByteArrayOutputStream();

        try (Frozen view = saved.application.freeze().orElseThrow()) {
            saved.states().forEach(state -> state.second.clear());
            view.save(out);
        }

        assertThat(out.toByteArray()).isEqualTo(whole);
    }

    @Test
    void postponedNotesDescribeTheStateThatWasSaved() throws IOException {
        Nested saved = new Nested("gggg").filled(3);
        byte[] whole = saved.whole();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        SnapshotNotes.Postponing out = new SnapshotNotes.Postponing(bytes);

        saved.application.save(out);
        assertThat(bytes.toByteArray()).isEqualTo(saved.compared());
        saved.states().forEach(state -> state.second.clear());
        out.finish();

        assertThat(bytes.toByteArray()).isEqualTo(whole);
    }

    @Test
    void notesWithoutEnoughHeapFailTheSnapshotButNoComparison() throws IOException {
        Frozen own = out -> SnapshotNotes.write(
                () -> {
                    throw new OutOfMemoryError("thrown by the test");
                },
                out);
        Frozen state = new WholeState(new TreeMap<>(), own, false, true);
        SnapshotNotes.Postponing out = new SnapshotNotes.Postponing(OutputStream.nullOutputStream());

        state.save(SnapshotNotes.without(OutputStream.nullOutputStream()));
        state.save(out);

        assertThatThrownBy(out::finish).isInstanceOf(OutOfMemoryError.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"cccc", "cggc", "gccc"})
    void bytesOfTheApplicationThatLookLikeNotesStayItsOwn(String formats) throws IOException {
        byte[] imitation = new Nested("gggg").filled(3).whole();
        Nested saved = new Nested(formats).filled(3);
        saved.states().forEach(state -> state.custom = imitation);
        byte[] old = saved.compared();

        Nested loaded = new Nested(formats).loaded(old);

        assertThat(saved.find(old)).isEmpty();
        assertThat(loaded.compared()).isEqualTo(old);
        assertThat(loaded.states()).allMatch(state -> state.shared() == 0);
    }

    @ParameterizedTest
    @MethodSource("withNotes")
    void eventsThatLookLikeNotesLeaveTheRealOnesAlone(String formats) throws IOException {
        Nested saved = new Nested(formats).filled(3);
        RetainedEvents events = saved.application.feed().retained();
        events.newest = ++events.floor;
        events.ring("20").add(1, 1, 1, new Nested("gggg").filled(5).whole(), 1 << 20);

        Nested loaded = new Nested(formats).loaded(saved.whole());

        assertThat(loaded.content()).containsExactly(3L, 4L, 5L, 6L);
        assertThat(loaded.application.feed().retained().bytes()).isEqualTo(events.bytes());
        assertThat(loaded.whole()).isEqualTo(saved.whole());
        assertThat(saved.find(saved.compared())).isEmpty();
    }

    /** An application can choose an event that gives its page any checksum. */
    @ParameterizedTest
    @ValueSource(strings = {"cccc", "gggg"})
    void eventsThatEndLikeAFooterAreNotTakenForNotes(String formats) throws IOException {
        byte[] imitation = new Nested("gggg").filled(3).whole();
        Map<Integer, Frozen> events = Map.of(WholeState.EVENTS, out -> out.write(imitation));
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();

        new WholeState(new TreeMap<>(events), out -> {}, false, false).save(bytes);

        assertThat(new Nested(formats).find(bytes.toByteArray())).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"gggg", "cggg", "ccgc"})
    void notesOfAnUnknownVersionAreRefusedWithAdvice(String formats) throws IOException {
        Nested saved = new Nested(formats).filled(3);
        byte[] snapshot = saved.whole();
        int end = (int) saved.find(snapshot).orElseThrow().sectionTo();
        ByteBuffer.wrap(snapshot).putInt(end - Long.BYTES - Integer.BYTES, 2);

        assertThatThrownBy(() -> saved.loaded(snapshot))
                .isInstanceOf(MalformedException.class)
                .hasMessageContainingAll("version 2", "start the release that wrote it");
    }

    @ParameterizedTest
    @ValueSource(strings = {"gggg", "cggg", "ccgc"})
    void anyDamageToTheNotesFailsTheLoad(String formats) throws IOException {
        Random random = new Random(Long.getLong("quorate.seed", 1));
        Nested saved = new Nested(formats).filled(3);
        byte[] whole = saved.whole();
        NotesPlace place = saved.find(whole).orElseThrow();
        for (int at = (int) place.from(); at < place.to(); at++) {
            byte[] changed = whole.clone();
            changed[at] ^= (byte) (1 + random.nextInt(255));
            assertIsRefused(saved, changed, "a change at " + at);
            if (at > place.from()) {
                assertIsRefused(saved, Arrays.copyOf(whole, at), "an end at " + at);
            }
        }
    }

    private static void assertIsRefused(Nested application, byte[] damaged, String what) {
        assertThatThrownBy(() -> application.loaded(damaged), what)
                .isInstanceOfAny(MalformedException.class, IOException.class);
    }

    /** A checksum that fits does not make the lengths trustworthy. */
    @Test
    void entriesWithAValidChecksumAreReadOrRefusedWithoutFillingTheHeap() throws IOException {
        Random random = new Random(Long.getLong("quorate.seed", 1));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        new NotesSection(Map.of(List.of(1, 2), new byte[9])).write(out);
        int length = out.size() - NotesSection.FOOTER_BYTES;
        int refused = 0;
        for (int i = 0; i < 2_000; i++) {
            byte[] section = out.toByteArray();
            section[random.nextInt(length)] = (byte) random.nextInt();
            CRC32C checksum = new CRC32C();
            checksum.update(section, 0, length);
            ByteBuffer.wrap(section).putInt(length + Long.BYTES, (int) checksum.getValue());
            try {
                NotesSection read = NotesSection.read(() -> new ByteArrayInputStream(section), 0, section.length);
                assertThat(read.length()).isEqualTo(section.length);
            } catch (MalformedException e) {
                refused++;
            }
        }
        assertThat(refused).isBetween(1, 1_999);
    }

    private static byte[] joined(byte[] first, byte[] second) {
        return ByteBuffer.allocate(first.length + second.length)
                .put(first)
                .put(second)
                .array();
    }
}
