package io.quorate.examples.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.browser.report.Report;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("search")
class ComparisonTest {
    @Test
    void showsWhatEachProtocolMakesOfAFault() {
        Report report = new Report("test");
        ByteArrayOutputStream shown = new ByteArrayOutputStream();
        try (PrintStream out = new PrintStream(shown, true, StandardCharsets.UTF_8)) {
            new Comparison(new ComparisonWriter(out, report), 1).run("constrained (5)");
        }
        String table = shown.toString(StandardCharsets.UTF_8);
        assertThat(table)
                .containsPattern("constrained \\(5\\) +omnipaxos +[1-9]")
                .containsPattern("raft +0 +never");
        assertThat(report.html())
                .contains("<td>never</td>", "Fault: constrained (5)")
                .as("at the end of the picture, four nodes of OmniPaxos serve, and none of Raft")
                .containsPattern(",80\\.0],\"raft\":\\[100\\.0,[^]]*,0\\.0]");
    }
}
