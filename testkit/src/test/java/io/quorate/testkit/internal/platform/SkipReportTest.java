package io.quorate.testkit.internal.platform;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;

class SkipReportTest {
    private final AtomicReference<ExtensionContext> context = new AtomicReference<>();

    @RegisterExtension
    final BeforeEachCallback capture = context::set;

    /** Also fails if the root pom.xml no longer asks for the report. */
    @Test
    void eachReasonOfAClassIsPrintedOnce() {
        List<String> console = new ArrayList<>();
        SkipReport report = new SkipReport(console::add);

        report.testAborted(context.get(), new IllegalStateException("no compiler"));
        report.testAborted(context.get(), new IllegalStateException("no compiler"));
        report.testDisabled(context.get(), Optional.of("only on Windows"));

        assertThat(console)
                .containsExactly(
                        "Skipped in SkipReportTest: no compiler", "Skipped in SkipReportTest: only on Windows");
    }
}
