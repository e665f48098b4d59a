package io.quorate.browser.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.browser.report.Chart;
import io.quorate.browser.report.Report;
import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.Keys;

/** Uses the pages in a real browser. */
@Tag("process")
@Tag("search")
class PageTest {
    private static final String DIFFERS = "This run differs from the scene[^|]*";

    private static Browser browser;
    private LiveServer server;

    @BeforeAll
    static void startBrowser() {
        browser = new Browser();
    }

    @AfterAll
    static void closeBrowser() {
        Optional.ofNullable(browser).ifPresent(Browser::close);
    }

    @BeforeEach
    void startServer() throws IOException {
        server = new LiveServer(0, false);
        browser.window(1280, 800, "light");
    }

    @AfterEach
    void theConsoleHasNoErrors() {
        try (LiveServer closed = server) {
            browser.open("about:blank");
            assertThat(browser.complaints()).isEmpty();
        }
    }

    private void open(String query) {
        browser.open(server.address() + "?" + query);
    }

    /** Waits until the last three seconds of the drawn lines of OmniPaxos and Raft are as expected. */
    private static void linesOfThroughput(String omniPaxos, String raft) {
        browser.until(() -> assertThat(browser.evaluate("""
                throughput.plot.data.slice(1).map(line => line.filter(y => y !== null).slice(-12))
                    .map(end => end.every(y => y > 0) ? 'goes on' : end.every(y => y === 0) ? 'stops' : end)""")).isEqualTo(List.of(omniPaxos, raft)));
    }

    @Test
    void theLinksOfAConstrainedElectionStopOnlyRaft() {
        open("do=600:cut:n1:n2&at=1000");
        browser.shows("#clock", "1.0 s");
        for (String link : List.of("n1:n3", "n1:n4", "n1:n5", "n3:n4", "n3:n5", "n4:n5")) {
            browser.click("[data-action='cut:" + link + "']");
        }
        browser.click("#speed [value='400']");
        browser.click("#freeze");
        linesOfThroughput("goes on", "stops");
        browser.shows(".service", "✓ serving\\|✕ no service");
        browser.shows(".leader .name", "n2");

        browser.click("[data-action='heal:n3:n4']");
        linesOfThroughput("goes on", "goes on");
    }

    @Test
    void theKeyboardKillsANodeAndTheAddressRepeatsIt() {
        open("seed=7&at=500");
        browser.shows("#clock", "0.5 s");
        browser.find(".node[data-name=n1]");
        browser.evaluate("document.querySelector('.node').focus()");
        browser.press(Keys.TAB, Keys.ENTER);
        browser.shows("#menu-title", "Node n2 .*");
        browser.press(Keys.ENTER);
        browser.shows(".down .name", "n2\\|n2");
        assertThat(browser.address()).endsWith("?seed=7&nodes=5&do=500:kill:n2&at=500");

        String nodes = browser.texts(".node");
        browser.open(browser.address());
        browser.shows(".node", Pattern.quote(nodes));
    }

    @Test
    void theVisitorTurnsOnTheAutopilotAndAStandbyReplacesAKilledVoter() {
        open("at=100");
        browser.shows("#clock", "0.1 s");
        assertThat(browser.find(".autopilot").isDisplayed()).isFalse();
        browser.click("#speed [value='400']");
        browser.click("#autopilot");
        browser.shows(".standby .name", "n4.n5.n4.n5");
        browser.shows(".autopilot", "(1 voter may fail autopilot: nothing to do.?){2}");
        browser.click(".node[data-name=n2]");
        browser.click("#menu [value=kill]");
        browser.shows(".standby .name", "n5.n5");
        assertThat(browser.address()).contains("&autopilot=1&do=");

        browser.click("#autopilot");
        browser.shows(".follower .name", "(n2.n3.n4.n5.?){2}");
        assertThat(browser.find(".autopilot").isDisplayed()).isFalse();
    }

