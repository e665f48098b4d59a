package io.quorate.cli;

import io.quorate.internal.admin.BackupFile;
import io.quorate.spi.logging.ForeignText;
import java.io.IOException;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiConsumer;

/** Describes backups for people and for programs. */
final class BackupText {
    private static final int TENTHS = 10;

    private BackupText() {}

    /** Returns the content of a backup in one line. */
    static String of(BackupFile backup) {
        return "cluster " + ForeignText.line(backup.cluster()) + " up to index "
                + backup.snapshot().mark().index() + ", taken by " + backup.node() + " at " + time(backup)
                + ", with a snapshot of "
                + backup.snapshot().length() + " bytes";
    }

    /** Returns a line to append if the backup lacks the application's types, and otherwise an empty text. */
    static String noteOnTypes(BackupFile backup, Path file) throws IOException {
        return backup.types(file).isPresent()
                ? ""
                : "\nThe backup has no description of the application's types, so a restored cluster accepts those of"
                        + " its first start.";
    }

    static Map<String, Object> values(BackupFile backup) {
        Map<String, Object> values = new LinkedHashMap<>();
        values.put("cluster", backup.cluster());
        values.put("index", backup.snapshot().mark().index());
        values.put("node", backup.node().text());
        values.put("time", time(backup));
        values.put("bytes", backup.snapshot().length());
        values.put("checksum", Integer.toHexString(backup.snapshot().checksum()));
        return values;
    }

    private static String time(BackupFile backup) {
        return backup.time().truncatedTo(ChronoUnit.SECONDS).toString();
    }

    /** Prints the progress of a copy, at most ten times. */
    static BiConsumer<Long, Long> progress(AnswerPrinter printer) {
        long[] told = {0};
        return (done, all) -> {
            long tenths = all == 0 ? TENTHS : TENTHS * done / all;
            if (tenths > told[0]) {
                told[0] = tenths;
                printer.progress("copying", done + " of " + all + " bytes");
            }
        };
    }
}
