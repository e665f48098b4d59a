package io.quorate.storage.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.attribute.FileTime;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ChangeWatchTest {

    private long nanos = 7;

    @ParameterizedTest
    @CsvSource({"000, 1000000000", "004, 20000000"})
    void aChangeIsDueUntilALaterOneMustHaveAnotherTime(String fraction, long step) {
        ChangeWatch watch = new ChangeWatch(() -> nanos);
        for (String time : new String[] {"12:00:01", "12:00:09", "11:59:59"}) {
            FileTime change = FileTime.from(Instant.parse("2026-01-01T" + time + "." + fraction + "Z"));
            assertThat(watch.isDue(change)).isTrue();
            nanos += step;
            assertThat(watch.isDue(change))
                    .as("a second change has the same time")
                    .isTrue();
            nanos += 2 * step;
            assertThat(watch.isDue(change))
                    .as("the last check may be a step old")
                    .isTrue();
            assertThat(watch.isDue(change)).isFalse();
            nanos += 3600 * step;
            assertThat(watch.isDue(change)).isFalse();
        }
    }
}
