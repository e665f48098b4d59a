package io.quorate.browser.report;

import com.google.common.html.HtmlEscapers;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** An HTML page that needs no other file and no network. Each method appends a part, and escapes its texts. */
public final class Report {
    private final String title;
    private final StringBuilder body = new StringBuilder();

    /** Begins a page. */
    public Report(String title) {
        this.title = title;
        body.append(element("h1", title));
    }

    /** Appends the heading of a section. */
    public Report heading(String text) {
        return append(element("h2", text));
    }

    /** Appends a heading within a section. */
    public Report subheading(String text) {
        return append(element("h3", text));
    }

    /** Appends a paragraph. */
    public Report paragraph(String text) {
        return append(element("p", text));
    }

    /** Appends a list with bullets. */
    public Report list(List<String> items) {
        return append(items.stream().map(item -> element("li", item)).collect(Collectors.joining("", "<ul>", "</ul>")));
    }

    /** Appends a table. */
    public Report table(List<String> head, List<List<String>> rows) {
        append("<div class=\"scrolls\" tabindex=\"0\"><table>" + row("th", head));
        rows.forEach(cells -> append(row("td", cells)));
        return append("</table></div>");
    }

    /** Appends charts. They stand side by side if the window is wide enough. */
    public Report charts(List<Chart> charts) {
        append("<div class=\"columns\">");
        for (Chart chart : charts) {
            append("<figure><script>drawChart(document.currentScript.parentNode, " + Assets.json(chart)
                    + ")</script></figure>");
        }
        return append("</div>");
    }

    /** Appends a picture of medians and ranges, over the whole width. */
    public Report ranges(RangeChart chart) {
        return append(new RangeDrawing(chart).html());
    }

    /** Returns the whole page. */
    public String html() {
        return String.format(
                Locale.ROOT,
                Assets.file("report.html"),
                element("title", title),
                Assets.style() + Assets.file("ranges.css"),
                Assets.script(),
                body);
    }

    private Report append(String html) {
        body.append(html).append('\n');
        return this;
    }

    private static String row(String tag, List<String> cells) {
        return cells.stream().map(cell -> element(tag, cell)).collect(Collectors.joining("", "<tr>", "</tr>"));
    }

    private static String element(String tag, String text) {
        return "<" + tag + ">" + HtmlEscapers.htmlEscaper().escape(text) + "</" + tag + ">";
    }
}
