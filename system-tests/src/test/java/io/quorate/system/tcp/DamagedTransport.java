package io.quorate.system.tcp;

import io.quorate.api.NodeId;
import io.quorate.benchmarks.cluster.CountedTransport;
import io.quorate.internal.wire.Frame;
import io.quorate.internal.wire.RuntimeCodec;
import io.quorate.internal.wire.RuntimeMessage;
import io.quorate.spi.Ballot;
import io.quorate.spi.Channel;
import io.quorate.spi.Message;
import io.quorate.spi.ProtocolFactory;
import io.quorate.spi.Transport;
import io.quorate.spi.wire.MessageCodec;
import io.quorate.spi.wire.WireOutput;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;

/** Makes a replica send wrong messages. Their form is valid, so no checksum and no codec rejects them. */
final class DamagedTransport extends CountedTransport {
    /** The highest number with a successor. */
    private static final long HIGHEST = Long.MAX_VALUE - 1;

    private final ProtocolFactory protocol;
    private final LongAdder raised = new LongAdder();
    private volatile boolean raisesRounds;
    private volatile Frame.Address address;

    DamagedTransport(Transport transport, ProtocolFactory protocol) {
        super(transport, new LongAdder(), new LongAdder());
        this.protocol = protocol;
    }

    /** Sets the term or the ballot in all messages of the protocol to the highest number, or stops doing so. */
    void raiseRounds(boolean raise) {
        raisesRounds = raise;
    }

    /** Returns the number of messages that were sent with a wrong term or ballot. */
    long raised() {
        return raised.sum();
    }

    /** Sends a message that the replica would not send. */
    void say(NodeId to, RuntimeMessage message) {
        super.send(to, written(address, Channel.RUNTIME, RuntimeCodec.CODEC, List.of(message), 0));
    }

    @Override
    public void send(NodeId to, List<ByteBuffer> parts) {
        ByteBuffer frame = ByteBuffer.allocate(
                parts.stream().mapToInt(ByteBuffer::remaining).sum());
        parts.forEach(part -> frame.put(part.duplicate()));
        Frame.Reader reader = new Frame.Reader(frame.flip());
        address = reader.address();
        if (!raisesRounds || reader.channel() == Channel.RUNTIME) {
            super.send(to, parts);
            return;
        }
        MessageCodec codec = protocol.codec(reader.channel());
        List<Message> messages =
                reader.messages(codec).stream().map(message -> raised(message)).toList();
        super.send(to, written(address, reader.channel(), codec, messages, reader.writes()));
    }

    private static List<ByteBuffer> written(
            Frame.Address address, Channel channel, MessageCodec codec, List<? extends Message> messages, long writes) {
        Frame.Writer writer = new Frame.Writer(address, channel, codec, new WireOutput(Frame.MAX_HEAD));
        messages.forEach(writer::add);
        return writer.take(writes, true);
    }

    /** Finds the fields by reflection, so that new messages are damaged, too. */
    private Message raised(Message message) {
        RecordComponent[] fields = message.getClass().getRecordComponents();
        Object[] values = new Object[fields.length];
        try {
            for (int i = 0; i < fields.length; i++) {
                fields[i].getAccessor().setAccessible(true);
                values[i] = fields[i].getAccessor().invoke(message);
                if (fields[i].getName().equals("term")) {
                    values[i] = HIGHEST;
                } else if (values[i] instanceof Ballot ballot) {
                    values[i] = new Ballot(HIGHEST, ballot.priority(), ballot.owner());
                } else {
                    continue;
                }
                raised.increment();
            }
            Constructor<?> made = message.getClass()
                    .getDeclaredConstructor(
                            Arrays.stream(fields).map(RecordComponent::getType).toArray(Class<?>[]::new));
            made.setAccessible(true);
            return (Message) made.newInstance(values);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("a message that cannot be copied: " + message, e);
        }
    }
}
