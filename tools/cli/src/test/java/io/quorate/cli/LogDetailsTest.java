package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.quorate.Quorate;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.Session;
import io.quorate.api.StateMachine;
import io.quorate.internal.data.Caller;
import io.quorate.internal.data.CommandFailure;
import io.quorate.internal.data.SystemEntry;
import io.quorate.spi.EntryBlock;
import io.quorate.spi.LogStorage;
import io.quorate.spi.LogWrite;
import io.quorate.spi.Mark;
import io.quorate.spi.Origin;
import io.quorate.storage.file.FileLogStorage;
import io.quorate.storage.file.FileSettings;
import io.quorate.testkit.FreePorts;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows "Find a command" in docs/reference/administration.md, beside a running node. */
@Tag("slow")
class LogDetailsTest {
    static final class Shelf {}

    record Put(String text) implements Command<Shelf, Instant> {
        @Override
        public Instant apply(Shelf shelf, Context context) {
            if (text.isEmpty()) {
                throw new IllegalStateException("no\ntext");
            }
            return context.date();
        }
    }

    private record Run(int exit, String out, String err) {}

    @TempDir
    private Path directory;

    @Test
    void commandsAreFoundWithTheirDatesValuesAndFailures() throws IOException {
        Path file = Files.writeString(
                directory.resolve("n1.conf"),
                "quorate { cluster = shop, node = n1, protocol = raft, members.n1 = \"" + FreePorts.address()
                        + "\", storage-file.directory = \"" + log().replace('\\', '/') + "\" }");
        try (Replica<Shelf> node = Quorate.start(
                file, StateMachine.of(Shelf::new).command(1, Put.class).failingAlone())) {
            Awaitility.await()
                    .atMost(AdminNodes.TIMEOUT)
                    .until(() -> node.status().canServe());
            Instant date = node.propose(new Put("a\033[2J")).join().orThrow();
            node.propose(new Put("")).handle((outcome, failure) -> 0).join();
            try (Session<Shelf> session = node.session().join()) {
                session.propose(new Put("b")).join();
            }

            assertThat(run(log(), "--command=Put").out().lines())
                    .satisfiesExactly(
                            line -> assertThat(line)
                                    .contains("Z command Put {\"text\":\"a\\u001b[2J\"} origin=\"n1\"")
                                    .doesNotContain("failed", "decided"),
                            line -> assertThat(line).contains("failed=\"java.lang.IllegalStateException: no"),
                            line -> assertThat(line).contains("session=", "sequence=1"));
            assertThat(run(log(), "--details").out())
                    .contains(" stamp", " verdict on=", " session-opening", " trust nodes=[]");
            assertThat(run(log(), "--command=Put", "--since=" + date, "--until=" + date)
                            .out())
                    .contains("[2J");
            assertThat(run(log(), "--since=" + date.plusMillis(1)).out()).doesNotContain("[2J");
            assertThat(run(log(), "--until=" + date.minusMillis(1)).out()).doesNotContain("[2J");
            assertThat(run(log(), "--command=Put", "--count=3").err()).doesNotContain("more entries");
            assertThat(run(log(), "--command=put").err()).contains("Name one of: Put");

            Run two = run("--config=" + file, "--command=Put", "--count=2", "--json");
            Config json = ConfigFactory.parseString(two.out());
            assertThat(two.err()).contains("--from " + json.getLong("next"));
            Config first = json.getConfigList("entries").get(0);
            assertThat(first.root())
                    .containsOnlyKeys("index", "date", "decided", "kind", "command", "values", "origin", "proposal");
            assertThat(Instant.parse(first.getString("date"))).isEqualTo(date);
            assertThat(first.getString("values.text")).isEqualTo("a\033[2J");
        }
    }

