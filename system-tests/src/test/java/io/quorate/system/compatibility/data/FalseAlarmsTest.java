package io.quorate.system.compatibility.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.SoftAssertions.assertSoftly;

import io.quorate.system.compatibility.Baseline;
import io.quorate.system.compatibility.data.DayRun.Variant;
import io.quorate.testkit.internal.platform.Linux;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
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
 * all are short of processor time. The same programs run twice. In the <em>control</em>, the nodes have explicit timeouts, which turn
 * failover after silence off, and the clients run the baseline. Then all processes run the present build with its defaults. Each run
 * prints one line, in which "most" is the figure of the worst group or client.
 *
 * <p>A crowded machine can pause a process for any length of time, and treats no two runs alike. So the test does not demand equal
 * figures. It asserts the limits that the rules keep by design, and raises them only for trouble that the run itself has recorded. A
 * <em>stall</em> is a second without a turn of a replica, which the ordinary timeouts may notice, too.
 *
 * <ul>
 *   <li>A group has at most one early election in ten minutes, because a false alarm suspends the rule. Each stall allows another
 *       one, because a leader that stays silent for so long proves no false alarm.
 *   <li>A client looks for another node at most twice in ten minutes, the limit of its knocks, or as often as the control's worst
 *       client. Each stall and each leader change allows one more search. All clients may use their allowance, because a real pause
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
    private static final String CONTROL = "control";
    private static final String PRESENT = "present";

    /** The default values. Naming them turns failover after silence off. */
    private static final Map<String, String> EXPLICIT_TIMEOUTS = Map.of(
            "omnipaxos", "quorate.leader-election-ble.heartbeat-timeout = 450ms\n",
            "raft", "quorate.protocol-raft.election-timeout = 750ms\n");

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
        List<String> builds = chosen("builds", CONTROL + "," + PRESENT);
        assertThat(builds).isSubsetOf(CONTROL, PRESENT);
        Build baseline = Build.of(Baseline.newest());
        Build current = baseline.upgraded();
        Optional<DayResult> control = builds.contains(CONTROL)
                ? Optional.of(
                        run(new Variant(CONTROL, current, EXPLICIT_TIMEOUTS.get(protocol), baseline), day, protocol))
                : Optional.empty();
        if (builds.contains(PRESENT)) {
            long began = System.nanoTime();
            DayResult present = run(new Variant(PRESENT, current, "", current), day, protocol);
            judge(day, present, control, 1 + (System.nanoTime() - began) / MEMORY.toNanos());
        }
    }

    private DayResult run(Variant variant, HardDay day, String protocol) throws IOException {
        try (DayRun run = new DayRun(variant, day, protocol, directory)) {
            DayResult result = run.run(SECONDS);
            System.out.printf(Locale.ROOT, "%-7s %-6s %-9s %d s: %s%n", variant.name(), day, protocol, SECONDS, result);
            assertThat(result.requests)
                    .as("the requests of %s, against its failed ones, with the logs in %s", variant.name(), directory)
                    .isGreaterThan(result.failed);
            return result;
        }
    }

    private void judge(HardDay day, DayResult present, Optional<DayResult> control, long periods) {
        String logs = ", with the logs in " + directory;
        long allowedMoves = Math.max(
                        MAX_KNOCKS * periods,
                        control.map(result -> result.maxSearches).orElse(0L))
                + present.stalls.max()
                + present.leaderChanges.max();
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
}
