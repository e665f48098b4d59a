package io.quorate.internal.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.quorate.api.Event;
import io.quorate.api.EventsLostException;
import io.quorate.api.StateMachine;
import io.quorate.internal.format.EventFormat.Request;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

class EventGapsTest {
    private static final int LEADERS = RetainedEvents.MAX_GAPS + 10;

    private final Application<Empty> application =
            new Application<>(StateMachine.of(Empty::new).value(20, Trade.class).event(Trade.class, 1 << 20));

    static final class Empty {}

    record Trade(int leader) {}

    private List<Event<Trade>> read(long after) {
        Request request = application.events().request(Trade.class, after);
        byte[] answer = application.feed().read(request, Long.MAX_VALUE).orElseThrow();
        return application.events().decode(Trade.class, request, ByteBuffer.wrap(answer));
    }

    @Test
    void aConsumerGoesOnAcrossAForgottenGapButNotFromWithinIt() {
        for (int leader = 1; leader <= LEADERS; leader++) {
            application.feed().newLeader(1_000L * leader, leader);
            application.feed().emit(new Trade(leader), 1, leader, 1_000L * leader, leader);
        }
        assertThat(application.feed().retained().gaps).hasSize(RetainedEvents.MAX_GAPS);
        List<Event<Trade>> all = read(0);
        assertThat(all).hasSize(LEADERS);

        for (int last = 0; last < 20; last++) {
            long position = all.get(last).position();
            assertThat(read(position)).isEqualTo(all.subList(last + 1, LEADERS));
            for (long lost : List.of(position + 1, all.get(last + 1).position() - 1)) {
                assertThatExceptionOfType(EventsLostException.class)
                        .isThrownBy(() -> read(lost))
                        .extracting(EventsLostException::oldest)
                        .isEqualTo(position);
            }
        }
    }
}
