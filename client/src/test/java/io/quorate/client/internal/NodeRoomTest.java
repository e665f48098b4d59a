package io.quorate.client.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Command;
import io.quorate.internal.messages.ClientFrame;
import io.quorate.internal.messages.CommandRun;
import io.quorate.internal.messages.FramePart;
import io.quorate.internal.messages.RemoteAnswer;
import io.quorate.internal.messages.RemoteLimits;
import io.quorate.internal.messages.RemoteRequest;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A connection that always has more commands to send, and gets all answers at the end of each round trip. */
class NodeRoomTest {
    private static final int FAR = 8;

    private final NodeLink link = new NodeLink("a:1", Duration.ofSeconds(1));
    private int room = RemoteLimits.ROOM_BYTES;

    private interface Count extends Command<Object, Long> {}

    private interface Clear extends Command<Object, Void> {}

    private interface Text extends Command<Object, String> {}

    private record Call(Class<?> type, int bytes) implements RemoteCall {
        @Override
        public RemoteRequest request(long id) {
            return new RemoteRequest.Propose(id, 1, id, 0, ByteBuffer.allocate(bytes));
        }

        @Override
        public void answered(RemoteAnswer answer) {}

        @Override
        public void lost() {}
    }

    /** Returns the number of commands that the link has sent in the last of some round trips. */
    private int roundTrips(int count, Call call, IntUnaryOperator ticksFor, int resultBytes) {
        List<Long> sent = new ArrayList<>();
        for (int left = count; left > 0; left--) {
            sent.clear();
            Supplier<Optional<ByteBuffer>> frames =
                    () -> link.frame(() -> link.hasRoomForCommand() ? call : null, piece -> {});
            for (Optional<ByteBuffer> frame = frames.get(); frame.isPresent(); frame = frames.get()) {
                ClientFrame.read(frame.get()).forEach(part -> take(part, sent));
            }
            IntStream.range(0, ticksFor.applyAsInt(sent.size())).forEach(any -> link.tick());
            Optional<ByteBuffer> result = Optional.of(ByteBuffer.allocate(resultBytes));
            sent.forEach(id -> link.take(new RemoteAnswer.Value(id, id, result)));
        }
        return sent.size();
    }

    private void take(FramePart part, List<Long> sent) {
        if (part instanceof CommandRun run) {
            IntStream.range(0, run.count()).forEach(position -> sent.add(run.id(position)));
        } else {
            link.told(new RemoteAnswer.Room(0, room));
        }
    }

    private int far(int count, Call call, int resultBytes) {
        return roundTrips(count, call, sent -> FAR, resultBytes);
    }

    @Test
    void aDistanceWidensTheWindowUpToTheRoom() {
        assertThat(far(20, new Call(Count.class, 16), 8)).isBetween(8_000, 8_200);
        room = 1 << 20;
        assertThat(far(20, new Call(Count.class, 1_024), 8)).isBetween(700, 1_024);
        room = 0;
        assertThat(far(20, new Call(Count.class, 16), 8)).isEqualTo(RemoteLimits.OPEN_REQUESTS);
    }

    @Test
    void aNearClientStaysNarrowAndKeepsTheUsualLimitIfItsResultsCouldGrow() {
        link.tick();
        assertThat(roundTrips(30, new Call(Count.class, 16), sent -> 1, 8)).isBetween(1_024, 2_050);
        assertThat(roundTrips(30, new Call(Text.class, 16), sent -> 1, 8)).isEqualTo(RemoteLimits.OPEN_REQUESTS);
    }

    @Test
    void resultsThatCouldGrowAllowAFactorOfEight() {
        assertThat(roundTrips(20, new Call(Text.class, 16), sent -> 20, 8)).isBetween(2_048, 2_050);
    }

    @Test
    void aRefusalNarrowsTheWindow() {
        Call call = new Call(Count.class, 16);
        far(20, call, 8);
        Deque<RemoteCall> one = new ArrayDeque<>(List.of(call));
        List<Long> sent = new ArrayList<>();
        ClientFrame.read(link.frame(one::poll, piece -> {}).orElseThrow()).forEach(part -> take(part, sent));
        link.take(new RemoteAnswer.Failure(sent.get(0), RemoteAnswer.Cause.AHEAD, ""));
        assertThat(far(1, call, 8)).isEqualTo(RemoteLimits.OPEN_REQUESTS);
    }

    @Test
    void largeCommandsUseTheRoomToo() {
        assertThat(far(20, new Call(Count.class, 60_000), 8)).isBetween(60, RemoteLimits.ROOM_BYTES / 60_000);
    }

    @Test
    void largeResultsKeepTheWindowNarrow() {
        assertThat(far(20, new Call(Count.class, 16), 2_048)).isBetween(1_000, 1_030);
        assertThat(far(2, new Call(Count.class, 16), 10_000)).isEqualTo(RemoteLimits.OPEN_REQUESTS);
    }

    @Test
    void anotherClassOfCommandsEarnsItsOwnWindow() {
        assertThat(far(20, new Call(Count.class, 16), 8)).isGreaterThan(8_000);
        assertThat(far(1, new Call(Clear.class, 16), 8)).isEqualTo(RemoteLimits.OPEN_REQUESTS);
    }

    @Test
    void aQueryHasRoomBesideAFullWindow() {
        Call call = new Call(Count.class, 16);
        far(20, call, 8);
        while (link.hasRoomForCommand()) {
            link.frame(() -> link.hasRoomForCommand() ? call : null, piece -> {});
        }
        assertThat(link.hasRoomForWork()).isTrue();
    }
}
