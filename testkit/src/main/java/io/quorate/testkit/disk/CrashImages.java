package io.quorate.testkit.disk;

import io.quorate.spi.support.Randomness;
import io.quorate.testkit.disk.SimulatedDisk.Op;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Produces the disks that a crash can leave, up to a limit. Each unsynced sector of 512 bytes and each unsynced file
 * name is kept or lost, in any combination. A file may also have grown without its data.
 */
public final class CrashImages {
    /** Looks at one image. */
    @FunctionalInterface
    public interface Visitor {
        /**
         * Looks at one image.
         *
         * @param done the number of journal operations that began before the crash
         * @param image the contents of the files, by name
         * @throws Exception ends the visits
         */
        void visit(int done, Map<String, byte[]> image) throws Exception;
    }

    private static final int SECTOR = 512;
    private static final int EXHAUSTIVE = 6;
    private static final int RANDOM = 24;

    private final Map<Integer, byte[]> durableFiles = new TreeMap<>();
    private final Map<String, Integer> durableNames = new TreeMap<>();
    /** Unsynced operations, divided into units that a crash keeps or loses as a whole. */
    private final List<Op> pending = new ArrayList<>();

    private final Random random;

    private CrashImages(Map<String, byte[]> start, long seed) {
        random = new Random(seed);
        start.forEach((name, bytes) -> {
            int file = durableNames.size();
            durableNames.put(name, file);
            durableFiles.put(file, bytes);
        });
    }

    /**
     * Visits the images after each operation of a journal.
     *
     * @param start the files before the journal
     * @param journal the operations
     * @param seed the seed that selects images if there are too many
     * @param visitor looks at each image
     * @return the number of images
     * @throws Exception from the visitor
     */
    public static int forEach(Map<String, byte[]> start, List<Op> journal, long seed, Visitor visitor)
            throws Exception {
        CrashImages images = new CrashImages(new TreeMap<>(start), seed);
        int count = images.visit(0, visitor);
        for (int i = 0; i < journal.size(); i++) {
            images.step(journal.get(i));
            count += images.visit(i + 1, visitor);
        }
        return count;
    }

    /**
     * Visits the images after the last operation of a journal.
     *
     * @param start the files before the journal
     * @param journal the operations
     * @param seed the seed that selects images if there are too many
     * @param visitor looks at each image
     * @return the number of images
     * @throws Exception from the visitor
     */
    public static int atEnd(Map<String, byte[]> start, List<Op> journal, long seed, Visitor visitor) throws Exception {
        CrashImages images = new CrashImages(new TreeMap<>(start), seed);
        journal.forEach(images::step);
        return images.visit(journal.size(), visitor);
    }

    /**
     * Returns a random image after the last operation of a journal. It keeps all unsynced operations, none, the first
     * ones, or a random selection.
     *
     * @param start the files before the journal
     * @param journal the operations
     * @param random selects the image
     * @return the contents of the files, by name
     */
    public static Map<String, byte[]> any(Map<String, byte[]> start, List<Op> journal, Randomness random) {
        CrashImages images = new CrashImages(new TreeMap<>(start), 0);
        journal.forEach(images::step);
        int units = images.pending.size();
        BitSet kept = new BitSet();
        boolean prefix = random.chance(0.5);
        long length = random.chance(0.5) ? random.below(units + 1L) : random.chance(0.5) ? units : 0;
        for (int i = 0; i < units; i++) {
            kept.set(i, prefix ? i < length : random.chance(0.5));
        }
        return images.image(kept);
    }

