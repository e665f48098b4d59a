package io.quorate.internal.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import io.quorate.internal.log.EntryLoader;
import io.quorate.internal.log.LogCache;
import io.quorate.spi.Message;
import io.quorate.spi.Outgoing;
import io.quorate.spi.Transport;
import io.quorate.spi.wire.MessageCodec;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class OutboxTest {
    private static final NodeId N2 = NodeId.of("n2");
    private static final Note URGENT = new Note(false);
    private static final Note DECISION = new Note(true);
    private static final MessageCodec CODEC =
            MessageCodec.of(Note.class, (note, out) -> out.flag(note.isDeferrable), in -> new Note(in.flag()));

    private final List<Frame.Reader> sent = new ArrayList<>();
    private final Transport transport = (Transport) Proxy.newProxyInstance(
            Transport.class.getClassLoader(),
            new Class<?>[] {Transport.class},
            (proxy, method, arguments) -> send((List<?>) arguments[1]));
    private final Outbox outbox =
            new Outbox(transport, new EntryLoader(new LogCache(0, 1_000), null), channel -> CODEC, 1_000, () -> 0);

    private record Note(boolean isDeferrable) implements Message {}

    private Object send(List<?> parts) {
        ByteBuffer frame = ByteBuffer.allocate(1_000);
        parts.forEach(part -> frame.put((ByteBuffer) part));
        sent.add(new Frame.Reader(frame.flip()));
        return null;
    }

    @BeforeEach
    void beginAnEpoch() {
        outbox.address(new Frame.Address(1, 0, 1));
    }

    /** Returns the messages that leave at the end of a turn. */
    private List<Message> turn(Note... notes) {
        sent.clear();
        Stream.of(notes).forEach(note -> outbox.send(new Outgoing(N2, note)));
        outbox.endTurn(false);
        assertThat(sent).hasSizeLessThan(2);
        return sent.isEmpty() ? List.of() : sent.get(0).messages(CODEC);
    }

    private void deferADecision() {
        assertThat(turn(DECISION)).as("the first one of a tick").containsExactly(DECISION);
        assertThat(turn(DECISION)).isEmpty();
    }

    @Test
    void aMessageLeavesInAFrameOfItsEpoch() {
        deferADecision();
        outbox.address(new Frame.Address(1, 0, 2));
        assertThat(sent).as("the deferred message leaves before the new epoch").hasSize(1);
        outbox.send(new Outgoing(N2, URGENT));
        outbox.flush();
        assertThat(sent).extracting(frame -> frame.address().epoch()).containsExactly(1L, 2L);
    }

    @Test
    void nothingLeavesAfterTheEnd() {
        outbox.send(new Outgoing(N2, URGENT));
        outbox.close();
        outbox.send(new Outgoing(NodeId.of("n3"), URGENT));
        assertThat(turn(URGENT)).isEmpty();
    }

    @Test
    void aDeferredMessageLeavesWithTheNextUrgentOne() {
        deferADecision();
        assertThat(turn(URGENT, DECISION)).containsExactly(DECISION, URGENT, DECISION);
        assertThat(turn(DECISION)).isEmpty();
    }

    @Test
    void aDeferredMessageLeavesWithTheNextTick() {
        deferADecision();
        outbox.tick();
        assertThat(turn()).containsExactly(DECISION);
    }

    @Test
    void noMessageIsDeferredWhileClientsOfTheReceiverWait() {
        deferADecision();
        outbox.heard(N2, true);
        assertThat(turn()).containsExactly(DECISION);
        assertThat(turn(DECISION)).containsExactly(DECISION);
    }
}
