package io.quorate.spi.logging;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ForeignTextTest {
    @Test
    void aShellReadsEveryWordBackAsItWas(@TempDir Path directory) throws IOException {
        List<String> words = List.of(
                "",
                "a b",
                "it's",
                "'",
                "$(echo x):1",
                "`echo x`",
                "$HOME",
                "~",
                "*",
                "[fd00::1]:7400",
                "a;b",
                "a\\b",
                "\"a\"",
                "#a",
                "{a,b}",
                "a\nb\n",
                "\u001b[2J1",
                "'\t'",
                "Gr\u00fc\u00dfe \u202e");
        String line = words.stream().map(ForeignText::shellWord).collect(Collectors.joining(" "));
        assertThat(ForeignText.line(line)).isEqualTo(line);

        Process shell = new ProcessBuilder("bash").directory(directory.toFile()).start();
        try (OutputStream script = shell.getOutputStream()) {
            script.write(("printf '%s|' " + line).getBytes(UTF_8));
        }
        assertThat(new String(shell.getInputStream().readAllBytes(), UTF_8)).isEqualTo(String.join("|", words) + "|");
    }

    @Test
    void anOrdinaryWordGetsNoQuotes() {
        assertThat(List.of("/var/lib/orders_1", "n1.example.org:7400", "n1,n-2"))
                .allSatisfy(word -> assertThat(ForeignText.shellWord(word)).isEqualTo(word));
    }
}
