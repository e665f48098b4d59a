package io.quorate.cli;

import io.quorate.internal.recovery.DescribedLog;
import io.quorate.internal.setup.StorageRecovery;
import io.quorate.internal.shape.Shape;
import io.quorate.spi.LogStorage;
import io.quorate.spi.MalformedException;
import io.quorate.spi.ProtocolFactory;
import io.quorate.spi.Recovery;
import io.quorate.spi.disk.FileErrors;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine;

/** One run of {@code log entries --details}. Its notes and its progress go to the standard error. */
final class EntrySearch {
    private static final long PROGRESS_SECONDS = 5;

    private final CommandLine line;
    private final EntrySelection selection;
    private final boolean json;
    private volatile String step = "checking the log and its snapshots";
    private volatile long index;
    private long undated;

    EntrySearch(CommandLine line, EntrySelection selection, boolean json) {
        this.line = line;
        this.selection = selection;
        this.json = json;
    }

    /** Recovers a storage, prints the selected entries, and returns the exit code. */
    int run(LogStorage storage, Map<String, ProtocolFactory> protocols) throws IOException {
        // A thread of its own, because a recovery reports no progress.
        ScheduledExecutorService progress = Executors.newSingleThreadScheduledExecutor();
        try {
            var unused = progress.scheduleWithFixedDelay(
                    () -> note(step + (index == 0 ? "" : ", now at " + index)),
                    PROGRESS_SECONDS,
                    PROGRESS_SECONDS,
                    TimeUnit.SECONDS);
            Recovery recovery = StorageRecovery.recover(storage);
            UsageException.check(!recovery.cells().isEmpty(), "the storage is empty. Name that of a node that has run");
            Shape types = types(storage);
            selection.check(types.commands());
            if (recovery.base().index() >= Math.max(1, selection.from)) {
                note("the node has removed the entries up to index "
                        + recovery.base().index());
            }
            step = "looking for failures up to index " + recovery.log().last();
            DescribedLog log = new DescribedLog(storage, recovery, protocols, at -> index = at);
            step = "reading the entries up to index " + recovery.log().last();
            return answer(log, types);
        } finally {
            progress.shutdown();
        }
    }

    private Shape types(LogStorage storage) {
        try {
            Optional<byte[]> stored = storage.readTypes();
            if (stored.isPresent()) {
                return Shape.parse(new String(stored.get(), StandardCharsets.UTF_8));
            }
            note("commands are shown as bytes, because the storage remembers no types");
        } catch (IOException | MalformedException e) {
            note("commands are shown as bytes, because their types cannot be read: " + e.getMessage());
        }
        return Shape.NONE;
    }

    private int answer(DescribedLog log, Shape types) {
        EntryPrinter printer = new EntryPrinter(line.getOut(), json);
        try {
            boolean more = search(log, types, printer);
            int exit = printer.end(Answer.Outcome.DONE, more ? Map.of("next", log.index()) : Map.of());
            if (undated > 0) {
                note("commands that were left out because their date is unknown: " + undated
                        + ". To see them, omit --since and --until");
            }
            if (more) {
                note("more entries follow. Continue with --from " + log.index() + ", or raise --count");
            }
            return exit;
        } catch (IOException | MalformedException e) {
            String reason = e instanceof IOException failure
                    ? FileErrors.explain(failure)
                    : "entry " + log.index() + " cannot be read: " + e.getMessage();
            int exit = printer.end(Answer.Outcome.UNUSABLE, Map.of("reason", reason));
            note(reason);
            return exit;
        }
    }

    /** Returns true if it has stopped at a match beyond the count. */
    private boolean search(DescribedLog log, Shape types, EntryPrinter printer) throws IOException {
        while (log.next() && !isBeyondEnd(log)) {
            index = log.index();
            if (index < selection.from
                    || log.date().filter(selection::beginsAfter).isPresent()) {
                continue;
            }
            Map<String, Object> fields = log.fields(types);
            if (selection.includes(fields) && !skipUndated(log, fields)) {
                if (printer.count() >= selection.count) {
                    return true;
                }
                printer.print(log, fields);
            }
        }
        return false;
    }

    private boolean isBeyondEnd(DescribedLog log) {
        return selection.endsBefore(log.index())
                || log.date().filter(selection::endsBefore).isPresent();
    }

    private boolean skipUndated(DescribedLog log, Map<String, Object> fields) {
        boolean skips = selection.needsDate() && log.date().isEmpty();
        undated += skips && fields.containsKey("command") ? 1 : 0;
        return skips;
    }

    private void note(String text) {
        line.getOut().flush();
        line.getErr().println("quorate: " + AnswerPrinter.printable(text));
        line.getErr().flush();
    }
}
