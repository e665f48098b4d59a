package io.quorate.testkit.sim;

import io.quorate.internal.wire.Frame;
import io.quorate.internal.wire.RuntimeCodec;
import io.quorate.internal.wire.RuntimeMessage;
import io.quorate.spi.Channel;
import io.quorate.spi.Message;
import io.quorate.spi.support.Randomness;
import io.quorate.spi.wire.WireOutput;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Changes a high bit of one number in a frame between runtimes, as if the checksum still matched. No replica may halt
 * or store the number. Finds the fields by reflection, so it also covers new messages.
 */
final class WildNumbers {
    private static final int LOWEST_BIT = 54;
    private static final int HIGHEST_BIT = 62;
    private static final int TRIES = 40;

    private final Randomness random;
    private final Map<String, Integer> seen = new TreeMap<>();

    WildNumbers(long seed) {
        random = Randomness.of(seed, "wild numbers");
    }

    /**
     * Returns a frame that sometimes has a wrong number. Rare kinds of messages are changed about as often as
     * frequent ones.
     */
    ByteBuffer sometimesIn(ByteBuffer frame) {
        Frame.Reader reader = new Frame.Reader(frame.duplicate());
        if (reader.channel() != Channel.RUNTIME) {
            return frame;
        }
        List<Message> messages = reader.messages(RuntimeCodec.CODEC);
        if (isHit(Frame.Address.class)) {
            return with(messages, messages.size(), reader);
        }
        for (int i = 0; i < messages.size(); i++) {
            if (isHit(messages.get(i).getClass())) {
                return with(messages, i, reader);
            }
        }
        return frame;
    }

    /** Excludes state reports. A wrong digest in a report must halt a replica. */
    private boolean isHit(Class<?> kind) {
        return kind != RuntimeMessage.StateReport.class
                && random.chance(1.0 / seen.merge(kind.getName(), 1, Integer::sum));
    }

    /**
     * Returns the same messages with one wrong number: in the chosen message, or in the address after the last one.
     */
    private ByteBuffer with(List<Message> messages, int chosen, Frame.Reader reader) {
        Frame.Address address = reader.address();
        Frame.Writer writer = new Frame.Writer(
                chosen == messages.size() ? address.in(wild(address.epoch())) : address,
                Channel.RUNTIME,
                RuntimeCodec.CODEC,
                new WireOutput(Frame.MAX_HEAD));
        for (int i = 0; i < messages.size(); i++) {
            writer.add(i == chosen ? wild(messages.get(i)) : messages.get(i));
        }
        return SimNetwork.joined(writer.take(reader.writes(), true));
    }

    private long wild(long number) {
        return number ^ (1L << random.between(LOWEST_BIT, HIGHEST_BIT));
    }

    /** Changes one number of a message. Tries several times, because some messages have few numbers. */
    private Message wild(Message message) {
        Record made = (Record) message;
        for (int i = 0; i < TRIES && made.equals(message); i++) {
            made = wild((Record) message);
        }
        return (Message) made;
    }

    /** Returns a copy of a record with one changed number, in a field or in a nested record. */
    private Record wild(Record record) {
        RecordComponent[] fields = record.getClass().getRecordComponents();
        if (fields.length == 0) {
            return record;
        }
        Object[] values = new Object[fields.length];
        int chosen = (int) random.below(fields.length);
        try {
            for (int i = 0; i < fields.length; i++) {
                Object value = fields[i].getAccessor().invoke(record);
                values[i] = i == chosen ? wildValue(value) : value;
            }
            Constructor<?> made = record.getClass()
                    .getDeclaredConstructor(
                            Arrays.stream(fields).map(RecordComponent::getType).toArray(Class<?>[]::new));
            return (Record) made.newInstance(values);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("a message that cannot be copied: " + record, e);
        }
    }

    private Object wildValue(Object value) {
        if (value instanceof Long number) {
            return wild(number.longValue());
        }
        if (value instanceof Optional<?> held) {
            return held.map(this::wildValue);
        }
        return value instanceof Record inner ? wild(inner) : value;
    }
}
