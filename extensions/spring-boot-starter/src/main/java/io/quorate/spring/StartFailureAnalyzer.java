package io.quorate.spring;

import io.quorate.api.ConfigurationException;
import io.quorate.api.StartException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

/** Shows why a replica cannot start, instead of a stack trace. The messages already say what to do. */
@Order(Ordered.HIGHEST_PRECEDENCE)
final class StartFailureAnalyzer extends AbstractFailureAnalyzer<Throwable> {
    @Override
    protected FailureAnalysis analyze(Throwable failure, Throwable unused) {
        Throwable cause = findCause(failure, ConfigurationException.class);
        if (cause == null) {
            cause = findCause(failure, StartException.class);
        }
        return cause == null ? null : new FailureAnalysis("Quorate cannot start. " + cause.getMessage(), null, cause);
    }
}
