package io.quorate.examples.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class ChoicesTest {
    private static List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("conf/choices"))) {
            return files.sorted().toList();
        }
    }

    @Test
    void eachFileDiffersFromTheFirstInOneLine() throws IOException {
        List<String> first = Files.readAllLines(files().get(0));
        List<List<String>> differences = new ArrayList<>();
        for (Path file : files()) {
            differences.add(Files.readAllLines(file).stream()
                    .filter(line -> !first.contains(line))
                    .map(String::strip)
                    .toList());
        }

        assertThat(differences)
                .containsExactly(
                        List.of(),
                        List.of("protocol = raft"),
                        List.of("leader-election = pulse"),
                        List.of("storage = memory"),
                        List.of("transport = grpc"),
                        List.of("reconfiguration = floor"));
    }

    @Test
    @Tag("process")
    @Tag("search")
    @Timeout(480)
    void everyChoiceSurvivesTheLossOfItsLeader(@TempDir Path directory) throws Exception {
        ByteArrayOutputStream told = new ByteArrayOutputStream();

        boolean well = Choices.run(new PrintStream(told, true, UTF_8), directory, files(), 200);

        String story = told.toString(UTF_8);
        assertThat(well).as(story).isTrue();
        assertThat(story.lines())
                .filteredOn(line -> line.matches(".* done +0 +0 *"))
                .hasSize(5);
        assertThat(story).containsPattern("floor.conf .* refused +0 +0");
    }
}
