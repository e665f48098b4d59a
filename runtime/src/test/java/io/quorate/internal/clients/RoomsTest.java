package io.quorate.internal.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.internal.messages.RemoteLimits;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RoomsTest {
    private static final int SPARE = 6 << 20;

    private final Rooms rooms = new Rooms();

    @Test
    void aLateClientGetsWhatIsLeftAndAnEqualShareAfterTheOthersHaveAskedAgain() {
        assertThat(rooms.grant("a", SPARE)).isEqualTo(RemoteLimits.ROOM_BYTES);
        assertThat(rooms.grant("b", SPARE)).isEqualTo(2 << 20);
        assertThat(rooms.grant("c", SPARE)).isZero();

        assertThat(Stream.of("a", "b", "c").map(client -> rooms.grant(client, SPARE)))
                .containsOnly(SPARE / 3);
    }

    @Test
    void aRoomIsFreeAgainWellAfterItsClientHasStoppedUsingIt() {
        rooms.grant("a", 1_000);
        IntStream.range(0, RemoteLimits.ROOM_TICKS + 1).forEach(any -> rooms.tick());
        assertThat(rooms.grant("b", 1_000)).isZero();

        IntStream.range(0, RemoteLimits.ROOM_TICKS).forEach(any -> rooms.tick());
        assertThat(rooms.grant("b", 1_000)).isEqualTo(1_000);
    }
}
