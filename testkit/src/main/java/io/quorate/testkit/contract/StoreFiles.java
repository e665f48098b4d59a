package io.quorate.testkit.contract;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The files that a test of {@link StoreContract} shares with its processes. */
record StoreFiles(Path root) {
    /** Returns the step at which a run has its fault. Runs count from 0, and steps from 1. */
    static int step(int run, int stride) {
        return 1 + stride / 2 + run * stride;
    }

    /** The beginning of all paths that faults strike. */
    String faulty() {
        return root.resolve("store-").toString();
    }

    /** The store that gets a fault at a step; 0 for none. */
    Path store(int step) {
        return Path.of(faulty() + step);
    }

    /** The bytes that the history loads. */
    Path image() {
        return root.resolve("image");
    }

    Path trigger() {
        return root.resolve("trigger");
    }

    Path trace() {
        return root.resolve("trace");
    }

    /** The temporary directory of the processes. Databases leave their native libraries there when they are killed. */
    Path temporary() {
        return root.resolve("tmp");
    }

    /** If this directory exists, the faulty disk keeps the synced content of each file there. */
    Path synced() {
        return Path.of(trace() + ".synced");
    }

    /** Returns a copy of a store as a failure of the power leaves it: each file has the content of its last sync. */
    Path afterPowerFailure(int step) throws IOException {
        Path copy = root.resolve("power-" + step);
        if (Files.exists(store(step))) {
            try (Stream<Path> all = Files.walk(store(step))) {
                for (Path file : all.toList()) {
                    copySynced(file, copy.resolve(store(step).relativize(file)));
                }
            }
        }
        return copy;
    }

    private void copySynced(Path file, Path copy) throws IOException {
        Path content = synced().resolve(Files.getAttribute(file, "unix:ino").toString());
        if (Files.isDirectory(file)) {
            Files.createDirectory(copy);
        } else {
            Files.write(copy, Files.exists(content) ? Files.readAllBytes(content) : new byte[0]);
        }
    }

    /** Returns the call and the file of each fault so far. */
    List<String> struckSteps() throws IOException {
        return Files.notExists(trace())
                ? List.of()
                : Files.readAllLines(trace()).stream()
                        .filter(line -> line.startsWith("step "))
                        .map(line -> line.substring("step ".length()).replace(root + "/", ""))
                        .toList();
    }
}
