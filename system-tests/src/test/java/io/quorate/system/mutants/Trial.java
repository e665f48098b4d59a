package io.quorate.system.mutants;

import io.quorate.system.mutants.ChildJvm.Report;
import io.quorate.system.mutants.Verdict.Kind;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;

/** Makes one mistake in a copy of its class, and finds out whether the named tests notice it. */
final class Trial {
    private final Mistake mistake;
    private final Controls controls;
    private final Path scratch;
    private final Path patchedClasses;

    /** Uses a new directory within {@code parent}, which the caller removes. */
    Trial(Mistake mistake, Controls controls, Path parent) throws IOException {
        this.mistake = mistake;
        this.controls = controls;
        this.scratch = Files.createTempDirectory(parent, "trial");
        this.patchedClasses = scratch.resolve("classes");
    }

    Verdict run() throws IOException, InterruptedException {
        StringWriter errors = new StringWriter();
        if (!compile(new PrintWriter(errors))) {
            return new Verdict(Kind.INCONCLUSIVE, "because the mistake does not compile:\n" + errors);
        }
        for (NamedTest test : mistake.namedTests()) {
            List<String> selection = new ArrayList<>(List.of("class:" + test.binaryName()));
            test.method().ifPresent(selection::add);
            ChildJvm jvm = new ChildJvm(test.module(), scratch);
            Report report = jvm.run(List.of(patchedClasses), selection);
            if (report.outcome() == Outcome.BROKEN) {
                return inconclusive("the tests could not run", report);
            } else if (report.outcome() != Outcome.PASSED) {
                return confirm(test.module(), jvm, report);
            }
        }
        return new Verdict(Kind.SURVIVED, String.join(" and ", mistake.tests()));
    }

    private boolean compile(PrintWriter errors) throws IOException {
        Path source = Files.writeString(scratch.resolve(mistake.className() + ".java"), mistake.patchedSource());
        List<String> arguments = new ArrayList<>(List.of("-g", "-parameters", "-proc:none", "-encoding", "UTF-8"));
        arguments.addAll(List.of("-cp", ClassPaths.ofTests(mistake.module())));
        arguments.addAll(List.of("-d", patchedClasses.toString(), source.toString()));
        return ToolProvider.findFirst("javac").orElseThrow().run(errors, errors, arguments.toArray(String[]::new)) == 0;
    }

    /** Rules out that the failure has another cause than the mistake. */
    private Verdict confirm(String module, ChildJvm jvm, Report failure) throws IOException, InterruptedException {
        List<String> failedTest = List.of(failure.selector());
        boolean timedOut = failure.outcome() == Outcome.TIMED_OUT;
        if (timedOut || !controls.hasPassed(module, failure.selector())) {
            Report control = jvm.run(List.of(), failedTest);
            if (control.outcome() != Outcome.PASSED) {
                return inconclusive(failure.name() + " does not pass without the mistake either", control);
            }
            controls.notePassed(module, failure.selector());
        }
        if (timedOut) {
            // The control has just shown that the machine is fast enough now, which an earlier one cannot.
            Outcome again = jvm.run(List.of(patchedClasses), failedTest).outcome();
            if (again == Outcome.PASSED || again == Outcome.BROKEN) {
                return inconclusive(failure.name() + " timed out only once in two runs", failure);
            }
        }
        return new Verdict(Kind.CAUGHT, "by " + failure.name());
    }

    private static Verdict inconclusive(String reason, Report report) {
        return new Verdict(Kind.INCONCLUSIVE, "because " + reason + ":\n" + report.output());
    }
}
