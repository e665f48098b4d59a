package io.quorate.client.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.internal.messages.ClientFrame;
import io.quorate.internal.messages.CommandRun;
import io.quorate.internal.messages.RemoteAnswer;
import io.quorate.internal.messages.RemoteLimits;
import io.quorate.internal.messages.RemoteRequest;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class NodeLinkTest {
    private final NodeLink link = new NodeLink("a:1", Duration.ofSeconds(1));
    private final Deque<RemoteCall> calls = new ArrayDeque<>();
    private final List<Long> lost = new ArrayList<>();

    private void add(int count, LongFunction<RemoteRequest> request) {
        for (int i = 0; i < count; i++) {
            calls.add(new RemoteCall() {
                private long number;

                @Override
                public RemoteRequest request(long id) {
                    number = id;
                    return request.apply(id);
                }

                @Override
                public void answered(RemoteAnswer answer) {
                    throw new AssertionError("only the core passes answers to calls");
                }

                @Override
                public void lost() {
                    lost.add(number);
                }
            });
        }
    }

    private static LongFunction<RemoteRequest> command(int bytes) {
        return id -> new RemoteRequest.Propose(id, Long.MAX_VALUE, Long.MAX_VALUE, 1, ByteBuffer.allocate(bytes));
    }

    /** Returns the numbers of the requests in the next frame. */
    private List<Long> frame() {
        ByteBuffer frame = link.frame(calls::poll, piece -> {}).orElseThrow();
        assertThat(frame.remaining()).isLessThanOrEqualTo(RemoteLimits.FRAME_BYTES);
        return ClientFrame.read(frame).stream()
                .flatMap(part -> part instanceof CommandRun run
                        ? IntStream.range(0, run.count()).mapToObj(run::id)
                        : Stream.of(((RemoteRequest) part).id()))
                .toList();
    }

    private RemoteCall answer(long id) {
        return link.take(new RemoteAnswer.Lent(id, 1, 1, 0));
    }

    @Test
    void aFrameHasOnlyOnePing() {
        link.ping();
        link.ping();
        assertThat(frame()).hasSize(1);

        link.ping();
        assertThat(frame()).hasSize(1);
    }

    @Test
    void aRequestThatDoesNotFitBeginsTheNextFrame() {
        add(2, command(10));
        add(1, command(RemoteLimits.CONTENT_BYTES));

        assertThat(frame()).containsExactly(1L, 2L);
        assertThat(link.hasMore()).isTrue();
        assertThat(frame()).containsExactly(3L);
        assertThat(link.hasMore()).isFalse();
        assertThat(link.frame(calls::poll, piece -> {})).isEmpty();
    }

    @Test
    void aFrameHasNoMoreRequestsThanANodeAccepts() {
        for (int i = 0; i <= RemoteLimits.FRAME_REQUESTS; i++) {
            link.tell(new RemoteRequest.Cancel(1));
        }

        assertThat(frame()).hasSize(RemoteLimits.FRAME_REQUESTS);
        assertThat(frame()).hasSize(1);
    }

    @Test
    void waitingRequestsHaveTheirOwnLimit() {
        add(RemoteLimits.WAITING_REQUESTS, id -> new RemoteRequest.Pull(id, 0, false));
        frame();
        assertThat(link.hasRoomForWait()).isFalse();
        assertThat(link.hasRoomForWork()).isTrue();

        add(RemoteLimits.OPEN_REQUESTS, command(1));
        List<Long> commands = frame();
        assertThat(link.hasRoomForWork()).isFalse();

        answer(commands.get(0));
        assertThat(link.hasRoomForWork()).isTrue();
        assertThat(link.hasRoomForWait()).isFalse();
    }

    @Test
    void largeCommandsStayWithinTheBytesOfAConnection() {
        int count = 0;
        for (; link.hasRoomForWork(); count++) {
            add(1, command(RemoteLimits.CONTENT_BYTES));
            frame();
        }

        assertThat(count).isEqualTo(RemoteLimits.OPEN_BYTES / RemoteLimits.CONTENT_BYTES);
    }

    @Test
    void eachCallIsAnsweredOrLostOnce() {
        add(3, command(1));
        frame();

        assertThat(answer(2)).isNotNull();
        assertThat(answer(2)).isNull();
        link.end();
        link.end();

        assertThat(lost).containsExactly(1L, 3L);
        assertThat(link.isBusy()).isFalse();
    }
}