    @Test
    void theSceneOfATakeoverCountsDown() {
        open("scene=takeover&at=7500");
        browser.shows("#clock", "7.5 s");
        assertThat(browser.find("#autopilot").isSelected()).isTrue();
        browser.shows(".autopilot", "(no voter may fail autopilot: n3 has been silent [^|]* replaces n3 by n4.?){2}");
    }

    @Test
    void theStoryNeedsNoMouse() {
        open("");
        browser.press("s");
        for (int page = 1; page <= 6; page++) {
            browser.shows("#page", page + " of 6");
            browser.shows("#message", "");
            assertThat(browser.texts("#title")).isEqualTo(Scene.values()[page - 1].title);
            browser.press(Keys.ARROW_RIGHT);
        }
        browser.press(Keys.ESCAPE);
        assertThat(browser.find("#share").isDisplayed()).isTrue();
    }

    @Test
    void aFrozenRunSaysSoAndTheKeysWorkAfterAChoiceOfSpeed() {
        open("at=100");
        browser.shows("#clock", "0.1 s");
        browser.shows("#freeze", "Continue");
        assertThat(browser.find(".only-frozen").isDisplayed()).isTrue();
        browser.evaluate("document.getElementById('speed').focus()");
        browser.press("f");
        browser.shows("#freeze", "Freeze");
        assertThat(browser.find(".only-frozen").isDisplayed()).isFalse();
    }

    @Test
    void aChartNamesAllActionsOfOneMoment() {
        open("do=300:kill:n3,300:kill:n4&at=500");
        browser.shows("#clock", "0.5 s");
        browser.evaluate(
                "void (window.drawn = [], CanvasRenderingContext2D.prototype.fillText = text => drawn.push(text), throughput.plot.redraw())");
        browser.until(
                () -> assertThat(browser.evaluate("drawn.join('|')")).asString().contains("kill n3, kill n4"));
    }