    private void step(Op op) {
        if (op instanceof Op.Force force) {
            pending.stream()
                    .filter(unit -> covers(force, unit))
                    .forEach(unit -> apply(unit, durableFiles, durableNames));
            pending.removeIf(unit -> covers(force, unit));
        } else if (op instanceof Op.FailedForce force) {
            pending.removeIf(unit -> writes(unit, force.file()));
        } else if (op instanceof Op.Sync) {
            pending.stream()
                    .filter(unit -> !(unit instanceof Op.Write))
                    .forEach(unit -> apply(unit, durableFiles, durableNames));
            pending.removeIf(unit -> !(unit instanceof Op.Write));
        } else if (op instanceof Op.Write write) {
            cut(write);
        } else if (op instanceof Op.Rot rot) {
            durableFiles.computeIfPresent(rot.file(), (file, bytes) -> flipped(bytes, rot.bit()));
        } else {
            if (op instanceof Op.Create create) {
                durableFiles.put(create.file(), new byte[0]);
            }
            pending.add(op);
        }
    }

    private static byte[] flipped(byte[] bytes, int bit) {
        byte[] flipped = bytes.clone();
        if (bit / 8 < flipped.length) {
            flipped[bit / 8] ^= (byte) (1 << bit % 8);
        }
        return flipped;
    }

    private static boolean writes(Op unit, int file) {
        return unit instanceof Op.Write write && write.file() == file;
    }

    private static boolean covers(Op.Force force, Op unit) {
        return unit instanceof Op.Write write
                && write.file() == force.file()
                && write.at() >= force.from()
                && write.at() + write.bytes().remaining() <= force.to();
    }

    private void cut(Op.Write write) {
        long end = write.at() + write.bytes().remaining();
        pending.add(new Op.Write(write.file(), end, ByteBuffer.allocate(0)));
        long at = write.at();
        while (at < end) {
            long next = Math.min(end, (at / SECTOR + 1) * SECTOR);
            pending.add(new Op.Write(
                    write.file(), at, write.bytes().slice((int) (at - write.at()), (int) (next - at))));
            at = next;
        }
    }

    private int visit(int done, Visitor visitor) throws Exception {
        int units = pending.size();
        List<BitSet> selections = units <= EXHAUSTIVE
                ? IntStream.range(0, 1 << units)
                        .mapToObj(kept -> BitSet.valueOf(new long[] {kept}))
                        .toList()
                : samples(units);
        for (BitSet kept : selections) {
            visitor.visit(done, image(kept));
        }
        return selections.size();
    }

    private List<BitSet> samples(int units) {
        List<BitSet> samples = new ArrayList<>();
        for (int i = 0; i <= Math.min(units, 40); i++) {
            BitSet prefix = new BitSet();
            prefix.set(0, i);
            BitSet suffix = new BitSet();
            suffix.set(i, units);
            samples.addAll(List.of(prefix, suffix));
        }
        for (int i = 0; i < RANDOM; i++) {
            BitSet any = new BitSet();
            IntStream.range(0, units).forEach(unit -> any.set(unit, random.nextBoolean()));
            samples.add(any);
        }
        return samples;
    }

    private Map<String, byte[]> image(BitSet kept) {
        Map<Integer, byte[]> files = new TreeMap<>(durableFiles);
        Map<String, Integer> names = new TreeMap<>(durableNames);
        kept.stream().forEach(i -> apply(pending.get(i), files, names));
        Map<String, byte[]> image = new TreeMap<>();
        names.forEach((name, file) -> image.put(name, files.get(file)));
        return image;
    }

    private static void apply(Op unit, Map<Integer, byte[]> files, Map<String, Integer> names) {
        if (unit instanceof Op.Write write) {
            byte[] before = files.get(write.file());
            int end = (int) write.at() + write.bytes().remaining();
            byte[] after = Arrays.copyOf(before, Math.max(before.length, end));
            write.bytes().get(0, after, (int) write.at(), write.bytes().remaining());
            files.put(write.file(), after);
        } else if (unit instanceof Op.Create create) {
            names.put(create.name(), create.file());
        } else if (unit instanceof Op.Rename rename) {
            names.remove(rename.from(), rename.file());
            names.put(rename.to(), rename.file());
        } else if (unit instanceof Op.Delete delete) {
            names.remove(delete.name());
        }
    }
}
