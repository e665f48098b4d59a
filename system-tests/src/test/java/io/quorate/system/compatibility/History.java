package io.quorate.system.compatibility;

import io.quorate.system.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.junit.jupiter.api.Assumptions;

/** The git history of a repository. An archive of the sources or a shallow clone lacks it. */
final class History {
    static final History PRESENT =
            new History(Repository.ROOT, Boolean.getBoolean("compatibility.required"), System.out::println);

    private final Path root;
    private final boolean required;
    private final Consumer<String> console;
    private final AtomicBoolean reported = new AtomicBoolean();

    History(Path root, boolean required, Consumer<String> console) {
        this.root = root;
        this.required = required;
        this.console = console;
    }

    /** Skips or fails the calling test unless the history has the commit. */
    void require(String commit) {
        Optional<String> obstacle = obstacle(commit);
        if (obstacle.isEmpty()) {
            return;
        }
        String problem = "commit " + commit + " cannot be read (" + obstacle.get() + ")";
        if (required) {
            throw new AssertionError("The compatibility tests are required, but " + problem
                    + ". Install git and use a complete clone; 'git fetch --unshallow' completes a shallow one.");
        }
        String line = "The compatibility tests are skipped: " + problem + ".";
        if (!reported.getAndSet(true)) {
            console.accept(line);
        }
        Assumptions.abort(line);
    }

    /** Writes the files of a commit into a zip file. */
    void archive(String commit, Path zip) throws IOException {
        Tool.run(root, List.of("git", "archive", "--format=zip", "-0", "--output=" + zip, commit));
    }

    /** Returns the lines of a file in a commit. The file may have moved since. */
    List<String> lines(String commit, String fileName) throws IOException {
        String path = Tool.run(root, List.of("git", "ls-tree", "-r", "--name-only", commit))
                .lines()
                .filter(file -> file.endsWith("/" + fileName))
                .findFirst()
                .orElseThrow(() -> new IOException("Commit " + commit + " has no file " + fileName));
        return Tool.run(root, List.of("git", "cat-file", "blob", commit + ":" + path))
                .lines()
                .toList();
    }

    private Optional<String> obstacle(String commit) {
        // Otherwise git would answer for a repository that merely contains these sources.
        if (!Files.exists(root.resolve(".git"))) {
            return Optional.of(root + " is not a git clone");
        }
        try {
            Tool.run(root, List.of("git", "cat-file", "-e", commit + "^{commit}"));
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(String.valueOf(e.getMessage()).strip().replaceAll("\\s+", " "));
        }
    }
}
