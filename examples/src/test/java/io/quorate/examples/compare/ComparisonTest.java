package io.quorate.examples.compare;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Quorate;
import io.quorate.cli.ExitCode;
import io.quorate.examples.cli.AllCommands;
import io.quorate.spi.ProtocolFactory;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("search")
class ComparisonTest {
    static List<ProtocolFactory> protocols(String... names) {
        return Stream.of(names).map(Quorate.with()::protocol).toList();
    }

    @Test
    void aThirdProtocolTakesPartAsFarAsItCan() {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        ByteArrayOutputStream progress = new ByteArrayOutputStream();
        StringWriter csv = new StringWriter();
        String page = new Comparison(protocols("omnipaxos", "raft", "toy"), 1, 1)
                .run(new PrintStream(text, true, UTF_8), new PrintStream(progress, true, UTF_8), csv)
                .html();
        assertThat(text.toString(UTF_8).replaceAll("\\s+", " "))
                .startsWith("## Conclusions")
                .as("the toy has a fixed leader")
                .containsPattern("\\| Leader crashes, 3 nodes \\|[^L]* best [^L]*\\| no end(,| \\|) worse \\|")
                .contains("toy/joint not supported", "Not supported: omnipaxos/joint and toy/joint")
                .containsPattern("toy/stop-sign \\d")
                .containsPattern("raft -> toy \\d")
                .containsPattern("Replace all voters, distant omnipaxos/joint [^L]* toy/stop-sign \\d")
                .doesNotContain("[1/");
        assertThat(progress.toString(UTF_8)).startsWith("[1/23] No fault").contains("[23/23] ");
        assertThat(csv.toString().lines().map(row -> row.replaceFirst(",[^,]*,[^,]*$", "")))
                .as("one row for each experiment, contender, seed and measure")
                .contains("\"Leader crashes, 3 nodes\",\"toy\",1000,\"pause\"")
                .doesNotHaveDuplicates();
        assertThat(csv.toString()
                        .lines()
                        .map(row -> row.replaceFirst(".*,([^,]*),[^,]*(,[^,]*)$", "$1$2"))
                        .distinct()
                        .map(measureAndUnit -> measureAndUnit.replaceFirst(",.*", "")))
                .as("each measure has one unit")
                .doesNotHaveDuplicates();
        assertThat(page).contains("Leader crashes, 3 nodes: writes per second", "\"highest\":[");
        assertThat(page.substring(page.indexOf("<body>"), page.indexOf("<table>")))
                .as("the page begins with a picture for each question")
                .contains("Leader crashes, 3 nodes", "no end <b>worse</b>")
                .doesNotContainPattern("\\?[^<]*</h3>\\s*+(?!<figure class=\"ranges\">)");
    }

    @Test
    void parallelRunsEqualSingleOnes() {
        Experiment replacement =
                new SmallChangeStudy(protocols("raft")).experiments().get(0);
        List<Long> seeds = List.of(1L, 2L, 3L, 4L);
        Trial trial = replacement.trials().get("raft/joint");
        assertThat(replacement.run(seeds).runs().get("raft/joint"))
                .isEqualTo(seeds.stream()
                        .flatMap(seed -> trial.play(seed).stream())
                        .toList());
    }

    @Test
    void runsThatWereRefusedAreNotDroppedInSilence() {
        Trial moody = seed -> seed == 1 ? Optional.empty() : Optional.of(new Run(Map.of(), List.of()));
        assertThatThrownBy(() -> new Experiment("Test", Map.of("a", moody)).run(List.of(1L, 2L)))
                .hasMessageContaining("a refused 1 of 2 runs");
    }

    @ParameterizedTest
    @CsvSource({
        "compare --protocol toy --protocol rafft, did you mean 'raft'?",
        "compare --report target/both --csv target/../target/both, name the same file",
        "sim --trace target/events, --trace needs the --seed",
        "sim --seed 1 --trace target/none/events, cannot write the trace",
        "compare --seeds 19, --seeds is 20 to 1000",
    })
    void aMistakeOnTheCommandLineIsRefused(String command, String why) {
        StringWriter err = new StringWriter();
        assertThat(AllCommands.commandLine().setErr(new PrintWriter(err)).execute(command.split(" ")))
                .isEqualTo(ExitCode.UNUSABLE);
        assertThat(err.toString()).contains(why);
    }
}
