package io.quorate.testkit.toy;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.testkit.Simulator;
import io.quorate.testkit.toy.SimulationTest.Hasty;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SimulatorTest {
    private static String output(ToyFactory factory, Predicate<Simulator> run, boolean passes) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8)) {
            assertThat(run.test(new Simulator(factory, out))).isEqualTo(passes);
        }
        return bytes.toString(StandardCharsets.UTF_8);
    }

    @Test
    @Tag("slow")
    void theSameSeedIsTheSameStory() {
        String story = output(new ToyFactory(), run -> run.one(7, Set.of()), true);
        assertThat(story).contains("faults:", "last events:", "all well").containsPattern("trace +[0-9a-f]+");
        assertThat(output(new ToyFactory(), run -> run.one(7, Set.of()), true)).isEqualTo(story);
    }

    /** The protocol acknowledges entries too early, so one crash is enough. */
    @Test
    void namesTheFewFaultsThatAreEnough() {
        String story = output(new ToyFactory(Hasty::new), run -> run.many(1, 3), false);
        assertThat(story).containsPattern("see it with .* --protocol \\S+ --seed 1 --faults \\d+\\n$");
        assertThat(story).contains("to save all, add --trace FILE");
    }

    @Test
    @Tag("slow")
    void aSeedCanSaveAllItsEventsWithoutPrintingThem(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("events.txt");
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();

        new Simulator(new ToyFactory(), new PrintStream(bytes, true, StandardCharsets.UTF_8)).one(7, Set.of(), file);

        List<String> events = Files.readAllLines(file);
        assertThat(events).hasSizeGreaterThan(1_000);
        assertThat(events.get(0)).containsPattern("^ +\\d\\.\\d+ ms");
        assertThat(bytes.toString(StandardCharsets.UTF_8))
                .contains(events.get(events.size() - 1), "all events: " + file)
                .doesNotContain(events.get(0));
    }
}