    @Test
    void laterEntriesRefuseOneCallerAndOnlyTheFirstVerdictCounts() throws IOException {
        Origin one = new Origin(NodeId.of("n1"), 1);
        EntryBlock.Builder block = new EntryBlock.Builder()
                .add(one, 1, new byte[] {1, 'a'})
                .add(new Origin(NodeId.of("n2"), 1), 1, new byte[] {1, 'b'});
        List.of(
                        SystemEntry.due(9),
                        SystemEntry.switchTo(2),
                        new SystemEntry.Refusal(1, 2, Caller.of(one)).encode(),
                        SystemEntry.Verdict.applied(2).encode(),
                        SystemEntry.Verdict.failed(1, new CommandFailure(2, "Put", "late", ""))
                                .encode(),
                        new byte[] {'z'})
                .forEach(entry -> block.addOfSession(one, SystemEntry.OF_LEADER, entry));
        try (LogStorage storage = new FileLogStorage(new FileSettings(Path.of(log())))) {
            storage.recover();
            storage.write(
                    new LogWrite(0, Mark.NONE, 1, List.of(block.build()), Map.of(LogWrite.Cell.PROTOCOL, new byte[1])));
        }
        assertThat(run(log(), "--details").out())
                .contains(
                        "raw=\"a\" refused=",
                        "raw=\"b\" (not known to be decided)",
                        "3 - timer timer=9",
                        "4 - switch version=2",
                        "8 - unknown");
        assertThat(run(log(), "--until=2100-01-01T00:00Z").err()).contains("date is unknown: 2");
        assertThat(run(log(), "--until=4").out()).contains("4 - switch").doesNotContain("8 - unknown");
        assertThat(run(log(), "--from=5", "--until=4").err()).contains("--from is higher than --until");
    }

    @Test
    void aDropRefusesOnlyItsOwnEntries() throws IOException {
        Origin one = new Origin(NodeId.of("n1"), 1);
        EntryBlock block = new EntryBlock.Builder()
                .add(one, 1, new byte[] {1, 'a'})
                .add(one, 2, new byte[] {1, 'b'})
                .add(one, 3, new byte[] {1, 'c'})
                .addOfSession(one, SystemEntry.OF_LEADER, new SystemEntry.Drop(List.of(1L, 3L)).encode())
                .build();
        try (LogStorage storage = new FileLogStorage(new FileSettings(Path.of(log())))) {
            storage.recover();
            storage.write(new LogWrite(0, Mark.NONE, 1, List.of(block), Map.of(LogWrite.Cell.PROTOCOL, new byte[1])));
        }
        assertThat(run(log(), "--details").out())
                .contains("raw=\"a\" refused=", "raw=\"c\" refused=", "4 - drop indexes=[1")
                .doesNotContain("raw=\"b\" refused=");
    }

    @Test
    void aTimeMayHaveAnyUnambiguousForm() {
        assertThat(List.of(
                        "2026-03-01T14:30:00Z",
                        "2026-03-01T15:30:00+0100",
                        "2026-03-01 15:30:00+01",
                        "2026-03-01 15:30:00.000 +01:00",
                        "2026-03-01T09:00:00,000000000-05:30",
                        "2026-03-01 14:30 UTC"))
                .extracting(new TimeConverter()::convert)
                .containsOnly(Instant.parse("2026-03-01T14:30:00Z"));
    }

    @Test
    void aTimeNeedsAnOffset() {
        assertThat(run(log(), "--until=2026-03-01 14:30:00").err()).contains("is not a time with an offset");
        Run run = run(log(), "--since=2026-03-01T14:30:00");
        assertThat(run.exit()).isEqualTo(ExitCode.UNUSABLE);
        assertThat(run.err()).contains("is not a time with an offset");
    }

    @Test
    void textCannotControlATerminalAndBytesAreBounded() {
        String text = new String(new int[] {0x202e, 0x9b, 0xe0001, '"'}, 0, 4);
        assertThat(ValueText.FOR_PEOPLE.of(List.of(text, Double.NaN, new byte[] {'a', 27, -1, '%'})))
                .isEqualTo("[\"\\u202e\\u009b\\udb40\\udc01\\\"\",\"NaN\",\"a%1B%FF%25\"]");
        assertThat(ValueText.FOR_PROGRAMS.of(Collections.singletonMap("<\u00fc>\t\u007f\\", null)))
                .isEqualTo("{\"<\\u00fc>\\t\\u007f\\\\\":null}");
        assertThat(ValueText.FOR_PROGRAMS.of(new byte[9_000]))
                .hasSizeLessThan(4_000)
                .contains("(9000 bytes)");
    }

    private String log() {
        return directory.resolve("n1").toString();
    }

    private static Run run(String... options) {
        List<String> words = new ArrayList<>(List.of("log", "entries"));
        words.addAll(List.of(options));
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int exit = Main.commandLine()
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .execute(words.toArray(String[]::new));
        return new Run(exit, out.toString(), err.toString());
    }
}
