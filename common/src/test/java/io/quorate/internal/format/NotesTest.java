package io.quorate.internal.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.StateMachine;
import io.quorate.spi.MalformedException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;

/** The bytes of notes and of plain classes, which every later release must read. */
class NotesTest {
    private static final int SEEDS = Integer.getInteger("simulator.seeds", 100);
    private static final int CHANGES = 80;

    static final class Order {
        long id;
        Order next;
        List<String> tags;
    }

    static final class Book {
        final ArrayList<Order> orders = new ArrayList<>();
        final ArrayList<List<String>> lists = new ArrayList<>();
        final ArrayList<String> top = new ArrayList<>();
        int[] counts = new int[1];
    }

    private static final StateMachine<Book> MACHINE = StateMachine.of(Book::new).value(7, Order.class);
    private static final Application<Book> LOADING = new Application<>(MACHINE);
    private static final String BLOCKS =
            "000000000000000b056c6973747301020261010000000b066f7264657273070107010000000702003703" + "0a07010000000100";
    private static final String NOTES =
            "01c7a2c2c20b020103746f70010106636f756e7473020200056c697374730107020201000400010002"
                    + "003701670200e1036cff";

    private static Application<Book> sample() {
        return Snapshots.with(MACHINE, book -> {
            Order order = new Order();
            order.id = 5;
            order.next = order;
            order.tags = new LinkedList<>();
            book.orders.addAll(List.of(order, order));
            book.lists.addAll(List.of(order.tags, List.of("a"), book.top));
        });
    }

    /** Loads the blocks of the sample with any notes. */
    private static Book load(byte[] notes) {
        ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
        snapshot.writeBytes(HexFormat.of().parseHex(BLOCKS));
        try {
            SnapshotNotes.write(() -> notes, snapshot);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Snapshots.load(LOADING, snapshot.toByteArray());
        return Snapshots.state(LOADING);
    }

    @Test
    void theStoredSampleLoads() {
        Book book = load(HexFormat.of().parseHex(NOTES));

        Order order = book.orders.get(0);
        assertThat(order.id).isEqualTo(5);
        assertThat(order).isSameAs(order.next).isSameAs(book.orders.get(1));
        assertThat(order.tags).isInstanceOf(LinkedList.class).isSameAs(book.lists.get(0));
        assertThat(book.lists.get(1)).containsExactly("a").hasSameClassAs(List.of("a"));
        assertThat(book.lists.get(2)).isSameAs(book.top);
    }

    @Test
    void thisReleaseWritesTheStoredSample() {
        assertThat(HexFormat.of().formatHex(Snapshots.compared(sample()))).isEqualTo(BLOCKS);
        assertThat(HexFormat.of().formatHex(Snapshots.of(sample())))
                .startsWith(BLOCKS)
                .contains(NOTES);
    }

    @Test
    void theCodesOfFlavoursNeverChange() {
        assertThat(IntStream.range(0, Flavour.values().length)
                        .mapToObj(code -> Flavour.ofCode(code).name()))
                .startsWith(("DECLARED LIST_OF UNMODIFIABLE EMPTY SINGLETON FIXED_SIZE READ_ONLY LINKED VECTOR STACK"
                                + " COPY_ON_WRITE CONCURRENT KOTLIN_EMPTY")
                        .split(" "));
    }

    @Test
    void aLoadedStateBehavesLikeOneThatWasNeverLoaded() {
        Application<RandomGraph> running = new Application<>(RandomGraph.MACHINE);
        Application<RandomGraph> loaded = new Application<>(RandomGraph.MACHINE);
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            running.empty();
            loaded.empty();
            for (int step = 0; step < CHANGES; step++) {
                long change = random.nextLong();
                assertThat(Snapshots.state(loaded).change(change))
                        .as("seed %d, step %d", seed, step)
                        .isEqualTo(Snapshots.state(running).change(change));
                if (random.nextInt(3) == 0) {
                    assertThat(Snapshots.compared(loaded))
                            .as("seed %d, step %d", seed, step)
                            .isEqualTo(Snapshots.compared(running));
                    Snapshots.load(loaded, random.nextBoolean() ? Snapshots.of(loaded) : Snapshots.ofView(loaded));
                }
            }
        }
    }

    @Test
    void everyChangedBitInTheNotesIsFound() {
        byte[] valid = HexFormat.of().parseHex(NOTES);
        for (int bit = 0; bit < valid.length * Byte.SIZE; bit++) {
            byte[] notes = valid.clone();
            notes[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
            assertThatThrownBy(() -> load(notes))
                    .isInstanceOf(MalformedException.class)
                    .hasMessageContaining("damaged");
        }
    }

    @Test
    void theNotesOfAnotherSnapshotAreRefused() {
        byte[] snapshot = Snapshots.of(sample());
        snapshot[HexFormat.of().formatHex(snapshot).indexOf("0261") / 2 + 1] = 'b'; // The item of List.of.

        assertThatThrownBy(() -> Snapshots.load(sample(), snapshot))
                .isInstanceOf(MalformedException.class)
                .hasMessageContaining("does not have the checksum in its notes");
    }

    @Test
    void theNotesOfALaterFormatAreRefused() {
        byte[] notes = HexFormat.of().parseHex(NOTES);
        notes[0] = 2;

        assertThatThrownBy(() -> load(withChecksum(notes))).hasMessageContainingAll("format 2", "use the release");
    }

    static byte[] withChecksum(byte[] notes) {
        CRC32C sum = new CRC32C();
        sum.update(notes, 0, notes.length - Integer.BYTES);
        return ByteBuffer.wrap(notes)
                .putInt(notes.length - Integer.BYTES, (int) sum.getValue())
                .array();
    }

    static byte[] sampleNotes() {
        return HexFormat.of().parseHex(NOTES);
    }

    /** Loads changed notes as if they had been written like that, so that the checksum hides no other check. */
    static void loadForged(byte[] notes) {
        load(notes.length > Integer.BYTES ? withChecksum(notes.clone()) : notes);
    }

    @Test
    void aDroppedArrayFailsWithAdvice() {
        SoftArray<long[]> array = new SoftArray<>(long[]::new);
        array.drop();

        assertThatThrownBy(() -> array.page(0))
                .isInstanceOf(OutOfMemoryError.class)
                .hasMessageContaining("raise -Xmx");
    }
}
