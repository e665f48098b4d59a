package io.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.collect.Sets;
import io.quorate.testkit.internal.platform.Child;
import io.quorate.testkit.internal.platform.Linux;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.engine.TestTag;
import org.junit.platform.launcher.tagexpression.TagExpression;

/** Runs {@code .ci/run} in a small repository, with a script in the place of Maven. */
@Tag("process")
class SuitesTest {
    private static final String PASS = "echo '[INFO] Tests run: 3, Failures: 0, Errors: 0, Skipped: 0'";
    private static final String HANG = "exec tail -f \"$0\"";
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @TempDir
    private Path root;

    @BeforeEach
    void createRepository() throws IOException, InterruptedException {
        Linux.assume("bash and git");
        for (String file : List.of(".ci/run", ".gitignore")) {
            write(file, Repository.read(Repository.ROOT.resolve(file)));
        }
        for (String script : List.of(
                ".ci/install",
                "quorate",
                "tools/scripts/applications",
                "tools/scripts/etcd",
                "tools/scripts/first-use",
                "tools/scripts/newer-jdk",
                "tools/scripts/windows",
                "tools/scripts/site")) {
            write(script, "#!/bin/sh\n");
        }
        assertThat(Child.command("git", "init").in(root).run().exitCode()).isZero();
        inSlowSuiteMavenRuns(PASS);
    }

    private void write(String name, String text) throws IOException {
        Path file = root.resolve(name);
        Files.createDirectories(file.getParent());
        assertThat(Files.writeString(file, text).toFile().setExecutable(true)).isTrue();
    }

    /** All other suites pass. */
    private void inSlowSuiteMavenRuns(String commands) throws IOException {
        write(
                ".quorate/bin/mvn",
                "#!/bin/sh\necho \"mvn $*\"\ncase $* in *Suffix=slow*) " + commands + ";; *) " + PASS + ";; esac\n");
    }

    private Child.Command ci(String... arguments) {
        return Child.command(root.resolve(".ci/run").toString()).add(arguments);
    }

