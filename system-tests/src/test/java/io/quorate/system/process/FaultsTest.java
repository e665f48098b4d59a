package io.quorate.system.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.quorate.testkit.internal.platform.Child;
import io.quorate.testkit.internal.platform.Linux;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Breaks real processes, their disks and the network between them, and checks the answers of all clients. {@code
 * tools/scripts/faults} runs this test for a long time. The test is skipped on machines that cannot create a
 * {@link Network}.
 */
@Order(2)
@Tag("process")
@Tag("search")
class FaultsTest {
    private static final long FIRST_SEED = Long.getLong("quorate.seed", 1);
    private static final long SEEDS = Long.getLong("simulator.seeds", 1);
    /** The time after which no new round begins. */
    private static final long MINUTES = Long.getLong("faults.minutes", 60);

    private static final long LONGEST_ROUND_MINUTES = 30;

    private static final Path DIRECTORY = Path.of("target", "faults").toAbsolutePath();

    @Test
    void allAnswersAreRight() throws IOException, InterruptedException {
        skipWithoutNetwork();
        long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(MINUTES);
        List<String> failures = new ArrayList<>();
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS && System.nanoTime() < end; seed++) {
            String result = play(seed);
            System.out.println(result);
            Files.writeString(
                    DIRECTORY.resolve("rounds"), result + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            if (!result.endsWith("good")) {
                failures.add(result);
            }
        }
        assertThat(failures).isEmpty();
    }

    private static void skipWithoutNetwork() {
        Linux.assume("network namespaces");
        String obstacle = Network.obstacle();
        if (!obstacle.isEmpty()) {
            String text = "FaultsTest is SKIPPED, because this machine cannot create networks: " + obstacle
                    + ". Install iproute2 and nftables, and run the test as root or allow user namespaces";
            System.out.println(text);
            assertThat(Boolean.getBoolean("faults.required")).as(text).isFalse();
            assumeThat(obstacle).isEmpty();
        }
    }

    /** Runs one round in its own process. Returns the line with its result, and prints everything if it failed. */
    private static String play(long seed) throws IOException, InterruptedException {
        Path directory = DIRECTORY.resolve("seed-" + seed);
        delete(directory);
        Path output = Files.createDirectories(directory).resolve("output");
        Child round = Child.java(FaultRound.class, "-Xmx768m", "-Dkv.archive=false")
                .add(directory.toString(), Long.toString(seed))
                .through(Network.sandbox())
                .within(Duration.ofMinutes(LONGEST_ROUND_MINUTES))
                .start(output);
        boolean ended;
        try (round) {
            ended = round.ends();
        }
        List<String> lines = Files.readAllLines(output);
        if (ended && round.exitCode() == 0) {
            delete(directory);
            return lines.get(lines.size() - 1);
        }
        lines.forEach(System.out::println);
        System.out.println("The logs and the directories of the nodes are in " + directory);
        return "seed " + seed + ": FAILED" + (ended ? "" : ", because it did not end");
    }

    static void delete(Path directory) throws IOException {
        if (Files.exists(directory)) {
            try (Stream<Path> files = Files.walk(directory)) {
                files.sorted(Comparator.reverseOrder()).map(Path::toFile).forEach(file -> file.delete());
            }
        }
    }
}
