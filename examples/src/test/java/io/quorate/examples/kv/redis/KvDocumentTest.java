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

/** Keeps examples/README.md and the package page of {@code kv} equal to the code. */
class KvDocumentTest {
    private static final Pattern ROW = Pattern.compile("(?m)^\\| (`[^|]*)\\| (queued|refused|immediate) \\|");
    private static final Pattern COMMAND = Pattern.compile("`([A-Z]+)[^`]*`");

    private static String page(String path) throws IOException {
        return Files.readString(Path.of(System.getProperty("tests.root"), "examples", path));
    }

    @Test
    void theTableListsAllCommands() throws IOException {
        Map<String, CommandTable.InMulti> listed = new TreeMap<>();
        Matcher row = ROW.matcher(page("README.md"));
        while (row.find()) {
            CommandTable.InMulti inMulti =
                    CommandTable.InMulti.valueOf(row.group(2).toUpperCase(Locale.ROOT));
            COMMAND.matcher(row.group(1))
                    .results()
                    .forEach(command -> listed.put(command.group(1).toLowerCase(Locale.ROOT), inMulti));
        }
        assertThat(listed).isEqualTo(new CommandTable(new InProcessReplica()::status).commands());
    }

    @Test
    void theLimitsAreThoseOfTheCode() throws IOException {
        assertThat(page("src/main/java/io/quorate/examples/kv/package-info.java"))
                .contains(
                        number("<td>a key or a value</td><td>%,d bytes</td>", KvStore.MAX_VALUE),
                        number("<td>a request</td><td>%,d bytes", RequestDecoder.MAX_REQUEST),
                        number("<td>a transaction</td><td>%,d bytes", Transaction.MAX_BYTES),
                        number("and %,d {@code APPEND}", Transaction.MAX_APPENDS),
                        number("<td>a pattern</td><td>%,d bytes", Glob.MAX_PATTERN),
                        number("<td>connections</td><td>%,d</td>", RedisServer.Limits.DEFAULT.clients()),
                        number("of a connection</td><td>%,d,", RedisServer.Limits.DEFAULT.requests()),
                        number("before {@code AUTH}</td><td>%,d bytes", Login.MAX_INPUT),
                        number("and %,d seconds", Login.MAX_SECONDS),
                        Transaction.OTHERS_APPLIED);
    }

    private static String number(String format, int value) {
        return String.format(Locale.ROOT, format, value);
    }
}
