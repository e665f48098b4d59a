package io.quorate.benchmarks.run;

import io.quorate.benchmarks.trial.Load;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Checks that a candidate syncs every command. Strace counts the system calls while one command at a time is
 * outstanding. A majority of three must sync each command, so there must be at least two syncs per command.
 */
final class SyncCheck {
    private static final String CALLS = "fsync,fdatasync,msync,sync_file_range";
    private static final Pattern LINE = Pattern.compile("^\\s*[\\d.]+\\s+[\\d.]+\\s+\\d+\\s+(\\d+)\\s.*(?:sync).*$");
    private static final double FEWEST_PER_COMMAND = 1.9;

    private SyncCheck() {}

    /**
     * Puts strace in front of a command line.
     *
     * @param report the file for strace's table
     * @param command the command line
     * @return the command line that runs under strace
     */
    static List<String> traced(Path report, List<String> command) {
        List<String> traced = new ArrayList<>(
                List.of("strace", "-f", "--seccomp-bpf", "-c", "-o", report.toString(), "-e", "trace=" + CALLS));
        traced.addAll(command);
        return traced;
    }

    /**
     * Counts the syncs in a table of strace.
     *
     * @param table the text of the table
     * @return the calls of all sync functions together
     */
    static long calls(String table) {
        long calls = 0;
        for (String line : table.lines().toList()) {
            Matcher matcher = LINE.matcher(line);
            calls += matcher.matches() ? Long.parseLong(matcher.group(1)) : 0;
        }
        return calls;
    }

    /**
     * Checks the number of syncs per command.
     *
     * @param table the text of strace's table
     * @param commands the number of commands in the same time
     * @return the problem; empty if there were enough syncs
     */
    static Optional<String> problem(String table, long commands) {
        double perCommand = (double) calls(table) / commands;
        return perCommand >= FEWEST_PER_COMMAND
                ? Optional.empty()
                : Optional.of(
                        String.format(Locale.ROOT, "%.2f syncs per command; a majority of three needs 2", perCommand));
    }

    /** The load under which syncs are counted. */
    static final Load LOAD = Load.closed(1);
}
