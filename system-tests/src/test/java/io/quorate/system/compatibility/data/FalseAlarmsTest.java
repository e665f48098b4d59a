package io.quorate.system.compatibility.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.SoftAssertions.assertSoftly;

import io.quorate.system.Repository;
import io.quorate.system.compatibility.Baseline;
import io.quorate.system.compatibility.data.strain.NodeProgram;
import io.quorate.testkit.internal.platform.Linux;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Looks for false alarms of the rules that replace a silent leader and leave a silent node. No process fails on a {@link HardDay}, but
 * all are short of processor time. The same programs run with the default timeouts, first on release 0.5.0, which lacks these rules and
 * is the control, and then on the present build. Each run prints one line, in which "most" is the figure of the worst group or client.
 *
 * <p>A crowded machine can pause a process for any length of time, and treats no two runs alike. So the test does not demand equal
 * figures. It asserts the limits that the rules keep by design, and raises them only for trouble that the run itself has recorded. A
 * <em>stall</em> is a second without a turn of a replica, which the ordinary timeouts may notice, too.
 *
 * <ul>
 *   <li>A group has at most one early election in ten minutes, because a false alarm suspends the rule. Each stall allows another
 *       one, because a leader that stays silent for so long proves no false alarm.
 *   <li>A client looks for another node at most twice in ten minutes, the limit of its knocks. Each stall and each leader change allows
 *       one more, and so does each move of the control's worst client. All clients may use their allowance, because a real pause
 *       of a node rightly moves all its clients.
 *   <li>If a rule has acted, no request fails and no lease is lost. A loss is excused if either run has a stall or an ordinary
 *       election, or if the control has a loss or needs more than half of the deadline for a request.
 * </ul>
 *
 * <p>{@code -Dalarms.seconds} sets the length of the load. {@code -Dalarms.days}, {@code -Dalarms.protocols} and {@code
 * -Dalarms.builds} take lists such as {@code import,crowd}, {@code raft} and {@code present}. Without the control, it excuses nothing.
 */
@Tag(Baseline.TAG)
@Tag("search")
@Isolated("its busy cores would starve the clusters of other tests")
class FalseAlarmsTest {
    private static final String RELEASE = "0.5.0";
    private static final String RELEASE_COMMIT = "924d4a83";
    private static final int SECONDS = Integer.getInteger("alarms.seconds", 25);
    private static final Duration MEMORY = Duration.ofMinutes(10);
    private static final int MAX_KNOCKS = 2;
    private static final long HALF_DEADLINE_MILLIS = 2_500;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    static Stream<Arguments> days() {
        return chosen("days", "import,crowd,groups").stream()
                .map(day -> HardDay.valueOf(day.toUpperCase(Locale.ROOT)))
                .flatMap(day ->
                        chosen("protocols", "omnipaxos,raft").stream().map(protocol -> Arguments.of(day, protocol)));
    }

    private static List<String> chosen(String property, String all) {
        return List.of(System.getProperty("alarms." + property, all).split(","));
    }

    /** The timeout leaves room for long runs. Each wait has a shorter limit of its own. */
    @ParameterizedTest(name = "{0}, {1}")
    @MethodSource("days")
    @Timeout(value = 3, unit = TimeUnit.HOURS)
    void busyNodesKeepTheirLeadersAndClients(HardDay day, String protocol) throws IOException {
        Linux.assume("signals");
        List<String> builds = chosen("builds", RELEASE + ",present");
        assertThat(builds).isSubsetOf(RELEASE, "present");
        Build release = compile(Baseline.of(RELEASE_COMMIT));
        Optional<DayResult> control =
                builds.contains(RELEASE) ? Optional.of(run(release, day, protocol)) : Optional.empty();
        if (builds.contains("present")) {
            long began = System.nanoTime();
            DayResult present = run(release.upgraded(), day, protocol);
            judge(day, present, control, 1 + (System.nanoTime() - began) / MEMORY.toNanos());
        }
    }

    private DayResult run(Build build, HardDay day, String protocol) throws IOException {
        try (DayRun run = new DayRun(build, day, protocol, directory)) {
            DayResult result = run.run(SECONDS);
            System.out.printf(Locale.ROOT, "%-7s %-6s %-9s %d s: %s%n", build.name(), day, protocol, SECONDS, result);
            assertThat(result.requests)
                    .as("the requests of %s, against its failed ones, with the logs in %s", build.name(), directory)
                    .isGreaterThan(result.failed);
            return result;
        }
    }

    private void judge(HardDay day, DayResult present, Optional<DayResult> control, long periods) {
        String logs = ", with the logs in " + directory;
        long allowedMoves = MAX_KNOCKS * periods
                + present.stalls.max()
                + present.leaderChanges.max()
                + control.map(result -> result.maxSearches).orElse(0L);
        boolean hasActed = present.earlyElections.sum() + present.moves > 0;
        boolean isExcused = present.hasOrdinaryTrouble()
                || control.filter(FalseAlarmsTest::hasStruggled).isPresent();
        assertSoftly(softly -> {
            for (String group : present.earlyElections.keys()) {
                softly.assertThat((long) present.earlyElections.of(group))
                        .as("the early elections of one group" + logs)
                        .isLessThanOrEqualTo(periods + present.stalls.of(group));
            }
            softly.assertThat(present.maxSearches)
                    .as("the moves and knocks of one client" + logs)
                    .isLessThanOrEqualTo(allowedMoves);
            // A client that moves too often to be served at all shows only in the total.
            softly.assertThat(present.moves)
                    .as("the moves of all clients" + logs)
                    .isLessThanOrEqualTo(allowedMoves * day.clients());
            if (hasActed && !isExcused) {
                softly.assertThat(present.failed)
                        .as("the failed requests" + logs)
                        .isZero();
                softly.assertThat(present.lostLeases)
                        .as("the lost leases" + logs)
                        .isZero();
            }
        });
    }

    private static boolean hasStruggled(DayResult control) {
        return control.hasOrdinaryTrouble()
                || control.failed + control.lostLeases > 0
                || control.slowestMillis > HALF_DEADLINE_MILLIS;
    }

    /** Compiles the programs against the release. Both builds run these class files. */
    private Build compile(Baseline release) throws IOException {
        Path sources = Repository.module("system-tests")
                .resolve("src/test/java")
                .resolve(NodeProgram.class.getPackageName().replace('.', '/'));
        Path classes = Files.createDirectory(directory.resolve("programs"));
        String classPath =
                release.classPath().stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
        List<String> arguments = new ArrayList<>(List.of("-proc:none", "-cp", classPath, "-d", classes.toString()));
        Repository.javaFilesIn(sources).forEach(file -> arguments.add(file.toString()));
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, errors, errors, arguments.toArray(String[]::new)))
                .withFailMessage(
                        "%s must use only the API of release %s:%n%s",
                        sources, RELEASE, errors.toString(StandardCharsets.UTF_8))
                .isZero();
        return new Build(RELEASE, classes, release.classPath(), Setup.PLAINTEXT);
    }
}
