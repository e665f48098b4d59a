package io.quorate.system.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReleaseFilterTest {
    private interface Tests {
        void ofEach(Baseline release);

        @OnlyRelease("0.2.0")
        void ofOne();

        void ofNone();
    }

    @Test
    void aTestRunsWithTheReleasesThatItChecksOrWithTheNewest() throws NoSuchMethodException {
        assertThat(releasesOf(Tests.class.getMethod("ofEach", Baseline.class))).isEqualTo(Baseline.all());
        assertThat(releasesOf(Tests.class.getMethod("ofOne"))).containsExactly(Baseline.named("0.2.0"));
        assertThat(releasesOf(Tests.class.getMethod("ofNone"))).containsExactly(Baseline.newest());
    }

    private static List<Baseline> releasesOf(Method test) {
        return Baseline.all().stream()
                .filter(release -> ReleaseFilter.runs(test, List.of(release)))
                .toList();
    }
}
