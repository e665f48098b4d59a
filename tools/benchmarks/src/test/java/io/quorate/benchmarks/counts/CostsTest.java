package io.quorate.benchmarks.counts;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.quorate.benchmarks.cluster.Heap;
import io.quorate.benchmarks.cluster.Quorates;
import io.quorate.benchmarks.trial.Counter;
import io.quorate.benchmarks.trial.Driver;
import io.quorate.benchmarks.trial.Load;
import io.quorate.benchmarks.trial.LocalCluster;
import io.quorate.benchmarks.trial.Measurement;
import io.quorate.benchmarks.trial.Trial;
import io.quorate.spi.support.Ticks;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks the costs of a command in a real cluster of three: syncs, allocated bytes and buffered bytes. Times do not
 * matter here. Each bound is a little above the measured value in the comment beside it. If you reduce a cost, lower
 * its bound. Below about 25 single commands per second, a measurement has too few commands for the bound on syncs.
 */
@Tag("slow")
class CostsTest {
    private static final long LIVE_BYTES = 64L << 20;
    private static final int WINDOW = 64;
    private static final int SENT_COMMANDS = 20_000;
    /** The bytes that the loops of all replicas may allocate in a tick, with or without commands. */
    private static final int TICK_BYTES = 20_000;
    /** The bytes that TLS may allocate for a small frame, at both ends. Measured: 3.3 KB. */
    private static final int RECORD_BYTES = 3_500;

    private static final String COMPILERS = "java.vm.info";

    private final String compilers = System.getProperty(COMPILERS);
    private String threadName;

    /** Tests run without the C2 compiler, and TLS would then choose another cipher than in production. */
    @BeforeEach
    void claimBothCompilers() {
        System.setProperty(COMPILERS, "mixed mode, sharing");
    }

    @AfterEach
    void restoreCompilers() {
        System.setProperty(COMPILERS, compilers);
    }

    /** Names this thread "client", so that its allocations count as the client's. */
    @BeforeEach
    void beTheClient() {
        threadName = Thread.currentThread().getName();
        Thread.currentThread().setName("client");
    }