    @Test
    void aNarrowWindowNeedsNoScrollingToTheSide() {
        open("do=0:replace&at=1500");
        browser.shows("#clock", "1.5 s");
        browser.window(340, 700, "dark");
        browser.until(
                () -> assertThat(browser.evaluate("[document.documentElement.scrollWidth, latency.plot.width < 340]"))
                        .isEqualTo(List.of(340L, true)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            toy;                         toy
            omnipaxos raft toy;          OmniPaxos, Raft and toy
            toy stubborn raft omnipaxos; toy, stubborn, Raft and OmniPaxos
            """)
    void theClustersShareOneRowInColoursOfTheirOwn(String names, String title) throws IOException {
        List<String> protocols = List.of(names.split(" ", -1));
        show(protocols);
        open("nodes=3&at=500");
        browser.shows(".cluster h2", title.replaceAll(", | and ", "."));
        assertThat(browser.evaluate("document.title")).isEqualTo("Quorate live: " + title);
        assertThat(browser.evaluate("""
                [one => one.closest('.cluster').offsetTop, one => getComputedStyle(one).color]
                    .map(of => new Set([...document.querySelectorAll('.cluster h2')].map(of)).size)""")).isEqualTo(List.of(1L, (long) protocols.size()));
    }

    @Test
    void theWordsOfAPluginStayText() throws IOException {
        show(List.of(StubbornPlugin.NAME));
        open("nodes=3&do=0:replace&at=1500");
        browser.shows(".events", ".*<b>n4</b> may not vote.*");
    }

    private void show(List<String> protocols) throws IOException {
        server.close();
        server = new LiveServer(0, false, protocols);
    }

    @Test
    void aWrongAddressIsExplained() {
        open("do=0:<b>");
        browser.shows("#message", "This run is not possible: '<b>' is no action.*");
    }

    /** Runs a test at the widths of a small laptop, a tablet and a phone. */
    @Retention(RetentionPolicy.RUNTIME)
    @ParameterizedTest
    @ValueSource(ints = {1024, 800, 375})
    private @interface AtEachWidth {}

    private void open(int width, String query) {
        browser.window(width, 800, "light");
        open(query);
    }

    private static void addressEndsWith(String end) {
        browser.until(() -> assertThat(browser.address()).endsWith(end));
    }

    /** Returns the places of the matching elements on the page. */
    private static Object places(String selector) {
        return browser.evaluate("[...document.querySelectorAll('" + selector + "')]"
                + ".map(one => one.getBoundingClientRect()).map(box => [box.x, box.y + scrollY].map(Math.round))");
    }

    @AtEachWidth
    void aSceneWithOtherNodesClaimsNothing(int width) {
        open(width, "scene=constrained&nodes=3&at=0");
        browser.shows(".cluster:first-child .name", "n1.n2.n3");
        browser.shows("#caption", DIFFERS);
        browser.shows("[aria-pressed=true]", "");
    }

    @AtEachWidth
    void anActionEndsTheClaimOfASceneAndMovesNoLink(int width) {
        open(width, "scene=constrained&at=0");
        browser.find(".node");
        browser.shows("#caption", ".*clients must wait.*");
        browser.shows("[aria-pressed=true]", "Constrained election");
        Object before = places("button, .cluster svg");
        browser.click("[data-action=repair]");
        browser.shows("#caption", DIFFERS);
        browser.shows("[aria-pressed=true]", "");
        assertThat(places("button, .cluster svg")).isEqualTo(before);

        open("story&scene=constrained&at=0");
        browser.shows("#title", Scene.CONSTRAINED.title);
        browser.press("h");
        browser.shows("#title, #page, #caption", "Your own run.6 of 6." + DIFFERS);
    }

    @AtEachWidth
    void theNumberOfNodesNeverChangesInSilence(int width) {
        open(width, "seed=7&nodes=3&do=0:kill:n2");
        browser.find(".node.down");
        browser.click("#reset");
        addressEndsWith("?seed=7&nodes=3");
        browser.click("[data-scene=quorum-loss]");
        browser.shows("#message", "This run needs 5 nodes instead of 3.*");
        browser.click("[data-scene=chained]");
        browser.shows("#message", "This run needs 3 nodes instead of 5.*");
        browser.click("#autopilot");
        browser.shows("#message", "This run needs 5 nodes instead of 3.*");
    }

    @AtEachWidth
    void backReturnsToTheEarlierRun(int width) {
        open(width, "nodes=3&at=200");
        browser.shows("#clock", "0.2 s");
        browser.click("[data-action='cut:n1:n2']");
        browser.find(".link.cut");
        for (String button : List.of("[data-scene=chained]", "#reset", "#tell")) {
            browser.click(button);
            browser.until(() -> assertThat(browser.address()).doesNotContain("200:cut"));
            browser.find(":root:not(.stopped)");
            browser.evaluate("history.back()");
            addressEndsWith("?seed=1&nodes=3&do=200:cut:n1:n2&at=200");
            browser.shows(":root:not(.stopped) :is(#clock, .link.cut title)", "0.2 s(.Heal [^|]* n1 and n2){2}");
        }
    }

    @AtEachWidth
    void theAddressOfAFrozenRunKeepsItsTime(int width) {
        open(width, "nodes=3&at=1150");
        browser.shows("#clock", "1.1 s");
        browser.open(browser.address());
        browser.shows("#clock, #freeze", "1.1 s.Continue");
        browser.click("#freeze");
        addressEndsWith("?seed=1&nodes=3");
        browser.click("#freeze");
        browser.until(() -> assertThat(browser.address()).contains("&at="));
        browser.click("#replay");
        addressEndsWith("?seed=1&nodes=3");
        browser.shows("#freeze", "Freeze");
    }

    @AtEachWidth
    void aMistakeInTheAddressIsNamedAndStartOverWorks(int width) {
        Map.of(
                        "node=3", "'node' is not a parameter",
                        "story&scene=<i>quorumloss</i>", "'<i>quorumloss</i>' is not a scene",
                        "nodes=%zz", "not '%zz'",
                        "seed=-1", "not '-1'")
                .forEach((query, mistake) -> {
                    open(width, query);
                    browser.shows("#message", ".*" + mistake + ".*Start over.*");
                    browser.click("#reset");
                    addressEndsWith("?seed=1&nodes=5");
                });
    }

    @AtEachWidth
    void allEventsCanBeReadAndARefusalIsSeen(int width) {
        open(width, "do=0:replace,1500:replace,3000:replace,3000:switch&at=3000");
        browser.shows("#clock", "3.0 s");
        browser.shows("#message", "At 3.0 s, in OmniPaxos and Raft, nothing happens: a change is still under way.*");
        assertThat(browser.texts(".cluster:first-child .events")).contains("0.0 s replace a voter");
        browser.evaluate("document.querySelector('.events').focus()");
        browser.press(Keys.END);
        browser.until(() -> assertThat(browser.evaluate("""
                        (list => list.lastChild.getBoundingClientRect().bottom - list.getBoundingClientRect().bottom < 1)
                            (document.querySelector('.events'))""")).isEqualTo(true));
    }

    @AtEachWidth
    void theButtonsAndTheFocusStay(int width) {
        open(width, "nodes=3&at=0");
        browser.shows("#clock", "0.0 s");
        Object before = places("button");
        browser.click("#freeze");
        browser.shows("#freeze", "Freeze");
        assertThat(places("button")).isEqualTo(before);
        browser.evaluate("document.getElementById('tell').focus()");
        browser.press(Keys.ENTER);
        browser.shows("#page", "1 of 6");
        before = places(".only-story button");
        for (int page = 2; page <= 6; page++) {
            browser.press(Keys.ENTER);
            browser.shows("#page", page + " of 6");
            assertThat(places(".only-story button")).isEqualTo(before);
        }
        browser.press(Keys.ESCAPE);
        assertThat(browser.evaluate("document.activeElement.id")).isEqualTo("tell");
    }

    @Test
    void aReportDrawsItsChartsWithoutAServer(@TempDir Path directory) throws IOException {
        Map<String, List<Double>> lines = Map.of("</script>", List.of(5.0, Double.NaN, 0.0));
        Report report = new Report("a < b")
                .charts(List.of(
                        new Chart("times", false, List.of(0, 1, 2), lines, List.of(new Chart.Mark(1, "fault"))),
                        new Chart("loads", true, List.of("W=1", "W=2", "W=4"), lines, List.of())));
        browser.open(Files.writeString(directory.resolve("report.html"), report.html())
                .toUri()
                .toString());
        browser.shows("h1, .u-label", Pattern.quote("a < b|time|</script>|load|</script>"));
    }

    /** Runs the scenes of the pictures in the documents. {@code tools/scripts/screenshots} also saves them. */
    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            live;   light; scene=constrained;       14; .service; ✓ serving.✕ no service
            story;  dark;  story&scene=lost-leader; 9;  .down .name; n1.n1
            change; light; do=1000:replace;         3;  .phases;  .*stop-sign.*joint consensus.*
            """)
    void picturedScenesRun(String name, String colours, String query, int seconds, String selector, String expected)
            throws IOException {
        browser.window(1280, 800, colours);
        open(query + "&at=" + seconds * 1000);
        browser.shows("#clock", seconds + ".0 s");
        browser.shows(selector, expected);
        savePicture(name);
    }

    @Test
    void picturedThreeProtocolsRun() throws IOException {
        show(List.of("omnipaxos", "raft", "toy"));
        open("scene=lost-leader&at=9000");
        browser.shows("#clock", "9.0 s");
        browser.shows(".service", "✓ serving.✓ serving.✕ no service");
        savePicture("three");
    }

    private static void savePicture(String name) throws IOException {
        if (Boolean.getBoolean("screenshots")) {
            Path pictures = Path.of(System.getProperty("tests.root", "../.."), "docs/pictures");
            Files.write(pictures.resolve(name + ".png"), browser.screenshot());
        }
    }
}
