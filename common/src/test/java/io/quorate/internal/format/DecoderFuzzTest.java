package io.quorate.internal.format;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.internal.format.Everything.Put;
import io.quorate.internal.shape.Shape;
import io.quorate.internal.shape.ShapeDoubts;
import io.quorate.internal.shape.ShapeEdits;
import io.quorate.spi.MalformedException;
import java.io.EOFException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Changes valid bytes at random. Each decoder returns a value or refuses, and allocates in proportion to its input. */
class DecoderFuzzTest {
    private static final int SEEDS = Integer.getInteger("simulator.seeds", 1_000);
    private static final int MUTATIONS = 30;
    private static final long FIXED_BYTES = 256 << 10;
    private static final long BYTES_PER_BYTE = 500;

    /** The largest int, the largest long, and the mark of a buffer or an order. */
    private static final byte[][] NUMBERS = {
        {-1, -1, -1, -1, 7},
        {-1, -1, -1, -1, -1, -1, -1, -1, 127},
        {-128, -128, -128, -128, 16},
        {-127, -128, -128, -128, 16}
    };

    private final Application<Everything> application = new Application<>(Everything.MACHINE);
    private final CommandFormat format = application.commands();

    @Test
    void commands() {
        fuzz(random -> format.encode(put(random)), bytes -> format.decode(ByteBuffer.wrap(bytes)));
    }

    @Test
    void results() {
        Put command = put(new Random(0));
        fuzz(random -> format.encodeResult(command, put(random)), bytes -> format.decodeResult(command, bytes));
    }

    @Test
    void snapshots() {
        fuzz(
                random -> {
                    Snapshots.load(application, Snapshots.of(new Application<>(Everything.MACHINE)));
                    new RandomUse(random.nextLong()).next(Snapshots.state(application));
                    return Snapshots.of(application);
                },
                bytes -> Snapshots.load(application, bytes));
    }

    /** Without notes, no checksum protects the objects. */
    @Test
    void objects() {
        Application<RandomGraph> graph = new Application<>(RandomGraph.MACHINE);
        fuzz(
                SEEDS / 4 + 1,
                random -> Snapshots.compared(changed(graph, random)),
                bytes -> Snapshots.load(graph, bytes));
    }

    @Test
    void damageBeforeTheNotesNeverGivesAnotherState() {
        Application<RandomGraph> graph = new Application<>(RandomGraph.MACHINE);
        for (int seed = 0; seed < SEEDS / 4 + 1; seed++) {
            Random random = new Random(seed);
            byte[] blocks = Snapshots.compared(changed(graph, random));
            byte[] valid = Snapshots.of(graph);
            for (int i = 0; i < MUTATIONS; i++) {
                byte[] bytes = valid.clone();
                overwrite(bytes, 0, mutated(blocks, random));
                assertThat(refuses(it -> Snapshots.load(graph, it), bytes))
                        .as("seed %d", seed)
                        .isEqualTo(!Arrays.equals(bytes, valid));
            }
        }
    }

    @Test
    void notes() {
        fuzz(SEEDS / 10 + 1, random -> NotesTest.sampleNotes(), NotesTest::loadForged);
    }

    private static Application<RandomGraph> changed(Application<RandomGraph> graph, Random random) {
        graph.empty();
        Snapshots.state(graph).nodes.add(new RandomGraph.Node());
        Snapshots.state(graph).root.children.add(new RandomGraph.Special());
        random.longs(40).forEach(Snapshots.state(graph)::change);
        return graph;
    }

    @Test
    void shapes() {
        Shape release = new Application<>(EverydayTypesTest.Ledger.MACHINE.with(100, PartsTest.NAMES)).shape();
        byte[] text = Shape.NONE.running(release).text().getBytes(StandardCharsets.UTF_8);
        fuzz(random -> text, bytes -> {
            Shape stored = Shape.parse(new String(bytes, StandardCharsets.UTF_8));
            ShapeEdits edits = ShapeEdits.ofSuccessor(stored, release);
            assertThat(edits.text() + ShapeDoubts.of(stored, release)).isNotEmpty();
            String merged = stored.running(release).text();
            assertThat(Shape.parse(merged).text()).isEqualTo(merged);
        });
    }

    private static Put put(Random random) {
        return new RandomValues(random, false).of(Put.class);
    }

    private static void fuzz(Function<Random, byte[]> sample, Consumer<byte[]> decoder) {
        fuzz(SEEDS, sample, decoder);
    }

    private static void fuzz(int seeds, Function<Random, byte[]> sample, Consumer<byte[]> decoder) {
        int[] refused = new int[1];
        for (int seed = 0; seed < seeds; seed++) {
            Random random = new Random(seed);
            byte[] valid = sample.apply(random);
            for (int i = 0; i < MUTATIONS; i++) {
                byte[] bytes = mutated(random.nextBoolean() ? valid : mutated(valid, random), random);
                long allocated = Allocations.of(() -> refused[0] += refuses(decoder, bytes) ? 1 : 0);
                assertThat(allocated).as("seed %d", seed).isLessThan(FIXED_BYTES + BYTES_PER_BYTE * bytes.length);
            }
        }
        assertThat(refused[0]).as("refusals among the two runs of each input").isBetween(1, 2 * seeds * MUTATIONS - 1);
    }

    private static boolean refuses(Consumer<byte[]> decoder, byte[] bytes) {
        try {
            decoder.accept(bytes);
            return false;
        } catch (MalformedException e) {
            assertThat(e.getMessage()).hasSizeBetween(1, 1_000);
            return true;
        } catch (RuntimeException e) {
            if (e instanceof UncheckedIOException && e.getCause() instanceof EOFException) {
                return true;
            }
            throw new AssertionError("no clear refusal of " + HexFormat.of().formatHex(bytes), e);
        }
    }

    /** Returns at least one byte. */
    private static byte[] mutated(byte[] valid, Random random) {
        byte[] bytes = valid.clone();
        int at = random.nextInt(bytes.length);
        switch (random.nextInt(5)) {
            case 0 -> bytes[at] ^= (byte) (1 << random.nextInt(Byte.SIZE));
            case 1 -> bytes[at] = bytes[random.nextInt(bytes.length)];
            case 2 -> bytes = Arrays.copyOf(bytes, at + 1);
            case 3 -> overwrite(bytes, at, NUMBERS[random.nextInt(NUMBERS.length)]);
            default -> overwrite(bytes, at, Arrays.copyOfRange(valid, random.nextInt(valid.length), valid.length));
        }
        return bytes;
    }

    private static void overwrite(byte[] bytes, int at, byte[] with) {
        System.arraycopy(with, 0, bytes, at, Math.min(with.length, bytes.length - at));
    }
}
