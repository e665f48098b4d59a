package io.quorate.examples.kv.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.examples.kv.Glob;
import io.quorate.examples.kv.KvStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Keeps examples/README.md equal to the code. */
class KvDocumentTest {
    private static final Pattern ROW = Pattern.compile("(?m)^\\| `([A-Z]+)[^|]*\\| (queued|refused|immediate) \\|");

    private static String page() throws IOException {
        return Files.readString(Path.of(System.getProperty("tests.root"), "examples", "README.md"));
    }

    @Test
    void theTableListsAllCommands() throws IOException {
        Map<String, CommandTable.InMulti> listed = new TreeMap<>();
        Matcher row = ROW.matcher(page());
        while (row.find()) {
            listed.put(
                    row.group(1).toLowerCase(Locale.ROOT),
                    CommandTable.InMulti.valueOf(row.group(2).toUpperCase(Locale.ROOT)));
        }
        assertThat(listed).isEqualTo(new CommandTable(new InProcessReplica()::status).commands());
    }

    @Test
    void theLimitsAreThoseOfTheCode() throws IOException {
        assertThat(page())
                .contains(
                        number("| a key or a value | %,d bytes |", KvStore.MAX_VALUE),
                        number("| a request | %,d bytes", RequestDecoder.MAX_REQUEST),
                        number("| a transaction | %,d bytes", Transaction.MAX_BYTES),
                        number("and %,d `APPEND`", Transaction.MAX_APPENDS),
                        number("| a pattern | %,d bytes", Glob.MAX_PATTERN),
                        number("| connections | %,d |", RedisServer.Limits.DEFAULT.clients()),
                        number("of a connection | %,d,", RedisServer.Limits.DEFAULT.requests()),
                        number("before `AUTH` | %,d bytes", Login.MAX_INPUT),
                        number("and %,d seconds", Login.MAX_SECONDS),
                        Transaction.OTHERS_APPLIED);
    }

    private static String number(String format, int value) {
        return String.format(Locale.ROOT, format, value);
    }
}
