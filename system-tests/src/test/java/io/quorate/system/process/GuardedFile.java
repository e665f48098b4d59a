package io.quorate.system.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A file that several processes write, each while it holds a lock. It refuses a number below the highest one, as each
 * resource behind such a lock should. A line contains a number, a writer, and "written" or "refused".
 */
record GuardedFile(Path path) {
    private record Line(long number, String writer, boolean isWritten) {
        static Line parse(String text) {
            String[] words = text.split(" ", -1);
            return new Line(Long.parseLong(words[0]), words[1], words[2].equals("written"));
        }
    }

    /** Writes a line, unless the file has seen a higher number. */
    void write(long number, String writer) throws IOException {
        try (FileChannel file = FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
                FileLock lock = file.lock()) {
            assertThat(lock.isShared()).isFalse();
            boolean isLate = lines().stream().anyMatch(line -> line.number > number);
            String text = number + " " + writer + (isLate ? " refused" : " written") + "\n";
            file.write(ByteBuffer.wrap(text.getBytes(StandardCharsets.US_ASCII)));
        }
    }

    private List<Line> lines() {
        try {
            return Files.exists(path)
                    ? Files.readAllLines(path).stream().map(Line::parse).toList()
                    : List.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits until each node has written again. */
    void awaitWriters(List<String> nodes) {
        int before = lines().size();
        await("writers " + nodes)
                .atMost(Faults.TIMEOUT)
                .until(() -> lines().stream()
                        .skip(before)
                        .filter(Line::isWritten)
                        .map(Line::writer)
                        .toList()
                        .containsAll(nodes));
    }

    /** Fails if two nodes had the lock with the same number. */
    void check() {
        Map<Long, String> holders = new TreeMap<>();
        for (Line line : lines()) {
            String other = holders.putIfAbsent(line.number, line.writer);
            assertThat(other).as("the other holder with number " + line.number).isIn(null, line.writer);
        }
    }

    /** Returns the numbers of grants and of refused writes. */
    @Override
    public String toString() {
        List<Line> lines = lines();
        return lines.stream().mapToLong(Line::number).distinct().count() + " grants of a lock with "
                + lines.stream().filter(line -> !line.isWritten).count() + " late writes";
    }
}
