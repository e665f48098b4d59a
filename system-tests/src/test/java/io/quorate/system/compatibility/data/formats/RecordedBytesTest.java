package io.quorate.system.compatibility.data.formats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.quorate.system.Repository;
import io.quorate.system.compatibility.Baseline;
import io.quorate.system.compatibility.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Fails if bytes on disk or on the wire change while their version stays.
 *
 * <p>The file {@value #FILE} has a line for each sample and version: a key and the bytes. The present build must write
 * the bytes of its versions, and read those of all versions. Recording other bytes for a key does not help, because
 * every line that was ever committed must stay. Only bytes that are never stored, and that the baseline no longer sends,
 * may be retired.
 */
class RecordedBytesTest {
    private static final String FILE = "recorded-bytes.txt";
    private static final Path RECORD = Repository.ROOT
            .resolve("system-tests/src/test/resources/compatibility")
            .resolve(FILE);

    /** The messages that neither the baseline nor the present build sends. Their numbers stay reserved. */
    private static final Set<String> RETIRED =
            Set.of("client/request-3", "client/answer-3", "runtime/106", "runtime/107", "runtime/109");

    /** The keys of frames and messages from releases that the handshake refuses. */
    private static final Pattern RETIRED_FORMATS = Pattern.compile("\\S+ \\[frame=[12](,\\S+)?]");

    /** A line of the file. The key has the name of the sample and the versions of its formats. */
    private record Recorded(String key, String name, String hex) {
        private static final Pattern LINE = Pattern.compile("((\\S+) \\[\\S*]) ([0-9a-f]*)");

        static Optional<Recorded> parse(String line) {
            Matcher parts = LINE.matcher(line);
            return parts.matches()
                    ? Optional.of(new Recorded(parts.group(1), parts.group(2), parts.group(3)))
                    : Optional.empty();
        }
    }

    @TempDir
    private Path directory;

    private Map<String, Sample<?>> samples() {
        return Stream.of(
                        StorageSamples.all(directory),
                        RecordSamples.all(),
                        LogSamples.all(),
                        ApplicationSamples.all(),
                        StoreSamples.all(),
                        PieceSamples.all(),
                        EventSamples.all(),
                        FailureSamples.all(),
                        MessageSamples.all(),
                        AdminSamples.all(),
                        ClientSamples.all(),
                        ConnectionSamples.all())
                .flatMap(Function.identity())
                .collect(Collectors.toMap(Sample::name, Function.identity()));
    }

    private static List<Recorded> recorded() throws IOException {
        return Files.readAllLines(RECORD).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(line -> Recorded.parse(line)
                        .orElseThrow(() -> new AssertionError(FILE + " has an invalid line: " + line)))
                .toList();
    }

    @Test
    void thePresentBuildWritesTheRecordedBytesOfItsVersions() throws IOException {
        // A key that occurs twice ends the test here.
        Map<String, String> recorded = recorded().stream().collect(Collectors.toMap(Recorded::key, Recorded::hex));
        List<String> changed = new ArrayList<>();
        List<String> missing = new ArrayList<>();
        for (Sample<?> sample : new TreeMap<>(samples()).values()) {
            String written = sample.written();
            if (!recorded.containsKey(sample.key())) {
                missing.add(sample.key() + " " + written);
            } else if (!recorded.get(sample.key()).equals(written)) {
                changed.add(String.format(
                        Locale.ROOT,
                        "%s%n  recorded %s%n  written  %s",
                        sample.key(),
                        recorded.get(sample.key()),
                        written));
            }
        }
        assertNone(
                changed,
                "These bytes have changed, but their versions have not. Undo the change, or raise the version"
                        + " of the format and keep reading the old one. Bytes without a version need a new kind instead");
        assertNone(missing, "These samples or versions are new. Add the lines to " + RECORD);
    }

    @Test
    void thePresentBuildReadsTheRecordedBytesOfAllVersions() throws IOException {
        Map<String, Sample<?>> samples = samples();
        for (Recorded line : recorded()) {
            Sample<?> sample = samples.get(line.name());
            assertThat(sample).as("the sample that reads %s", line.key()).isNotNull();
            assertThatCode(() -> assertThat(sample.rewritten(line.hex())).isEqualTo(sample.written()))
                    .as("reading %s, which users may have stored or may still send", line.key())
                    .doesNotThrowAnyException();
        }
    }

    @Test
    void eachFormatHasASample() {
        assertThat(samples().values().stream().flatMap(sample -> sample.formats().stream()))
                .contains(Format.values());
    }

    @Test
    @Tag(Baseline.TAG)
    void everyLineThatWasEverCommittedIsStillRecorded() throws IOException {
        // The baseline has passed this test, so its file has all earlier lines.
        Baseline baseline = Baseline.newest();
        List<String> lines = new ArrayList<>(baseline.committedLines(FILE));
        Path patches = directory.resolve("patches");
        Tool.run(
                Repository.ROOT,
                List.of(
                        "git",
                        "log",
                        "--reverse",
                        "--topo-order",
                        "--full-history",
                        "--patch",
                        "-m", // Also the lines that a merge has added.
                        "--no-color",
                        "--format=",
                        "--output=" + patches,
                        baseline.commit() + "..HEAD",
                        "--",
                        "*/" + FILE));
        Files.readAllLines(patches).stream()
                .filter(line -> line.startsWith("+"))
                .forEach(line -> lines.add(line.substring(1)));
        // The first bytes of a key count, so that a commit can undo a wrong edit.
        Map<String, Recorded> committed = new LinkedHashMap<>();
        lines.stream()
                .flatMap(line -> Recorded.parse(line).stream())
                .forEach(line -> committed.putIfAbsent(line.key(), line));
        assertThat(committed).as("the lines of %s in the git history", FILE).isNotEmpty();
        List<Recorded> present = recorded();
        assertNone(
                committed.values().stream()
                        .filter(line -> !present.contains(line) && !RETIRED.contains(line.name()))
                        .filter(line -> !RETIRED_FORMATS.matcher(line.key()).matches())
                        .map(line -> line.key() + " " + line.hex())
                        .toList(),
                "These committed lines of " + FILE
                        + " were changed or removed. Restore them; other bytes need a new version");
    }

    private static void assertNone(List<String> lines, String advice) {
        assertThat(lines)
                .withFailMessage("%s:%n%s", advice, String.join("\n", lines))
                .isEmpty();
    }
}