    @AfterEach
    void beOneselfAgain() {
        Thread.currentThread().setName(threadName);
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void commandsShareSyncsAndAllocateLittle(String protocol, @TempDir Path directory) throws Exception {
        List<Measurement> measured = measure(protocol, directory);

        // Measured: 2,650 to 3,030; 210 to 300; 16 to 25. A busy machine makes the batches smaller.
        assertThat(measured.get(0).figure(Measurement.SYNCS)).isBetween(1800.0, 3600.0);
        assertThat(measured.get(1).figure(Measurement.SYNCS)).isLessThan(1000);
        assertThat(measured.get(2).figure(Measurement.SYNCS)).isLessThan(50);
        checkASingleCommand(measured.get(0));
        // Measured for all three replicas together: loop 550 to 705 (with the 480 bytes of the entry itself), writer 38
        // to 46, applier 105: one small object for each command. The loop also does the transport's work. Late
        // compilation only increases these values.
        assertThat(min(measured, "allocated_loop_per_op", TICK_BYTES, RECORD_BYTES))
                .isLessThan(800);
        assertThat(min(measured, "allocated_writer_per_op", 0, 0)).isLessThan(90);
        assertThat(min(measured, "allocated_applier_per_op", 0, 0)).isLessThan(180);
    }

    /** Each bound has a part for the command, and a part for the ticks in its time. So it holds on slow disks, too. */
    private static void checkASingleCommand(Measurement single) {
        double ticks = ticksPerCommand(single);
        // Measured: 4.2 frames; 21 KB beside TLS, because the compiler has hardly begun.
        double frames = framesPerCommand(single);
        assertThat(frames).isLessThan(4.2 + 4 * ticks);
        assertThat(single.figure(Measurement.ALLOCATED))
                .isLessThan(24_000 + RECORD_BYTES * frames + TICK_BYTES * ticks);
    }

    private static double framesPerCommand(Measurement measurement) {
        return measurement.figure(Measurement.MESSAGES) / 1_000;
    }

    private static double ticksPerCommand(Measurement measurement) {
        return 1_000.0 / Ticks.MILLIS / measurement.figure(Measurement.OPS);
    }

    /** Returns the lowest value of the measurements with the largest window, without the parts for the ticks and TLS. */
    private static double min(List<Measurement> measured, String figure, int perTick, int perFrame) {
        return measured.stream()
                .skip(2)
                .mapToDouble(
                        one -> one.figure(figure) - perTick * ticksPerCommand(one) - perFrame * framesPerCommand(one))
                .min()
                .orElseThrow();
    }

    private static List<Measurement> measure(String protocol, Path directory) throws Exception {
        // The pages of the log's tail are allocated only once. With a small tail this happens during the warm-up.
        Quorates small = new Quorates(protocol, ConfigFactory.parseString("quorate.limits.tail-bytes = 1MiB"));
        try (LocalCluster cluster = LocalCluster.start(small, 3, directory, true)) {
            long warmup = TimeUnit.MILLISECONDS.toNanos(1000);
            long length = TimeUnit.MILLISECONDS.toNanos(400);
            return new Trial(cluster, 128, warmup, length)
                    .run(
                            List.of(
                                    Load.closed(1),
                                    Load.closed(16),
                                    Load.closed(256),
                                    Load.closed(256),
                                    Load.closed(256)),
                            words -> {})
                    .measured();
        }
    }

    /** If replicas kept all commands of 4 KiB, they would need several times the limit. */
    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    @Tag("search")
    void theBytesThatReplicasHoldAreBounded(String protocol, @TempDir Path directory) throws Exception {
        Quorates small = new Quorates(
                protocol,
                ConfigFactory.parseString(String.format(Locale.ROOT, """
                ahead { max-message-bytes = 256KiB, max-in-flight-bytes = 1MiB, max-undecided-bytes = 1MiB }
                quorate {
                  limits { tail-bytes = 1MiB, message-bytes = 256KiB, command-bytes = 64KiB }
                  protocol-%s = ${ahead}
                }""", protocol))
                        .resolve()
                        .withoutPath("ahead"));
        try (LocalCluster cluster = LocalCluster.start(small, 3, directory, true)) {
            Driver driver = new Driver(cluster.target(), 4096);
            long max = 0;
            while (driver.sent() < SENT_COMMANDS) {
                driver.closed(WINDOW, TimeUnit.MILLISECONDS.toNanos(200));
                max = Math.max(max, Heap.liveBytes());
            }
            // Measured: 28 to 40 MB, including the classes of this test.
            assertThat(max).isLessThan(LIVE_BYTES);
            Map<Counter, Long> peaks = cluster.counts();
            // Each bound adds the configured limits. PEAK_PENDING: the outstanding commands. PEAK_TAIL: the kept tail
            // and the bytes that may be ahead of the disk. PEAK_INBOX and PEAK_QUEUE: the bytes that may be ahead of
            // the acknowledgements, twice, because they are sent again after a pause of a thread. Measured: 270 KB; 1.5
            // to 2.4 MB; 0.5 to 1.3 MB; 0.3 to 0.5 MB.
            assertThat(peaks.get(Counter.PEAK_PENDING)).isLessThan(WINDOW * (4096 + 512));
            assertThat(peaks.get(Counter.PEAK_TAIL)).isLessThan((1 << 20) + (1 << 20) + 2 * (256 << 10));
            assertThat(peaks.get(Counter.PEAK_INBOX)).isLessThan(2 * ((1 << 20) + (256 << 10)));
            assertThat(peaks.get(Counter.PEAK_QUEUE)).isLessThan(2 * ((1 << 20) + (256 << 10)));
        }
    }
}
