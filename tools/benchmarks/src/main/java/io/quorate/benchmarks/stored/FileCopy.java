package io.quorate.benchmarks.stored;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.SplittableRandom;

/** Measures a plain file copy, which is the least that a new member could need on this disk. */
final class FileCopy {
    private FileCopy() {}

    /** Returns the time to copy and sync a file with random bytes. */
    static double seconds(Path directory, int megabytes) throws IOException {
        Path original = directory.resolve("original");
        Path copy = directory.resolve("copy");
        SplittableRandom random = new SplittableRandom(1);
        byte[] megabyte = new byte[1_000_000];
        try (OutputStream out = Files.newOutputStream(original)) {
            for (int i = 0; i < megabytes; i++) {
                random.nextBytes(megabyte);
                out.write(megabyte);
            }
        }
        sync(original);
        long begin = System.nanoTime();
        sync(Files.copy(original, copy));
        double seconds = (System.nanoTime() - begin) / 1e9;
        Files.delete(original);
        Files.delete(copy);
        return seconds;
    }

    private static void sync(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.force(true);
        }
    }
}
