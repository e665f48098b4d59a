package io.quorate.internal.autopilot;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.internal.peers.Usability.Use;
import io.quorate.spi.support.Ticks;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A member that fails again and again must work for longer before the autopilot prefers it. */
class MemberRecordTest {
    private final MemberRecord record = new MemberRecord();

    private void spend(Use use, int millis) {
        record.count(use, use == Use.USABLE, true, Ticks.ofMillis(millis), Long.MAX_VALUE);
    }

    @ParameterizedTest
    @CsvSource({"250, true", "750, true", "1000, false", "5000, false"})
    void aStaleReportDoesNotDivideAnOutage(int usableMillis, boolean isOneOutage) {
        spend(Use.USABLE, 20_000);
        spend(Use.SILENT, 2_000);
        spend(Use.USABLE, usableMillis);
        spend(Use.STUCK, 500);
        spend(Use.USABLE, 10_000);

        assertThat(record.isProven()).isEqualTo(isOneOutage);
    }
}
