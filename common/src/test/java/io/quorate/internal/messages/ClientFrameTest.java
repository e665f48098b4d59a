package io.quorate.internal.messages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.internal.messages.RemoteRequest.Propose;
import io.quorate.spi.MalformedException;
import io.quorate.spi.wire.WireOutput;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ClientFrameTest {
    private static byte[] frame(List<RemoteRequest> requests) {
        WireOutput out = new WireOutput(1 << 20).number(RemoteCodec.MESSAGES);
        requests.forEach(request -> RemoteCodec.REQUESTS.write(request, out));
        return out.toBytes();
    }

    private static Stream<RemoteRequest> requestsIn(FramePart part) {
        if (!(part instanceof CommandRun run)) {
            return Stream.of((RemoteRequest) part);
        }
        return IntStream.range(0, run.count())
                .mapToObj(at -> new Propose(
                        run.id(at), run.session(), run.sequence(at), run.settled(), run.command(at, run.view())));
    }

    /** Most commands continue the previous one, and the others differ from that in one field. */
    private static List<RemoteRequest> anyRequests(Random random) {
        List<RemoteRequest> requests = new ArrayList<>();
        long[] fields = {1, 7, 120, 100};
        for (int left = random.nextInt(60); left > 0; left--) {
            byte[] command = new byte[random.nextInt(200)];
            random.nextBytes(command);
            fields[random.nextInt(fields.length)] += random.nextInt(5) == 0 ? 1 : 0;
            requests.add(
                    random.nextInt(10) == 0
                            ? new RemoteRequest.Ping(left)
                            : new Propose(fields[0]++, fields[1], fields[2]++, fields[3], ByteBuffer.wrap(command)));
        }
        return requests;
    }

    @Test
    void theRunsContainExactlyTheRequestsOfTheClient() {
        for (int seed = 0; seed < 200; seed++) {
            List<RemoteRequest> requests = anyRequests(new Random(seed));
            byte[] frame = frame(requests);
            ByteBuffer amidOthers =
                    ByteBuffer.allocate(frame.length + 9).put(5, frame).slice(2, frame.length + 3);
            for (ByteBuffer form :
                    List.of(amidOthers.position(3), ByteBuffer.wrap(frame).asReadOnlyBuffer())) {
                List<FramePart> parts = ClientFrame.read(form);
                assertThat(parts.stream().flatMap(ClientFrameTest::requestsIn))
                        .as("seed %d", seed)
                        .containsExactlyElementsOf(requests);
                assertThat(parts.stream()
                                .map(part -> part instanceof CommandRun run ? run.trimmed() : part)
                                .flatMap(ClientFrameTest::requestsIn))
                        .containsExactlyElementsOf(requests);
            }
        }
    }

    private static List<RemoteRequest> consecutive(int count, int bytes) {
        return LongStream.rangeClosed(1, count)
                .<RemoteRequest>mapToObj(number -> new Propose(number, 7, number, 0, ByteBuffer.allocate(bytes)))
                .toList();
    }

    @Test
    void consecutiveCommandsAreOneRunWhosePartsKeepNoLargeFrame() {
        List<FramePart> parts = ClientFrame.read(ByteBuffer.wrap(frame(consecutive(400, 128))));

        assertThat(parts).hasSize(1);
        CommandRun part = ((CommandRun) parts.get(0)).part(398, 400).trimmed();
        assertThat(part.view().capacity()).isLessThan(300);
        assertThat(requestsIn(part))
                .containsExactlyElementsOf(consecutive(400, 128).subList(398, 400));
    }

    @Test
    void aFrameThatIsCutOffOrHasTooManyRequestsIsRefused() {
        byte[] frame = frame(consecutive(1, 20));
        for (int length = 2; length < frame.length; length++) {
            ByteBuffer cut = ByteBuffer.wrap(frame, 0, length);
            assertThatThrownBy(() -> ClientFrame.read(cut)).isInstanceOf(MalformedException.class);
        }
        ByteBuffer crowded = ByteBuffer.wrap(frame(consecutive(RemoteLimits.FRAME_REQUESTS + 1, 0)));
        assertThatThrownBy(() -> ClientFrame.read(crowded)).hasMessageContaining("more than 512 requests");
    }
}
