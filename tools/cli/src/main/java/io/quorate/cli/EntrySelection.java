package io.quorate.cli;

import io.quorate.internal.recovery.RestorePoint;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Option;

/** The options that choose the entries of {@code log entries}. */
final class EntrySelection {
    @Option(names = "--from", defaultValue = "1", description = "Index of the first entry. Default: 1.")
    long from;

    @Option(names = "--count", defaultValue = "100", description = "The largest number of entries. Default: 100.")
    int count;

    @Option(
            names = "--details",
            description = "Shows the date of each entry, its command with values and origin, and any failure.")
    private boolean details;

    @Option(
            names = "--since",
            paramLabel = "TIME",
            converter = TimeConverter.class,
            description = "Only entries of this date or later. A time needs an offset, as in 2026-03-01T14:30:00Z or"
                    + " \"2026-03-01 15:30 +0100\". Implies --details.")
    private Instant since;

    @Option(
            names = "--until",
            paramLabel = "INDEX|TIME",
            converter = PointConverter.class,
            description = "Only entries up to this index, or of this date or earlier. Implies --details.")
    private RestorePoint until;

    @Option(
            names = "--command",
            paramLabel = "NAME",
            description = "Only commands whose class has this simple name, except those of timers: the log has only a"
                    + " timer's number. Implies --details.")
    private String command;

    boolean hasDetails() {
        return details || since != null || until != null || command != null;
    }

    boolean needsDate() {
        return since != null || (until != null && until.index() == Long.MAX_VALUE);
    }

    /** Refuses a selection that nothing can match, because an empty answer would hide the mistake. */
    void check(List<String> commands) {
        UsageException.check(since == null || !endsBefore(since), "--since is later than --until. Exchange them");
        UsageException.check(!endsBefore(from), "--from is higher than --until. Exchange them");
        UsageException.check(
                command == null || commands.contains(command),
                "the storage remembers no command '" + command + "'. "
                        + (commands.isEmpty()
                                ? "Use --details without --command"
                                : "Name one of: " + String.join(", ", commands)));
    }

    boolean beginsAfter(Instant date) {
        return since != null && since.isAfter(date);
    }

    boolean endsBefore(Instant date) {
        return until != null && until.date().isBefore(date);
    }

    boolean endsBefore(long index) {
        return until != null && until.index() < index;
    }

    boolean includes(Map<String, Object> fields) {
        return command == null || command.equals(fields.get("command"));
    }
}
