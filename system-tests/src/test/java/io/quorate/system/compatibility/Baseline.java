package io.quorate.system.compatibility;

import io.quorate.system.Repository;
import io.quorate.system.sim.Level;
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

    /** The name and the commit of each release, oldest first. A new release adds one line, which {@code .ci/run} reads, too. */
    private static final String RELEASES = """
            0.1.0 8957476f
            0.2.0 23984f7f
            0.3.0 b4f11a9c
            0.4.0 221d31fc
            0.5.0 924d4a83
            0.6.0 7dca1bca
            0.7.0 713e918e
            0.8.0 b3ea3ced
            0.9.0 171e88ac
            """;

    private static final Path CACHE = Repository.ROOT.resolve(".quorate/baselines");
    private static final Map<String, Baseline> KNOWN = new ConcurrentHashMap<>();

    private final String name;
    private final String commit;

    private Baseline(String name, String commit) {
        this.name = name;
        this.commit = commit;
    }

    /** Returns the releases, oldest first. Builds nothing. */
    public static List<Baseline> all() {
        return RELEASES.lines()
                .map(line -> line.split(" ")[1])
                .map(Baseline::of)
                .toList();
    }

    /** Returns the release with a name such as {@code 0.1.0}. Builds nothing. */
    public static Baseline named(String release) {
        return all().stream()
                .filter(baseline -> baseline.name.equals(release))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "There is no release '" + release + "'. The releases are " + all() + "."));
    }

    /** Returns the newest release, to which a node of the present build can return. */
    public static Baseline newest() {
        List<Baseline> all = all();
        return all.get(all.size() - 1);
    }

    /** Returns a release and all later ones, for a check of something that earlier releases lack. */
    public static List<Baseline> since(String release) {
        List<Baseline> all = all();
        return all.subList(all.indexOf(named(release)), all.size());
    }

    /** Returns the releases that this run checks: the one that {@code -Dcompatibility.release} names, or all. */
    public static List<Baseline> selected() {
        String release = System.getProperty("compatibility.release", "");
        return release.isEmpty() ? all() : List.of(named(release));
    }

    /** Returns the selected releases from one on. There may be none, so the test needs {@code allowZeroInvocations}. */
    public static List<Baseline> selectedSince(String release) {
        return selected().stream().filter(since(release)::contains).toList();
    }

    /** Returns the selected releases for a slow check: all at the deep level, and otherwise the newest of them. */
    public static List<Baseline> atThisLevel() {
        return Level.newestOrAll(selected());
    }

    /** Returns any commit of this repository, named by its hash. Builds nothing. */
    public static Baseline of(String commit) {
        if (!commit.matches("[0-9a-f]{7,40}")) {
            throw new IllegalArgumentException(
                    "'" + commit + "' is not the hash of a commit. A branch or a tag could move after it is cached.");
        }
        return KNOWN.computeIfAbsent(commit, hash -> new Baseline(nameOf(hash), hash));
    }

    private static String nameOf(String commit) {
        return RELEASES.lines()
                .filter(line -> line.endsWith(" " + commit))
                .map(line -> line.split(" ")[0])
                .findFirst()
                .orElse(commit);
    }

    /** Returns the name of the release, or the hash of a commit that is no release. */
    public String name() {
        return name;
    }

    public String commit() {
        return commit;
    }

    /** Returns the artifacts that the BOM of this commit lists. A commit that is older than the BOM has none. */
    public List<String> artifacts() {
        return lines(BaselineBuild.PUBLISHED);
    }

    /** Returns the jar of a module, such as {@code quorate-api}. */
    public Path jar(String artifactId) {
        return classPath(artifactId).get(0);
    }

    /** Returns the jars of all published modules, and the libraries that they need at run time. */
    public List<Path> classPath() {
        List<String> artifacts = artifacts();
        if (artifacts.isEmpty()) {
            return classPathWithExamples();
        }
        return artifacts.stream()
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

    /**
     * Returns the lines of a file with a unique name in this commit. If the file is younger than the commit, returns its
     * first version. Builds nothing, but needs the history.
     */
    public List<String> committedLines(String fileName) throws IOException {
        requireHistory();
        return History.PRESENT.firstLines(commit, fileName);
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
        return name;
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
