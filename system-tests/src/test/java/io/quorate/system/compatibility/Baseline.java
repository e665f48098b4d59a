package io.quorate.system.compatibility;

import io.quorate.system.Repository;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The jars of an earlier commit, which the present build is compared with.
 *
 * <p>The first method that needs the jars builds them from the git history, and {@code .quorate/baselines} keeps them.
 * Without the history, that method skips the calling test, or fails it if {@code -Dcompatibility.required=true} is set.
 * Call it on the thread of the test, and give the test the tag {@link #TAG}.
 */
public final class Baseline {
    /** The JUnit tag of the tests that need a baseline. */
    public static final String TAG = "compatibility";

    /** The release that programs, nodes and clients are compared with. Stored samples cover the data of all releases. */
    private static final String RELEASE = "0.10.0";

    private static final String RELEASE_COMMIT = "083a0e00";

    private static final Path CACHE = Repository.ROOT.resolve(".quorate/baselines");
    private static final Map<String, Baseline> KNOWN = new ConcurrentHashMap<>();

    private final String commit;

    private Baseline(String commit) {
        this.commit = commit;
    }

    /** Returns the newest release, to which a node of the present build can return. Builds nothing. */
    public static Baseline newest() {
        return of(RELEASE_COMMIT);
    }

    /** Returns any commit of this repository, named by its hash. Builds nothing. */
    public static Baseline of(String commit) {
        if (!commit.matches("[0-9a-f]{7,40}")) {
            throw new IllegalArgumentException(
                    "'" + commit + "' is not the hash of a commit. A branch or a tag could move after it is cached.");
        }
        return KNOWN.computeIfAbsent(commit, Baseline::new);
    }

    /** Returns the name of the newest release, or the hash of any other commit. */
    public String name() {
        return commit.equals(RELEASE_COMMIT) ? RELEASE : commit;
    }

    public String commit() {
        return commit;
    }

    /** Returns the artifacts that the BOM of this commit lists. */
    public List<String> artifacts() {
        return lines(BaselineBuild.PUBLISHED);
    }

    /** Returns the jar of a module, such as {@code quorate-api}. */
    public Path jar(String artifactId) {
        return classPath(artifactId).get(0);
    }

    /** Returns the jars of all published modules, and the libraries that they need at run time. */
    public List<Path> classPath() {
        return artifacts().stream()
                .flatMap(artifact -> classPath(artifact).stream())
                .distinct()
                .toList();
    }

    /** Returns the jar of a module, followed by what it needs at run time. */
    public List<Path> classPath(String artifactId) {
        return lines(artifactId + BaselineBuild.CLASS_PATH).stream()
                .map(directory()::resolve)
                .toList();
    }

    /** Returns the class path that {@code ./quorate} had, with {@code kv} and the commands for operators. */
    public List<Path> classPathWithExamples() {
        return classPath(BaselineBuild.EXAMPLES);
    }

    /** Returns the lines of a file with a unique name in this commit. Builds nothing, but needs the history. */
    public List<String> committedLines(String fileName) throws IOException {
        requireHistory();
        return History.PRESENT.lines(commit, fileName);
    }

    /** Writes the files of this commit into an existing directory. Builds nothing, but needs the history. */
    public void unpack(Path directory) throws IOException {
        requireHistory();
        new BaselineBuild(commit).unpack(directory);
    }

    /** Skips or fails the calling test unless the git history has this commit. */
    public void requireHistory() {
        History.PRESENT.require(commit);
    }

    @Override
    public String toString() {
        return name();
    }

    private List<String> lines(String file) {
        try {
            return Files.readAllLines(directory().resolve(file));
        } catch (IOException e) {
            throw new UncheckedIOException("The build of commit " + commit + " has no " + file, e);
        }
    }

    private synchronized Path directory() {
        Path directory = CACHE.resolve(commit + "-" + BaselineBuild.LAYOUT);
        if (!Files.isDirectory(directory)) {
            requireHistory();
            new BaselineBuild(commit).into(directory);
        }
        return directory;
    }
}
