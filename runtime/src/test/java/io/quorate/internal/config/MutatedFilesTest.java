package io.quorate.internal.config;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import io.quorate.api.ConfigurationException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * Damages valid files at random. Each one must give settings or a clear refusal. The files are only checked, with plugins
 * that have no sockets, and no piece that is inserted contains a URL.
 */
class MutatedFilesTest extends ConfCase {
    private static final int SEEDS = Integer.getInteger("simulator.seeds", 900);
    private static final int FILES_PER_SEED = 10;
    private static final List<String> SUFFIXES = List.of("conf", "json", "properties");
    private static final List<String> SAMPLES = List.of(
            withLines(
                    "include \"common\"",
                    "limits { deadline = 10s, tail-bytes = 16MiB, inbox-bytes = ${quorate.limits.tail-bytes} } # a note",
                    "storage-memory { directory = ./data, sync = true, disks += a }"),
            """
            {"quorate": {"cluster": "orders", "node": "n1", "protocol": "solo", "storage": "memory", "transport": "none",
              "members": {"n1": "a:1", "n2": "b:1"}, "limits": {"deadline": "1min", "tail-bytes": "64mb"},
              "sessions": {"max": 100}, "forwarding": false}}
            """,
            """
            quorate.cluster=orders
            quorate.node=n1
            quorate.protocol=solo
            quorate.storage=memory
            quorate.transport=none
            quorate.members.n1=a:1
            quorate.reconfiguration-policy.donors=all
            quorate.limits.deadline=PT10S
            quorate.limits.tail-bytes=16 MiB
            quorate.sessions.max=100
            """);
    private static final List<String> PIECES = List.of(
            "{",
            "}",
            "[",
            "]",
            "\"",
            "\"\"\"",
            "'",
            "\\",
            "\\u",
            "\\u0000",
            "=",
            ":",
            "+=",
            ",",
            ".",
            "\n",
            "\r",
            " ",
            "#",
            "//",
            "${",
            "${?a}",
            "${quorate}",
            "null",
            "-",
            "0",
            "e999999999",
            "99999999999999999999",
            "NaN",
            "\u0000",
            "\ufeff",
            "\u201c",
            "\ninclude ",
            "\ninclude \"n1\"\n",
            "\ninclude required(file(\"\"))\n");
    private static final List<Charset> ENCODINGS =
            List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_8, StandardCharsets.UTF_8, StandardCharsets.UTF_16);

    @Test
    void anyBytesGiveSettingsOrAClearRefusal() throws IOException {
        Files.writeString(directory.resolve("common.conf"), "quorate.sessions.max = 100");
        ClassLoader loader = getClass().getClassLoader();
        Plugins found = Plugins.find(plugins, loader);
        ReferenceSettings reference = ReferenceSettings.load(List.of(loader));
        int accepted = 0;
        for (int seed = 0; seed < SEEDS * FILES_PER_SEED; seed++) {
            int syntax = seed % SUFFIXES.size();
            byte[] bytes = mutated(SAMPLES.get(syntax), new Random(seed * 0x9E3779B97F4A7C15L));
            Path file = Files.write(directory.resolve("n1." + SUFFIXES.get(syntax)), bytes);
            String run = String.format(
                    Locale.ROOT, "file %d of MutatedFilesTest:%n%s", seed, new String(bytes, StandardCharsets.UTF_8));
            try {
                Config config = ConfigurationFiles.read(file);
                new PartsFactory(config, found, reference, Overrides.NONE).risks();
                accepted++;
            } catch (ConfigurationException e) {
                assertThat(e.problems()).as("%s", run).isNotEmpty().allSatisfy(problem -> {
                    assertThat(problem.text()).isNotBlank().doesNotContain("Exception", "com.typesafe");
                    assertThat(problem.where()).isPresent();
                });
            } catch (RuntimeException e) {
                throw new AssertionError(run, e);
            }
            Files.delete(file);
        }
        assertThat(accepted).as("files that reach the last check").isPositive();
    }

    private static byte[] mutated(String sample, Random random) {
        StringBuilder text = new StringBuilder(sample);
        for (int edits = 1 + random.nextInt(3); edits > 0; edits--) {
            int at = random.nextInt(text.length());
            int end = Math.min(text.length(), at + random.nextInt(12));
            String piece = PIECES.get(random.nextInt(PIECES.size()));
            switch (random.nextInt(5)) {
                case 0 -> text.delete(at, end);
                case 1 -> text.replace(at, end, text.substring(at, end).toUpperCase(Locale.ROOT));
                case 2 -> text.insert(random.nextInt(text.length()), text.substring(at, end));
                case 3 -> text.insert(Math.max(0, text.indexOf("\n", at)), piece);
                default -> text.insert(at, piece);
            }
        }
        byte[] bytes = text.toString().getBytes(ENCODINGS.get(random.nextInt(ENCODINGS.size())));
        if (random.nextInt(4) == 0) {
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
        }
        return bytes;
    }
}
