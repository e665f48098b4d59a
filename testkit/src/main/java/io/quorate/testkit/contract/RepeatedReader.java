package io.quorate.testkit.contract;

import io.quorate.spi.LogStorage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads one entry many times in a process with a small heap, and measures the growth of the memory outside of the heap. */
final class RepeatedReader {
    private static final int PAGE = 4096;

    private RepeatedReader() {}

    /** Returns the number of bytes that the process has kept after so many reads, or 0 where the system does not tell it. */
    static long growth(StorageCase test, Path directory, int reads) throws Exception {
        String output = StorageProcess.run(
                RepeatedReader.class, test, directory, reads, "-Xms32m", "-Xmx32m", "-XX:+AlwaysPreTouch");
        return Long.parseLong(output.substring(output.indexOf("growth ") + 7).strip());
    }

    /**
     * Reads and measures.
     *
     * @param args the class of the test, the directory, and the number of reads
     */
    public static void main(String[] args) throws Exception {
        int reads = Integer.parseInt(args[2]);
        LogStorage storage = StorageProcess.storage(args);
        storage.recover();
        storage.write(StorageCase.append(1, 1, "a"));
        read(storage, reads / 4);
        long before = memory();
        read(storage, reads);
        System.out.println("growth " + (memory() - before));
        Runtime.getRuntime().halt(0);
    }

    private static void read(LogStorage storage, int times) throws IOException {
        for (int i = 0; i < times; i++) {
            storage.read(1, 1, 100);
        }
    }

    private static long memory() throws IOException {
        Path sizes = Path.of("/proc/self/statm");
        return Files.isReadable(sizes)
                ? PAGE * Long.parseLong(Files.readString(sizes).split(" ", -1)[1])
                : 0;
    }
}
