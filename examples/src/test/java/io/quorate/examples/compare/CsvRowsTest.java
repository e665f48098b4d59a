package io.quorate.examples.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CsvRowsTest {
    private static final Measure PAUSE = Measure.cost("pause", "s", 2);

    /** Leaves the writer open, as an interrupted run does. */
    private static List<String> rows(String contender, List<Run> runs) {
        StringWriter file = new StringWriter();
        new CsvRows(new BufferedWriter(file))
                .add(new Results("Crash, 3 nodes", Map.of(contender, runs)), List.of(7L, 8L));
        return file.toString().lines().toList();
    }

    @Test
    void eachFigureOfAFinishedExperimentIsARow() {
        Run first = new Run(Map.of(PAUSE, 0.0001, Measure.cost("new leaders", "", 0), 20.0), List.of());
        Run second = new Run(Map.of(PAUSE, Measure.NEVER), List.of());

        assertThat(rows("raft", List.of(first, second)))
                .containsExactly(
                        "experiment,contender,seed,measure,value,unit",
                        "\"Crash, 3 nodes\",\"raft\",7,\"new leaders\",20,\"\"",
                        "\"Crash, 3 nodes\",\"raft\",7,\"pause\",0.0001,\"s\"",
                        "\"Crash, 3 nodes\",\"raft\",8,\"pause\",Inf,\"s\"");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {"=1+1 | '=1+1", "@a | '@a", "-a | '-a", "a\"b,c | a\"\"b,c", "multi-paxos | multi-paxos"})
    void aNameStaysText(String contender, String cell) {
        assertThat(rows(contender, List.of(new Run(Map.of(PAUSE, 1.0), List.of()))))
                .last()
                .isEqualTo("\"Crash, 3 nodes\",\"" + cell + "\",7,\"pause\",1,\"s\"");
    }
}
