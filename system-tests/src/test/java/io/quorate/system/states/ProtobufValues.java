package io.quorate.system.states;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.StringValue;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.StateMachine;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** Immutable messages under {@code replacingValues()}. Two fields share each message, which is harmless. */
final class ProtobufValues {
    record History(List<StringValue> versions) {}

    final TreeMap<String, History> histories = new TreeMap<>();
    StringValue latest = StringValue.getDefaultInstance();

    record Put(String key, StringValue value, boolean copies) implements Command<ProtobufValues, Integer> {
        @Override
        public Integer apply(ProtobufValues store, Context context) {
            List<StringValue> old = store.histories
                    .getOrDefault(key, new History(new ArrayList<>()))
                    .versions();
            List<StringValue> versions = copies ? new ArrayList<>(old) : old;
            versions.add(value);
            store.histories.put(key, new History(versions));
            store.latest = value;
            return versions.size();
        }
    }

    private static StringValue parse(byte[] bytes) {
        try {
            return StringValue.parseFrom(bytes);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException(e);
        }
    }

    static Program<ProtobufValues> copying(boolean copies) {
        return new Program<>(
                () -> StateMachine.of(ProtobufValues::new)
                        .replacingValues()
                        .command(1, Put.class)
                        .value(2, History.class)
                        .value(3, StringValue.class, byte[].class, StringValue::toByteArray, ProtobufValues::parse),
                List.of(new Put("a", StringValue.of("secret"), copies)));
    }
}
