package io.quorate.internal.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Retired;
import io.quorate.api.SnapshotFormat.Frozen;
import io.quorate.api.StateMachine;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Snapshots of states in which one item of a field is larger than the buffers of the writer and the reader. */
class LargeItemsTest {
    private static final int MIB = 1 << 20;

    /** A class of the application, whose mapping calls {@link #storedLength}. */
    static final class Page {
        final int length;

        Page(int length) {
            this.length = length;
        }
    }

    static final class Library {
        final TreeMap<String, ArrayList<Page>> books = new TreeMap<>();
        final TreeMap<String, ArrayList<byte[]>> scans = new TreeMap<>();
        final TreeMap<String, LinkedHashMap<Integer, Integer>> indexes = new TreeMap<>();
        byte[][] archive;
        int visitors;
    }

    @Retired({"books", "indexes", "scans"})
    static final class ClosedLibrary {
        int visitors;
    }

    private final AtomicInteger calls = new AtomicInteger();
    private IntUnaryOperator storedLength = length -> length;

    private final StateMachine<Library> machine = StateMachine.of(Library::new)
            .value(1, Page.class, byte[].class, this::store, bytes -> new Page(storedLength.applyAsInt(bytes.length)));
    private final Library library = new Library();

    private byte[] store(Page page) {
        calls.incrementAndGet();
        return new byte[storedLength.applyAsInt(page.length)];
    }

    private StateFormat<Library> format(long maxKeptBytes) {
        StateFields fields = new StateFields(machine, new TypeProblems());
        fields.rememberInitialValues();
        return new StateFormat<>(machine, fields, maxKeptBytes);
    }

