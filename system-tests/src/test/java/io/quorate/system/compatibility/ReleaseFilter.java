package io.quorate.system.compatibility;

import java.lang.reflect.Method;
import java.util.List;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;

/**
 * Divides the compatibility tests among the values of {@code -Dcompatibility.release}. JUnit finds this class as a service.
 *
 * <p>A test with a parameter of the type {@link Baseline} must take its arguments from {@link Baseline#selected()}. Any other test
 * runs with the release that its {@link OnlyRelease} names, or else with the newest release.
 */
public final class ReleaseFilter implements PostDiscoveryFilter {
    @Override
    public FilterResult apply(TestDescriptor test) {
        if (test.getTags().contains(TestTag.create(Baseline.TAG))
                && test.getSource().orElse(null) instanceof MethodSource source) {
            return FilterResult.includedIf(runs(source.getJavaMethod(), Baseline.selected()));
        }
        return FilterResult.included("no compatibility test");
    }

    static boolean runs(Method test, List<Baseline> selected) {
        OnlyRelease only = test.getAnnotation(OnlyRelease.class);
        return List.of(test.getParameterTypes()).contains(Baseline.class)
                || selected.contains(only == null ? Baseline.newest() : Baseline.named(only.value()));
    }
}
