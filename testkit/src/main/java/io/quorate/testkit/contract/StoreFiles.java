package io.quorate.testkit.contract;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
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

    /** The temporary directory of the processes. Databases may leave their native libraries there when they are killed. */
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
        if (Files.isDirectory(file)) {
            Files.createDirectory(copy);
        } else {
            Files.write(copy, syncedContent(inode(file)));
        }
    }

    private static String inode(Path file) throws IOException {
        return Files.getAttribute(file, "unix:ino").toString();
    }

    private byte[] syncedContent(String name) throws IOException {
        Path content = synced().resolve(name);
        return Files.exists(content) ? Files.readAllBytes(content) : new byte[0];
    }

    /** The place for a copy of a store in which each directory, too, has only the entries of its last sync. */
    Path withSyncedNames(int number) {
        return root.resolve("names-" + number);
    }

    /** Makes that copy. It is missing if the store has not synced the parent of its directory. */
    void copySyncedNames(int step, Path copy) throws IOException {
        for (Entry entry : syncedEntries(inode(root))) {
            if (root.resolve(entry.name).equals(store(step))) {
                restore(entry, copy);
            }
        }
    }

    private record Entry(boolean isDirectory, String inode, String name) {}

    private List<Entry> syncedEntries(String inode) throws IOException {
        return new String(syncedContent("names-" + inode), StandardCharsets.UTF_8)
                .lines()
                .map(line -> line.split(" ", 3))
                .map(words -> new Entry(words[0].equals("d"), words[1], words[2]))
                .toList();
    }

    private void restore(Entry entry, Path copy) throws IOException {
        if (entry.isDirectory) {
            Files.createDirectory(copy);
            for (Entry child : syncedEntries(entry.inode)) {
                restore(child, copy.resolve(child.name));
            }
        } else {
            Files.write(copy, syncedContent(entry.inode));
        }
    }

    /** Forgets all syncs, because the files of the next process may get the same inodes. */
    void forgetSyncs() throws IOException {
        delete(synced());
        Files.createDirectory(synced());
    }

    /** Deletes a directory with its content, if it exists. */
    static void delete(Path directory) throws IOException {
        if (Files.exists(directory)) {
            try (Stream<Path> all = Files.walk(directory)) {
                for (Path file : all.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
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
