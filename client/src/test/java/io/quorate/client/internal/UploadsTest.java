package io.quorate.client.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.internal.messages.RemoteAnswer;
import io.quorate.internal.messages.RemoteRequest;
import io.quorate.spi.support.Ticks;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Clients that always have more to upload share one link. */
class UploadsTest {
    private static final class Document implements RemoteCall {
        @Override
        public RemoteRequest request(long id) {
            return new RemoteRequest.Propose(id, 1, 1, 0, ByteBuffer.allocate(1_000_000));
        }

        @Override
        public void answered(RemoteAnswer answer) {}

        @Override
        public void lost() {}
    }

    private record Piece(Uploads client, long confirmedAt) {}

    private final List<Uploads> clients = new ArrayList<>();
    private final Queue<Piece> link = new ArrayDeque<>();
    private long freeAt;
    private long now;

    /** Returns the longest queue in milliseconds. */
    private long run(int millis, int megabits) {
        long longest = 0;
        for (long end = now + millis; now < end; now += Ticks.MILLIS) {
            clients.forEach(Uploads::tick);
            while (!link.isEmpty() && link.peek().confirmedAt <= now) {
                link.remove().client.confirmed();
            }
            clients.forEach(client -> send(client, megabits));
            longest = Math.max(longest, freeAt - now);
        }
        return longest;
    }

    private void send(Uploads client, int megabits) {
        if (client.isEmpty()) {
            Document document = new Document();
            client.add(document, document.request(1));
        }
        while (client.ready() != null) {
            freeAt = Math.max(freeAt, now) + client.next().bytes() / (125 * megabits);
            link.add(new Piece(client, freeAt));
        }
    }

    @ParameterizedTest(name = "{0} clients on {1} Mbit/s")
    @CsvSource({"3, 5, 1400", "8, 10, 1800", "20, 30, 1500"})
    void clientsDoNotTakeEachOthersQueueForDistance(int count, int megabits, int maxMillis) {
        for (int i = 0; i < count; i++) {
            clients.add(new Uploads());
        }
        assertThat(run(30_000, megabits)).as("the queue in milliseconds").isLessThan(maxMillis);
    }
}
