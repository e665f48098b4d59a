package io.quorate.internal.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.internal.Texts;
import io.quorate.internal.lanes.UrgentCommand;
import io.quorate.spi.support.Ticks;
import org.junit.jupiter.api.Test;

class LeaseUseTest {
    private final LeaseUse leases = new LeaseUse();

    private record Renewal() implements Command<Texts, Boolean>, UrgentCommand {
        @Override
        public Boolean apply(Texts state, Context context) {
            return true;
        }
    }

    @Test
    void leasesAreInUseForAMinuteFromTheTickAfterARenewal() {
        leases.applying(new Renewal());
        assertThat(leases.areInUse()).isFalse();
        pass(59_000);
        assertThat(leases.areInUse()).isTrue();
        pass(1_000);
        assertThat(leases.areInUse()).isFalse();
    }

    private void pass(int millis) {
        for (int i = 0; i < Ticks.ofMillis(millis); i++) {
            leases.tick();
        }
    }
}
