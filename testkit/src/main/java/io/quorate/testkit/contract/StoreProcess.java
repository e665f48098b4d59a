package io.quorate.testkit.contract;

import io.quorate.testkit.contract.StoreProgram.Task;
import io.quorate.testkit.internal.platform.Child;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** A process that runs a {@link StoreProgram}. Closing kills it. */
final class StoreProcess implements AutoCloseable {
    private static final int KILLED = 128 + 9;

    private final StoreFiles files;
    private final Child process;
    private final Map<Integer, Integer> acknowledged = new HashMap<>();
    private final StringBuilder others = new StringBuilder();

    StoreProcess(Class<?> test, StoreFiles files, Task task, int number, Map<String, String> environment)
            throws IOException {
        this.files = files;
        process = StorageProcess.java(
                        StoreProgram.class, "-Djava.io.tmpdir=" + Files.createDirectories(files.temporary()))
                .add(test.getName(), files.root().toString(), task.name(), Integer.toString(number))
                .with(environment)
                .converse();
    }

    /** Waits until the task is done, or a fault has killed the process. Fails if it ends in another way. */
    void await() throws InterruptedException, ExecutionException {
        FutureTask<Boolean> reading = new FutureTask<>(this::readUntilDone);
        new Thread(reading, "output").start(); // A timeout cannot interrupt the read itself.
        if (!reading.get() && process.exitCode() != KILLED) {
            throw new AssertionError("the store has failed in another process, which ended with the code "
                    + process.exitCode() + ":\n" + StorageProcess.excerpt(others));
        }
    }

    private boolean readUntilDone() throws IOException {
        BufferedReader lines = process.answers();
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
        process.kill();
        for (File left : Objects.requireNonNullElse(files.temporary().toFile().listFiles(), new File[0])) {
            left.delete();
        }
    }
}
