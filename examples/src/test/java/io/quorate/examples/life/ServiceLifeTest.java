package io.quorate.examples.life;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ServiceLifeTest {
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final PrintStream out = new PrintStream(printed, true, UTF_8);
    private final ServiceLife life = new ServiceLife("raft", "all");

    @Test
    void aSearchEndsWithItsTimeAndSaysHowToGoOn() {
        assertThat(life.many(1, Integer.MAX_VALUE, Optional.of(Duration.ofNanos(1)), out))
                .isTrue();

        assertThat(printed.toString(UTF_8))
                .containsPattern("all well: \\d+ seeds in \\d+ s; \\d+ of \\d+ pairs have met")
                .contains("go on with --from ");
    }

    @Test
    void aSeedTellsTheStoryOfTheChosenItems() {
        assertThat(life.one(103, Set.of(1, 2), out)).isTrue();

        assertThat(printed.toString(UTF_8))
                .containsPattern("the plan: 1 [a-z ]+, 2 [a-z ]+\\R")
                .contains("all heals", "all well");
    }
}
