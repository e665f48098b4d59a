package io.quorate.browser.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.browser.report.RangeChart.Group;
import io.quorate.browser.report.RangeChart.Range;
import io.quorate.browser.report.RangeChart.Row;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RangeDrawingTest {
    private static final double NO_END = Double.POSITIVE_INFINITY;
    private static final String DOTS = "<circle cx=\"(.*?)\"";
    private static final String LABELS = "<text [^>]*>(.*?)<";

    /** Draws each range in a group of its own. */
    private static String drawn(Range... ranges) {
        List<Group> groups = Stream.of(ranges)
                .map(range -> new Group("group", "", List.of(new Row("name", Optional.of(range), "figure", ""))))
                .toList();
        return new RangeDrawing(new RangeChart("title", groups)).html();
    }

    private static List<String> found(String pattern, String html) {
        return Pattern.compile(pattern)
                .matcher(html)
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    @Test
    void allGroupsShareAnAxisThatBeginsAtZero() {
        String html = drawn(new Range(1, 2, 3, false), new Range(5, 6, 10, false));
        assertThat(found(DOTS, html)).containsExactly("20.0%", "60.0%");
        assertThat(found("class=\"range\" (.*?) y1", html))
                .containsExactly("x1=\"10.0%\" x2=\"30.0%\"", "x1=\"50.0%\" x2=\"100.0%\"");
    }

    @ParameterizedTest
    @CsvSource({"2.16, 0 0.5 1 1.5 2 2.5", "0.03, 0 0.01 0.02 0.03", "730, 0 200 400 600 800", "0, 0 0.2 0.4 0.6 0.8 1"
    })
    void theAxisEndsAtARoundValue(double highest, String labels) {
        assertThat(String.join(" ", found(LABELS, drawn(new Range(0, 0, highest, false)))))
                .isEqualTo(labels);
    }

    @Test
    void valuesWithoutAnEndLieBeyondTheAxis() {
        String html = drawn(new Range(1, 2, 5, true), new Range(NO_END, NO_END, 0, true));
        assertThat(found(LABELS, html)).endsWith("5", "no end");
        assertThat(found(DOTS, html)).containsExactly("34.0%", "100.0%");
        assertThat(found("class=\"(range|endless)\"", html)).containsExactly("range", "endless", "endless");
    }

    @Test
    void textsStayTextsAndARowWithoutValuesHasNoDot() {
        String text = "\"><i>";
        Group group = new Group(text, text, List.of(new Row(text, Optional.empty(), text, text)));
        assertThat(new RangeDrawing(new RangeChart(text, List.of(group))).html())
                .contains("&quot;&gt;&lt;i&gt;")
                .doesNotContain("<i>", "<circle");
    }
}
