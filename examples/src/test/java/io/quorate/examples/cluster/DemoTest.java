package io.quorate.examples.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("process")
@Tag("search")
class DemoTest {
    @Test
    @Timeout(240)
    void theStoryEndsWellUnderBothProtocols(@TempDir Path directory) throws Exception {
        ByteArrayOutputStream told = new ByteArrayOutputStream();
        boolean well;
        try (PrintStream out = new PrintStream(told, true, StandardCharsets.UTF_8)) {
            well = Demo.run(out, directory, 200);
        }
        String story = told.toString(StandardCharsets.UTF_8);
        assertThat(well).as(story).isTrue();
        assertThat(story.lines().filter(line -> line.contains(": 0 lost, 0 applied twice")))
                .hasSize(2)
                .allMatch(line -> line.endsWith("The states of all nodes are equal."));
    }
}
