package io.quorate.testkit.contract;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.testkit.contract.StoreProgram.Task;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** A process that runs a {@link StoreProgram}. Closing kills it. */
final class StoreProcess implements AutoCloseable {
    private static final int KILLED = 128 + 9;

    private final StoreFiles files;
    private final Process process;
    private final Map<Integer, Integer> acknowledged = new HashMap<>();
    private final StringBuilder others = new StringBuilder();

    StoreProcess(Class<?> test, StoreFiles files, Task task, int number, Map<String, String> environment)
            throws IOException {
        this.files = files;
        ProcessBuilder builder = StorageProcess.java(
                StoreProgram.class,
                List.of("-Djava.io.tmpdir=" + Files.createDirectories(files.temporary())),
                test.getName(),
                files.root().toString(),
                task.name(),
                Integer.toString(number));
        builder.environment().putAll(environment);
        process = builder.start();
    }

    /** Waits until the task is done, or a fault has killed the process. Fails if it ends in another way. */
    void await() throws InterruptedException, ExecutionException {
        FutureTask<Boolean> reading = new FutureTask<>(this::readUntilDone);
        new Thread(reading, "output").start(); // A timeout cannot interrupt the read itself.
        if (!reading.get() && process.waitFor() != KILLED) {
            throw new AssertionError("the store has failed in another process, which ended with the code "
                    + process.exitValue() + ":\n" + StorageProcess.excerpt(others));
        }
    }

    private boolean readUntilDone() throws IOException {
        BufferedReader lines = new BufferedReader(new InputStreamReader(process.getInputStream(), UTF_8));
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            if (line.equals(StoreProgram.DONE)) {
                return true;
            } else if (line.startsWith(StoreProgram.COMMITTED)) {
                String[] words = line.split(" ", -1);
                acknowledged.put(Integer.valueOf(words[1]), Integer.valueOf(words[2]));
            } else {
                others.append(line).append('\n');
            }
        }
        return false;
    }

    /** Returns the last commit that has returned in the store with a fault at this step. */
    int acknowledged(int step) {
        return acknowledged.getOrDefault(step, 0);
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
        for (File left : Objects.requireNonNullElse(files.temporary().toFile().listFiles(), new File[0])) {
            left.delete();
        }
    }
}
