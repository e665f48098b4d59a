package io.quorate.examples.jobs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.examples.cli.AllCommands;
import io.quorate.examples.jobs.JobService.Create;
import io.quorate.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("process")
class JobWorkerTest {
    private static final String LONG_JOB = "paint the front door";

    private final ConditionFactory soon = await().atMost(Duration.ofSeconds(60)).pollInterval(Duration.ofMillis(20));
    /** The workers, by the files with their output. */
    private final Map<Path, Process> workers = new HashMap<>();

    @TempDir
    private Path directory;

    @AfterEach
    void endWorkers() {
        workers.values().forEach(worker -> worker.destroyForcibly().onExit().join());
    }

    private void startWorker(String address) throws IOException {
        Path output = directory.resolve("worker-" + workers.size());
        ProcessBuilder worker = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                AllCommands.class.getName(),
                "worker",
                "--connect",
                address);
        workers.put(
                output,
                worker.redirectErrorStream(true).redirectOutput(output.toFile()).start());
    }

    /** Returns the output of a worker once for each time that it contains a line. */
    private List<Path> printed(String line) throws IOException {
        List<Path> outputs = new ArrayList<>();
        for (Path output : workers.keySet()) {
            Files.readAllLines(output, UTF_8).stream().filter(line::equals).forEach(found -> outputs.add(output));
        }
        return outputs;
    }

    private List<String> outputs() throws IOException {
        List<String> outputs = new ArrayList<>();
        for (Path output : workers.keySet()) {
            outputs.add(Files.readString(output));
        }
        return outputs;
    }

    @Test
    void eachJobIsFinishedOnceAlthoughAWorkerIsKilled() throws IOException {
        String address = FreePorts.address();
        try (var service = JobService.start("n1", Map.of("n1", address), directory)) {
            for (int i = 0; i < 3; i++) {
                startWorker(address);
            }
            soon.untilAsserted(() -> assertThat(printed("waiting for jobs"))
                    .as("the workers that wait, of %s", outputs())
                    .hasSize(3));

            service.propose(new Create(LONG_JOB)).join().orThrow();
            Path killed = soon.until(() -> printed("began: " + LONG_JOB), found -> !found.isEmpty())
                    .get(0);
            workers.get(killed).destroyForcibly();
            List<String> shortJobs = List.of("dig", "sow", "water", "reap");
            shortJobs.forEach(text -> service.propose(new Create(text)).join().orThrow());

            soon.untilAsserted(() -> {
                assertThat(printed("finished: " + LONG_JOB)).hasSize(1).doesNotContain(killed);
                for (String text : shortJobs) {
                    assertThat(printed("finished: " + text)).as(text).hasSize(1);
                }
            });
        }
    }
}