    private static List<String> find(String pattern, String output) {
        return Pattern.compile(pattern)
                .matcher(output)
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    private static List<String> begunSuites(Child.Result run) {
        return find("=== (.*) \\(", run.output());
    }

    private boolean isMavenHanging() {
        return ProcessHandle.allProcesses()
                .anyMatch(process -> process.info().commandLine().orElse("").contains("-f " + root));
    }

    @Test
    void eachCombinationOfTagsIsInExactlyOneSuite() throws IOException, InterruptedException {
        String output = ci("-Pdeep").run().output() + ci("comparison").run().output();
        List<TagExpression> suites = find("-Dgroups=(\\S+)", output).stream()
                .distinct()
                .map(text -> TagExpression.parseFrom(text).tagExpressionOrThrow(IllegalArgumentException::new))
                .toList();

        Set<String> all = Set.of(
                "release",
                "mutant",
                "contract",
                "compatibility",
                "process",
                "smoke",
                "life",
                "search",
                "slow",
                "unknown");
        for (Set<String> names : Sets.powerSet(all)) {
            List<TestTag> tags = names.stream().map(TestTag::create).toList();
            assertThat(suites.stream().filter(suite -> suite.evaluate(tags)))
                    .as("the suites of %s", names)
                    .hasSize(1);
        }
    }

    @Test
    void lintFailsIfTheNewerJdkCannotCompile() throws IOException {
        write(".quorate/bin/mvn", "#!/bin/sh\ncase $JAVA_HOME:$* in /newer:*'test-compile -Pgate'*) exit 1;; esac\n");
        assertThat(ci("lint").run().exitCode()).isZero();

        write("tools/scripts/newer-jdk", "#!/bin/sh\necho /newer\n");
        assertThat(ci("lint").run().output()).containsPattern("lint +FAILED");
    }

    @Test
    void eachClassIsInExactlyOnePart() throws IOException, InterruptedException {
        write("module/OddTest.java", "");
        write("module/EvenTest.java", "");
        inSlowSuiteMavenRuns("for word; do case $word in *excludesFile=*) cat \"${word#*=}\";; esac; done");

        assertThat(ci("slow", "1/2").run().output()).contains("EvenTest").doesNotContain("OddTest");
        assertThat(ci("slow", "2/2").run().output()).contains("OddTest").doesNotContain("EvenTest");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            FAILED   | echo "[ERROR] Tests run: 3, Failures: 1, Errors: 0, Skipped: 0"
            FAILED   | echo "[INFO] Tests run: 3, Failures: 0, Errors: 0, Skipped: 0"; exit 1
            NO TESTS | echo "[WARNING] Tests run: 3, Failures: 0, Errors: 0, Skipped: 3"
            not run  | echo "[INFO] Tests run: 3, Failures: 0, Errors: 0, Skipped: 0"; touch Edited.java
            """)
    void theGateGoesOnAfterASuiteThatDoesNotPassAndThenFails(String result, String maven)
            throws IOException, InterruptedException {
        inSlowSuiteMavenRuns(maven);
        Child.Result gate = ci().run();

        assertThat(gate.exitCode()).isOne();
        assertThat(gate.output()).containsPattern("slow +" + result).containsPattern("demo +passed");
    }

    @Test
    void theEndOfTheOutputNamesAFailedTest() throws IOException {
        inSlowSuiteMavenRuns("echo '[ERROR]   SumTest.adds:12'; exit 1");
        String output = ci().run().output();

        assertThat(output.substring(output.lastIndexOf("=== demo"))).contains("SumTest.adds");
    }

    @Test
    void aSuiteThatHangsIsEndedWithItsProcesses() throws IOException, InterruptedException {
        inSlowSuiteMavenRuns(HANG);
        Child.Result run = ci("slow").with(Map.of("SUITE_SECONDS", "2")).run();

        assertThat(run.exitCode()).isOne();
        assertThat(run.output()).containsPattern("slow +OUT OF TIME");
        await().atMost(TIMEOUT).until(() -> !isMavenHanging());
    }

    @Test
    void anInterruptedDeepLevelGoesOnWhereItWas() throws IOException, InterruptedException {
        inSlowSuiteMavenRuns(HANG);
        try (Child first = ci("-Pdeep").start(root.resolve(".quorate/output"))) {
            await().atMost(TIMEOUT).until(this::isMavenHanging);
            assertThat(ci("unit").run().output()).contains("a suite is still running");
            first.signal("TERM");
            assertThat(first.exitCode()).isNotZero();
            assertThat(first.output()).containsPattern("unit +passed").containsPattern("slow 1/3 +not run");
            await().atMost(TIMEOUT).until(() -> !isMavenHanging());
        }

        inSlowSuiteMavenRuns(PASS);
        Child.Result second = ci("-Pdeep").run();
        assertThat(begunSuites(second)).startsWith("slow 1/3").endsWith("site");
        assertThat(second.exitCode()).isZero();
    }

    @Test
    void aSuiteRunsAgainOnlyIfItsSourcesHaveChanged() throws IOException, InterruptedException {
        ci("-Pdeep").run();
        assertThat(begunSuites(ci("-Pdeep").run())).isEmpty();

        write("docs/a page.md", "new");
        assertThat(begunSuites(ci("-Pdeep").run())).containsExactly("unit", "site");

        write("runtime/Applier.java", "new");
        assertThat(find("(\\w+) +passed", ci("--table", "--deep").run().output()))
                .containsExactly("contracts");

        write("testkit/Contract.java", "new");
        assertThat(ci("--table", "--deep").run().output()).doesNotContain("passed");
    }

    @ParameterizedTest
    @CsvSource({"slow --deep, 0", "slow, 1", "slow 1/3 --deep, 1", "slow --deep -Dtest=OneTest, 1"})
    void onlyAWholeDeepRunCountsForARelease(String arguments, int exitCodeOfTable)
            throws IOException, InterruptedException {
        assertThat(ci(arguments.split(" ")).run().exitCode()).isZero();
        assertThat(ci("slow", "--deep", "--table").run().exitCode()).isEqualTo(exitCodeOfTable);
    }

    @ParameterizedTest
    @CsvSource({
        "process, The suites are: lint unit",
        "'-Pdeep,release', name the level",
        "unit -s settings.xml, as one word",
        "slow 3/2, Write 1/2",
        "lint unit, lint has no parts"
    })
    void aRunThatDoesNotExistIsRefused(String arguments, String advice) throws IOException, InterruptedException {
        Child.Result run = ci(arguments.split(" ")).run();

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.output()).contains(advice);
    }
}