    private byte[] save(StateFormat<Library> format) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        format.save(library, out);
        return out.toByteArray();
    }

    private void addBook(String title, int pages) {
        library.books.put(title, new ArrayList<>(Collections.nCopies(pages, new Page(1_000))));
    }

    @Test
    void onlyAnItemAboveTheLimitIsEncodedTwiceAndTheBytesAreTheSame() throws IOException {
        addBook("a", 10);
        addBook("b", 2_000);
        addBook("c", 10);

        byte[] kept = save(format(4 * MIB));
        assertThat(calls.getAndSet(0)).isEqualTo(2_020);

        assertThat(save(format(MIB))).isEqualTo(kept);
        assertThat(calls).hasValue(4_020);
    }

    @Test
    void anItemWhoseSecondEncodingDiffersIsSavedAgainAndThenEncodedOnce() throws IOException {
        addBook("a", 2_000);
        storedLength = length -> length + calls.get() / 1_000;
        StateFormat<Library> format = format(MIB);

        assertThatThrownBy(() -> save(format))
                .isInstanceOf(CopyLostException.class)
                .hasMessageContainingAll("field books", "different bytes");

        assertThat(format.load(new ByteArrayInputStream(save(format))).books.get("a"))
                .hasSize(2_000);
    }

    @Test
    void aStringIsCopiedOnlyOnceMoreThanAnArray() {
        ValueFormat strings = BasicFormat.of(String.class).orElseThrow();
        ValueFormat arrays = BasicFormat.of(byte[].class).orElseThrow();
        String text = "x".repeat(MIB);
        byte[] array = new byte[MIB];

        long extra = Allocations.of(() -> strings.bytes(text, ValueFormat.BUILT))
                - Allocations.of(() -> arrays.bytes(array, ValueFormat.BUILT));

        assertThat(extra).isLessThan(3 * MIB / 2);
    }

    @Test
    void savingAllocatesLittleMoreThanTheLimit() {
        library.scans.put("a", new ArrayList<>(Collections.nCopies(64, new byte[MIB])));
        library.archive = library.scans.get("a").toArray(byte[][]::new);
        StateFormat<Library> format = format(MIB);

        long bytes = Allocations.of(() -> assertThatSaves(format));

        assertThat(bytes).isLessThan(5 * MIB);
    }

    private void assertThatSaves(StateFormat<Library> format) {
        try {
            format.save(library, OutputStream.nullOutputStream());
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void theBlocksOfAPartDoNotDependOnThePiecesOfALargeArray() throws IOException {
        Frozen whole = out -> {
            out.write(1);
            out.write(new byte[MIB]);
            out.write(2);
        };
        Frozen inPieces = out -> {
            out.write(1);
            OutputStream content = WholeState.beginArray(out, MIB);
            for (int i = 0; i < 1_024; i++) {
                content.write(new byte[1_024]);
            }
            out.write(2);
        };

        assertThat(bytesOf(asPart(inPieces))).isEqualTo(bytesOf(asPart(whole)));
        assertThat(bytesOf(asPart(asPart(inPieces)))).isEqualTo(bytesOf(asPart(asPart(whole))));
    }

    private static Frozen asPart(Frozen part) {
        return new WholeState(new TreeMap<>(Map.of(1, part)), out -> {}, false, false);
    }

    private static byte[] bytesOf(Frozen view) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        view.save(out);
        return out.toByteArray();
    }

    @Test
    void anItemAboveOneGibibyteIsRefusedWithItsField() {
        library.scans.put("a", new ArrayList<>(Collections.nCopies(1_025, new byte[MIB])));

        assertThatThrownBy(() -> save(format(0))).hasMessageContainingAll("an item of field scans", "1 GiB");
    }

    @Test
    void aFullHeapIsReportedWithTheField() throws IOException {
        addBook("a", 1);
        byte[] snapshot = save(format(MIB));
        storedLength = length -> {
            throw new OutOfMemoryError("Java heap space");
        };

        assertThatThrownBy(() -> save(format(MIB)))
                .isInstanceOf(OutOfMemoryError.class)
                .hasMessageContaining("to save field books");
        assertThatThrownBy(() -> format(MIB).load(new ByteArrayInputStream(snapshot)))
                .isInstanceOf(OutOfMemoryError.class)
                .hasMessageContainingAll("to load field books", "copies a shared immutable value");
    }

    @ParameterizedTest
    @ValueSource(ints = {1_023, 1_024, 1_025, 2_048, 100_000})
    void aNestedMapIsLoadedWithAllEntriesInTheirOrder(int size) throws IOException {
        for (boolean isByAccess : List.of(false, true)) {
            LinkedHashMap<Integer, Integer> index = new LinkedHashMap<>(16, 0.75f, isByAccess);
            for (int i = size; i > 0; i--) {
                index.put(i, -i);
            }
            library.indexes.put("a", index);

            Library loaded = format(0).load(new ByteArrayInputStream(save(format(0))));

            assertThat(List.copyOf(loaded.indexes.get("a").entrySet())).isEqualTo(List.copyOf(index.entrySet()));
        }
    }

    @Test
    void aLargeRetiredFieldIsSkipped() throws IOException {
        addBook("a", 2_000);
        library.visitors = 7;
        ByteArrayOutputStream whole = new ByteArrayOutputStream();
        whole.write(new byte[Integer.BYTES]); // No parts.
        whole.write(save(format(0)));
        Application<ClosedLibrary> closed = new Application<>(StateMachine.of(ClosedLibrary::new));

        Snapshots.load(closed, whole.toByteArray());

        assertThat(closed.<Integer>ask(state -> state.visitors)).isEqualTo(7);
    }

    @Test
    void aFailingDiskIsNotTakenForMalformedData() throws IOException {
        addBook("a", 2_000);
        byte[] half = Arrays.copyOf(save(format(0)), MIB);
        IOException failure = new IOException("the disk fails");
        InputStream failing = new InputStream() {
            @Override
            public int read() throws IOException {
                throw failure;
            }

            @Override
            public int read(byte[] bytes, int from, int length) throws IOException {
                throw failure;
            }
        };

        assertThatThrownBy(() -> format(0).load(new SequenceInputStream(new ByteArrayInputStream(half), failing)))
                .isSameAs(failure);
        assertThatThrownBy(() -> format(0).load(new ByteArrayInputStream(half))).isInstanceOf(EOFException.class);
    }

    @Test
    void aFullDiskFailsTheSecondEncodingWithItsOwnException() {
        addBook("a", 2_000);
        IOException failure = new IOException("the disk is full");
        OutputStream full = new OutputStream() {
            @Override
            public void write(int one) {}

            @Override
            public void write(byte[] bytes, int from, int length) throws IOException {
                if (length > Integer.BYTES) {
                    throw failure;
                }
            }
        };

        assertThatThrownBy(() -> format(0).save(library, full)).isSameAs(failure);
    }
}
