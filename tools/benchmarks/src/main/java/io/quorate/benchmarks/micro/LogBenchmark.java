package io.quorate.benchmarks.micro;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.quorate.api.EntryKind;
import io.quorate.api.NodeId;
import io.quorate.spi.EntryBlock;
import io.quorate.spi.LogWrite;
import io.quorate.spi.Mark;
import io.quorate.spi.ProposalId;
import io.quorate.storage.file.FileLogStorage;
import io.quorate.storage.file.FileSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/** Appends to the log on a RAM disk, if there is one. This measures the log without the disk. */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Fork(1)
@Warmup(iterations = 2, time = 1)
@Measurement(iterations = 3, time = 1)
public class LogBenchmark {
    private static final Path RAM_DISK = Path.of("/dev/shm");

    /** The number of entries per write, each of 128 bytes. */
    @Param({"1", "16", "256"})
    public int entries;

    private Path directory;
    private FileLogStorage log;
    private EntryBlock block;
    private long next;

    /**
     * Creates an empty log for each iteration, because logs grow quickly.
     *
     * @throws IOException if the log cannot be created
     */
    @Setup(Level.Iteration)
    public void open() throws IOException {
        directory = Files.isWritable(RAM_DISK)
                ? Files.createTempDirectory(RAM_DISK, "quorate-bench")
                : Files.createTempDirectory("quorate-bench");
        log = new FileLogStorage(new FileSettings(directory.resolve("log")));
        log.recover();
        EntryBlock.Builder builder = new EntryBlock.Builder();
        for (int i = 0; i < entries; i++) {
            builder.add(EntryKind.COMMAND, Optional.of(new ProposalId(NodeId.of("n1"), 1, i + 1L)), new byte[128]);
        }
        block = builder.build();
        block.stamp(1);
        next = 1;
    }

    /**
     * Writes and syncs once. Starts a new log when the old one could fill the RAM disk.
     *
     * @throws IOException if the write fails
     */
    @Benchmark
    public void append() throws IOException {
        log.write(new LogWrite(0, Mark.NONE, next, List.of(block), Map.of()));
        next += entries;
        if (next * 160 > 1L << 28) {
            close();
            open();
        }
    }

    /**
     * Deletes the log.
     *
     * @throws IOException if the log cannot be deleted
     */
    @TearDown(Level.Iteration)
    public void close() throws IOException {
        log.close();
        MoreFiles.deleteRecursively(directory, RecursiveDeleteOption.ALLOW_INSECURE);
    }
}
